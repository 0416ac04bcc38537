import {describe, expect, it} from 'vitest';
import {buildHelmRollbackCommand} from '../../../source/helm/command.ts';
import {objectAt} from '../../../source/kubernetes/fields.ts';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Scenario} from '../../../source/offline/scenario.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';
import {buildConfigMapManifest, buildRevisionRecord, type RecordedRevision} from './recorded.ts';
import {runSimulatedHelm, summarizeRecords} from './run-helm.ts';

const neverAborted = new AbortController().signal;

const createBackend = (revisions: readonly RecordedRevision[], scenario: Partial<Scenario> = {}): MemoryBackend =>
	createMemoryBackend(
		{...emptyScenario, records: revisions.map(revision => buildRevisionRecord(revision)), ...scenario},
		{clock: stoppedClock(0), namespace: null, driver: null},
	);

const readReleaseBody = ({records}: MemoryBackend, revision: number): Record<string, unknown> => {
	const record = records.all().find(({object}) => object.name.endsWith(`.v${revision}`))!;
	return JSON.parse(decodeRecord(record, {maxBytes: 1_000_000}).release!.json) as Record<string, unknown>;
};

/** The Helm arguments that a rollback plan uses. */
const rollbackArguments = (to: number): readonly string[] =>
	buildHelmRollbackCommand({
		helm: {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true},
		release: 'api',
		namespace: 'payments',
		context: 'test',
		flags: ['--kube-context=test'],
		to,
	}).slice(1);

const interruptedUpgrade: readonly RecordedRevision[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'deployed'},
	{revision: 3, status: 'pending-upgrade', description: 'Preparing upgrade'},
];

describe('simulated Helm version', () => {
	it('returns the recorded version', async () => {
		expect(await createBackend([]).helm!.find(neverAborted)).toEqual({
			ok: true,
			value: {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true},
		});
	});

	it('has no Helm when no version was recorded', () => {
		expect(createBackend([], {helmVersion: null}).helm).toBeNull();
	});
});

