import {describe, expect, it} from 'vitest';
import {
	formatFieldPath,
	isPathPrefix,
	isSameSegment,
	lookupField,
	type FieldPath,
} from '../../source/shared/field-path.ts';
import {isJsonEqual, isJsonSuperset, type JsonValue} from '../../source/shared/json.ts';

const object: JsonValue = {
	metadata: {labels: {'a.b/c': 'x'}, empty: null},
	spec: {ports: [{port: 53}, {port: 53, protocol: 'UDP'}, 'odd'], set: ['a', {b: 1}]},
};

describe('lookupField', () => {
	it('follows keys, positions, merge keys and values', () => {
		expect(lookupField(object, [])).toEqual({value: object});
		expect(lookupField(object, ['metadata', 'labels', 'a.b/c'])).toEqual({value: 'x'});
		expect(lookupField(object, ['metadata', 'empty'])).toEqual({value: null});
		expect(lookupField(object, ['spec', 'ports', 1, 'protocol'])).toEqual({value: 'UDP'});
		expect(
			lookupField(object, [
				'spec',
				'ports',
				{
					keys: [
						['port', 53],
						['protocol', 'TCP'],
					],
				},
			]),
		).toEqual({value: {port: 53}});
		expect(
			lookupField(object, [
				'spec',
				'ports',
				{
					keys: [
						['port', 53],
						['protocol', 'UDP'],
					],
				},
				'port',
			]),
		).toEqual({value: 53});
		expect(lookupField(object, ['spec', 'set', {value: {b: 1}}])).toEqual({value: {b: 1}});
	});

	it('returns null for a path that does not exist', () => {
		for (const path of [
			['nothing'],
			['constructor'],
			['spec', 'ports', 9],
			['spec', 'ports', -1],
			['spec', 'ports', 'port'],
			['spec', 0],
			['metadata', 'empty', 'x'],
			['spec', 'set', {value: 'z'}],
			['spec', 'ports', {keys: [['port', 1] as const]}],
		]) {
			expect(lookupField(object, path)).toBeNull();
		}
	});
});

describe('lookupField in a long list', () => {
	const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j'];
	const ports = names.map((name, index) => ({port: index, name, ...(index % 2 === 0 && {protocol: 'UDP'})}));

	it('finds items by one or more keys and returns null on a mismatch', () => {
		expect(lookupField(ports, [{keys: [['name', 'j']]}, 'port'])).toEqual({value: 9});
		expect(lookupField(ports, [{keys: [['port', 9]]}, 'name'])).toEqual({value: 'j'});
		expect(
			lookupField(ports, [
				{
					keys: [
						['protocol', 'TCP'],
						['port', 9],
					],
				},
				'name',
			]),
		).toEqual({value: 'j'});
		expect(
			lookupField(ports, [
				{
					keys: [
						['port', 8],
						['protocol', 'UDP'],
					],
				},
				'name',
			]),
		).toEqual({value: 'i'});
		for (const keys of [
			[['port', 8]],
			[
				['port', 9],
				['protocol', 'UDP'],
			],
			[['name', 'z']],
			[['ip', 'j']],
		] as ReadonlyArray<ReadonlyArray<readonly [string, JsonValue]>>) {
			expect(lookupField(ports, [{keys}])).toBeNull();
		}
	});

	it('tolerates a missing key and returns the first duplicate', () => {
		const list: JsonValue = [
			...names.map(name => ({name, zone: 'x'})),
			{name: 'k'},
			'odd',
			{name: 'a', zone: 'x', second: true},
		];
		expect(
			lookupField(list, [
				{
					keys: [
						['name', 'k'],
						['zone', 'y'],
					],
				},
			]),
		).toEqual({value: {name: 'k'}});
		expect(
			lookupField(list, [
				{
					keys: [
						['name', 'a'],
						['zone', 'x'],
					],
				},
			]),
		).toEqual({value: {name: 'a', zone: 'x'}});
	});
});

