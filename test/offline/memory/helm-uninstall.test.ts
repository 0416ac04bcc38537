import {describe, expect, it} from 'vitest';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Scenario} from '../../../source/offline/scenario.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {stoppedClock, type StoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';
import {buildConfigMapManifest, buildRevisionRecord, type RecordedRevision} from './recorded.ts';
import {runSimulatedHelm, summarizeRecords} from './run-helm.ts';

const ownershipAnnotations = {'meta.helm.sh/release-name': 'api', 'meta.helm.sh/release-namespace': 'payments'};

const buildConfigMap = (
	name: string,
	metadata: Readonly<Record<string, JsonValue>> = {},
	annotations: Readonly<Record<string, string>> = ownershipAnnotations,
) => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	namespace: 'payments',
	name,
	value: {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {
			name,
			namespace: 'payments',
			uid: `uid of ${name}`,
			resourceVersion: '1',
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations,
			...metadata,
		},
	},
});

const kinds = [{apiVersion: 'v1', kind: 'ConfigMap', plural: 'configmaps', namespaced: true}];

const createBackend = (
	revisions: readonly RecordedRevision[],
	scenario: Partial<Scenario> = {},
): {readonly backend: MemoryBackend; readonly clock: StoppedClock} => {
	const clock = stoppedClock(0);
	return {
		backend: createMemoryBackend(
			{...emptyScenario, kinds, records: revisions.map(revision => buildRevisionRecord(revision)), ...scenario},
			{clock, namespace: null, driver: null},
		),
		clock,
	};
};

const listLiveNames = ({live}: MemoryBackend): readonly string[] =>
	live
		.all()
		.map(({name}) => name)
		.toSorted();

const twoRevisions: readonly RecordedRevision[] = [
	{revision: 1, status: 'deployed', manifest: buildConfigMapManifest('a')},
	{revision: 2, status: 'failed', manifest: buildConfigMapManifest('a', 'b')},
];
const liveObjects = [buildConfigMap('a'), buildConfigMap('b'), buildConfigMap('c')];