describe('simulated rollback', () => {
	it('creates a revision, supersedes the deployed one and leaves the pending one', async () => {
		const backend = createBackend(interruptedUpgrade);
		const result = await runSimulatedHelm(backend, rollbackArguments(1));
		expect(result).toMatchObject({
			exitCode: 0,
			signal: null,
			lines: ['Rollback was a success! Happy Helming!'],
			output: 'Rollback was a success! Happy Helming!\n',
			outputFile: null,
		});
		expect(summarizeRecords(backend)).toEqual([
			'1 superseded superseded Upgrade complete',
			'2 superseded superseded Upgrade complete',
			'3 pending-upgrade pending-upgrade Preparing upgrade',
			'4 deployed deployed Rollback to 1',
		]);
	});

	it('copies the chart, values, manifest, notes and apply method from the target', async () => {
		const backend = createBackend(interruptedUpgrade);
		await runSimulatedHelm(backend, rollbackArguments(1));
		const target = readReleaseBody(backend, 1);
		const body = readReleaseBody(backend, 4);
		expect(body).toMatchObject({
			name: 'api',
			namespace: 'payments',
			version: 4,
			chart: target['chart'],
			config: target['config'],
			manifest: target['manifest'],
			apply_method: 'csa',
			info: {
				first_deployed: '2026-01-01T10:00:00.5Z',
				last_deployed: '2026-11-02T04:00:00.000Z',
				notes: 'notes of 1',
				rollback_revision: 1,
			},
		});
	});

	it('sets server metadata, labels and the Helm field manager on the new record', async () => {
		const backend = createBackend([
			{...interruptedUpgrade[0]!, custom: {team: 'payments'}},
			...interruptedUpgrade.slice(1),
		]);
		await runSimulatedHelm(backend, rollbackArguments(1));
		const {object} = backend.records.all().find(({object: {name}}) => name.endsWith('.v4'))!;
		expect(object).toMatchObject({
			namespace: 'payments',
			name: 'sh.helm.release.v1.api.v4',
			type: 'helm.sh/release.v1',
			createdAt: '2026-11-02T04:00:00Z',
			writers: [
				{
					manager: 'Helm',
					operation: 'Update',
					time: expect.stringMatching(/^2026-11-02T04:00:0\dZ$/v) as string,
				},
			],
			labels: {
				team: 'payments',
				name: 'api',
				owner: 'helm',
				status: 'deployed',
				version: '4',
				modifiedAt: expect.stringMatching(/^\d{10}$/v) as string,
			},
			origin: null,
		});
		expect(object.labels['createdAt']).toBeUndefined();
		expect(object.uid).toMatch(/^[\-0-9a-f]{36}$/v);
		expect(Number(object.resourceVersion)).toBeGreaterThan(5003);
	});

	it('shows pending-rollback while it runs and deployed afterward', async () => {
		const backend = createBackend(interruptedUpgrade);
		const seen: Array<readonly string[]> = [];
		const watched = createMemoryBackend(
			{...emptyScenario, records: backend.records.all()},
			{
				clock: {
					now: () => 0,
					async sleep() {
						seen.push(summarizeRecords(watched).slice(-1));
					},
				},
				namespace: null,
				driver: null,
			},
		);
		await runSimulatedHelm(watched, rollbackArguments(2));
		expect(seen.length).toBeGreaterThan(1);
		expect(new Set(seen.flat())).toEqual(new Set(['4 pending-rollback pending-rollback Rollback to 2']));
		expect(summarizeRecords(watched).at(-1)).toBe('4 deployed deployed Rollback to 2');
	});

	it('supersedes every deployed revision', async () => {
		const backend = createBackend([
			{revision: 1, status: 'deployed'},
			{revision: 2, status: 'deployed'},
		]);
		await runSimulatedHelm(backend, rollbackArguments(1));
		expect(summarizeRecords(backend).map(line => line.split(' ')[1])).toEqual([
			'superseded',
			'superseded',
			'deployed',
		]);
	});

	it("runs the target's hooks and stores them as Helm does", async () => {
		const hook = (name: string, event: string, weight: number): unknown => ({
			name,
			kind: 'Job',
			path: `api/templates/${name}.yaml`,
			manifest: '',
			events: [event],
			last_run: {phase: ''},
			weight,
		});
		const hooks = [
			hook('late', 'pre-rollback', 5),
			hook('early', 'pre-rollback', -5),
			hook('after', 'post-rollback', 0),
			hook('never', 'pre-upgrade', 0),
		];
		const backend = createBackend([
			{revision: 1, status: 'superseded', hooks},
			{revision: 2, status: 'deployed'},
		]);
		await runSimulatedHelm(backend, rollbackArguments(1));
		expect(readReleaseBody(backend, 3)['hooks']).toMatchObject([
			{name: 'late', last_run: {phase: 'Succeeded', started_at: '2026-11-02T04:00:02.000Z'}},
			{name: 'early', last_run: {phase: 'Succeeded', started_at: '2026-11-02T04:00:00.900Z'}},
			{name: 'after', last_run: {phase: 'Succeeded'}},
			{name: 'never', last_run: {phase: ''}},
		]);
		const without = createBackend([
			{revision: 1, status: 'superseded', hooks},
			{revision: 2, status: 'deployed'},
		]);
		await runSimulatedHelm(without, [...rollbackArguments(1), '--no-hooks']);
		expect(readReleaseBody(without, 3)['hooks']).toMatchObject(hooks.map(() => ({last_run: {phase: ''}})));
	});

	it("applies the target's resources and deletes the others unless they have the keep policy", async () => {
		const live = (
			name: string,
			annotations: Readonly<Record<string, string>> = {},
		): Scenario['objects'][number] => ({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			namespace: 'payments',
			name,
			value: {metadata: {uid: `uid-of-${name}`, resourceVersion: '7000', annotations}},
		});
		const backend = createBackend(
			[
				{revision: 1, status: 'superseded', manifest: buildConfigMapManifest('both', 'old')},
				{revision: 2, status: 'deployed', manifest: buildConfigMapManifest('both', 'new', 'kept')},
			],
			{objects: [live('both'), live('new'), live('kept', {'helm.sh/resource-policy': 'keep'})]},
		);
		await runSimulatedHelm(backend, rollbackArguments(1));
		const getMetadata = async (name: string) => {
			const [read] = await backend.cluster.read(
				[{apiVersion: 'v1', kind: 'ConfigMap', namespace: 'payments', name}],
				neverAborted,
			);
			return read?.ok && read.value.found === 'here' ? objectAt(read.value.value, 'metadata') : null;
		};

		expect(await getMetadata('both')).toMatchObject({
			uid: 'uid-of-both',
			resourceVersion: expect.stringMatching(/^70\d\d$/v) as string,
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
		});
		expect(await getMetadata('old')).toMatchObject({
			annotations: {'meta.helm.sh/release-name': 'api', 'meta.helm.sh/release-namespace': 'payments'},
		});
		expect(await getMetadata('new')).toBeNull();
		expect(await getMetadata('kept')).toMatchObject({uid: 'uid-of-kept', resourceVersion: '7000'});
	});

	it('supports the ConfigMap storage driver', async () => {
		const backend = createBackend([
			{revision: 1, status: 'superseded', configMap: true},
			{revision: 2, status: 'deployed', configMap: true},
		]);
		await runSimulatedHelm(backend, rollbackArguments(1));
		expect(summarizeRecords(backend).at(-1)).toBe('3 deployed deployed Rollback to 1');
		expect(backend.records.all().map(({object}) => object.kind)).toEqual(['ConfigMap', 'ConfigMap', 'ConfigMap']);
	});

	it('writes nothing in a dry run', async () => {
		const backend = createBackend(interruptedUpgrade);
		expect(await runSimulatedHelm(backend, [...rollbackArguments(1), '--dry-run=server'])).toMatchObject({
			exitCode: 0,
			lines: ['Rollback was a success! Happy Helming!'],
		});
		expect(summarizeRecords(backend)).toHaveLength(3);
	});
});

