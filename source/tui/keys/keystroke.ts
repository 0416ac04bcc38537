import type {Key} from 'ink';
import {splitGraphemes} from '../../shared/text-layout.ts';

/**
 * A single key press. Bindings match on `name`, which is a grapheme (`j`, `G`, `/`) or a key name (`enter`,
 * `shift-tab`, `ctrl-d`). `text` is what a text input inserts, or null for a non-printing key.
 */
export type Keystroke = {readonly name: string; readonly text: string | null};

/** The key flags that Ink passes to a `useInput` handler, limited to those used here. */
export type KeyFlags = Omit<Key, 'super' | 'hyper' | 'capsLock' | 'numLock' | 'eventType'>;

const keyNamesByFlag: ReadonlyArray<readonly [keyof KeyFlags, string]> = [
	['upArrow', 'up'],
	['downArrow', 'down'],
	['leftArrow', 'left'],
	['rightArrow', 'right'],
	['pageUp', 'page-up'],
	['pageDown', 'page-down'],
	['home', 'home'],
	['end', 'end'],
	['return', 'enter'],
	['tab', 'tab'],
	['backspace', 'backspace'],
	['delete', 'delete'],
	['escape', 'escape'],
];

const controlKeyNames: Readonly<Record<number, string>> = {
	0: 'ctrl-space',
	8: 'backspace',
	9: 'tab',
	10: 'enter',
	13: 'enter',
	27: 'escape',
	127: 'backspace',
};

const graphemeToKeystrokes = (grapheme: string): Keystroke[] => {
	const code = grapheme.codePointAt(0) ?? 0;
	if (code < 32 || code === 127) {
		const name = controlKeyNames[code] ?? (code < 27 ? `ctrl-${String.fromCodePoint(code + 96)}` : null);
		return name === null ? [] : [{name, text: null}];
	}

	return [{name: grapheme === ' ' ? 'space' : grapheme, text: grapheme}];
};

/**
 * Splits a chunk of terminal input into key presses, keeping graphemes intact and treating CRLF as one Enter.
 * With a slow connection or fast typing, several keys arrive together (`web\r`). Ink 8 passes such a chunk as a single
 * input without flags, which would match no binding.
 */
export const splitKeystrokes = (input: string, flags: KeyFlags): Keystroke[] => {
	const specialKey = keyNamesByFlag.find(([flag]) => flags[flag]);
	if (specialKey !== undefined) {
		const [, name] = specialKey;
		const key: Keystroke = {name: name === 'tab' && flags.shift ? 'shift-tab' : name, text: null};
		// Two quick Escape presses arrive as Alt+Escape.
		return name === 'escape' && flags.meta ? [key, key] : [key];
	}

	if (flags.ctrl && input !== '') {
		return [{name: input === ' ' ? 'ctrl-space' : `ctrl-${input}`, text: null}];
	}

	const keys = splitGraphemes(input).flatMap(grapheme => graphemeToKeystrokes(grapheme));
	// Escape followed by a key sends the same bytes as Alt plus that key. No binding uses Alt, so treat it as two
	// presses.
	return flags.meta && keys.length > 0 ? [{name: 'escape', text: null}, ...keys] : keys;
};
