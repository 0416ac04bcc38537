/** Compares consecutive revisions recorded from real Helm. */
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {
	compareDocuments,
	pairDocuments,
	resolveDocumentAddresses,
	type AddressedDocument,
} from '../../source/diff/documents.ts';
import type {ObjectDiff} from '../../source/diff/types.ts';
import type {Release} from '../../source/helm/types.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {parseObjectDump} from '../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../source/release/record/decode-record.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';

const scenarios = path.join(import.meta.dirname, '../../fixtures/scenarios');

const readReleases = (scenario: string): readonly Release[] => {
	const file = path.join(scenarios, scenario, 'records.yaml');
	return existsSync(file)
		? parseObjectDump(readFileSync(file, 'utf8'), 'records.yaml')
				.records.map(record => decodeRecord(record, {maxBytes: 64 * 1024 * 1024}).release)
				.filter(release => release !== null)
				.toSorted((a, b) => (a.version ?? 0) - (b.version ?? 0))
		: [];
};

const parseDocuments = (release: Release): readonly AddressedDocument[] =>
	resolveDocumentAddresses(
		{
			manifest: splitManifest(release.manifest),
			hooks: release.hooks.flatMap(({manifest}) => splitManifest(manifest)),
			namespace: release.namespace ?? 'default',
		},
		[],
	);

const diff = (before: Release, after: Release): readonly ObjectDiff[] =>
	pairDocuments(parseDocuments(before), parseDocuments(after)).map(pair => compareDocuments(pair));

const opposite = {added: 'removed', removed: 'added', changed: 'changed', differs: 'differs', equal: 'equal'} as const;

const asText = (values: readonly unknown[]): readonly string[] => values.map(value => JSON.stringify(value)).toSorted();

const serializeDiff = (objects: readonly ObjectDiff[]): readonly string[] =>
	asText(
		objects.map(({address, hook, state, changes}) => [
			address,
			hook,
			state,
			asText(
				changes.map(({path: fieldPath, change, before, after}) => [
					formatFieldPath(fieldPath),
					change,
					before,
					after,
				]),
			),
		]),
	);

const serializeReversedDiff = (objects: readonly ObjectDiff[]): readonly string[] =>
	serializeDiff(
		objects.map(object => ({
			...object,
			state: opposite[object.state],
			changes: object.changes.map(({path: fieldPath, change, before, after, locations}) => ({
				path: fieldPath,
				change: opposite[change],
				before: after,
				after: before,
				locations,
			})),
		})),
	);

const recorded = readdirSync(scenarios)
	.map(scenario => ({scenario, releases: readReleases(scenario)}))
	.filter(({releases}) => releases.length > 1);

describe('recorded revisions', () => {
	it('includes more than 80 scenarios', () => {
		expect(recorded.length).toBeGreaterThan(80);
	});

	it.each(recorded)(
		'$scenario: gives an empty diff for the same revision and symmetric diffs otherwise',
		({releases}) => {
			for (const [index, release] of releases.entries()) {
				expect(diff(release, release).filter(({state}) => state !== 'equal')).toEqual([]);
				const next = releases[index + 1];
				if (next !== undefined) {
					expect(serializeDiff(diff(next, release))).toEqual(serializeReversedDiff(diff(release, next)));
				}
			}
		},
	);
});