describe('simulated Helm 3 rollback', () => {
	it('omits rollback_revision and apply_method from the records it writes', async () => {
		const backend = createBackend(interruptedUpgrade, {helmVersion: 'v3.22.0'});
		expect(await backend.helm!.find(neverAborted)).toMatchObject({
			value: {version: 'v3.22.0', major: 3, minor: 22, supported: true},
		});
		expect(
			await runSimulatedHelm(backend, [
				'rollback',
				'api',
				'1',
				'--namespace=payments',
				'--history-max=0',
				'--wait',
				'--timeout=5m0s',
			]),
		).toMatchObject({exitCode: 0});
		expect(summarizeRecords(backend).at(-1)).toBe('4 deployed deployed Rollback to 1');
		expect(readReleaseBody(backend, 4)).not.toHaveProperty('info.rollback_revision');
		expect([1, 2, 3, 4].map(revision => readReleaseBody(backend, revision)['apply_method'])).toEqual([
			'csa',
			undefined,
			'ssa',
			undefined,
		]);
	});

	it('rejects Helm 4 flags', async () => {
		const backend = createBackend(interruptedUpgrade, {helmVersion: 'v3.22.0'});
		const watcher = await runSimulatedHelm(backend, ['rollback', 'api', '1', '--wait=watcher']);
		expect(watcher.lines).toEqual(['Error: invalid argument "watcher" for "--wait" flag']);
		const serverSide = await runSimulatedHelm(backend, ['rollback', 'api', '1', '--server-side=true']);
		expect(serverSide.lines).toEqual(['Error: unknown flag: --server-side']);
	});
});

describe('rollback target and history limit', () => {
	it('defaults to the previous revision even if it failed', async () => {
		const backend = createBackend([
			...interruptedUpgrade.slice(0, 2),
			{revision: 3, status: 'failed', description: 'Upgrade "api" failed: context deadline exceeded'},
			{...interruptedUpgrade[2]!, revision: 4},
		]);
		await runSimulatedHelm(backend, ['rollback', 'api']);
		expect(summarizeRecords(backend).at(-1)).toBe('5 deployed deployed Rollback to 3');
	});

	it('prunes the oldest revisions to --history-max but keeps the deployed one', async () => {
		const backend = createBackend([
			{revision: 1, status: 'deployed'},
			...[2, 3, 4, 5, 6, 7, 8, 9].map(revision => ({revision, status: 'failed'})),
		]);
		await runSimulatedHelm(backend, ['rollback', 'api', '1', '--history-max=3']);
		expect(summarizeRecords(backend).map(line => line.split(' ').slice(0, 2).join(' '))).toEqual([
			'1 superseded',
			'9 failed',
			'10 deployed',
		]);
	});

	it('keeps all revisions with --history-max=0', async () => {
		const backend = createBackend(
			[1, 2, 3, 4, 5, 6, 7, 8, 9].map(revision => ({
				revision,
				status: revision === 9 ? 'deployed' : 'superseded',
			})),
		);
		await runSimulatedHelm(backend, rollbackArguments(1));
		await runSimulatedHelm(backend, rollbackArguments(1));
		expect(summarizeRecords(backend)).toHaveLength(11);
	});
});