describe('simulated helm uninstall', () => {
	it("deletes the latest revision's resources and all release records", async () => {
		const {backend} = createBackend(twoRevisions, {objects: liveObjects});
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '--namespace=payments'])).toMatchObject({
			exitCode: 0,
			lines: ['release "api" uninstalled'],
		});
		expect([summarizeRecords(backend), listLiveNames(backend)]).toEqual([[], ['c']]);
	});

	it('keeps the records and marks the latest uninstalled with --keep-history', async () => {
		const {backend} = createBackend(twoRevisions, {objects: liveObjects});
		await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments', '--keep-history']);
		expect(summarizeRecords(backend)).toEqual([
			'1 superseded superseded Upgrade complete',
			'2 uninstalled uninstalled Uninstallation complete',
		]);
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments', '--keep-history'])).toMatchObject(
			{exitCode: 1, lines: ['Error: the release named "api" is already deleted']},
		);
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments'])).toMatchObject({exitCode: 0});
		expect(summarizeRecords(backend)).toEqual([]);
	});

	it("lists kept resources and skips another release's resources since Helm 4.3", async () => {
		const manifest = `${buildConfigMapManifest('a', 'b')}---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: kept\n  annotations:\n    helm.sh/resource-policy: keep\n`;
		const objects = [
			buildConfigMap('a'),
			buildConfigMap('b', {}, {...ownershipAnnotations, 'meta.helm.sh/release-name': 'other'}),
			buildConfigMap('kept'),
		];
		const {backend} = createBackend([{revision: 1, status: 'deployed', manifest}], {objects});
		const {lines} = await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments']);
		expect(lines).toEqual([
			'These resources were kept due to the resource policy:',
			'[ConfigMap] kept',
			'',
			'1 resource(s) were not deleted because they are not owned by this release:',
			'[ConfigMap] b',
			'',
			'release "api" uninstalled',
		]);
		expect(listLiveNames(backend)).toEqual(['b', 'kept']);
		const {backend: older} = createBackend([{revision: 1, status: 'deployed', manifest}], {
			objects,
			helmVersion: 'v3.22.0',
		});
		await runSimulatedHelm(older, ['uninstall', 'api', '-n', 'payments']);
		expect(listLiveNames(older)).toEqual(['kept']);
	});

	it('removes the release while a finalizer blocks a resource, with or without --wait', async () => {
		const objects = [
			buildConfigMap('a', {finalizers: ['example.test/guard']}),
			buildConfigMap('b', {finalizers: ['kubernetes.io/pvc-protection']}),
		];
		const {backend} = createBackend(twoRevisions, {objects});
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments'])).toMatchObject({exitCode: 0});
		expect([summarizeRecords(backend), listLiveNames(backend)]).toEqual([[], ['a']]);
		const {backend: waiting, clock} = createBackend(twoRevisions, {objects});
		const startedAt = clock.now();
		expect(
			await runSimulatedHelm(waiting, ['uninstall', 'api', '-n', 'payments', '--wait', '--timeout=1m30s']),
		).toMatchObject({
			exitCode: 1,
			lines: ['Error: uninstallation completed with 1 error(s): context deadline exceeded'],
		});
		expect([summarizeRecords(waiting), listLiveNames(waiting), clock.now() - startedAt >= 90_000]).toEqual([
			[],
			['a'],
			true,
		]);
	});

	it('deletes dependent resources', async () => {
		const {backend} = createBackend(twoRevisions, {
			objects: [
				buildConfigMap('a'),
				buildConfigMap('owned', {ownerReferences: [{kind: 'ConfigMap', name: 'a', uid: 'uid of a'}]}),
			],
		});
		await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments']);
		expect(listLiveNames(backend)).toEqual([]);
	});

	it('stays uninstalling after an unbuildable manifest or an interruption', async () => {
		const {backend} = createBackend(
			[
				{
					revision: 1,
					status: 'deployed',
					manifest: `${buildConfigMapManifest('a')}---\napiVersion: gone.test/v1\nkind: Thing\nmetadata:\n  name: one\n`,
				},
			],
			{objects: liveObjects},
		);
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments'])).toMatchObject({
			exitCode: 1,
			lines: ['Error: failed to delete release: api'],
		});
		expect([summarizeRecords(backend), listLiveNames(backend)]).toEqual([
			['1 uninstalling uninstalling Deletion in progress (or silently failed)'],
			['a', 'b', 'c'],
		]);
		const {backend: interrupted} = createBackend(twoRevisions, {objects: liveObjects});
		const stop = new AbortController();
		stop.abort();
		expect(await runSimulatedHelm(interrupted, ['uninstall', 'api', '-n', 'payments'], stop.signal)).toMatchObject({
			exitCode: null,
			signal: 'SIGINT',
		});
		expect(summarizeRecords(interrupted).at(-1)).toBe(
			'2 uninstalling uninstalling Deletion in progress (or silently failed)',
		);
	});

	it.each([
		[
			'an unknown release',
			['uninstall', 'web', '-n', 'payments'],
			'Error: uninstall: Release not loaded: web: release: not found',
		],
		['a rollback flag', ['uninstall', 'api', '--history-max=3'], 'Error: unknown flag: --history-max'],
		[
			'an unknown context',
			['uninstall', 'api', '--kube-context=prod'],
			'Error: kubernetes cluster unreachable: context "prod" does not exist',
		],
	])('rejects %s', async (_what, arguments_, line) => {
		const {backend} = createBackend(twoRevisions, {objects: liveObjects});
		const result = await runSimulatedHelm(backend, arguments_);
		expect([
			result.exitCode,
			result.lines[0],
			summarizeRecords(backend).length,
			listLiveNames(backend).length,
		]).toEqual([1, line, 2, 3]);
	});

	it('changes nothing with --dry-run and rejects --keep-history on rollback', async () => {
		const {backend} = createBackend(twoRevisions, {objects: liveObjects});
		expect(await runSimulatedHelm(backend, ['uninstall', 'api', '-n', 'payments', '--dry-run'])).toMatchObject({
			exitCode: 0,
		});
		expect([summarizeRecords(backend).length, listLiveNames(backend).length]).toEqual([2, 3]);
		expect(await runSimulatedHelm(backend, ['rollback', 'api', '1', '--keep-history'])).toMatchObject({
			exitCode: 1,
			lines: ['Error: unknown flag: --keep-history'],
		});
	});
});
