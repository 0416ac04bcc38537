import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {splitKeystrokes, type KeyFlags} from '../../../source/tui/keys/keystroke.ts';

const flagNames: ReadonlyArray<keyof KeyFlags> = [
	'upArrow',
	'downArrow',
	'leftArrow',
	'rightArrow',
	'pageDown',
	'pageUp',
	'home',
	'end',
	'return',
	'escape',
	'ctrl',
	'shift',
	'tab',
	'backspace',
	'delete',
	'meta',
];

const noFlags = Object.fromEntries(flagNames.map(name => [name, false])) as KeyFlags;

const getKeyNames = (input: string, flags: Partial<KeyFlags> = {}): string[] =>
	splitKeystrokes(input, {...noFlags, ...flags}).map(({name}) => name);

describe('splitKeystrokes', () => {
	it('splits an input chunk into individual keys', () => {
		expect(getKeyNames('jjj')).toEqual(['j', 'j', 'j']);
		expect(getKeyNames('web\r')).toEqual(['w', 'e', 'b', 'enter']);
		expect(getKeyNames('ab\t')).toEqual(['a', 'b', 'tab']);
		expect(getKeyNames('\u{4}\u{4}')).toEqual(['ctrl-d', 'ctrl-d']);
		expect(getKeyNames('a\u{7F}\n')).toEqual(['a', 'backspace', 'enter']);
		expect(getKeyNames('\r\n')).toEqual(['enter']);
	});

	it("maps Ink's key flags to key names", () => {
		expect(getKeyNames('', {upArrow: true})).toEqual(['up']);
		expect(getKeyNames('\r', {return: true})).toEqual(['enter']);
		expect(getKeyNames('', {tab: true, shift: true})).toEqual(['shift-tab']);
		expect(getKeyNames('c', {ctrl: true})).toEqual(['ctrl-c']);
		expect(getKeyNames(' ', {ctrl: true})).toEqual(['ctrl-space']);
	});

	it('treats Alt plus a key as Escape followed by that key', () => {
		expect(getKeyNames('2', {meta: true})).toEqual(['escape', '2']);
		expect(getKeyNames('\u{1B}', {escape: true, meta: true})).toEqual(['escape', 'escape']);
	});

	it('keeps grapheme clusters intact', () => {
		const [key] = splitKeystrokes('👩‍👩‍👧', noFlags);
		expect(key).toEqual({name: '👩‍👩‍👧', text: '👩‍👩‍👧'});
		expect(splitKeystrokes(' ', noFlags)).toEqual([{name: 'space', text: ' '}]);
	});

	it('returns the same keys however the input is chunked', () => {
		// Each key is one code point, so a chunk boundary never splits a grapheme.
		const keys = fc.array(
			fc.constantFrom('j', 'k', 'G', '/', ' ', '\t', '\r', '\u{4}', '\u{15}', '\u{7F}', 'ä', '漢'),
			{maxLength: 40},
		);
		fc.assert(
			fc.property(keys, fc.array(fc.nat(40), {maxLength: 8}), (pressed, cuts) => {
				const text = pressed.join('');
				const boundaries = [0, ...cuts.map(cut => Math.min(cut, text.length)), text.length].toSorted(
					(a, b) => a - b,
				);
				const chunks = boundaries.slice(1).map((end, index) => text.slice(boundaries[index], end));
				const alone = pressed.flatMap(key => splitKeystrokes(key, noFlags));
				expect(chunks.flatMap(chunk => splitKeystrokes(chunk, noFlags))).toEqual(alone);
				expect(splitKeystrokes(text, noFlags)).toEqual(alone);
			}),
		);
	});

	it('never returns a control character as text', () => {
		fc.assert(
			fc.property(fc.string({unit: 'binary', maxLength: 60}), input => {
				const codes = splitKeystrokes(input, noFlags).map(({text}) => text?.codePointAt(0) ?? 32);
				expect(codes.filter(code => code < 32 || code === 127)).toEqual([]);
			}),
		);
	});
});
