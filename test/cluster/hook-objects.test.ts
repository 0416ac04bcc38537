/** Compares the plan's blockers with Helm's behavior when a hook resource from an earlier run still exists. */
import {describe, expect, it} from 'vitest';
import {planUninstall} from '../../source/actions/uninstall/collect.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {helmHistory} from './harness/helm-history.ts';
import {startTrial} from './harness/start-trial.ts';
import {chart, majors, until, type Major, type Trial} from './harness/trial.ts';
import {openTestSession, planAcknowledgedRollback} from './rollback/compare.ts';

type Mode = {
	readonly name: string;
	readonly major: Major;
	readonly flags: readonly string[];
	readonly isServerSide: boolean;
};

const modes: readonly Mode[] = [
	{name: 'Helm 3', major: 3, flags: [], isServerSide: false},
	{name: 'Helm 4, client-side', major: 4, flags: ['--server-side=false'], isServerSide: false},
	{name: 'Helm 4, server-side', major: 4, flags: [], isServerSide: true},
];

type HookChoice = {readonly events?: string; readonly policy?: string; readonly fate?: string; readonly image?: string};

/** A hook Job without the `before-hook-creation` delete policy. */
const job = ({events = 'pre-rollback', policy = 'hook-failed', fate, image = '1'}: HookChoice): unknown => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name: 'migrate', annotations: {'helm.sh/hook': events, 'helm.sh/hook-delete-policy': policy}},
	spec: {
		backoffLimit: 0,
		template: {
			...(fate !== undefined && {metadata: {annotations: {fate}}}),
			spec: {
				restartPolicy: 'Never',
				containers: [{name: 'migrate', image: `registry.example.test/migrate:${image}`}],
			},
		},
	},
});

const configMapHook = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {
		name: 'before',
		annotations: {'helm.sh/hook': 'pre-rollback', 'helm.sh/hook-delete-policy': 'hook-failed'},
	},
	data: {a: 'one'},
};

const objectsFlag = (hook: unknown): string => `--set-json=objects=${JSON.stringify([hook])}`;

/** Creates two revisions with the given hooks. */
const createRevisions = async (trial: Trial, {major, flags}: Mode, first: unknown, second = first): Promise<void> => {
	await trial.helm(major, ['install', 'api', chart('raw'), ...flags, objectsFlag(first)]);
	await trial.helm(major, ['upgrade', 'api', chart('raw'), ...flags, objectsFlag(second), '--set=turn=2']);
};

const rollBack = async (
	trial: Trial,
	{major}: Mode,
	to: number,
): Promise<{readonly exitCode: number | null; readonly stderr: string}> =>
	trial.helm(major, ['rollback', 'api', String(to), '--timeout=20s'], {mayFail: true});

const getHookBlockers = async (trial: Trial, {major}: Mode, to: number): Promise<readonly string[]> => {
	const plan = await planAcknowledgedRollback(await openTestSession(trial, major), {
		release: 'api',
		to,
		flags: {wait: 'hookOnly', timeout: 20},
	});
	return plan!.reasons
		.filter(({code}) => code.startsWith('hook-object'))
		.map(({code, object}) => `${code} ${object}`);
};

const getLatestStatus = async (trial: Trial, {major}: Mode): Promise<string> => {
	const history = await helmHistory(trial, major, 'api');
	return history.at(-1)!.status;
};

/** Reads a field of the Job by JSONPath. */
const readJob = async (trial: Trial, path: string): Promise<string> => {
	const {stdout} = await trial.kubectl(['get', 'job', 'migrate', '-o', `jsonpath={${path}}`]);
	return stdout;
};

const getJobUid = async (trial: Trial): Promise<string> => readJob(trial, '.metadata.uid');

const getJobAddress = ({namespace}: Trial): string => `Job.batch/${namespace}/migrate`;

const inTrial = async (work: (trial: Trial) => Promise<void>): Promise<void> => {
	const trial = await startTrial();
	try {
		await work(trial);
	} finally {
		await trial.end();
	}
};

