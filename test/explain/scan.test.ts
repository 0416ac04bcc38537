import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {createLiteralScanner} from '../../source/explain/scan.ts';

const normalize = (text: string): string => text.toLowerCase().replaceAll(/[\s"'\\`\u{2018}-\u{201D}]/gv, '');

/** A brute-force reference implementation. */
const scanNaively = (literals: readonly string[], texts: readonly string[]): readonly string[] => {
	const text = normalize(texts.join(''));
	return literals.flatMap((literal, index) =>
		Array.from({length: text.length}, (_, at) => at)
			.filter(at => text.startsWith(normalize(literal), at))
			.map(at => `${index}@${at}`),
	);
};

const scan = (literals: readonly string[], texts: readonly string[]): readonly string[] =>
	createLiteralScanner(literals)(texts)
		.filter(hit => hit !== null)
		.map(
			({literal, from}) =>
				`${literal}@${normalize(texts.slice(0, from.piece).join('') + texts[from.piece]!.slice(0, from.column)).length}`,
		)
		.toArray();

describe('createLiteralScanner', () => {
	it('matches a brute-force search', () => {
		const letters = fc.string({unit: fc.constantFrom('a', 'b', 'B', ' ', '"', 'é'), maxLength: 12});
		fc.assert(
			fc.property(
				fc.uniqueArray(fc.string({unit: fc.constantFrom('a', 'b', 'c'), minLength: 1, maxLength: 5}), {
					minLength: 1,
					maxLength: 6,
				}),
				fc.array(letters, {maxLength: 6}),
				(literals, texts) => {
					expect(scan(literals, texts).toSorted()).toEqual(scanNaively(literals, texts).toSorted());
				},
			),
		);
	});

	it('locates a literal across segments, spaces and quotes', () => {
		expect(createLiteralScanner(['is in progress'])(['it IS', '  "in pro', 'gress" now']).toArray()).toEqual([
			{literal: 0, from: {piece: 0, column: 3}, to: {piece: 2, column: 4}},
		]);
	});

	it('finds nested and overlapping literals', () => {
		expect(scan(['abcd', 'bc', 'cde'], ['abcde'])).toEqual(['1@1', '0@0', '2@2']);
	});

	it('yields periodically during a long scan', () => {
		expect(createLiteralScanner(['abc'])(Array.from({length: 3000}, () => 'x')).toArray()).toEqual([
			null,
			null,
			null,
		]);
	});
});