describe('isSameSegment', () => {
	it('compares segments of the same type and resolves an index to its item', () => {
		expect(isSameSegment('a', 'a', null)).toBe(true);
		expect(isSameSegment('0', 0, ['x'])).toBe(false);
		expect(isSameSegment(1, 1, null)).toBe(true);
		expect(isSameSegment({value: 'a'}, {value: 'a'}, null)).toBe(true);
		expect(isSameSegment({value: 'a'}, {keys: [['name', 'a']]}, null)).toBe(false);
		expect(isSameSegment({keys: [['name', 'a']]}, 0, [{name: 'a'}])).toBe(true);
		expect(isSameSegment(0, {keys: [['name', 'a']]}, [{name: 'a'}])).toBe(true);
		expect(isSameSegment({keys: [['name', 'a']]}, 0, [{name: 'b'}])).toBe(false);
		expect(isSameSegment({keys: [['name', 'a']]}, 0, {})).toBe(false);
	});
});

describe('isJsonEqual and isJsonSuperset', () => {
	it('compares types strictly and ignores key order', () => {
		expect(isJsonEqual({a: 1, b: [1, {c: null}]}, {b: [1, {c: null}], a: 1})).toBe(true);
		for (const [one, other] of [
			[1, '1'],
			[[], {}],
			[null, {}],
			[
				[1, 2],
				[2, 1],
			],
			[{a: 1}, {a: 1, b: 2}],
			[{a: 1}, {b: 1}],
			[[1], [1, 1]],
		] as const) {
			expect(isJsonEqual(one, other)).toBe(false);
			expect(isJsonEqual(other, one)).toBe(false);
		}
	});

	it('allows extra keys at any depth but no extra list items', () => {
		expect(isJsonSuperset({a: 1, b: 2, list: [{c: 1, d: 2}]}, {a: 1, list: [{c: 1}], gone: null})).toBe(true);
		const nonSubsets: readonly JsonValue[] = [
			{a: 2},
			{z: 1},
			{list: []},
			{list: [{c: 2}]},
			{list: [{c: 1}, {c: 1}]},
			{b: {}},
		];
		for (const candidate of nonSubsets) {
			expect(isJsonSuperset({a: 1, b: 2, list: [{c: 1, d: 2}]}, candidate)).toBe(false);
		}
	});
});

describe('formatFieldPath', () => {
	it.each<readonly [FieldPath, string]>([
		[[], ''],
		[['spec', 'replicas'], 'spec.replicas'],
		[['metadata', 'labels', 'app.kubernetes.io/version'], 'metadata.labels["app.kubernetes.io/version"]'],
		[['data', 'nginx.conf'], 'data["nginx.conf"]'],
		[['data', 'a"b\n'], String.raw`data["a\"b\n"]`],
		[['data', ''], 'data[""]'],
		[['data', '0'], 'data["0"]'],
		[['$schema'], '$schema'],
		[['a.b', 'c'], '["a.b"].c'],
		[
			['spec', 'template', 'spec', 'containers', {keys: [['name', 'api']]}, 'image'],
			'spec.template.spec.containers[name=api].image',
		],
		[
			[
				'ports',
				{
					keys: [
						['port', 1935],
						['protocol', 'UDP'],
					],
				},
			],
			'ports[port=1935,protocol=UDP]',
		],
		[['spec', 'args', 2], 'spec.args[2]'],
		[['metadata', 'finalizers', {value: 'a/b'}], 'metadata.finalizers[=a/b]'],
		[['spec', 'flags', {value: true}], 'spec.flags[=true]'],
	])('formats %j as %s', (path, text) => {
		expect(formatFieldPath(path)).toBe(text);
	});
});

describe('isPathPrefix', () => {
	it('matches the path itself and its ancestors', () => {
		const path: FieldPath = ['spec', 'ports', {keys: [['port', 80]]}, 'name'];
		expect([[], ['spec'], path.slice(0, 3), path].every(prefix => isPathPrefix(prefix, path))).toBe(true);
	});

	it('does not match siblings or descendants', () => {
		const path: FieldPath = ['spec', 'ports', {keys: [['port', 80]]}];
		expect(
			[
				['spec', 'port'],
				['spec', 'ports', 0],
				['spec', 'ports', {keys: [['port', 81]]}],
				[...path, 'name'],
			].some(prefix => isPathPrefix(prefix as FieldPath, path)),
		).toBe(false);
	});
});