describe.concurrent.each(modes)('existing rollback hook resource, $name', mode => {
	it('predicts that a completed Job fails the hook client-side and is reused server-side', async () => {
		await inTrial(async trial => {
			await createRevisions(trial, mode, job({}));
			expect(await getHookBlockers(trial, mode, 1)).toEqual([]);
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: 0});
			const first = await getJobUid(trial);
			expect(await getHookBlockers(trial, mode, 2)).toEqual([
				`${mode.isServerSide ? 'hook-object-exists' : 'hook-object-fails'} ${getJobAddress(trial)}`,
			]);
			const second = await rollBack(trial, mode, 2);
			expect(await getJobUid(trial)).toBe(first);
			expect(second.exitCode).toBe(mode.isServerSide ? 0 : 1);
			expect(await getLatestStatus(trial, mode)).toBe(mode.isServerSide ? 'deployed' : 'pending-rollback');
			expect(mode.isServerSide || second.stderr.includes('already exists')).toBe(true);
		});
	});

	it('predicts a hook failure if the Job failed, has another template or was created manually', async () => {
		await inTrial(async trial => {
			await createRevisions(trial, mode, job({policy: 'hook-succeeded', fate: 'fail'}));
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: 1});
			await until(
				'the Job to have failed',
				async () => (await readJob(trial, '.status.conditions[?(@.type=="Failed")].status')) === 'True',
			);
			expect(await getHookBlockers(trial, mode, 1)).toEqual([`hook-object-fails ${getJobAddress(trial)}`]);
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: 1});
		});
		await inTrial(async trial => {
			await createRevisions(trial, mode, job({}), job({image: '2'}));
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: 0});
			expect(await getHookBlockers(trial, mode, 2)).toEqual([`hook-object-fails ${getJobAddress(trial)}`]);
			expect(await rollBack(trial, mode, 2)).toMatchObject({exitCode: 1});
			await trial.kubectl(['delete', 'job', 'migrate']);
			await trial.kubectl(['create', 'job', 'migrate', '--image=registry.example.test/other:1']);
			expect(await getHookBlockers(trial, mode, 2)).toEqual([`hook-object-fails ${getJobAddress(trial)}`]);
			expect(await rollBack(trial, mode, 2)).toMatchObject({exitCode: 1});
			// Once the Job is deleted, there is no blocker and the hook runs.
			await trial.kubectl(['delete', 'job', 'migrate']);
			expect(await getHookBlockers(trial, mode, 2)).toEqual([]);
			expect(await rollBack(trial, mode, 2)).toMatchObject({exitCode: 0});
		});
	});

	it('predicts that an existing ConfigMap fails the hook only with client-side apply', async () => {
		await inTrial(async trial => {
			await createRevisions(trial, mode, configMapHook);
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: 0});
			expect(await getHookBlockers(trial, mode, 2)).toEqual(
				mode.isServerSide ? [] : [`hook-object-fails ConfigMap/${trial.namespace}/before`],
			);
			expect(await rollBack(trial, mode, 2)).toMatchObject({exitCode: mode.isServerSide ? 0 : 1});
		});
	});

	it('detects a hook that collides with itself by running both before and after the rollback', async () => {
		await inTrial(async trial => {
			await createRevisions(trial, mode, job({events: 'pre-rollback,post-rollback'}));
			expect(await getHookBlockers(trial, mode, 1)).toEqual([
				`${mode.isServerSide ? 'hook-object-exists' : 'hook-object-fails'} ${getJobAddress(trial)}`,
			]);
			expect(await rollBack(trial, mode, 1)).toMatchObject({exitCode: mode.isServerSide ? 0 : 1});
			expect(await getLatestStatus(trial, mode)).toBe(mode.isServerSide ? 'deployed' : 'pending-rollback');
		});
	});
});

describe.concurrent.each(majors)('existing uninstall hook resource, Helm %i', major => {
	const getUninstallBlockers = async (trial: Trial): Promise<readonly string[]> => {
		const session = await openTestSession(trial, major);
		const plan = await drainSteps(
			planUninstall(
				session,
				{namespace: null, name: 'api', keepHistory: true, acknowledge: [], flags: {timeout: 20}},
				new AbortController().signal,
			),
		);
		return plan.ok ? plan.value.reasons.map(({code, object}) => `${code} ${object ?? ''}`) : [plan.problem.code];
	};

	const uninstall = async (trial: Trial): Promise<{readonly exitCode: number | null; readonly stderr: string}> =>
		trial.helm(major, ['uninstall', 'api', '--keep-history', '--timeout=20s'], {mayFail: true});

	it('predicts that a completed Job fails the hook in Helm 3 and is reused in Helm 4', async () => {
		await inTrial(async trial => {
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(job({events: 'pre-delete'}))]);
			expect(await getUninstallBlockers(trial)).toEqual([]);
			expect(await uninstall(trial)).toMatchObject({exitCode: 0});
			const first = await getJobUid(trial);
			await trial.helm(major, ['rollback', 'api', '1']);
			expect(await getUninstallBlockers(trial)).toEqual([
				`${major === 4 ? 'hook-object-exists' : 'hook-object-fails'} ${getJobAddress(trial)}`,
			]);
			const second = await uninstall(trial);
			expect(second.exitCode, second.stderr).toBe(major === 4 ? 0 : 1);
			expect(await getJobUid(trial)).toBe(first);
			const history = await helmHistory(trial, major, 'api');
			expect(history.at(-1)!.status).toBe(major === 4 ? 'uninstalled' : 'uninstalling');
		});
	});

	it('predicts that a failed Job fails the uninstall', async () => {
		await inTrial(async trial => {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(job({events: 'pre-delete', policy: 'hook-succeeded', fate: 'fail'})),
			]);
			expect(await uninstall(trial)).toMatchObject({exitCode: 1});
			await until(
				'the Job to have failed',
				async () => (await readJob(trial, '.status.conditions[?(@.type=="Failed")].status')) === 'True',
			);
			const found = await getUninstallBlockers(trial);
			expect(found).toContain(`hook-object-fails ${getJobAddress(trial)}`);
			expect(await uninstall(trial)).toMatchObject({exitCode: 1});
		});
	});

	it('predicts that a post-delete hook fails after the resources are deleted', async () => {
		await inTrial(async trial => {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(job({events: 'post-delete', policy: 'hook-succeeded'})),
			]);
			await trial.kubectl(['create', 'job', 'migrate', '--image=registry.example.test/other:1']);
			expect(await getUninstallBlockers(trial)).toEqual([`hook-object-fails ${getJobAddress(trial)}`]);
			const ended = await uninstall(trial);
			expect(ended.exitCode).toBe(1);
			const {stdout} = await trial.kubectl([
				'get',
				'configmaps',
				'-l',
				'app.kubernetes.io/managed-by=Helm',
				'-o',
				'name',
			]);
			expect(stdout).toBe('');
			const history = await helmHistory(trial, major, 'api');
			expect(history.at(-1)!.status).toBe('uninstalled');
		});
	});
});
