import {expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors, type Major, type Trial} from '../cluster/harness/trial.ts';
import {
	exitingPrograms,
	externalSecret,
	failingWorkloads,
	getHeadlines,
	noisyWorkloads,
	toHeadlineMatchers,
	unreadyAfterCrashes,
	type RealWorkload,
} from '../support/real-workloads.ts';
import {eventually, image, waitForRestarts, workload, writeChart} from './harness/applications.ts';
import {record} from './harness/record.ts';

const toDeployment = ({name, script, container, pod = {}}: RealWorkload): object[] =>
	workload(name, {container: {command: ['sh', '-c', script], ...container}, pod});

const toJob = ({name, script, pod}: RealWorkload): object => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name},
	spec: {
		backoffLimit: 0,
		template: {spec: {restartPolicy: 'Never', containers: [{name, image, command: ['sh', '-c', script]}], ...pod}},
	},
});

const install = async (trial: Trial, major: Major, resources: readonly object[]) =>
	trial.helm(major, ['install', 'shop', await writeChart(trial, resources)]);

const triage = async ({kubeconfig, namespace}: Trial) =>
	runCli(['triage', `${namespace}/shop`, `--kubeconfig=${kubeconfig}`, '-o', 'json']);

const waitForLog = async (trial: Trial, name: string, text: string, count: number): Promise<void> =>
	eventually(`${text} in the log of ${name}`, async () => {
		const {stdout} = await trial.kubectl(['logs', `deployment/${name}`], {mayFail: true});
		return stdout.split(text).length > count;
	});

const waitForReady = async (trial: Trial, names: readonly string[]) =>
	trial.kubectl(['wait', '--for=condition=Available', '--timeout=5m', 'deployment', ...names]);

it.each(majors)('exits 0 for healthy but noisy workloads with Helm %i', async major =>
	inTrial(async trial => {
		await install(trial, major, noisyWorkloads.flatMap(toDeployment));
		await waitForRestarts(trial, 'startup-crashes');
		await waitForReady(
			trial,
			noisyWorkloads.map(({name}) => name).filter(name => name !== 'slow-start'),
		);
		await waitForLog(trial, 'postgres-probed', 'FATAL', 15);
		await waitForLog(trial, 'rare-500', 'ZeroDivisionError', 5);
		await record(trial, 'noisy-workloads');
		const {code, stdout} = await triage(trial);
		expect(code, JSON.stringify(getHeadlines(stdout))).toBe(0);
	})(),
);

it.each(majors)('quotes the reason for each exit with Helm %i', async major =>
	inTrial(async trial => {
		await install(trial, major, exitingPrograms.map(toJob));
		await eventually('every Job to fail', async () => {
			const {stdout} = await trial.kubectl(['get', 'jobs', '-o=jsonpath={..conditions[*].type}']);
			return stdout.match(/Failed/gv)?.length === exitingPrograms.length;
		});
		await record(trial, 'exiting-programs');
		const {stdout} = await triage(trial);
		expect(getHeadlines(stdout)).toMatchObject(toHeadlineMatchers(exitingPrograms));
	})(),
);

it.each(majors)('diagnoses failing workloads, also while they are ready, with Helm %i', async major =>
	inTrial(async trial => {
		await trial.kubectl(['create', 'secret', 'generic', 'external', `--from-literal=phrase=${externalSecret}`]);
		await install(trial, major, failingWorkloads.flatMap(toDeployment));
		await waitForReady(trial, ['worker', 'gateway', 'balancer', 'half-failing']);
		await waitForRestarts(trial, 'liveness');
		await waitForRestarts(trial, 'between-crashes');
		await waitForReady(trial, ['between-crashes']);
		await record(trial, 'failing-workloads');
		const {stdout} = await triage(trial);
		expect(getHeadlines(stdout)).toMatchObject(toHeadlineMatchers(failingWorkloads));
		expect(stdout).not.toContain(externalSecret);
	})(),
);

it.each(majors)('reports a crash loop until the container becomes ready, with Helm %i', async major =>
	inTrial(async trial => {
		await install(trial, major, unreadyAfterCrashes.flatMap(toDeployment));
		await eventually('each third run to last 10 seconds', async () => {
			const {stdout} = await trial.kubectl(['get', 'pods', '-o=jsonpath={..state.running.startedAt}']);
			const lasting = stdout.split(' ').filter(startedAt => Date.now() - Date.parse(startedAt) > 10_000);
			return lasting.length === unreadyAfterCrashes.length;
		});
		await record(trial, 'unready-after-crashes');
		const {code, stdout} = await triage(trial);
		expect(getHeadlines(stdout)).toMatchObject(toHeadlineMatchers(unreadyAfterCrashes));
		expect(code).toBe(3);
	})(),
);

it.each(majors)('is tentative until a CronJob has run, and then lists its failure, with Helm %i', async major =>
	inTrial(async trial => {
		const pod = {restartPolicy: 'Never', containers: [{name: 'backup', image: 'registry.test/apps:gone'}]};
		await install(trial, major, [
			...toDeployment({name: 'web', script: 'exec sleep 9999'}),
			{
				apiVersion: 'batch/v1',
				kind: 'CronJob',
				metadata: {name: 'backup'},
				spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: pod}}}},
			},
		]);
		await waitForReady(trial, ['web']);
		const flags = [`--namespace=${trial.namespace}`, `--kubeconfig=${trial.kubeconfig}`];
		const {code, stdout} = await runCli(['triage', 'shop', ...flags]);
		expect(code).toBe(0);
		expect(stdout).toMatch(/No problem found so far.*when checked: Deployment\/web.*template: CronJob\/backup/sv);

		await trial.kubectl(['patch', 'cronjob/backup', '--patch={"spec":{"schedule":"* * * * *"}}']);
		await eventually('the failed pull in the list', async () => {
			const list = await runCli(['list', ...flags]);
			return /ErrImagePull|ImagePullBackOff/v.test(list.stdout);
		});
	})(),
);
