import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	applyEditKey,
	createTextInput,
	emptyTextInput,
	pasteIntoInput,
	splitAtCaret,
	type TextInput,
} from '../../../source/tui/state/line-edit.ts';

const key = (name: string) => ({name, text: null});
const letters = (text: string) => Array.from(text, letter => ({name: letter, text: letter}));
const press = (
	line: TextInput,
	...keys: ReadonlyArray<{readonly name: string; readonly text: string | null}>
): TextInput => {
	let current = line;
	for (const pressed of keys) {
		current = applyEditKey(current, pressed) ?? current;
	}

	return current;
};

describe('text input', () => {
	it('inserts characters at the caret', () => {
		const line = press(emptyTextInput, ...letters('api'), key('left'), ...letters('x'));
		expect(line.text).toBe('apxi');
		expect(splitAtCaret(line)).toEqual({before: 'apx', after: 'i'});
	});

	it('supports readline editing keys', () => {
		expect(press(createTextInput('one two'), key('ctrl-w')).text).toBe('one ');
		expect(press(createTextInput('one two'), key('ctrl-u')).text).toBe('');
		expect(press(createTextInput('one'), key('home'), key('delete')).text).toBe('ne');
		expect(press(createTextInput('one'), key('ctrl-a'), ...letters('x'), key('ctrl-e'), ...letters('y')).text).toBe(
			'xoney',
		);
		expect(press(createTextInput('one'), key('backspace')).text).toBe('on');
	});

	it('ignores other keys', () => {
		expect(applyEditKey(createTextInput('one'), key('up'))).toBeNull();
	});

	it('strips line breaks and control characters from pasted text', () => {
		expect(pasteIntoInput(createTextInput('a'), ' b\r\n c\u{1B}[31m\n').text).toBe('ab c[31m');
	});

	it('keeps the caret in range and never splits a grapheme', () => {
		const keys = fc.array(
			fc.constantFrom(
				key('left'),
				key('right'),
				key('backspace'),
				key('delete'),
				key('home'),
				key('end'),
				key('ctrl-w'),
				key('ctrl-u'),
				...letters('aé漢 '),
				{name: '👩‍👩‍👧', text: '👩‍👩‍👧'},
			),
			{maxLength: 60},
		);
		fc.assert(
			fc.property(keys, pressed => {
				const line = press(emptyTextInput, ...pressed);
				const {before, after} = splitAtCaret(line);
				expect(before + after).toBe(line.text);
				expect(line.at).toBeGreaterThanOrEqual(0);
				expect(line.text.replaceAll('👩‍👩‍👧', '')).not.toContain('\u{200D}');
			}),
		);
	});
});
