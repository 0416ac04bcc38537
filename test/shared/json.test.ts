import {isDeepStrictEqual} from 'node:util';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {isJsonEqual, parseJson, type Mapping} from '../../source/shared/json.ts';

describe('isJsonEqual', () => {
	it.each([
		['key order', {a: 1, b: [2]}, {b: [2], a: 1}],
		['the sign of zero', {a: [0]}, {a: [-0]}],
		['the prototype', Object.assign(Object.create(null) as Mapping, {a: 1}), {a: 1}],
		['that NaN differs from itself', {a: Number.NaN}, {a: Number.NaN}],
	])('ignores %s', (_name, left, right) => {
		expect(isJsonEqual(left, right)).toBe(true);
	});

	it.each([
		['a null from a missing key', {a: null}, {}],
		['an empty list from an empty mapping', [], {}],
		['a number from its text', {a: 1}, {a: '1'}],
		['lists in different orders', [1, 2], [2, 1]],
		['a list from its prefix', [1, null], [1]],
		['an own key from an inherited one', parseJson('{"__proto__":{}}'), {a: {}}],
	])('distinguishes %s', (_name, left, right) => {
		expect([isJsonEqual(left, right), isJsonEqual(right, left)]).toEqual([false, false]);
	});

	it('agrees with Node.js on parsed JSON', () => {
		fc.assert(
			fc.property(fc.json(), fc.json(), (first, second) => {
				const [left, right] = [parseJson(first), parseJson(second)];
				expect(isJsonEqual(left, right)).toBe(isDeepStrictEqual(left, right));
				expect(isJsonEqual(left, parseJson(first))).toBe(true);
			}),
		);
	});
});
