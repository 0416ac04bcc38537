import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import type {SafeText} from '../../source/shared/safe-text.ts';
import {
	fitToWidth,
	getDisplayWidth,
	takeLeadingColumns,
	takeTrailingColumns,
	truncateEnd,
	truncateMiddle,
} from '../../source/shared/text-layout.ts';

const asSafeText = (text: string): SafeText => text as SafeText;
const familyEmoji = '👨‍👩‍👧';

describe('getDisplayWidth', () => {
	it.each([
		['', 0],
		['payments/api', 12],
		['日本', 4],
		['e\u{301}', 1],
		[familyEmoji, 2],
		['✖ failed', 8],
		['⟨#3fa9⟩', 7],
	])('measures %j as %i columns', (text, columns) => {
		expect(getDisplayWidth(text)).toBe(columns);
	});
});

describe('fitToWidth', () => {
	it.each([
		['api', 5, 'left', 'api  '],
		['api', 5, 'right', '  api'],
		['api', 3, 'left', 'api'],
		['payments', 5, 'left', 'paym…'],
		['payments', 5, 'right', 'paym…'],
		['payments', 1, 'left', '…'],
		['payments', 0, 'left', ''],
		['日本語', 4, 'left', '日… '],
		['日本語', 4, 'right', ' 日…'],
	] as const)('fits %j into %i columns, aligned %s', (text, columns, align, expected) => {
		expect(fitToWidth(asSafeText(text), columns, align)).toBe(expected);
	});

	it('never splits a grapheme cluster', () => {
		expect(fitToWidth(asSafeText(`ab${familyEmoji}cd`), 4)).toBe('ab… ');
		expect(fitToWidth(asSafeText(`ab${familyEmoji}cd`), 5)).toBe(`ab${familyEmoji}…`);
	});

	it('always returns exactly the requested width', () => {
		fc.assert(
			fc.property(
				fc.string({unit: 'grapheme'}),
				fc.nat(40),
				fc.constantFrom('left', 'right'),
				(text, columns, align) => {
					fc.pre(!/\p{Control}/v.test(text));
					const fitted = fitToWidth(asSafeText(text), columns, align);
					expect(getDisplayWidth(fitted)).toBe(columns);
				},
			),
		);
	});
});

describe('truncation', () => {
	it.each([
		['prod-eu › payments › api', 30, 'prod-eu › payments › api'],
		['prod-eu › payments › api', 15, 'prod-eu…s › api'],
		['prod-eu › payments › api', 3, 'p…i'],
		['prod-eu › payments › api', 2, 'p…'],
	])('truncates the middle of %j to %i columns', (text, columns, expected) => {
		expect(truncateMiddle(asSafeText(text), columns)).toBe(expected);
	});

	it('leaves text that fits unchanged', () => {
		expect(truncateEnd(asSafeText('日本'), 4)).toBe('日本');
	});

	it('takes leading and trailing text by display width', () => {
		expect(takeLeadingColumns(asSafeText('日本語'), 3)).toBe('日');
		expect(takeTrailingColumns(asSafeText('日本語'), 3)).toBe('語');
		expect(takeTrailingColumns(asSafeText('api'), 0)).toBe('');
	});
});
