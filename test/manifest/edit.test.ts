import {describe, expect, it} from 'vitest';
import {rewriteYaml} from '../../source/manifest/edit.ts';
import {parseHelmYaml} from '../../source/shared/go-yaml/read.ts';
import type {JsonValue} from '../../source/shared/json.ts';

type Mapping = Readonly<Record<string, JsonValue>>;

const read = (text: string): Mapping => {
	const result = parseHelmYaml(text);
	if (!result.ok) {
		throw new Error(result.message);
	}

	return result.value as Mapping;
};

/** Rewrites the YAML with the given top-level values. */
const change = (text: string, keys: Mapping): string | null => rewriteYaml(text, {...read(text), ...keys});

describe('rewriteYaml', () => {
	it.each([
		['plain', 'apiVersion: a/v1\nkind: X\n', 'apiVersion: a/v2\nkind: X\n'],
		['after kind', 'kind: X\napiVersion: a/v1\n', 'kind: X\napiVersion: a/v2\n'],
		['in double quotes', 'apiVersion: "a/v1" # why\nkind: X\n', 'apiVersion: "a/v2" # why\nkind: X\n'],
		['in single quotes', "apiVersion:   'a/v1'\nkind: X\n", "apiVersion:   'a/v2'\nkind: X\n"],
		['with a quoted key', '"apiVersion" : a/v1\n"kind": X\n', '"apiVersion" : a/v2\n"kind": X\n'],
		[
			'between comments',
			'# Source: a.yaml\n# two\napiVersion: a/v1\n\n# three\nkind: X # four\n',
			'# Source: a.yaml\n# two\napiVersion: a/v2\n\n# three\nkind: X # four\n',
		],
		['with CRLF', 'apiVersion: a/v1\r\nkind: X\r\n', 'apiVersion: a/v2\r\nkind: X\r\n'],
		['without a line break at the end', 'kind: X\napiVersion: a/v1', 'kind: X\napiVersion: a/v2'],
		['indented', '  kind: X\n  apiVersion: a/v1\n', '  kind: X\n  apiVersion: a/v2\n'],
		['in a flow mapping', '{"apiVersion": "a/v1", "kind": "X"}\n', '{"apiVersion": "a/v2", "kind": "X"}\n'],
		['after a tag', 'apiVersion: !!str a/v1\nkind: X\n', 'apiVersion: a/v2\nkind: X\n'],
		['on the next line', 'apiVersion:\n  a/v1\nkind: X\n', 'apiVersion: a/v2\nkind: X\n'],
		[
			'with the same text elsewhere',
			'kind: X\nspec:\n  apiVersion: a/v1\napiVersion: a/v1\n',
			'kind: X\nspec:\n  apiVersion: a/v1\napiVersion: a/v2\n',
		],
	])('replaces only the apiVersion value (%s)', (_, text, expected) => {
		expect(change(text, {apiVersion: 'a/v2'})).toBe(expected);
	});

	it('inserts a new key first with matching indentation', () => {
		expect(
			change('kind: X\nmetadata:\n  # the name\n  name: web\n', {metadata: {name: 'web', annotations: {a: 'b'}}}),
		).toBe('kind: X\nmetadata:\n  # the name\n  annotations: {"a":"b"}\n  name: web\n');
		expect(change('items:\n- name: web\n', {items: [{name: 'web', more: 1}]})).toBe(
			'items:\n- more: 1\n  name: web\n',
		);
		expect(change('{metadata: {name: web}}', {metadata: {name: 'web', more: 'y'}})).toBe(
			'{metadata: {"more": "y", name: web}}',
		);
	});

	it('removes a key', () => {
		expect(change('a:\n  one: 1\n  two: 2 # second\n  three: 3\nb: 1\n', {a: {one: 1, three: 3}})).toBe(
			'a:\n  one: 1\n  three: 3\nb: 1\n',
		);
		expect(change('a:\n  one: 1\n  two: 2\nb: 1\n', {a: {one: 1}})).toBe('a:\n  one: 1\nb: 1\n');
		expect(change('a: {one: 1, two: 2}\n', {a: {one: 1}})).toBe('a: {one: 1}\n');
		expect(change('a:\n  one: 1\nb: 1\n', {a: {}})).toBe('a: {}\nb: 1\n');
	});

	it('writes a replaced collection or block scalar on one line', () => {
		expect(change('a: text\nb: 1\n', {a: {c: ['d', true]}})).toBe('a: {"c":["d",true]}\nb: 1\n');
		expect(change('a:\n- 1\n- 2\nb: |\n  text\n', {a: [1]})).toBe('a: [1]\nb: |\n  text\n');
		expect(change('a: |\n  one\n  two\nb: 1\n', {a: 'three'})).toBe('a: three\nb: 1\n');
	});

	it('quotes strings that YAML 1.1 would parse as another type', () => {
		expect(change('a: b\n', {a: 'y'})).toBe('a: "y"\n');
		expect(change("a: 'b'\n", {a: "it's"})).toBe("a: 'it''s'\n");
		expect(change('a: b\n', {a: '0755'})).toBe('a: "0755"\n');
	});

	it('returns null for aliased values, unsafe integers and invalid YAML', () => {
		expect(change('a: &one\n  k: 1\nb: *one\n', {a: {k: 2}})).toBeNull();
		expect(change('a: {n: 9007199254740993}\n', {a: [1]})).toBeNull();
		expect(rewriteYaml('a: [', {a: 1})).toBeNull();
	});

	it('preserves the text when nothing changes', () => {
		const text = '# all\na:   "x"\nb: 0x10\nc: 9007199254740993\n';
		expect(rewriteYaml(text, read(text))).toBe(text);
	});
});
