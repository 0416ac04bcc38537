import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseHelmYaml} from '../../../source/shared/go-yaml/read.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {printYaml} from '../../../source/shared/print-yaml.ts';
import {wording} from '../../support/wording.ts';

const value = (text: string): unknown => {
	const read = parseHelmYaml(text);
	return read.ok ? read.value : `${read.message} (${read.offset})`;
};

describe('YAML that Helm rejects', () => {
	it.each([
		['a: .inf\n', wording('NaN')],
		['a: &x [.nan]\n', wording('NaN')],
		['~: a\n', wording('int64')],
		['[a]: b\n', wording('int64')],
		['18446744073709551615: a\n', wording('int64')],
		['a: *b\n', wording()],
		['a: &b [*b]\n', wording()],
		['<<: [a]\n', wording()],
		['a: !!int b\n', wording()],
		['a: !x!y b\n', wording()],
		['%YAML 1.2\n---\na: b\n', wording('1.1')],
		['%YAML 1.1\n%YAML 1.1\n---\na: b\n', 'duplicate %YAML directive (10)'],
		['%YAML 1.1\na: b\n', wording('10')],
		['%a\n', wording()],
		['a: b\u{0}\n', wording()],
		['a: "\\q"\n', wording('1.1')],
		['a: "b\n', wording()],
		['a: "b\n--- \n"\n', wording()],
		['a: |\n \tb\n', wording()],
		['a: |9x\n', wording()],
		['\ta: b\n', wording()],
		['a:\n  b\n\tc\n', wording()],
		['a: @b\n', wording()],
		['a: b\nc\n', wording()],
		['a: b: c\n', wording()],
		['a: - b\n', wording()],
		['a: ? b\n', wording()],
		['- a\nb: c\n', wording()],
		['a: 1\n- b\n', wording()],
		['a: ["b" c]\n', wording()],
		['a: [b\n', wording()],
		['a: {b: \n', wording()],
		['a: & b\n', wording()],
		['a: * b\n', wording()],
		['a: !<> b\n', wording('1.1')],
		['...\n', wording()],
	])('rejects %j', (text, message) => {
		expect(value(text)).toEqual(message);
	});
});

describe('limits', () => {
	const bomb = (rounds: string): string =>
		[
			'a: &a [x,x,x,x,x,x,x,x,x]',
			...[...rounds].map(
				(name, index) =>
					`${name}: &${name} [${Array.from({length: 9}, () => `*${`a${rounds}`[index]!}`).join(',')}]`,
			),
		].join('\n');

	it('limits alias expansion as Helm does', () => {
		expect(value(bomb('bc'))).toHaveProperty('c');
		expect(value(bomb('bcdefghij'))).toEqual(wording());
	});

	it('returns an error for excessive nesting', () => {
		for (const text of [
			'['.repeat(100_000),
			'{a: '.repeat(100_000),
			'- '.repeat(100_000),
			'? '.repeat(100_000),
			Array.from({length: 500}, (_, depth) => `${' '.repeat(depth)}a:\n`).join(''),
		]) {
			expect(value(text)).toEqual(wording());
		}
	});
});

describe('keys', () => {
	it('treats __proto__ and constructor as ordinary keys', () => {
		const read = value('__proto__: {a: 1}\nconstructor: 2\n') as object;
		expect(Object.keys(read)).toEqual(['__proto__', 'constructor']);
		expect(Object.getPrototypeOf(read)).toBe(Object.prototype);
		expect(value('a: &a {__proto__: 1}\nb: {<<: *a}\n')).toEqual(
			JSON.parse('{"a": {"__proto__": 1}, "b": {"__proto__": 1}}'),
		);
	});

	it('reports keys that collide when converted to strings, including merged keys', () => {
		expect(parseHelmYaml('1: a\n"1": b\n')).toMatchObject({ok: true, ambiguous: [5]});
		expect(parseHelmYaml('1: a\n1.0: b\n')).toMatchObject({ok: true, ambiguous: [5]});
		expect(parseHelmYaml('yes: a\non: b\n')).toMatchObject({ok: true, ambiguous: []});
		expect(parseHelmYaml('a: &a {1: b}\nc: {"1": d, <<: *a}\n')).toMatchObject({ok: true, ambiguous: [25]});
	});
});

