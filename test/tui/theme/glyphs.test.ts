import {describe, expect, it} from 'vitest';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import {getGlyphs, isColorDisabled, supportsUnicode} from '../../../source/tui/theme.ts';

const ascii = getGlyphs(false);

describe('which marks a terminal draws', () => {
	it.each([
		[{LANG: 'en_US.UTF-8', TERM: 'xterm'}, true],
		[{LC_CTYPE: 'C.UTF-8', TERM: 'xterm'}, true],
		[{LC_ALL: 'C', LANG: 'en_US.UTF-8'}, false],
		[{LC_ALL: '', LANG: 'de_DE.utf8'}, true],
		[{LANG: 'en_US.UTF-8', TERM: 'linux'}, false],
		[{LANG: 'en_US.UTF-8', TERM: 'dumb'}, false],
		[{}, false],
	])('%j: UTF-8 is %s', (environment, expected) => {
		expect(supportsUnicode(environment)).toBe(expected);
	});

	it('has words in ASCII for each status, of one width', () => {
		expect(Object.values(ascii.status)).toEqual(['ok', '! ', 'x ', '..', '??', '--']);
		expect(Object.values(ascii.status).every(({length}) => length === ascii.statusWidth)).toBe(true);
	});

	it('draws everything in ASCII where it must', () => {
		expect(ascii.draw('a › b · ⟨#3fa9⟩ … 漢é' as SafeText)).toBe('a > b . <#3fa9> ~ ??');
		expect(ascii.draw('plain' as SafeText)).toBe('plain');
		expect(getGlyphs(true).draw('a › b' as SafeText)).toBe('a › b');
	});
});

describe('colour', () => {
	it('is refused by NO_COLOR unless that is empty', () => {
		expect(isColorDisabled({NO_COLOR: '1'})).toBe(true);
		expect(isColorDisabled({NO_COLOR: ''})).toBe(false);
		expect(isColorDisabled({})).toBe(false);
	});
});
