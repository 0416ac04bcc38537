import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {printYaml} from '../../source/shared/print-yaml.ts';

const yamlOptions = {version: '1.1', lineWidth: 0} as const;

const lines = fc
	.array(fc.constantFrom('a', 'a: b', ' b', '', '\t', ' ', 'c ', '---', '--- d', '...', '%e', '# f', '- g'), {
		minLength: 1,
		maxLength: 8,
	})
	.map(parts => parts.join('\n'));

describe('multiline strings', () => {
	it.each([
		['a\nb', '|-'],
		['a\nb\n', '|'],
		['a\nb\n\n', '|+'],
		['a\nb\n \n', '|+'],
		['a\nb ', '|-'],
	])('prints %j with block header %s', (text, header) => {
		expect(printYaml(text).split('\n', 1)).toEqual([header]);
	});

	it('matches the yaml library for top-level and nested strings', () => {
		fc.assert(
			fc.property(lines, text => {
				if (!text.includes('\n')) {
					return;
				}

				expect(printYaml({k: text})).toBe(stringify({k: text}, yamlOptions));
				expect(printYaml(text)).toBe(stringify(text, yamlOptions));
			}),
			{numRuns: 2000},
		);
	});
});
