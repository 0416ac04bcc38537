import type {Keystroke} from '../keys/keystroke.ts';
import type {ModalEvent} from './screen.ts';

/** A single-line text input. `at` is the caret position in graphemes. */
export type TextInput = {readonly text: string; readonly at: number};

export const emptyTextInput: TextInput = {text: '', at: 0};

const segmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

const splitInputGraphemes = (text: string): string[] => Array.from(segmenter.segment(text), ({segment}) => segment);

/** Places the caret at the end of the text. */
export const createTextInput = (text: string): TextInput => ({text, at: splitInputGraphemes(text).length});

const insertAtCaret = ({text, at}: TextInput, added: string): TextInput => {
	const graphemes = splitInputGraphemes(text);
	return {
		text: [...graphemes.slice(0, at), added, ...graphemes.slice(at)].join(''),
		at: at + splitInputGraphemes(added).length,
	};
};

const deleteInputRange = ({text}: TextInput, from: number, to: number): TextInput => {
	const graphemes = splitInputGraphemes(text);
	return {text: [...graphemes.slice(0, from), ...graphemes.slice(to)].join(''), at: from};
};

const findWordStart = ({text, at}: TextInput): number => {
	const before = splitInputGraphemes(text).slice(0, at).join('').trimEnd();
	return splitInputGraphemes(before.slice(0, before.lastIndexOf(' ') + 1)).length;
};

/** Inserts pasted text, replacing line breaks with spaces and removing other control characters. */
export const pasteIntoInput = (line: TextInput, text: string): TextInput =>
	insertAtCaret(
		line,
		text
			.split(/[\n\r]/u)
			.map(part => part.replaceAll(/\p{Control}/gu, '').trim())
			.filter(part => part !== '')
			.join(' '),
	);

/** Returns null for an event that does not edit text. */
export const applyEditEvent = (line: TextInput, event: ModalEvent): TextInput | null => {
	if (event.kind === 'paste') {
		return pasteIntoInput(line, event.text);
	}

	return event.kind === 'key' ? applyEditKey(line, event.key) : null;
};

/** Returns null if the key is not an editing key. */
export const applyEditKey = (line: TextInput, key: Keystroke): TextInput | null => {
	if (key.text !== null) {
		return insertAtCaret(line, key.text);
	}

	const end = splitInputGraphemes(line.text).length;
	switch (key.name) {
		case 'backspace': {
			return line.at === 0 ? line : deleteInputRange(line, line.at - 1, line.at);
		}

		case 'delete': {
			return line.at === end ? line : deleteInputRange(line, line.at, line.at + 1);
		}

		case 'left': {
			return {...line, at: Math.max(line.at - 1, 0)};
		}

		case 'right': {
			return {...line, at: Math.min(line.at + 1, end)};
		}

		case 'home':
		case 'ctrl-a': {
			return {...line, at: 0};
		}

		case 'end':
		case 'ctrl-e': {
			return {...line, at: end};
		}

		case 'ctrl-u': {
			return deleteInputRange(line, 0, line.at);
		}

		case 'ctrl-w': {
			return deleteInputRange(line, findWordStart(line), line.at);
		}

		default: {
			return null;
		}
	}
};

export const splitAtCaret = ({text, at}: TextInput): {readonly before: string; readonly after: string} => {
	const graphemes = splitInputGraphemes(text);
	return {before: graphemes.slice(0, at).join(''), after: graphemes.slice(at).join('')};
};
