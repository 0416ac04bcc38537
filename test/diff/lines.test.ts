import {structuredPatch} from 'diff';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {diffLines} from '../../source/diff/lines.ts';

/** Returns the added or removed lines of a diff. */
const getChangedLines = (text: string, other: string, mark: '-' | '+'): readonly string[] =>
	(diffLines(text, other) ?? []).filter(line => line.mark === mark).map(line => line.text);

describe('diffLines', () => {
	it('uses line numbers from the full text', () => {
		const numbered = Array.from({length: 2000}, (_, index) => `line ${index + 1}`);
		const after = numbered.with(999, 'another');
		expect(diffLines(`${numbered.join('\n')}\n`, `${after.join('\n')}\n`)).toEqual([
			{mark: '@', text: 'old line 997, new line 997'},
			...[997, 998, 999].map(number => ({mark: ' ', text: `line ${number}`})),
			{mark: '-', text: 'line 1000'},
			{mark: '+', text: 'another'},
			...[1001, 1002, 1003].map(number => ({mark: ' ', text: `line ${number}`})),
		]);
	});

	it('reports a removed trailing newline', () => {
		expect(diffLines('a\nb\n', 'a\nb')).toEqual([
			{mark: '@', text: 'old line 1, new line 1'},
			{mark: ' ', text: 'a'},
			{mark: '-', text: 'b'},
			{mark: '+', text: 'b'},
			{mark: ' ', text: '(no trailing newline)'},
		]);
	});

	const texts = fc
		.array(fc.constantFrom('a', 'b', '', 'long line', '\r'), {maxLength: 14})
		.map(lines => lines.join('\n'));

	it('reports as many changed lines as a full diff', () => {
		fc.assert(
			fc.property(texts, texts, (before, after) => {
				const whole = structuredPatch('', '', before, after, undefined, undefined, {context: 3}).hunks.flatMap(
					({lines}) => lines,
				);
				for (const mark of ['-', '+'] as const) {
					expect(getChangedLines(before, after, mark)).toHaveLength(
						whole.filter(line => line.startsWith(mark)).length,
					);
				}
			}),
			{numRuns: 2000},
		);
	});
});
