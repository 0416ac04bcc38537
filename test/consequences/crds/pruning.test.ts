import {expect, it} from 'vitest';
import {findPrunedFields} from '../../../source/consequences/crds/pruning.ts';
import type {Mapping} from '../../../source/shared/json.ts';

const open = {'x-kubernetes-preserve-unknown-fields': true};
const embedded = {'x-kubernetes-embedded-resource': true};

it.each<[string, Mapping, Mapping, string[]]>([
	['finds a removed field', {a: 1, b: 1}, {properties: {a: {}}}, ['b']],
	['finds a field in list items', {a: [{b: 1}]}, {properties: {a: {items: {}}}}, ['a[].b']],
	['finds a field in map values', {a: {b: 1}}, {additionalProperties: {}}, ['a.b']],
	['keeps preserved unknown fields', {a: {b: [{c: 1}]}}, open, []],
	['prunes within a declared field of an open object', {a: {b: 1}}, {...open, properties: {a: {}}}, ['a.b']],
	['keeps embedded metadata', {metadata: {name: 'a'}}, embedded, []],
	['keeps declared metadata', {metadata: {name: 'a'}}, {...embedded, properties: {metadata: {}}}, []],
	['marks a field at its default', {retries: 3}, {}, ['retries (default)']],
	['finds a field that overrides its default', {retries: 0}, {}, ['retries']],
])('%s', (_, value, target, expected) => {
	const pruned = findPrunedFields({path: '', value, current: {properties: {retries: {default: 3}}}, target});
	expect(pruned.map(({field, isDefault}) => (isDefault ? `${field} (default)` : field))).toEqual(expected);
});
