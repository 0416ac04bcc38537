import {describe, expect, it} from 'vitest';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import {getGlyphs, isColorDisabled, supportsUnicode} from '../../../source/tui/theme.ts';

const ascii = getGlyphs(false);

describe('glyphs', () => {
	it.each([
		[{LANG: 'en_US.UTF-8', TERM: 'xterm'}, true],
		[{LC_CTYPE: 'C.UTF-8', TERM: 'xterm'}, true],
		[{LC_ALL: 'C', LANG: 'en_US.UTF-8'}, false],
		[{LC_ALL: '', LANG: 'de_DE.utf8'}, true],
		[{LANG: 'en_US.UTF-8', TERM: 'linux'}, false],
		[{LANG: 'en_US.UTF-8', TERM: 'dumb'}, false],
		[{}, false],
	])('detects Unicode support for %j as %s', (environment, expected) => {
		expect(supportsUnicode(environment)).toBe(expected);
	});

	it('provides an ASCII marker of equal width for each status', () => {
		expect(Object.values(ascii.status)).toEqual(['ok', '! ', 'x ', '..', '??', '--']);
		expect(Object.values(ascii.status).every(({length}) => length === ascii.statusWidth)).toBe(true);
	});

	it('replaces non-ASCII characters in ASCII mode', () => {
		expect(ascii.draw('a › b · ⟨#3fa9⟩ … 漢é' as SafeText)).toBe('a > b . <#3fa9> ~ ??');
		expect(ascii.draw('plain' as SafeText)).toBe('plain');
		expect(getGlyphs(true).draw('a › b' as SafeText)).toBe('a › b');
	});
});

describe('color', () => {
	it('is disabled by a non-empty NO_COLOR', () => {
		expect(isColorDisabled({NO_COLOR: '1'})).toBe(true);
		expect(isColorDisabled({NO_COLOR: ''})).toBe(false);
		expect(isColorDisabled({})).toBe(false);
	});
});
