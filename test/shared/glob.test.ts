import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {createGlob, matchesGlob} from '../../source/shared/glob.ts';

describe('matchesGlob', () => {
	it.each([
		['web', 'web', true],
		['web', 'web-1', false],
		['web-*', 'web-1', true],
		['web-*', 'web', false],
		['*', '', true],
		['*', 'anything', true],
		['', '', true],
		['', 'a', false],
		['?', 'a', true],
		['?', '', false],
		['a*b*c', 'a-b-b-c', true],
		['a*b*c', 'a-b-b', false],
		['*.prod.*', 'eu.prod.1', true],
		['WEB', 'web', false],
		['a.c', 'abc', false],
	])('tests pattern %j against %j: %s', (pattern, name, matches) => {
		expect(matchesGlob(createGlob(pattern), name)).toBe(matches);
	});

	it('agrees with the equivalent regular expression', () => {
		const letters = fc.string({unit: fc.constantFrom('a', 'b', '-'), maxLength: 12});
		const patterns = fc.string({unit: fc.constantFrom('a', 'b', '-', '*', '?'), maxLength: 8});
		fc.assert(
			fc.property(patterns, letters, (pattern, name) => {
				const expression = new RegExp(`^${pattern.replaceAll('*', '.*').replaceAll('?', '.')}$`, 'v');
				expect(matchesGlob(createGlob(pattern), name)).toBe(expression.test(name));
			}),
		);
	});

	it('avoids catastrophic backtracking with many wildcards', () => {
		expect(matchesGlob(createGlob(`${'*a'.repeat(120)}b`), 'a'.repeat(253))).toBe(false);
	});
});
