/**
 * A single key press. Bindings match on `name`, which is a grapheme (`j`, `G`, `/`) or a key name (`enter`,
 * `shift-tab`, `ctrl-d`). `text` is what a text input inserts, or null for a non-printing key.
 */
export type Keystroke = {readonly name: string; readonly text: string | null};

/** The key flags that Ink passes to a `useInput` handler, limited to those used here. */
export type KeyFlags = {
	readonly upArrow: boolean;
	readonly downArrow: boolean;
	readonly leftArrow: boolean;
	readonly rightArrow: boolean;
	readonly pageDown: boolean;
	readonly pageUp: boolean;
	readonly home: boolean;
	readonly end: boolean;
	readonly return: boolean;
	readonly escape: boolean;
	readonly ctrl: boolean;
	readonly shift: boolean;
	readonly tab: boolean;
	readonly backspace: boolean;
	readonly delete: boolean;
	readonly meta: boolean;
};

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

const graphemeSegmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

const getControlKeyName = (code: number): string | null => {
	switch (code) {
		case 0: {
			return 'ctrl-space';
		}

		case 8:
		case 127: {
			return 'backspace';
		}

		case 9: {
			return 'tab';
		}

		case 10:
		case 13: {
			return 'enter';
		}

		case 27: {
			return 'escape';
		}

		default: {
			return code < 27 ? `ctrl-${String.fromCodePoint(code + 96)}` : null;
		}
	}
};

const graphemeToKeystrokes = (grapheme: string): Keystroke[] => {
	const code = grapheme.codePointAt(0) ?? 0;
	if (code < 32 || code === 127) {
		const name = getControlKeyName(code);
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

	const keys = [...graphemeSegmenter.segment(input)].flatMap(({segment}) => graphemeToKeystrokes(segment));
	// Escape followed by a key sends the same bytes as Alt plus that key. No binding uses Alt, so treat it as two
	// presses.
	return flags.meta && keys.length > 0 ? [{name: 'escape', text: null}, ...keys] : keys;
};
