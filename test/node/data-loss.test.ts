/** Compares the claims that a plan names with those that Kubernetes really deletes. */
import {describe, expect, it} from 'vitest';
import type {Consequence} from '../../source/consequences/types.ts';
import {helmHistory} from '../cluster/harness/helm-history.ts';
import {createCommandLine} from '../cluster/harness/in-process.ts';
import {asPlanned} from '../cluster/harness/guard-objects.ts';
import type {PrintedPlan} from '../cluster/harness/program.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {apply, majors, type Trial} from '../cluster/harness/trial.ts';
import {eventually, request, waitForRestarts, workload, writeChart} from './harness/applications.ts';

const claimSpec = {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}};
const claim = (metadata = {}) => ({
	apiVersion: 'v1',
	kind: 'PersistentVolumeClaim',
	metadata: {name: 'data', ...metadata},
	spec: claimSpec,
});
const settings = {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'settings'}};
const container = {command: ['sleep', 'inf'], volumeMounts: [{name: 'data', mountPath: '/data'}]};
const database = (replicas: number, persistentVolumeClaimRetentionPolicy = {}) =>
	workload('db', {
		kind: 'StatefulSet',
		container,
		spec: {
			replicas,
			persistentVolumeClaimRetentionPolicy,
			volumeClaimTemplates: [{metadata: {name: 'data'}, spec: claimSpec}],
		},
	});
const hook = claim({annotations: {'helm.sh/hook': 'pre-install,pre-upgrade,pre-rollback'}});

const listClaims = async (trial: Trial): Promise<readonly string[]> => {
	const {stdout} = await trial.kubectl([
		'get',
		'pvc',
		'-o=jsonpath={range .items[*]}{.metadata.name}/{.metadata.uid} {end}',
	]);
	return stdout.split(' ').filter(Boolean);
};

type Situation = {
	readonly name: string;
	readonly revisions: readonly object[][];
	readonly prepare?: (trial: Trial) => Promise<unknown>;
	readonly action?: readonly string[];
	readonly lost: string;
	readonly blockers?: readonly string[];
};

const situations: readonly Situation[] = [
	{name: 'a scale-down', revisions: [database(1, {whenScaled: 'Delete'}), database(2)], lost: 'data-db-1'},
	{name: 'a removed StatefulSet', revisions: [[settings], database(1, {whenDeleted: 'Delete'})], lost: 'data-db-0'},
	{name: 'a hook', revisions: [[hook, settings]], action: ['upgrade', 'web', '--set=unused=1'], lost: 'data'},
	{
		name: 'an owner reference',
		revisions: [[settings]],
		async prepare(trial) {
			const {stdout: uid} = await trial.kubectl(['get', 'configmap/settings', '-o=jsonpath={.metadata.uid}']);
			await apply(
				trial,
				claim({ownerReferences: [{apiVersion: 'v1', kind: 'ConfigMap', name: 'settings', uid}]}),
			);
		},
		action: ['uninstall', 'web'],
		lost: 'data',
	},
	{
		name: 'the last pod of a terminating claim',
		revisions: [database(1)],
		prepare: async trial => trial.kubectl(['delete', 'pvc/data-db-0', '--wait=false']),
		action: ['restart', 'web', 'db'],
		lost: 'data-db-0',
	},
	{
		name: 'an ephemeral volume',
		revisions: [
			workload('db', {
				kind: 'StatefulSet',
				container,
				pod: {volumes: [{name: 'data', ephemeral: {volumeClaimTemplate: {spec: claimSpec}}}]},
			}),
		],
		action: ['delete-pod', 'web', 'db-0'],
		lost: 'db-0-data',
		blockers: [],
	},
];

describe.each(majors)('Helm %i', major => {
	it.concurrent.each(situations)('names the claim lost through $name', async situation =>
		inTrial(async trial => {
			const {revisions, prepare, action = ['rollback', 'web', '1'], lost, blockers = ['loses-claim']} = situation;
			for (const resources of revisions) {
				await trial.helm(major, ['upgrade', '--install', 'web', await writeChart(trial, resources), '--wait']);
			}

			await prepare?.(trial);
			const claims = await listClaims(trial);
			const doomed = claims.find(entry => entry.startsWith(`${lost}/`));
			expect(doomed).toBeDefined();
			const {json, act} = createCommandLine(trial, major);
			const {plan} = await json<{plan: PrintedPlan & {consequences: Consequence[]}}>(...action, '--dry-run');
			expect(plan.reasons.map(({code}) => code)).toEqual(blockers);
			expect(plan.consequences.filter(({isDeleted}) => isDeleted)).toMatchObject([
				{object: `PersistentVolumeClaim/${trial.namespace}/${lost}`},
			]);

			await act(...action, ...blockers.map(code => `--acknowledge=${code}`));
			await eventually(`the deletion of ${lost}`, async () => {
				const remaining = await listClaims(trial);
				return !remaining.includes(doomed!);
			});
		})(),
	);

	it.concurrent.each([
		{name: 'an ordered StatefulSet', kind: 'StatefulSet', spec: {}},
		{name: 'a parallel StatefulSet', kind: 'StatefulSet', spec: {podManagementPolicy: 'Parallel'}},
		{name: 'a Deployment past its deadline', kind: 'Deployment', spec: {progressDeadlineSeconds: 40}},
	] as const)('rolls back $name that crashes', async ({kind, spec}) =>
		inTrial(async trial => {
			const server = {
				command: ['busybox', 'httpd', '-f', '-p', '8080', '-h', '{{ .Values.root }}'],
				readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2},
			};
			const chart = await writeChart(trial, workload('web', {kind, port: 8080, container: server, spec}));
			await trial.helm(major, ['install', 'web', chart, '--set=root=/etc', '--wait']);
			await trial.helm(major, ['upgrade', 'web', chart, '--set=root=/missing']);
			await waitForRestarts(trial, 'web');
			if (kind === 'Deployment') {
				await trial.kubectl(['wait', 'deployment/web', '--for=condition=Progressing=False', '--timeout=2m']);
			}

			await createCommandLine(trial, major).act('rollback', 'web', '1');
			expect(await helmHistory(trial, major, 'web')).toMatchObject([{}, {}, {status: 'deployed'}]);
			await eventually('a response', async () => (await request(trial, 'web:8080', '/hostname')) !== null);
		})(),
	);
});

it('fails a trial in which a planned command deletes an unnamed claim', async () => {
	const run = inTrial(async trial => {
		await trial.helm(4, ['install', 'web', await writeChart(trial, [claim()])]);
		await trial.helm(4, asPlanned(['uninstall', 'web'], []));
		await trial.kubectl(['wait', '--for=delete', 'pvc/data']);
	});
	await expect(run()).rejects.toThrow('without naming it');
});
