import {fixedColors} from '../../shared/colors.ts';
import {layOutDiff, type DiffSpan} from '../../shared/diff/layout.ts';
import {joinSafeText, type SafeText} from '../../shared/safe-text.ts';
import type {LineDiff, LineStyle, StyledLine} from '../../shared/styled-line.ts';
import type {Output} from './output.ts';

/** A semantic color, mapped to ANSI codes only in this module. */
export type Tone = 'plain' | 'good' | 'attention' | 'bad' | 'progress' | 'quiet' | 'strong' | 'highlight';

const ansiCodesByTone: Readonly<Record<Exclude<Tone, 'plain'>, readonly [string, string]>> = {
	good: ['32', '39'],
	attention: [`38;5;${fixedColors.amber}`, '39'],
	bad: ['31', '39'],
	progress: [`38;5;${fixedColors.blue}`, '39'],
	quiet: ['2', '22'],
	strong: ['1', '22'],
	highlight: ['7', '27'],
};

/** Colors sanitized text. Color must never be the only carrier of meaning. */
export const colorize = (text: SafeText, tone: Tone): SafeText =>
	tone === 'plain' || text === ''
		? text
		: (`\u{1B}[${ansiCodesByTone[tone][0]}m${text}\u{1B}[${ansiCodesByTone[tone][1]}m` as SafeText);

/** Color requires a capable terminal, and is disabled by `--no-color` or a non-empty `NO_COLOR` (see no-color.org). */
export const shouldUseColor = ({
	isTerminal,
	refused: isDisabled,
	environment,
}: {
	readonly isTerminal: boolean;
	readonly refused: boolean;
	readonly environment: Readonly<Record<string, string | undefined>>;
}): boolean => isTerminal && !isDisabled && (environment['NO_COLOR'] ?? '') === '' && environment['TERM'] !== 'dumb';

const tonesByStatus: Readonly<Record<string, Tone>> = {
	deployed: 'good',
	superseded: 'quiet',
	uninstalled: 'quiet',
	failed: 'bad',
	uninstalling: 'attention',
	'pending-install': 'attention',
	'pending-upgrade': 'attention',
	'pending-rollback': 'attention',
	unknown: 'attention',
};

/** A status that Helm does not define is highlighted as a warning. */
export const getStatusTone = (status: string | null): Tone =>
	Object.hasOwn(tonesByStatus, status ?? '') ? tonesByStatus[status ?? '']! : 'attention';

/** Standard Helm statuses are never redacted. Any other value is treated as untrusted data. */
export const sanitizeReleaseStatus = (status: string | null, {line}: Output): SafeText | null => {
	if (status === null) {
		return null;
	}

	return Object.hasOwn(tonesByStatus, status) ? (status as SafeText) : line(status);
};

const getLineTone = (role: LineStyle): Tone => (role === 'before' ? 'bad' : role === 'after' ? 'good' : role);

const colorizeSpan = ({text, style, isHighlighted}: DiffSpan): SafeText =>
	colorize(isHighlighted ? colorize(text, 'highlight') : text, getLineTone(style));

const sanitizeDiff = (diff: LineDiff, {text}: Output): LineDiff<SafeText> => {
	const sides = {before: text(diff.before), after: text(diff.after)};
	return diff.kind === 'field'
		? {...diff, ...sides, name: text(diff.name), note: text(diff.note)}
		: {...diff, ...sides};
};

/** `indent` is the number of columns that the caller puts before each line. */
export const renderStyledLines = (lines: readonly StyledLine[], output: Output, indent = 0): readonly SafeText[] =>
	lines
		.flatMap(({text, role, diff}) =>
			diff === undefined
				? [[{text: output.text(text), style: role, isHighlighted: false}]]
				: layOutDiff(sanitizeDiff(diff, output), (output.columns ?? Infinity) - indent),
		)
		.map(spans => joinSafeText(spans.map(span => (output.color ? colorizeSpan(span) : span.text))));

export const severityTones = {critical: 'bad', warning: 'attention', info: 'plain'} as const;
