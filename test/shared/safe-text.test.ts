import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {escapeControlCharacters, stripControlCharacters} from '../../source/shared/safe-text.ts';

describe('stripControlCharacters', () => {
	it.each([
		['plain text', 'plain text'],
		['two\nlines', 'two\nlines'],
		['a\tb', 'a  b'],
		['a\r\nb', 'a\nb'],
		['10 %\r20 %', '10 %\n20 %'],
		['\u{1B}[31mred\u{1B}[0m', 'red'],
		['\u{1B}[2J\u{1B}[Hgone', 'gone'],
		['\u{1B}]0;a title\u{7}text', 'text'],
		['\u{1B}]8;;https://example.com\u{1B}\\link\u{1B}]8;;\u{1B}\\', 'link'],
		['\u{1B}P1$r0m\u{1B}\\x', 'x'],
		['\u{1B}(Bx', 'x'],
		['\u{1B}creset', 'reset'],
		['a\u{1B}', 'a'],
		['\u{9B}31mred', 'red'],
		['\u{9D}0;title\u{9C}x', 'x'],
		['bell\u{7} null\u{0} delete\u{7F} next\u{85}', 'bell null delete next'],
		['\u{FEFF}key: value', 'key: value'],
		['api\u{202E}gnp', 'api<U+202E>gnp'],
		['a\u{200B}pi', 'a<U+200B>pi'],
		['\u{2066}x\u{2069}', '<U+2066>x<U+2069>'],
		['line\u{2028}separator', 'line<U+2028>separator'],
		['tag\u{E0041}', 'tag<U+E0041>'],
		['half \u{D83D} pair', 'half \u{FFFD} pair'],
		['👨‍👩‍👧 and ❤️', '👨‍👩‍👧 and ❤️'],
		['join\u{200D}er', 'join<U+200D>er'],
		['naïve ✖ ▸ ⟨#3fa9⟩ 日本', 'naïve ✖ ▸ ⟨#3fa9⟩ 日本'],
	])('sanitizes %j to %j', (text, expected) => {
		expect(stripControlCharacters(text)).toBe(expected);
	});

	it('joins lines with a newline marker', () => {
		expect(stripControlCharacters('failed pre-install: 1 error occurred:\n\t* job x failed\n\n', 'mark')).toBe(
			'failed pre-install: 1 error occurred: ⏎ * job x failed',
		);
	});

	it('removes all terminal controls and is idempotent', () => {
		const unit = fc.constantFrom(
			'\u{1B}',
			'[',
			']',
			'\u{7}',
			'\u{9B}',
			'm',
			'3',
			'\\',
			'\n',
			'\r',
			'\t',
			'P',
			'\u{200D}',
			'\u{FE0F}',
			'😀',
			'\u{202E}',
			'a',
			'\u{D83D}',
			'\u{FEFF}',
		);
		fc.assert(
			fc.property(fc.string({unit, maxLength: 40}), text => {
				const once = stripControlCharacters(text);
				expect(once).not.toMatch(/[[\p{Control}\p{Format}]--[\n\u{200D}]]/v);
				expect(stripControlCharacters(once)).toBe(once);
			}),
		);
	});

	it('finishes on long unterminated escape sequences', () => {
		const hostile = '\u{1B}[;'.repeat(300_000) + '\u{1B}]'.repeat(300_000);
		expect(stripControlCharacters(hostile)).not.toContain('\u{1B}');
	});
});

describe('escapeControlCharacters', () => {
	it('preserves the parsed JSON value', () => {
		fc.assert(
			fc.property(fc.string({unit: 'binary'}), text => {
				const json = escapeControlCharacters(JSON.stringify(text));
				expect(JSON.parse(json)).toBe(text);
				expect(stripControlCharacters(json)).toBe(json);
			}),
		);
	});

	it('handles multi-megabyte strings', () => {
		const long = 'plain text '.repeat(2_000_000);
		expect(escapeControlCharacters(long)).toHaveLength(long.length);
		expect(stripControlCharacters(long)).toHaveLength(long.length);
	});
});