describe('simulated rollback errors', () => {
	it.each([
		['an unknown release', ['rollback', 'web', '1', '--namespace=payments'], 'Error: release: not found'],
		['the wrong namespace', ['rollback', 'api', '1', '--namespace=shop'], 'Error: release: not found'],
		['an unknown revision', ['rollback', 'api', '9', '-n', 'payments'], 'Error: release has no 9 version'],
		[
			'a negative revision',
			['rollback', 'api', '--namespace', 'payments', '--', '-1'],
			'Error: invalid release revision',
		],
		[
			'an unknown context',
			['rollback', 'api', '1', '--kube-context=prod'],
			'Error: kubernetes cluster unreachable: context "prod" does not exist',
		],
		['an unknown flag', ['rollback', 'api', '1', '--atomic'], 'Error: unknown flag: --atomic'],
		['an unsupported command', ['test', 'api'], 'Error: unknown command "test" for "helm"'],
	])('rejects %s', async (_what, arguments_, line) => {
		const backend = createBackend(interruptedUpgrade);
		const before = backend.records.all();
		const result = await runSimulatedHelm(backend, arguments_);
		expect(result).toMatchObject({exitCode: 1, signal: null, outputFile: null});
		expect(result.lines[0]).toBe(line);
		expect(backend.records.all()).toEqual(before);
	});

	it('fails when there is no previous revision', async () => {
		const result = await runSimulatedHelm(createBackend([{revision: 1, status: 'pending-install'}]), [
			'rollback',
			'api',
		]);
		expect(result.lines).toEqual(['Error: release has no 0 version']);
	});

	it('fails with "already exists" when the latest record cannot be decoded', async () => {
		const backend = createBackend([
			{revision: 1, status: 'superseded'},
			{revision: 2, status: 'deployed', cut: 61},
		]);
		const result = await runSimulatedHelm(backend, rollbackArguments(1));
		expect(result).toMatchObject({exitCode: 1, lines: ['Error: release: already exists']});
		expect(summarizeRecords(backend)).toHaveLength(2);
	});

	it('fails when no record can be decoded', async () => {
		const result = await runSimulatedHelm(
			createBackend([{revision: 1, status: 'deployed', cut: 61}]),
			rollbackArguments(1),
		);
		expect(result).toMatchObject({exitCode: 1, lines: ['Error: no revision for release "api"']});
	});

	it.each([
		['the target revision', 1, 'new release'],
		['the latest revision', 2, 'current release'],
	])('leaves pending-rollback when %s uses a removed API', async (_which, affectedRevision, manifest) => {
		const gadget = 'apiVersion: example.com/v1beta1\nkind: Gadget\nmetadata:\n  name: one\n';
		const backend = createBackend(
			[1, 2].map(revision => ({
				revision,
				status: revision === 1 ? 'superseded' : 'deployed',
				...(revision === affectedRevision && {manifest: gadget}),
			})),
		);
		const result = await runSimulatedHelm(backend, rollbackArguments(1));
		expect(result).toMatchObject({
			exitCode: 1,
			lines: [
				`Error: unable to build kubernetes objects from ${manifest} manifest: resource mapping not found for name: "one" namespace: "" from "": no matches for kind "Gadget" in version "example.com/v1beta1"`,
				'ensure CRDs are installed first',
			],
		});
		expect(summarizeRecords(backend).slice(1)).toEqual([
			'2 deployed deployed Upgrade complete',
			'3 pending-rollback pending-rollback Rollback to 1',
		]);
	});
});

describe('interrupted rollback', () => {
	it('exits on SIGINT and leaves the revision in pending-rollback', async () => {
		const controller = new AbortController();
		const backend = createMemoryBackend(
			{...emptyScenario, records: interruptedUpgrade.map(revision => buildRevisionRecord(revision))},
			{
				clock: {
					now: () => 0,
					async sleep() {
						controller.abort();
					},
				},
				namespace: null,
				driver: null,
			},
		);
		expect(await runSimulatedHelm(backend, rollbackArguments(1), controller.signal)).toMatchObject({
			exitCode: null,
			signal: 'SIGINT',
			lines: [],
		});
		expect(summarizeRecords(backend).at(-1)).toBe('4 pending-rollback pending-rollback Rollback to 1');
	});
});
