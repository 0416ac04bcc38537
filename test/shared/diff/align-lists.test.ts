import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	alignByContent,
	alignByListType,
	alignByPosition,
	alignInAnyOrder,
	type ListAlignment,
} from '../../../source/shared/diff/align-lists.ts';
import {isJsonSuperset, type JsonValue} from '../../../source/shared/json.ts';

type List = readonly JsonValue[];

const alignByKeys = (before: List, after: List, keys: readonly string[]) =>
	alignByListType(before, after, {by: 'keys', keys});
const alignByValue = (before: List, after: List) => alignByListType(before, after, {by: 'value'});

const pairs = (matches: ListAlignment | null): ReadonlyArray<readonly [number | null, number | null]> | null =>
	matches?.pairs.map(({before, after}) => [before, after] as const) ?? null;

describe('alignByListType with merge keys', () => {
	const named = (...names: readonly string[]) => names.map(name => ({name}));

	it('pairs items by name and lists live-only items last', () => {
		const matches = alignByKeys(named('a', 'b', 'c'), named('x', 'c', 'a'), ['name']);
		expect(pairs(matches)).toEqual([
			[0, 2],
			[1, null],
			[2, 1],
			[null, 0],
		]);
		expect(matches).toMatchObject({reordered: true, duplicates: []});
		expect(matches?.pairs[0]?.segment).toEqual({keys: [['name', 'a']]});
	});

	it('does not treat insertions as reordering', () => {
		expect(alignByKeys(named('a', 'b'), named('x', 'a', 'y', 'b'), ['name'])?.reordered).toBe(false);
	});

	it('defaults a missing or empty protocol to TCP', () => {
		const matches = alignByKeys(
			[{port: 53}, {port: 53, protocol: 'UDP'}, {port: 80, protocol: ''}],
			[
				{port: 53, protocol: 'UDP'},
				{port: 53, protocol: 'TCP'},
				{port: 80, protocol: 'TCP'},
			],
			['port', 'protocol'],
		);
		expect(pairs(matches)).toEqual([
			[0, 1],
			[1, 0],
			[2, 2],
		]);
		expect(matches?.pairs[2]?.segment).toEqual({
			keys: [
				['port', 80],
				['protocol', 'TCP'],
			],
		});
	});

	it('returns null when an item has no key or is not a mapping', () => {
		expect(alignByKeys([{}], named('a'), ['name'])).toBeNull();
		expect(alignByKeys(named('a'), ['a'], ['name'])).toBeNull();
		expect(alignByKeys([{name: {}}], [], ['name'])).toBeNull();
	});

	it('pairs duplicates by equal value first and identifies them by index', () => {
		const stored = [
			{name: 'a', value: 1},
			{name: 'a', value: 2},
			{name: 'a', value: 3},
		];
		const matches = alignByKeys(
			stored,
			[
				{name: 'a', value: 2},
				{name: 'a', value: 4},
			],
			['name'],
		);
		expect(pairs(matches)).toEqual([
			[0, 1],
			[1, 0],
			[2, null],
		]);
		expect(matches).toMatchObject({duplicates: ['a']});
		expect(matches?.pairs.map(({segment}) => segment)).toEqual([0, 1, 2]);
	});

	it('flags a live item that duplicates the name of a manifest item', () => {
		expect(
			alignByKeys(named('a'), named('a', 'a', 'b', 'b'), ['name'])?.pairs.map(({after, duplicate}) => [
				after,
				duplicate,
			]),
		).toEqual([
			[0, false],
			[1, true],
			[2, false],
			[3, false],
		]);
	});
});

describe('alignByListType with a set', () => {
	it('pairs equal values', () => {
		expect(pairs(alignByValue(['a', 1], [1, 'b', 'a']))).toEqual([
			[0, 2],
			[1, 0],
			[null, 1],
		]);
		expect(pairs(alignByValue(['1'], [1]))).toEqual([
			[0, null],
			[null, 0],
		]);
	});
});

