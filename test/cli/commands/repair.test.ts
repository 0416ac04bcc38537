import {describe, expect, it} from 'vitest';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {
	buildManifestDocument,
	buildStoredHook,
	configMaps,
	ownershipAnnotations,
	type RevisionSpec,
} from '../../actions/plan/release.ts';
import {createActionFixture, writeAs, type ActionFixture} from '../../actions/rollback/setup.ts';
import {liveConfigMaps} from '../../actions/writes/setup.ts';
import {cli, previewPlan, runConfirmed, type PrintedPlan} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

const previewRepair = async (line: readonly string[], backend: ActionFixture): Promise<PrintedPlan> =>
	previewPlan(['repair', 'web', ...line], backend);

const getBlockerCodes = ({reasons}: PrintedPlan): readonly string[] => reasons.map(({code}) => code);

const runRepair = async (line: readonly string[], backend: ActionFixture) =>
	runConfirmed(['repair', 'web', ...line], backend);

const getRepairExitCode = async (line: readonly string[], backend: ActionFixture): Promise<number> => {
	const {code} = await runRepair(line, backend);
	return code;
};

const getExitCode = async (...line: Parameters<typeof cli>): Promise<number> => {
	const {code} = await cli(...line);
	return code;
};

/** Formats each record as "name body-status/label-status". */
const formatRecords = ({memory}: ActionFixture): readonly string[] =>
	memory.records
		.all()
		.map(record => {
			const {release} = decodeRecord(record, {maxBytes: 1_000_000});
			return `${record.object.name.replace('sh.helm.release.v1.web.', '')} ${release?.status ?? 'unread'}/${record.object.labels['status'] ?? 'none'}`;
		})
		.toSorted();

const readRevision = ({memory}: ActionFixture, revision: number) => {
	const record = memory.records.all().find(({object}) => object.name === `sh.helm.release.v1.web.v${revision}`)!;
	return {
		release: decodeRecord(record, {maxBytes: 1_000_000}).release!,
		labels: record.object.labels,
		type: record.object.type,
	};
};

const healthyHistory: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'deployed'},
];

describe('repair without --fix', () => {
	it('reports that a healthy release has no repairs', async () => {
		const {code, stdout} = await cli(
			['repair', 'web'],
			createActionFixture(healthyHistory, {live: liveConfigMaps('web')}),
		);
		expect({code, stdout}).toEqual({code: 0, stdout: wording('shop/web')});
	});

	it('lists each repair with its evidence and command', async () => {
		const backend = createActionFixture(
			[healthyHistory[0]!, {revision: 2, status: 'deployed', labels: {status: 'failed'}}],
			{live: liveConfigMaps('web')},
		);
		const {code, stdout} = await cli(['repair', 'web'], backend);
		expect(code).toBe(3);
		expect(stdout).toEqual(
			wording('helm-triage repair web --fix=labels --context=kind --namespace=shop', 'revision 2'),
		);
		const {stdout: json} = await cli(['repair', 'web', '-o', 'json'], backend);
		expect(JSON.parse(json)).toMatchObject({
			release: {name: 'web'},
			repairs: [
				{
					fix: 'labels',
					risk: 'medium',
					command: 'helm-triage repair web --fix=labels --context=kind --namespace=shop',
					needs: null,
				},
			],
		});
	});
});

