/** Compares our YAML parser with recorded results from Helm's. `fixtures/manifests/SOURCES.md` describes the data. */
import {createHash} from 'node:crypto';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {splitRawDocuments} from '../../../source/manifest/split.ts';
import {parseHelmYaml} from '../../../source/shared/go-yaml/read.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

const folder = path.join(import.meta.dirname, '../../../fixtures/manifests');
const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');

/** An input and the JSON that Helm parsed it to. The JSON is absent if Helm rejected the input. */
type Row = readonly [text: string, json?: JsonValue];

const normalizeZero = (_key: string, value: unknown): unknown => (value === 0 ? 0 : value);
const parse = <T>(text: string): T => JSON.parse(text, normalizeZero) as T;

const scalars = parse<{readonly values: readonly Row[]; readonly keys: readonly Row[]}>(read('scalars.json'));
const layouts = parse<readonly Row[]>(read('layouts.json'));
const digests = parse<Readonly<Record<string, ReadonlyArray<string | null>>>>(read('values.json'));

const expectSame = (rows: readonly Row[]): void => {
	const mismatches = rows.flatMap(([text, ...json]) => {
		const found = parseHelmYaml(text);
		const seen = found.ok ? [found.value] : [];
		return JSON.stringify(sortKeys(seen)) === JSON.stringify(sortKeys(json as JsonValue[]))
			? []
			: [{text, expected: json, found: seen}];
	});
	expect(mismatches).toEqual([]);
};

/** Sorts mapping keys recursively, as Go's JSON encoder does. */
const sortKeys = (value: JsonValue): JsonValue => {
	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => sortKeys(item));
	}

	return typeof value === 'object' && value !== null
		? Object.fromEntries(
				Object.entries(value)
					.toSorted(([a], [b]) => (a < b ? -1 : 1))
					.map(([key, item]) => [key, sortKeys(item)]),
			)
		: value;
};

const digest = (value: JsonValue): string =>
	createHash('sha256')
		.update(JSON.stringify(sortKeys(value)))
		.digest('hex')
		.slice(0, 16);

describe("conformance with Helm's YAML parser", () => {
	it('resolves scalars to the same types', () => {
		expect(scalars.values.length).toBeGreaterThan(600);
		expectSame(scalars.values);
	});

	it('converts keys to the same strings', () => {
		expect(scalars.keys.length).toBeGreaterThan(590);
		expectSame(scalars.keys);
	});

	it('accepts and rejects the same syntax', () => {
		expect(layouts.length).toBeGreaterThan(170);
		expect(layouts.filter(row => row.length === 1).length).toBeGreaterThan(60);
		expectSame(layouts);
	});

	it.each(Object.keys(digests))('parses every document of %s identically', file => {
		const found = [...splitRawDocuments(read(file))].map(({text}) => {
			const value = parseHelmYaml(text.endsWith('\n') ? text : `${text}\n`);
			return value.ok ? digest(value.value) : null;
		});
		expect(found).toEqual(digests[file]);
	});
});