describe('source ranges', () => {
	it('records the range of each mapping entry and list item', () => {
		const text = 'a: &x\n- b: 1\n- [c,\n   d]\ne: *x\n';
		const read = parseHelmYaml(text, {withRanges: true});
		const {value: found, locations} = read as Extract<typeof read, {readonly ok: true}>;
		const {a} = found as {readonly a: readonly object[]};
		const sliceRange = (collection: object, part: string | number): string => {
			const {start, end} = locations!.get(collection)!.get(part)!;
			return text.slice(start, end);
		};

		expect(sliceRange(found as object, 'a')).toBe('a: &x\n- b: 1\n- [c,\n   d]');
		expect(sliceRange(found as object, 'e')).toBe('e: *x');
		expect([sliceRange(a, 0), sliceRange(a, 1), sliceRange(a[0]!, 'b'), sliceRange(a[1]!, 1)]).toEqual([
			'b: 1',
			'[c,\n   d]',
			'b: 1',
			'd',
		]);
	});

	it('omits ranges unless requested', () => {
		expect(parseHelmYaml('a: b\n')).toMatchObject({ok: true, locations: null, start: 0});
		expect(parseHelmYaml('# c\n\n  a: b\n')).toMatchObject({ok: true, start: 7});
	});
});

const json = fc.letrec<{value: JsonValue}>(tie => ({
	value: fc.oneof(
		{maxDepth: 4},
		fc
			.string({unit: 'grapheme', maxLength: 12})
			.map(text => text.replaceAll(/[\p{Control}\p{Noncharacter_Code_Point}\u{2028}\u{2029}\u{FEFF}]/gv, '')),
		fc.integer(),
		fc.double({noDefaultInfinity: true, noNaN: true}).map(number => (number === 0 ? 0 : number)),
		fc.boolean(),
		fc.constantFrom(
			null,
			'yes',
			'y',
			'0755',
			'~',
			'1e3',
			'<<',
			'2024-01-01',
			' a',
			'a: b',
			'# a',
			'- a',
			'a\nb\n',
			'\n',
			'"',
			"'",
		),
		fc.array(tie('value'), {maxLength: 4}),
		fc.dictionary(fc.constantFrom('a', 'b', 'yes', '1', 'k: v', '', '<<', 'x/y', 'long key'), tie('value'), {
			maxKeys: 4,
			noNullPrototype: true,
		}),
	),
})).value;

describe('arbitrary input', () => {
	it('round-trips JSON', () => {
		fc.assert(
			fc.property(json, given => {
				expect(value(JSON.stringify(given, null, 2) + '\n')).toEqual(given);
			}),
			{numRuns: 500},
		);
	});

	it('round-trips printYaml output', () => {
		fc.assert(
			fc.property(
				json.filter(given => !JSON.stringify(given).includes('<<')),
				given => {
					expect(value(printYaml({root: given}))).toEqual({root: given});
				},
			),
			{numRuns: 500},
		);
	});

	it('reports only offsets within the input', () => {
		const piece = fc.oneof(
			fc.constantFrom(
				'\n',
				'\n  ',
				'- ',
				'? ',
				': ',
				':',
				',',
				'[',
				']',
				'{',
				'}',
				'&a ',
				'*a',
				'!!int ',
				'! ',
				'"',
				"'",
				'|\n',
				'>2\n',
				'#',
				'<<: ',
				'1',
				'.inf',
				'\r',
				'\u{2028}',
				'\t',
				'%YAML 1.1\n',
				'---\n',
				'...\n',
				'\\',
			),
			fc.string({maxLength: 4, unit: 'binary'}),
		);
		fc.assert(
			fc.property(fc.array(piece, {maxLength: 30}), pieces => {
				const text = pieces.join('');
				const read = parseHelmYaml(text, {withRanges: true});
				const offsets = read.ok ? [read.start, ...read.rounded, ...read.ambiguous] : [read.offset];
				expect(offsets.every(offset => offset >= 0 && offset <= text.length)).toBe(true);
			}),
			{numRuns: 2000},
		);
	});
});