describe('repair --fix labels', () => {
	const createMismatchedHistory = (label: string, status = 'deployed'): readonly RevisionSpec[] => [
		healthyHistory[0]!,
		{revision: 2, status, labels: {status: label}},
	];

	it('updates the status label when live resources confirm the record body', async () => {
		const backend = createActionFixture(createMismatchedHistory('failed'), {live: liveConfigMaps('web')});
		const {code, stderr} = await runRepair(['--fix', 'labels'], backend);
		expect({code, stderr: code === 0 ? '' : stderr}).toEqual({code: 0, stderr: ''});
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
	});

	it('requires --believe when the correct status is unknown', async () => {
		const backend = createActionFixture(createMismatchedHistory('failed'));
		expect(getBlockerCodes(await previewRepair(['--fix', 'labels'], backend))).toEqual(['truth-unknown']);
		expect(await getRepairExitCode(['--fix', 'labels', '--believe', 'label'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 failed/failed']);
	});

	it('restores missing labels', async () => {
		const backend = createActionFixture(healthyHistory, {live: liveConfigMaps('web')});
		const {object, payload} = backend.memory.records.all().find(({object: {name}}) => name.endsWith('v2'))!;
		backend.memory.records.replace({
			driver: 'secret',
			namespace: 'shop',
			name: object.name,
			labels: {name: 'web', owner: 'helm'},
			payload: Buffer.from(payload!, 'base64').toString(),
			manager: 'kubectl-edit',
		});
		expect(await getRepairExitCode(['--fix', 'labels'], backend)).toBe(0);
		expect(readRevision(backend, 2).labels).toEqual({name: 'web', owner: 'helm', status: 'deployed', version: '2'});
	});

	it('replaces a status that Helm does not recognize', async () => {
		const backend = createActionFixture(createMismatchedHistory('deployed', 'done'));
		expect(await getRepairExitCode(['--fix', 'labels'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
	});
});

describe('repair --fix deployed', () => {
	const several: readonly RevisionSpec[] = [
		{revision: 1, status: 'deployed', manifest: configMaps('old')},
		{revision: 2, status: 'deployed'},
		{revision: 3, status: 'failed', manifest: configMaps('new')},
	];

	it('keeps the latest successful revision deployed', async () => {
		const backend = createActionFixture(several, {live: liveConfigMaps('web')});
		expect(await getRepairExitCode(['--fix', 'deployed'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual([
			'v1 superseded/superseded',
			'v2 deployed/deployed',
			'v3 failed/failed',
		]);
	});

	it('keeps the revision given with --record deployed', async () => {
		const backend = createActionFixture(several);
		expect(await getRepairExitCode(['--fix', 'deployed', '--record', '1'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual([
			'v1 deployed/deployed',
			'v2 superseded/superseded',
			'v3 failed/failed',
		]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'deployed'], backend))).toEqual(['nothing-to-repair']);
	});

	it('blocks a --record that is not marked deployed', async () => {
		expect(
			getBlockerCodes(await previewRepair(['--fix', 'deployed', '--record', '3'], createActionFixture(several))),
		).toEqual(['name-one']);
	});
});

describe('repair --fix aside', () => {
	const broken: RevisionSpec = {revision: 1, status: 'superseded', broken: 'AAAA'};

	it('deletes an old corrupt record, which undo restores', async () => {
		const backend = createActionFixture(
			[broken, {revision: 2, status: 'superseded'}, {revision: 3, status: 'deployed'}],
			{live: liveConfigMaps('web')},
		);
		const {code, stdout} = await runRepair(['--fix', 'aside'], backend);
		expect(code).toBe(0);
		expect(formatRecords(backend)).toEqual(['v2 superseded/superseded', 'v3 deployed/deployed']);
		const id = /helm-triage undo (?<id>\S+?)`/v.exec(stdout.replaceAll('\n', ' '))!.groups!['id']!;
		await backend.session.clock.sleep(1000, new AbortController().signal);
		const undone = await runConfirmed(['undo', id], backend);
		expect(undone.code).toBe(0);
		expect(formatRecords(backend)[0]).toBe('v1 unread/superseded');
	});

	it('lists live resources that no readable revision contains', async () => {
		const backend = createActionFixture(
			[
				{revision: 1, status: 'deployed'},
				{revision: 2, status: 'deployed', broken: 'AAAA'},
			],
			{live: liveConfigMaps('web', 'extra')},
		);
		const {notes} = await previewRepair(['--fix', 'aside'], backend);
		expect(notes.join(' ')).toContain('ConfigMap/shop/extra');
	});

	it('deletes a duplicate record but never a valid one', async () => {
		const backend = createActionFixture(
			[...healthyHistory, {revision: 2, status: 'deployed', name: 'sh.helm.release.v1.web.copy'}],
			{live: liveConfigMaps('web')},
		);
		expect(await getRepairExitCode(['--fix', 'aside', '--record', 'sh.helm.release.v1.web.copy'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
		expect(getBlockerCodes(await previewRepair(['--fix', 'aside', '--record', '1'], backend))).toEqual([
			'not-repairable',
		]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'aside', '--record', '7'], backend))).toEqual([
			'name-one',
		]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'aside'], backend))).toEqual(['nothing-to-repair']);
	});

	it('deletes a record from another namespace only after only-copy is acknowledged', async () => {
		const backend = createActionFixture([{revision: 1, status: 'deployed', body: {namespace: 'other'}}]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'aside'], backend))).toEqual(['only-copy']);
		expect(await getRepairExitCode(['--fix', 'aside', '--acknowledge', 'only-copy'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual([]);
	});
});

describe('repair --fix prune', () => {
	const many = (count: number): readonly RevisionSpec[] =>
		Array.from({length: count}, (_, index) => ({
			revision: index + 1,
			status: index === count - 1 ? 'deployed' : 'superseded',
			manifest: configMaps(`m${index}`),
		}));

	it('deletes the oldest records down to --keep', async () => {
		const backend = createActionFixture(many(8));
		expect(await getRepairExitCode(['--fix', 'prune', '--keep', '4'], backend)).toBe(0);
		expect(formatRecords(backend).map(text => text.split(' ')[0])).toEqual(['v5', 'v6', 'v7', 'v8']);
	});

	it('keeps the latest, the deployed and the last three successful revisions', async () => {
		const backend = createActionFixture([
			{revision: 1, status: 'superseded', manifest: configMaps('one')},
			{revision: 2, status: 'superseded', manifest: configMaps('two')},
			{revision: 3, status: 'superseded', manifest: configMaps('three')},
			{revision: 4, status: 'deployed', manifest: configMaps('four')},
			...[5, 6, 7, 8].map(revision => ({revision, status: 'failed', manifest: configMaps('bad')})),
		]);
		const plan = await previewRepair(['--fix', 'prune', '--keep', '1'], backend);
		expect(plan.notes.join(' ')).toEqual(wording('revision 4'));
		expect(await getRepairExitCode(['--fix', 'prune', '--keep', '1'], backend)).toBe(0);
		expect(formatRecords(backend).map(text => text.split(' ')[0])).toEqual(['v2', 'v3', 'v4', 'v8']);
		expect(getBlockerCodes(await previewRepair(['--fix', 'prune', '--keep', '1'], backend))).toEqual([
			'nothing-to-repair',
		]);
	});
});

const autoscaler = buildManifestDocument(
	'autoscaling/v2beta2',
	'HorizontalPodAutoscaler',
	'web',
	'spec:\n  maxReplicas: 3\n',
);

describe('repair --fix apis', () => {
	const removedApiHistory: readonly RevisionSpec[] = [
		healthyHistory[0]!,
		{
			revision: 2,
			status: 'deployed',
			manifest: `${configMaps('web')}${autoscaler}`,
			hooks: [buildStoredHook('seed', 'pre-upgrade', {apiVersion: 'batch/v1beta1'})],
			applyMethod: 'ssa',
			body: {zzz: 1},
		},
	];

	const createBackendWithKinds = () => {
		const backend = createActionFixture(removedApiHistory, {live: liveConfigMaps('web')});
		const {cluster} = backend.session;
		return {
			...backend,
			session: {
				...backend.session,
				cluster: {
					...cluster!,
					async discover(signal: AbortSignal) {
						const found = await cluster!.discover(signal);
						return found.ok
							? {
									ok: true as const,
									value: {
										...found.value,
										kinds: [
											...found.value.kinds,
											...[
												[
													'autoscaling/v2',
													'HorizontalPodAutoscaler',
													'horizontalpodautoscalers',
												],
												['batch/v1', 'Job', 'jobs'],
											].map(([apiVersion, kind, plural]) => ({
												apiVersion: apiVersion!,
												kind: kind!,
												plural: plural!,
												namespaced: true,
											})),
										],
									},
								}
							: found;
					},
				},
			},
		};
	};

	it('writes a new revision and marks the old one superseded', async () => {
		const backend = createBackendWithKinds();
		const {code, stdout, stderr} = await runRepair(['--fix', 'apis'], backend);
		expect({code, stderr: code === 0 ? '' : stderr}).toEqual({code: 0, stderr: ''});
		expect(formatRecords(backend)).toEqual([
			'v1 superseded/superseded',
			'v2 superseded/superseded',
			'v3 deployed/deployed',
		]);
		const {release, labels, type} = readRevision(backend, 3);
		expect(release.manifest).toBe(removedApiHistory[1]!.manifest!.replace('v2beta2', 'v2'));
		expect(release).toMatchObject({version: 3, applyMethod: 'ssa', description: wording('revision 2')});
		expect(JSON.parse(release.json)).toMatchObject({zzz: 1});
		expect(labels).toMatchObject({
			name: 'web',
			owner: 'helm',
			status: 'deployed',
			version: '3',
			modifiedAt: expect.stringMatching(/^\d+$/v) as string,
		});
		expect(type).toBe('helm.sh/release.v1');
		expect(stdout).toContain('revision 3');
	});

	it('rewrites the existing record with --in-place', async () => {
		const backend = createBackendWithKinds();
		const before = readRevision(backend, 2).release;
		expect(await getRepairExitCode(['--fix', 'apis', '--in-place'], backend)).toBe(0);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
		expect(readRevision(backend, 2).release.json).toBe(
			before.json.replace('autoscaling/v2beta2', 'autoscaling/v2').replace('batch/v1beta1', 'batch/v1'),
		);
	});

	it('restores the original history on undo', async () => {
		const backend = createBackendWithKinds();
		const before = backend.memory.records
			.all()
			.map(({payload, object: {name, labels}}) => ({name, labels, payload}));
		const {stdout} = await runRepair(['--fix', 'apis'], backend);
		const id = /helm-triage undo (?<id>\S+?)`/v.exec(stdout.replaceAll('\n', ' '))!.groups!['id']!;
		await backend.session.clock.sleep(1000, new AbortController().signal);
		const {digest, reasons} = await previewPlan(['undo', id], backend);
		expect(reasons).toEqual([]);
		expect(await getExitCode(['undo', id, '--confirm', 'web', '--digest', digest], backend)).toBe(0);
		expect(
			backend.memory.records.all().map(({payload, object: {name, labels}}) => ({name, labels, payload})),
		).toEqual(before);
	});

	it('previews the manifest change as a line diff', async () => {
		const {stdout} = await cli(['repair', 'web', '--fix', 'apis', '--dry-run'], createBackendWithKinds());
		expect(stdout).toContain(
			'\n     -  9 │ apiVersion: autoscaling/v2beta2\n     +  9 │ apiVersion: autoscaling/v2\n',
		);
		expect(stdout).not.toContain(String.raw`\n`);
	});
});

describe('repair --fix keep', () => {
	it('adds helm.sh/resource-policy: keep to the latest stored manifest', async () => {
		const backend = createActionFixture(healthyHistory, {live: liveConfigMaps('web')});
		expect(await getRepairExitCode(['--fix', 'keep', '--object', 'ConfigMap/shop/web'], backend)).toBe(0);
		expect(readRevision(backend, 2).release.manifest).toBe(
			'---\n# Source: web/templates/web.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations: {"helm.sh/resource-policy":"keep"}\n  name: web\n',
		);
		expect(getBlockerCodes(await previewRepair(['--fix', 'keep', '--object', 'ConfigMap/web'], backend))).toEqual([
			'nothing-to-repair',
		]);
	});

	it('blocks a resource that is not in the manifest', async () => {
		expect(
			getBlockerCodes(
				await previewRepair(
					['--fix', 'keep', '--object', 'ConfigMap/other'],
					createActionFixture(healthyHistory),
				),
			),
		).toEqual(['name-one']);
	});
});

describe('repair --fix hook-jobs', () => {
	const hooked: readonly RevisionSpec[] = [
		healthyHistory[0]!,
		{revision: 2, status: 'deployed', hooks: [buildStoredHook('seed', 'pre-upgrade')]},
	];

	const job = (
		name: string,
		conditions: ReadonlyArray<{readonly type: string; readonly status: string}>,
		hook: string | null = 'pre-upgrade',
	) => ({
		apiVersion: 'batch/v1',
		kind: 'Job',
		name,
		metadata: {
			annotations: (hook === null ? {} : {'helm.sh/hook': hook}) as Readonly<Record<string, string>>,
			uid: `uid of ${name}`,
			resourceVersion: '7',
		},
		rest: {status: {conditions}},
	});

	const complete = [{type: 'Complete', status: 'True'}];

	const listJobs = async ({memory}: ActionFixture): Promise<readonly unknown[]> =>
		memory.cluster
			.list(
				{
					apiVersion: 'batch/v1',
					kind: 'Job',
					namespace: 'shop',
					labelSelector: null,
					fieldSelector: null,
					limit: null,
				},
				new AbortController().signal,
			)
			.then(list => (list.ok ? list.value : []));

	it('deletes a finished hook Job without changing release records', async () => {
		const backend = createActionFixture(hooked, {live: [...liveConfigMaps('web'), job('seed', complete)]});
		const listed = await cli(['repair', 'web'], backend);
		expect(listed.stdout).toEqual(wording());
		expect(await getRepairExitCode(['--fix', 'hook-jobs'], backend)).toBe(0);
		expect(await listJobs(backend)).toEqual([]);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
	});

	it('does not delete running or unrelated Jobs', async () => {
		const backend = createActionFixture(hooked, {
			live: [...liveConfigMaps('web'), job('seed', []), job('other', complete)],
		});
		expect(getBlockerCodes(await previewRepair(['--fix', 'hook-jobs'], backend))).toEqual(['nothing-to-repair']);
		expect(getBlockerCodes(await previewRepair(['--fix', 'hook-jobs', '--object', 'Job/seed'], backend))).toEqual([
			'job-running',
		]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'hook-jobs', '--object', 'Job/other'], backend))).toEqual([
			'nothing-to-repair',
		]);
		expect(await listJobs(backend)).toHaveLength(2);
	});

	it('exits 7 if the Job was recreated after planning', async () => {
		const backend = createActionFixture(hooked, {live: [...liveConfigMaps('web'), job('seed', complete)]});
		const {digest} = await previewRepair(['--fix', 'hook-jobs'], backend);
		const {name, metadata} = job('seed', complete);
		backend.memory.live.write(
			{apiVersion: 'batch/v1', kind: 'Job', namespace: 'shop', name},
			{
				apiVersion: 'batch/v1',
				kind: 'Job',
				metadata: {...metadata, name, namespace: 'shop', uid: 'another'},
				status: {},
			},
		);
		expect(
			await getExitCode(['repair', 'web', '--fix', 'hook-jobs', '--confirm', 'web', '--digest', digest], backend),
		).toBe(7);
		expect(await listJobs(backend)).toHaveLength(1);
	});

	it("blocks deleting a Job that has the hook's name but no hook annotation", async () => {
		const backend = createActionFixture(hooked, {live: [job('seed', complete, null)]});
		expect(
			getBlockerCodes(await previewRepair(['--fix', 'hook-jobs', '--object', 'Job.batch/seed'], backend)),
		).toEqual(['not-repairable']);
	});
});

describe('repair --fix finalizer', () => {
	const createTerminatingConfigMap = (finalizers: readonly string[]) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		name: 'web',
		metadata: {
			annotations: ownershipAnnotations,
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			deletionTimestamp: '2026-11-02T03:30:00Z',
			finalizers,
			uid: 'uid of web',
			resourceVersion: '7',
		},
	});

	const createController = (ready: number) => ({
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		name: 'keeper',
		metadata: {labels: {team: 'guards.example.com'}},
		rest: {spec: {replicas: 1}, status: {readyReplicas: ready}},
	});

	const finalizerFlags = ['--fix', 'finalizer', '--object', 'ConfigMap/web', '--finalizer', 'guards.example.com/one'];

	const getFinalizers = async ({memory}: ActionFixture): Promise<unknown> => {
		const [answer] = await memory.cluster.read(
			[{apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'}],
			new AbortController().signal,
		);
		return answer!.ok && answer!.value.found === 'here'
			? (answer!.value.value as {metadata: {finalizers?: unknown}}).metadata.finalizers
			: null;
	};

	it('removes a finalizer whose controller is down and warns about skipped cleanup', async () => {
		const backend = createActionFixture(healthyHistory, {
			live: [
				createTerminatingConfigMap(['guards.example.com/one', 'guards.example.com/two']),
				createController(0),
			],
		});
		const plan = await previewRepair(finalizerFlags, backend);
		expect(getBlockerCodes(plan)).toEqual([]);
		expect(plan.notes.join(' ')).toEqual(wording('Deployment/shop/keeper', 'guards.example.com'));
		expect(await getRepairExitCode(finalizerFlags, backend)).toBe(0);
		expect(await getFinalizers(backend)).toEqual(['guards.example.com/two']);
	});

	it('blocks removal while the controller is running', async () => {
		const backend = createActionFixture(healthyHistory, {
			live: [createTerminatingConfigMap(['guards.example.com/one']), createController(1)],
		});
		expect(
			getBlockerCodes(await previewRepair([...finalizerFlags, '--acknowledge', 'controller-not-seen'], backend)),
		).toEqual(['controller-alive']);
	});

	it('requires an acknowledgment when no controller is found', async () => {
		const backend = createActionFixture(healthyHistory, {
			live: [createTerminatingConfigMap(['guards.example.com/one'])],
		});
		expect(getBlockerCodes(await previewRepair(finalizerFlags, backend))).toEqual(['controller-not-seen']);
		expect(await getRepairExitCode([...finalizerFlags, '--acknowledge', 'controller-not-seen'], backend)).toBe(0);
	});

	it.each([
		[['--object', 'ConfigMap/web', '--finalizer', 'guards.example.com/other'], ['not-repairable']],
		[['--object', 'ConfigMap/web', '--finalizer', 'foregroundDeletion'], ['controller-alive']],
		[['--object', 'ConfigMap/none', '--finalizer', 'guards.example.com/one'], ['nothing-to-repair']],
		[['--object', 'ConfigMap/web'], ['name-one']],
	])('blocks %j with %j', async (line, codes) => {
		const backend = createActionFixture(healthyHistory, {
			live: [createTerminatingConfigMap(['guards.example.com/one', 'foregroundDeletion'])],
		});
		expect(getBlockerCodes(await previewRepair(['--fix', 'finalizer', ...line], backend))).toEqual(codes);
	});

	it('blocks removal from a resource that is not being deleted', async () => {
		const backend = createActionFixture(healthyHistory, {live: liveConfigMaps('web')});
		expect(getBlockerCodes(await previewRepair(finalizerFlags, backend))).toEqual(['not-repairable']);
	});
});

describe('repair validation and confirmation', () => {
	it.each([
		[['repair'], 2],
		[['repair', 'web', '--fix', 'all'], 2],
		[['repair', 'web', '--dry-run'], 2],
		[['repair', 'web', '--believe', 'body'], 2],
		[['repair', 'web', '--fix', 'prune', '--dry-run'], 2],
		[['repair', 'web', '--fix', 'prune', '--keep', '0', '--dry-run'], 2],
		[['repair', 'web', '--fix', 'aside', '--keep', '3', '--dry-run'], 2],
		[['repair', 'web', '--fix', 'apis', '--record', '1', '--dry-run'], 2],
		[['repair', 'web', '--fix', 'deployed'], 2],
		[['repair', 'nobody', '--fix', 'deployed', '--dry-run'], 4],
		[['repair', 'web', '--fix', 'deployed', '--dry-run'], 3],
		[['repair', 'web', '--fix', 'deployed', '--read-only', '--confirm', 'web', '--digest', '0123456789abcdef'], 5],
	])('%j exits %i', async (line, exit) => {
		const backend = createActionFixture(healthyHistory);
		const {code} = await cli(line, backend);
		expect(code).toBe(exit);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
	});

	it('exits 7 for a stale plan', async () => {
		const backend = createActionFixture([
			{revision: 1, status: 'deployed'},
			{revision: 2, status: 'deployed'},
		]);
		const {digest} = await previewRepair(['--fix', 'deployed'], backend);
		writeAs(backend, 'Helm', {revision: 2, status: 'deployed', description: 'again'});
		expect(
			await getExitCode(['repair', 'web', '--fix', 'deployed', '--confirm', 'web', '--digest', digest], backend),
		).toBe(7);
	});

	it('requires typing the release name', async () => {
		const backend = createActionFixture([
			{revision: 1, status: 'deployed'},
			{revision: 2, status: 'deployed'},
		]);
		expect(
			await getExitCode(['repair', 'web', '--fix', 'deployed'], backend, {terminal: true, typed: ['wbe']}),
		).toBe(130);
		expect(
			await getExitCode(['repair', 'web', '--fix', 'deployed'], backend, {terminal: true, typed: ['web']}),
		).toBe(0);
		expect(formatRecords(backend)).toEqual(['v1 superseded/superseded', 'v2 deployed/deployed']);
	});

	it('blocks a repair while Helm may still be running', async () => {
		const backend = createActionFixture([
			{revision: 1, status: 'deployed'},
			{revision: 2, status: 'deployed'},
			{revision: 3, status: 'pending-upgrade', at: 3590},
		]);
		expect(getBlockerCodes(await previewRepair(['--fix', 'deployed'], backend))).toContain('lock-not-stale');
	});
});