describe('alignInAnyOrder', () => {
	it('pairs each item with a live item that contains all its fields', () => {
		const matches = alignInAnyOrder([{a: 1}, {b: 2}], [{b: 2, c: 3}, {a: 1}]);
		expect(pairs(matches)).toEqual([
			[0, 1],
			[1, 0],
		]);
		expect(matches?.reordered).toBe(true);
		expect(alignInAnyOrder(['a', 'b'], ['a', 'b'])?.reordered).toBe(false);
	});

	it('returns null when an item is unmatched', () => {
		expect(alignInAnyOrder(['a'], ['a', 'b'])).toBeNull();
		expect(alignInAnyOrder(['a', 'a'], ['a', 'b'])).toBeNull();
	});
});

describe('long lists', () => {
	it('matches 5,000 reversed or identically named items', () => {
		const rules = Array.from({length: 5000}, (_, index) => ({verbs: ['get'], resources: [`r${index}`]}));
		expect(alignInAnyOrder(rules, rules.toReversed())?.reordered).toBe(true);
		const env = (prefix: string) =>
			Array.from({length: 5000}, (_, index) => ({name: 'A', value: `${prefix}${index}`}));
		expect(alignByKeys(env('a'), env('b'), ['name'])?.pairs.every(({before, after}) => before === after)).toBe(
			true,
		);
	}, 5000);
});

describe('alignByPosition', () => {
	it('aligns the common prefix and suffix when the lengths differ', () => {
		expect(pairs(alignByPosition(['a', 'b'], ['x', 'a', 'b']))).toEqual([
			[null, 0],
			[0, 1],
			[1, 2],
		]);
		expect(pairs(alignByPosition(['a', 'b', 'c'], ['a', 'c']))).toEqual([
			[0, 0],
			[1, null],
			[2, 1],
		]);
		expect(pairs(alignByPosition(['a', 'b'], ['x', 'y', 'z']))).toEqual([
			[0, 0],
			[1, 1],
			[null, 2],
		]);
		expect(pairs(alignByPosition(['a', 'a'], ['a', 'a', 'a']))).toEqual([
			[0, 0],
			[1, 1],
			[null, 2],
		]);
		expect(pairs(alignByPosition([], ['a']))).toEqual([[null, 0]]);
	});

	it('pairs by index when the lengths are equal', () => {
		expect(pairs(alignByPosition(['a', 'b'], ['b', 'a']))).toEqual([
			[0, 0],
			[1, 1],
		]);
	});
});

describe('all list matchers', () => {
	const letter = fc.constantFrom('a', 'b', 'c');
	const items = fc.array(fc.record({name: letter, value: letter}), {maxLength: 6});

	it('includes every item of both lists exactly once', () => {
		fc.assert(
			fc.property(items, items, (stored, live) => {
				for (const matches of [
					alignByKeys(stored, live, ['name']),
					alignByValue(stored, live),
					alignByPosition(stored, live),
					alignByContent(stored, live),
					alignInAnyOrder(stored, live),
				]) {
					if (matches === null) {
						continue;
					}

					const indexes = (side: 'before' | 'after') =>
						matches.pairs
							.map(match => match[side])
							.filter(index => index !== null)
							.toSorted((a, b) => a - b);
					expect(indexes('before')).toEqual(stored.keys().toArray());
					expect(indexes('after')).toEqual(live.keys().toArray());
				}
			}),
		);
	});
});

describe('isJsonSuperset', () => {
	it('allows extra live keys but not changed values or extra list items', () => {
		expect(isJsonSuperset({a: 1, b: {c: 2, d: 3}}, {b: {c: 2}})).toBe(true);
		expect(isJsonSuperset({a: 1}, {a: 1, b: null})).toBe(true);
		expect(isJsonSuperset({a: 1}, {a: '1'})).toBe(false);
		expect(isJsonSuperset({a: [1, 2]}, {a: [1]})).toBe(false);
		expect(isJsonSuperset([{a: 1, b: 2}], [{a: 1}])).toBe(true);
		expect(isJsonSuperset('a', {})).toBe(false);
		expect(isJsonSuperset({}, [])).toBe(false);
	});
});
