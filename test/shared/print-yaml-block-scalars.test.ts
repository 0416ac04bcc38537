import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {parseHelmYaml} from '../../source/shared/go-yaml/read.ts';
import {printYaml} from '../../source/shared/print-yaml.ts';

const lines = fc
	.array(
		fc.constantFrom(
			'a',
			'a: b',
			' b',
			'',
			'\t',
			' ',
			'c ',
			'---',
			'--- d',
			'...',
			'%e',
			'# f',
			'- g',
			'\th',
			'  ',
			' \t',
			'\\',
			'long '.repeat(10),
		),
		{minLength: 1, maxLength: 8},
	)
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

	it('reads back unchanged as a value, a list item and a key', () => {
		fc.assert(
			fc.property(lines, text => {
				const value = {nested: {list: [text, {text}], [text]: text}, text};
				expect(parseHelmYaml(printYaml(value))).toHaveProperty('value', value);
				expect(parse(printYaml(value))).toEqual(value);
			}),
			{numRuns: 1000, seed: 1},
		);
	});
});
