import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	applyJsonPatch,
	resolveJsonPointer,
	splitJsonPointer,
	toJsonPointer,
	type JsonPatchOperation,
} from '../../source/shared/json-patch.ts';
import type {JsonValue} from '../../source/shared/json.ts';

describe('JSON Pointer', () => {
	it('round-trips keys, including slashes and tildes', () => {
		expect(toJsonPointer(['metadata', 'annotations', 'meta.helm.sh/release-name'])).toBe(
			'/metadata/annotations/meta.helm.sh~1release-name',
		);
		fc.assert(
			fc.property(fc.array(fc.string()), keys => {
				expect(splitJsonPointer(toJsonPointer(keys))).toEqual(keys);
			}),
		);
	});

	it('resolves mappings and lists and distinguishes null from missing', () => {
		const document = {a: [{b: null}], '': 1};
		expect(resolveJsonPointer(document, '/a/0/b')).toEqual({value: null});
		expect(resolveJsonPointer(document, '/')).toEqual({value: 1});
		expect(resolveJsonPointer(document, '')).toEqual({value: document});
		for (const pointer of ['/a/1', '/a/00', '/a/-', '/b', '/a/0/b/c', '/toString']) {
			expect(resolveJsonPointer(document, pointer)).toBeNull();
		}
	});
});

describe('applyJsonPatch', () => {
	it.each<readonly [what: string, document: JsonValue, operation: JsonPatchOperation, result: JsonValue]>([
		['adds a member', {a: 1}, {op: 'add', path: '/b', value: 2}, {a: 1, b: 2}],
		['overwrites an existing member on add', {a: 1, b: 2}, {op: 'add', path: '/a', value: 3}, {a: 3, b: 2}],
		['inserts into a list', [1, 3], {op: 'add', path: '/1', value: 2}, [1, 2, 3]],
		['adds to the end of a list', [1], {op: 'add', path: '/-', value: 2}, [1, 2]],
		['replaces a nested member', {a: [{b: 1}]}, {op: 'replace', path: '/a/0/b', value: null}, {a: [{b: null}]}],
		['removes a member', {a: 1, b: 2}, {op: 'remove', path: '/a'}, {b: 2}],
		['removes an item', [1, 2, 3], {op: 'remove', path: '/1'}, [1, 3]],
		['replaces the whole document', {a: 1}, {op: 'replace', path: '', value: 2}, 2],
		[
			'adds __proto__ as an ordinary key',
			{},
			{op: 'add', path: '/__proto__', value: 1},
			JSON.parse('{"__proto__": 1}') as JsonValue,
		],
	])('%s', (_what, document, operation, result) => {
		const patched = applyJsonPatch(document, [operation]);
		expect(JSON.stringify(patched.ok && patched.value)).toBe(JSON.stringify(result));
	});

	it.each<readonly [what: string, operation: JsonPatchOperation]>([
		['a failed test', {op: 'test', path: '/a', value: 2}],
		['a test of a missing path', {op: 'test', path: '/b', value: null}],
		['a replace of a missing path', {op: 'replace', path: '/b', value: 1}],
		['a remove of a missing path', {op: 'remove', path: '/b'}],
		['an add under a missing parent', {op: 'add', path: '/b/c', value: 1}],
		['an out-of-range index', {op: 'add', path: '/l/5', value: 1}],
		['a path through a scalar', {op: 'add', path: '/a/b', value: 1}],
	])('rejects the whole patch on %s', (_what, operation) => {
		const document = {a: 1, l: [1]};
		expect(applyJsonPatch(document, [{op: 'add', path: '/new', value: 1}, operation])).toEqual({
			ok: false,
			failed: operation,
		});
		expect(document).toEqual({a: 1, l: [1]});
	});

	it('passes a test operation for any equal value', () => {
		fc.assert(
			fc.property(fc.jsonValue(), fc.string(), (value, key) => {
				const document = {[key]: value as JsonValue};
				const path = toJsonPointer([key]);
				expect(
					applyJsonPatch(document, [{op: 'test', path, value: resolveJsonPointer(document, path)!.value}]).ok,
				).toBe(true);
			}),
		);
	});
});
