import {describe, expect, it} from 'vitest';
import {parseConfig} from '../../source/config/parse.ts';
import {compareObjects} from '../../source/drift/compare.ts';
import {createIgnoreNormalizer} from '../../source/drift/ignore.ts';
import {builtInNormalizers} from '../../source/drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../source/drift/normalizer.ts';
import {compareWithDryRun} from '../../source/drift/server-diff.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import type {JsonValue} from '../../source/shared/json.ts';

const parseIgnoreRules = (rules: string) => {
	const config = parseConfig(`drift: {ignore: [${rules}]}`, {file: 'config.yaml', rows: []});
	if (!config.ok) {
		throw new Error(config.errors[0]!.message);
	}

	return createIgnoreNormalizer(config.value.ignore);
};

const meta = {name: 'web', namespace: 'shop'};
const container = (name: string, image: string) => ({name, image});
const stored: JsonValue = {
	apiVersion: 'example.com/v1',
	kind: 'App',
	metadata: meta,
	spec: {size: 1, parts: [container('a', 'x'), container('b', 'y')]},
};
const live: JsonValue = {
	apiVersion: 'example.com/v1',
	kind: 'App',
	metadata: {...meta, labels: {added: 'by-hand'}},
	spec: {size: 2, parts: [container('a', 'x'), container('b', 'z'), container('c', 'late')]},
};

const buildComparisonInput = (rules: string) => ({
	desired: stored,
	live,
	managers: [],
	normalizers: [...builtInNormalizers, parseIgnoreRules(rules)],
	clusterContext: emptyDriftClusterContext,
});

const summarizePaths = (comparison: ReturnType<typeof compareObjects>) => ({
	changes: comparison.changes.map(({path}) => formatFieldPath(path)),
	ignored: comparison.folded
		.filter(({code}) => code === 'ignored')
		.map(({path, reason}) => `${formatFieldPath(path)} ${reason}`),
	extras: comparison.extras.map(({path}) => formatFieldPath(path)),
});

describe('drift.ignore rules', () => {
	it('does not mark ignored values as equivalent, so plans still see them', () => {
		expect(parseIgnoreRules('{paths: [/a]}')).toMatchObject({code: 'ignored', kind: 'owner'});
	});

	it('ignores both changed and added fields', () => {
		const unfiltered = summarizePaths(compareObjects(buildComparisonInput('{paths: [/nothing]}')));
		expect(unfiltered.ignored).toEqual([]);
		expect(unfiltered.changes).toContain('spec.size');
		const summary = summarizePaths(
			compareObjects(
				buildComparisonInput(
					'{target: {group: example.com, kind: App, name: w*}, paths: [/spec/size, /spec/parts/1/image, /spec/parts/2]}, {paths: [/metadata/labels]}',
				),
			),
		);
		expect(summary.changes).toEqual([]);
		expect(summary.extras).toEqual([]);
		expect(summary.ignored.toSorted()).toEqual([
			'metadata.labels.added matches rule 2 in config.yaml:1',
			'spec.parts[1].image matches rule 1 in config.yaml:1',
			'spec.parts[2] matches rule 1 in config.yaml:1',
			'spec.size matches rule 1 in config.yaml:1',
		]);
	});

	it('skips resources that do not match the target', () => {
		for (const target of ['{group: apps}', '{kind: Ap}', '{name: web2}', '{namespace: ""}']) {
			expect(
				summarizePaths(compareObjects(buildComparisonInput(`{target: ${target}, paths: [""]}`))).ignored,
			).toEqual([]);
		}
	});

	it('also applies to server-side dry-run comparisons', () => {
		const summary = summarizePaths(
			compareWithDryRun(buildComparisonInput('{paths: [/spec/size, "spec.parts[name=b]"]}'), stored),
		);
		expect(summary.ignored.toSorted()).toEqual([
			'spec.parts[1].image matches rule 1 in config.yaml:1',
			'spec.size matches rule 1 in config.yaml:1',
		]);
		expect(summary.changes).not.toContain('spec.size');
	});
});
