/** Manifest and live resource pairs from public test data and bug reports, each with its expected drift. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import {compareResources, summarizeComparison, yaml} from './comparison.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/pairs');

type Expected = {
	readonly changes: readonly string[];
	readonly extras: readonly string[];
	readonly normalizers: readonly string[];
	readonly warnings: readonly string[];
};

const read = (pair: string, file: string): string => readFileSync(path.join(folder, pair, file), 'utf8');

describe('manifest and live resource fixtures', () => {
	it.each(readdirSync(folder))('reports the expected drift for %s', pair => {
		const comparison = compareResources(yaml(read(pair, 'desired.yaml')), yaml(read(pair, 'live.yaml')));
		expect({
			...summarizeComparison(comparison),
			extras: comparison.extras.map(extra => formatFieldPath(extra.path)),
		}).toEqual(JSON.parse(read(pair, 'expected.json')) as Expected);
	});
});
