import {splitGraphemes} from '../../shared/text-layout.ts';
import type {Keystroke} from '../keys/keystroke.ts';
import type {ModalEvent} from './screen.ts';
import {clamp} from './scroll.ts';

/** A single-line text input. `at` is the caret position in graphemes. */
export type TextInput = {readonly text: string; readonly at: number};

export const emptyTextInput: TextInput = {text: '', at: 0};

/** Places the caret at the end of the text. */
export const createTextInput = (text: string): TextInput => ({text, at: splitGraphemes(text).length});

/** Replaces a range of graphemes, and puts the caret after the new text. */
function replaceRange({text}: TextInput, from: number, to: number, added = ''): TextInput {
	return {
		text: splitGraphemes(text)
			.toSpliced(from, to - from, added)
			.join(''),
		at: from + splitGraphemes(added).length,
	};
}

const findWordStart = ({text, at}: TextInput): number => {
	const before = splitGraphemes(text).slice(0, at).join('').trimEnd();
	return splitGraphemes(before.slice(0, before.lastIndexOf(' ') + 1)).length;
};

/** Inserts pasted text, replacing line breaks with spaces and removing other control characters. */
export const pasteIntoInput = (line: TextInput, text: string): TextInput =>
	replaceRange(
		line,
		line.at,
		line.at,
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
		return replaceRange(line, line.at, line.at, key.text);
	}

	const end = splitGraphemes(line.text).length;
	const {at} = line;
	const moves: Readonly<Record<string, number>> = {
		left: at - 1,
		right: at + 1,
		home: 0,
		'ctrl-a': 0,
		end,
		'ctrl-e': end,
	};
	const deletions: Readonly<Record<string, readonly [from: number, to: number]>> = {
		backspace: [Math.max(at - 1, 0), at],
		delete: [at, at + 1],
		'ctrl-u': [0, at],
		'ctrl-w': [findWordStart(line), at],
	};
	const [target, range] = [moves[key.name], deletions[key.name]];
	if (range !== undefined) {
		return replaceRange(line, ...range);
	}

	return target === undefined ? null : {...line, at: clamp(target, 0, end)};
};

export type CaretSplit = {readonly before: string; readonly after: string};

export const splitAtCaret = ({text, at}: TextInput): CaretSplit => {
	const graphemes = splitGraphemes(text);
	return {before: graphemes.slice(0, at).join(''), after: graphemes.slice(at).join('')};
};
