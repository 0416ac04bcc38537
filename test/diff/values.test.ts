import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {compareValues, type DiffGroupKind} from '../../source/diff/values.ts';
import type {JsonLookupPath} from '../../source/redact/types.ts';
import type {ChangeType, LocatedChange} from '../../source/shared/diff/change.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import {isJsonEqual, type JsonValue} from '../../source/shared/json.ts';

const pod: DiffGroupKind = {group: '', kind: 'Pod'};

const getChanges = (before: JsonValue, after: JsonValue, groupKind: DiffGroupKind = null): readonly LocatedChange[] => [
	...compareValues(before, after, groupKind),
];

const summarizeChanges = (before: JsonValue, after: JsonValue, groupKind: DiffGroupKind = null) =>
	getChanges(before, after, groupKind).map(change => [
		change.change,
		formatFieldPath(change.path),
		change.before,
		change.after,
	]);

const opposite: Readonly<Record<ChangeType, ChangeType>> = {added: 'removed', removed: 'added', changed: 'changed'};

const asText = (changes: readonly LocatedChange[]): readonly string[] =>
	changes.map(change => JSON.stringify(change)).toSorted();

const mirrored = (changes: readonly LocatedChange[]): readonly LocatedChange[] =>
	changes.map(({path, change, before, after, locations}) => ({
		path,
		change: opposite[change],
		before: after,
		after: before,
		locations: {before: locations.after, after: locations.before},
	}));

const getAtPath = (value: JsonValue, lookupPath: JsonLookupPath): unknown => {
	let found: unknown = value;
	for (const key of lookupPath) {
		found = (found as Readonly<Record<string | number, unknown>>)[key];
	}

	return found;
};

const leaf = fc.constantFrom<JsonValue>(null, true, 0, 1, 1.5, '', 'a', 'b', '1');
const {value: json} = fc.letrec<{value: JsonValue}>(tie => ({
	value: fc.oneof(
		{depthSize: 'small', withCrossShrink: true},
		leaf,
		fc.array(tie('value'), {maxLength: 4}),
		fc.dictionary(
			fc.constantFrom('name', 'value', 'spec', 'containers', 'ports', 'env', 'a', '__proto__'),
			tie('value'),
			{maxKeys: 4, noNullPrototype: true},
		),
	),
}));
const groupKinds = fc.constantFrom<DiffGroupKind>(null, pod, {group: 'example.com', kind: 'Thing'});

describe('compareValues', () => {
	it.each<readonly [string, JsonValue, JsonValue, ReadonlyArray<readonly [string, string, JsonValue, JsonValue]>]>([
		['a changed value', {a: {b: 1}}, {a: {b: 2}}, [['changed', 'a.b', 1, 2]]],
		['a changed type', {a: 1}, {a: '1'}, [['changed', 'a', 1, '1']]],
		['a quantity in different notation', {cpu: '1'}, {cpu: '1000m'}, [['changed', 'cpu', '1', '1000m']]],
		['an added null', {}, {a: null}, [['added', 'a', null, null]]],
		['a value set to null', {a: 1}, {a: null}, [['changed', 'a', 1, null]]],
		['an added subtree as one change', {}, {a: {b: 1}}, [['added', 'a', null, {b: 1}]]],
		['a mapping in place of a list', {a: []}, {a: {}}, [['changed', 'a', [], {}]]],
		['a prepended list item', {a: ['x', 'y']}, {a: ['z', 'x', 'y']}, [['added', 'a[0]', null, 'z']]],
		['an item removed from the middle', {a: [1, 2, 3]}, {a: [1, 3]}, [['removed', 'a[1]', 2, null]]],
		[
			'changes to list items by name',
			{
				a: [
					{name: 'x', v: 1},
					{name: 'y', v: 1},
				],
			},
			{a: [{name: 'y', v: 2}]},
			[
				['removed', 'a[name=x]', {name: 'x', v: 1}, null],
				['changed', 'a[name=y].v', 1, 2],
			],
		],
		[
			'reordered named items',
			{a: [{name: 'x'}, {name: 'y'}]},
			{a: [{name: 'y'}, {name: 'x'}]},
			[['changed', 'a', [{name: 'x'}, {name: 'y'}], [{name: 'y'}, {name: 'x'}]]],
		],
		[
			'changes by index when names are duplicated',
			{
				a: [
					{name: 'x', v: 1},
					{name: 'x', v: 2},
				],
			},
			{
				a: [
					{name: 'x', v: 1},
					{name: 'x', v: 3},
				],
			},
			[['changed', 'a[1].v', 2, 3]],
		],
		['a key with a dot', {}, {'a.b/c': 1}, [['added', '["a.b/c"]', null, 1]]],
	])('detects %s', (_, before, after, changes) => {
		expect(summarizeChanges(before, after)).toEqual(changes);
	});

	it('ignores key order', () => {
		expect(summarizeChanges({a: 1, b: {c: 1, d: 2}}, {b: {d: 2, c: 1}, a: 1})).toEqual([]);
	});

	it('matches list items by Kubernetes merge keys', () => {
		const ports = (...list: readonly JsonValue[]): JsonValue => ({
			spec: {containers: [{name: 'web', ports: list}]},
		});
		expect(
			summarizeChanges(
				ports({containerPort: 80}, {containerPort: 53, protocol: 'UDP'}),
				ports({containerPort: 53, protocol: 'UDP', name: 'dns'}, {containerPort: 80, protocol: 'TCP'}),
				pod,
			).map(change => change.slice(0, 2)),
		).toEqual([
			['added', 'spec.containers[name=web].ports[containerPort=80,protocol=TCP].protocol'],
			['added', 'spec.containers[name=web].ports[containerPort=53,protocol=UDP].name'],
			['changed', 'spec.containers[name=web].ports'],
		]);
		expect(summarizeChanges({metadata: {finalizers: ['a', 'b']}}, {metadata: {finalizers: ['b']}}, pod)).toEqual([
			['removed', 'metadata.finalizers[=a]', 'a', null],
		]);
	});
});

describe('arbitrary values', () => {
	it('reports changes exactly when the values differ', () => {
		fc.assert(
			fc.property(json, json, groupKinds, (before, after, groupKind) => {
				expect(getChanges(before, structuredClone(before), groupKind)).toEqual([]);
				expect(getChanges(before, after, groupKind).length === 0).toBe(isJsonEqual(before, after));
			}),
			{numRuns: 2000},
		);
	});

	it('reverses the changes when the inputs are swapped', () => {
		fc.assert(
			fc.property(json, json, groupKinds, (before, after, groupKind) => {
				expect(asText(getChanges(after, before, groupKind))).toEqual(
					asText(mirrored(getChanges(before, after, groupKind))),
				);
			}),
			{numRuns: 2000},
		);
	});

	it('reports locations that point to the changed values', () => {
		fc.assert(
			fc.property(json, json, groupKinds, (before, after, groupKind) => {
				for (const {locations, ...change} of getChanges(before, after, groupKind)) {
					expect(locations.before === null ? null : getAtPath(before, locations.before)).toEqual(
						change.before,
					);
					expect(locations.after === null ? null : getAtPath(after, locations.after)).toEqual(change.after);
				}
			}),
			{numRuns: 2000},
		);
	});
});

it('handles lists of 30,000 items', () => {
	const long = (first: number): JsonValue => Array.from({length: 30_000}, (_, index) => index + first);
	expect(getChanges(long(0), long(1)).length).toBe(30_000);
	expect(getChanges(long(0), [...(long(0) as readonly JsonValue[]), 7])).toMatchObject([
		{change: 'added', path: [30_000]},
	]);
});
