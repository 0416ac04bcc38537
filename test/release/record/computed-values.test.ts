import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {computeReleaseValues} from '../../../source/release/record/computed-values.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

type Values = Readonly<Record<string, JsonValue>>;

const print = (chartValues: Values, config: Values, major: 3 | 4): string =>
	JSON.stringify(computeReleaseValues({chartValues, config}, major));

// The expected values are the output of `helm get values --all -o json` on Helm 3.22.0 and 4.3.1.
it('matches helm get values --all on Helm 3 and 4', () => {
	const chartValues = {
		a: 1,
		b: null,
		big: 12_345_678_901_234_567_000,
		gone: {p: 1},
		list: [1, null, {a: null}],
		scalar: 5,
		sub: {enabled: true, k: 'v'},
		t: {no: null, x: 1, y: {n: null, z: 2}},
		table: {q: 1},
	};
	const config = {
		a: null,
		extra: null,
		gone: null,
		scalar: {now: 'table'},
		sub: {j: 2, k: null},
		t: {no: null, own: null, x: null, y: {new: 1, z: null}},
		table: 7,
	};
	expect(print(chartValues, config, 3)).toBe(
		'{"b":null,"big":12345678901234567000,"extra":null,"list":[1,null,{"a":null}],"scalar":{"now":"table"},"sub":{"enabled":true,"j":2},"t":{"no":null,"own":null,"y":{"n":null,"new":1}},"table":7}',
	);
	expect(print(chartValues, config, 4)).toBe(
		'{"big":12345678901234567000,"extra":null,"list":[1,null,{"a":null}],"scalar":{"now":"table"},"sub":{"enabled":true,"j":2},"t":{"no":null,"own":null,"y":{"new":1}},"table":7}',
	);
});

describe('computeReleaseValues', () => {
	it.each<[string, Values, Values, string]>([
		['returns chart defaults without user values', {b: 1, a: {c: 2}}, {}, '{"a":{"c":2},"b":1}'],
		['returns user values without chart defaults', {}, {a: 1}, '{"a":1}'],
		['overrides a default scalar', {a: 1}, {a: 2}, '{"a":2}'],
		['replaces lists instead of merging them', {a: [1, 2]}, {a: [3]}, '{"a":[3]}'],
		['merges nested maps', {a: {b: {c: 1, d: 2}}}, {a: {b: {c: 3}}}, '{"a":{"b":{"c":3,"d":2}}}'],
		['replaces a scalar with a map', {a: 1}, {a: {b: 2}}, '{"a":{"b":2}}'],
		['replaces a map with a scalar', {a: {b: 2}}, {a: 1}, '{"a":1}'],
		['removes a default that is set to null', {a: 1, b: {c: 1, d: 2}}, {a: null, b: {c: null}}, '{"b":{"d":2}}'],
		['keeps a null that has no default', {}, {a: null, b: {c: null}}, '{"a":null,"b":{"c":null}}'],
		['sorts keys', {z: 1, B: 2}, {a: 3}, '{"B":2,"a":3,"z":1}'],
	])('%s', (_what, chartValues, config, expected) => {
		expect(print(chartValues, config, 4)).toBe(expected);
		expect(print(chartValues, config, 3)).toBe(expected);
	});

	it('drops null defaults for Helm 4 and keeps them for Helm 3', () => {
		const chartValues = {a: null, b: {c: null, d: [null]}};
		expect(print(chartValues, {}, 4)).toBe('{"b":{"d":[null]}}');
		expect(print(chartValues, {}, 3)).toBe('{"a":null,"b":{"c":null,"d":[null]}}');
	});

	it('does not mutate its inputs or pollute prototypes', () => {
		const table = fc.dictionary(fc.constantFrom('a', 'b', '__proto__', 'constructor'), fc.jsonValue({maxDepth: 3}));
		fc.assert(
			fc.property(table, table, fc.constantFrom(3 as const, 4 as const), (chartValues, config, major) => {
				const before = JSON.stringify([chartValues, config]);
				const result = computeReleaseValues(
					{chartValues: chartValues as Values, config: config as Values},
					major,
				);
				expect(JSON.stringify([chartValues, config])).toBe(before);
				expect(Object.getPrototypeOf(result)).toBe(Object.prototype);
				expect(
					Object.keys(result).every(key => Object.hasOwn(chartValues, key) || Object.hasOwn(config, key)),
				).toBe(true);
			}),
		);
	});
});
