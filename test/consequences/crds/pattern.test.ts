import fc from 'fast-check';
import {expect, it} from 'vitest';
import {matchesPattern} from '../../../source/consequences/crds/pattern.ts';

const subdomain = String.raw`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`;

it.each<[string, string, boolean | null]>([
	[subdomain, 'shop.example.test', true],
	[subdomain, 'shop..test', false],
	[String.raw`^\d+(ms|s)\_$`, '15ms_', true],
	['b', 'abc', true],
	['^a$', 'a\n', false],
	['^a{,2}$', 'a{,2}', true],
	['^(a+)+$', `${'a'.repeat(100)}!`, false],
	['^(a|a?){1000}$', 'a'.repeat(2000), null],
	['(?i)a', 'A', null],
	['[[:alpha:]]', 'a', null],
	[String.raw`\pL`, 'a', null],
	['^.$', '😀', null],
	['[b-a]', 'a', null],
])('evaluates %s (%#)', (pattern, text, expected) => {
	expect(matchesPattern(pattern, text)).toBe(expected);
});

it('agrees with RegExp on small patterns', () => {
	const quantifier = fc.constantFrom('', '', '*', '+', '?', '+?', '{2}', '{0}', '{1,2}', '{2,}');
	const {pattern} = fc.letrec<{pattern: string; part: string}>(tie => ({
		part: fc.oneof(
			{maxDepth: 2},
			fc.tuple(fc.constantFrom('a', 'b', '.', '[^a]', String.raw`\.`), quantifier).map(parts => parts.join('')),
			fc.constantFrom('^', '$', '|'),
			fc.tuple(tie('pattern'), quantifier).map(([inner, suffix]) => `(${inner})${suffix}`),
		),
		pattern: fc.array(tie('part'), {maxLength: 4}).map(parts => parts.join('')),
	}));
	const texts = fc.string({unit: fc.constantFrom('a', 'b', '.'), maxLength: 5});
	fc.assert(
		fc.property(pattern, texts, (source, text) => {
			const anchored = `^(?:${source})$`;
			expect(matchesPattern(anchored, text)).toBe(new RegExp(anchored, 'u').test(text));
		}),
		{seed: 53, numRuns: 2000},
	);
});
