import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import wrapAnsi from 'wrap-ansi';
import {formatBytes, formatInteger, formatPercent, formatSafeCount, pluralize} from '../../source/shared/format.ts';
import {
	formatSafeNumber,
	joinSafeText,
	safeLiteral,
	safeText,
	sliceSafeText,
	splitSafeLines,
	type SafeText,
} from '../../source/shared/safe-text.ts';
import {getDisplayWidth, indentLines, wrapText} from '../../source/shared/text-layout.ts';

describe('numbers', () => {
	it.each([
		[0, '0 B'],
		[1023, '1023 B'],
		[1024, '1.0 KiB'],
		[35_021, '34.2 KiB'],
		[1_048_575, '1.0 MiB'],
		[1_048_576, '1.0 MiB'],
		[5 * 1024 ** 4, '5.0 TiB'],
	])('formats %i bytes', (count, expected) => {
		expect(formatBytes(count)).toBe(expected);
	});

	it('groups digits and never rounds up to 100 percent', () => {
		expect(formatInteger(1_048_576)).toBe('1,048,576');
		expect(formatPercent(2, 5)).toBe('40 %');
		expect(formatPercent(999, 1000)).toBe('99 %');
		expect(formatPercent(0, 0)).toBe('100 %');
	});
});

describe('pluralization', () => {
	it.each([
		[formatSafeCount(0, 'record'), 'no records'],
		[formatSafeCount(1, 'record'), '1 record'],
		[formatSafeCount(2000, 'record'), '2,000 records'],
		[formatSafeCount(2, 'history', 'histories'), '2 histories'],
		[pluralize(1, 'entry', 'entries'), 'entry'],
	])('formats "%s"', (text, expected) => {
		expect(text).toBe(expected);
	});
});

describe('SafeText', () => {
	it('preserves the SafeText type through joining and slicing', () => {
		const name: SafeText = safeLiteral('api');
		expect(safeText`revision ${14} of ${name}`).toBe('revision 14 of api');
		expect(joinSafeText([name, formatSafeNumber(4)], safeLiteral(' '))).toBe('api 4');
		expect(splitSafeLines(safeLiteral('a\nb'))).toEqual(['a', 'b']);
		expect(sliceSafeText(name, 1)).toBe('pi');
	});

	it('rejects unredacted strings at compile time', () => {
		const raw = String(Math.PI);
		// @ts-expect-error -- a raw string must not compile
		expect(safeText`of ${raw}`).toBe(`of ${raw}`);
		// @ts-expect-error -- safeLiteral accepts only string literals
		expect(safeLiteral(raw)).toBe(raw);
	});
});

describe('wrapText', () => {
	it.each([
		['one two three', 7, ['one two', 'three']],
		['  one two three', 9, ['  one two', '  three']],
		['abcdefgh', 3, ['abc', 'def', 'gh']],
		['a\n\nb', 5, ['a', '', 'b']],
		['fits', 4, ['fits']],
		['日本語', 4, ['日本', '語']],
		['', 4, ['']],
	])('wraps %j at %i columns', (text, columns, expected) => {
		expect(wrapText(text as SafeText, columns)).toEqual(expected);
	});

	it('breaks single-width text where wrap-ansi does', () => {
		const line = fc.string({unit: fc.constantFrom('a', 'bc', '→', ' '), size: 'medium'}).map(text => `a${text}`);
		fc.assert(
			fc.property(line, fc.integer({min: 1, max: 30}), (text, columns) => {
				fc.pre(text.length > columns);
				const expected = wrapAnsi(text, columns, {hard: true}).split('\n');
				expect(wrapText(text as SafeText, columns)).toEqual(expected);
			}),
			{numRuns: 500},
		);
	});

	it('never exceeds the width and drops only whitespace', () => {
		const unit = fc.constantFrom('a', 'b', ' ', '日', '\n');
		fc.assert(
			fc.property(fc.string({unit}), fc.integer({min: 2, max: 12}), (text, columns) => {
				const lines = wrapText(text as SafeText, columns);
				expect(Math.max(...lines.map(getDisplayWidth))).toBeLessThanOrEqual(columns);
				expect(lines.join('').replaceAll(/\s/gv, '')).toBe(text.replaceAll(/\s/gv, ''));
			}),
		);
	});

	it('indents each line', () => {
		expect(indentLines([safeLiteral('a'), safeLiteral('b')])).toEqual(['  a', '  b']);
	});
});
