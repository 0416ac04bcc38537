import type {SafeText} from '../../core/text/shown.ts';

/** A semantic color, mapped to ANSI codes only in this module. */
export type Tone = 'plain' | 'good' | 'attention' | 'bad' | 'progress' | 'quiet' | 'strong';

const ansiCodesByTone: Readonly<Record<Exclude<Tone, 'plain'>, readonly [string, string]>> = {
	good: ['32', '39'],
	attention: ['33', '39'],
	bad: ['31', '39'],
	progress: ['36', '39'],
	quiet: ['2', '22'],
	strong: ['1', '22'],
};

/** Colors sanitized text. Color must never be the only carrier of meaning. */
export const colorize = (text: SafeText, tone: Tone): SafeText => tone === 'plain' || text === ''
	? text
	: `\u{1B}[${ansiCodesByTone[tone][0]}m${text}\u{1B}[${ansiCodesByTone[tone][1]}m` as SafeText;

/** Color requires a capable terminal, and is disabled by `--no-color` or a non-empty `NO_COLOR` (see no-color.org). */
export const shouldUseColor = ({isTerminal, refused: isDisabled, environment}: {
	readonly isTerminal: boolean;
	readonly refused: boolean;
	readonly environment: Readonly<Record<string, string | undefined>>;
}): boolean => isTerminal && !isDisabled && (environment['NO_COLOR'] ?? '') === '' && environment['TERM'] !== 'dumb';
