import process from 'node:process';
import {expect, inject, it, onTestFinished} from 'vitest';
import {main} from '../../source/cli/main.ts';
import {scanCluster} from '../../source/scan/scan.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {createHost} from '../cli/host.ts';
import {open} from '../support/ui/drive.ts';
import {openClusterSession} from './harness/session.ts';
import {startCluster} from './harness/start.ts';
import {chart, openTrial, until} from './harness/trial.ts';

/** The user depends on RBAC, which a starting API server has yet to load. */
async function startOwnCluster() {
	const cluster = await startCluster(inject('cluster').programs);
	onTestFinished(cluster.stop);
	const trial = await openTrial(cluster.programs, cluster.kubeconfigs.admin);
	onTestFinished(trial.end);
	await trial.kubectl(['create', 'clusterrolebinding', 'reader', '--clusterrole=cluster-admin', '--user=reader']);
	const environment = {PATH: process.env['PATH'], HOME: trial.home, XDG_STATE_HOME: trial.home};
	const session = await openClusterSession(cluster.kubeconfigs.reader, {
		namespace: trial.namespace,
		helm: trial.program(4),
		environment,
	});
	return {cluster, trial, environment, session};
}

it('keeps the UI and watch running while kube-apiserver is killed and started again', async () => {
	const {cluster, trial, environment, session} = await startOwnCluster();
	await trial.helm(4, ['install', 'web', chart('fixable'), '--wait']);
	const ui = open(session, {timeoutMs: 120_000});
	trial.atEnd(ui.close);
	const {host, written} = createHost({environment});
	const see = async (text: string) => until(text, async () => written.stdout.includes(text), 120);
	const flags = ['--watch-for=5m', '--request-timeout=5s', `--kubeconfig=${cluster.kubeconfigs.reader}`];
	const watching = main(['watch', `${trial.namespace}/web`, ...flags], host);
	await ui.see('1 working', '● live');
	await see('Following web');

	await cluster.restartApiServer(async () => {
		await ui.see('offline since');
		await ui.gone('working');
		await see('Cannot read the release; retrying.');
	});
	await ui.see('1 working', '● live');

	trial.startHelm(4, ['upgrade', 'web', chart('fixable'), '--set=memory=64Mi', '--wait']);
	await see('Cause: Deployment/web keeps crashing');
	ui.press('open');
	await ui.see('CrashLoopBackOff');
	await trial.helm(4, ['uninstall', 'web']);
	expect(await watching).toBe(3);
});

it.each([
	['refuses connections', true],
	['already accepts connections', false],
])('completes scans that begin while a restarting kube-apiserver %s', async (_, startsDuringOutage) => {
	const {cluster, trial, session} = await startOwnCluster();
	await trial.helm(4, ['install', 'web', chart('fixable'), '--set=memory=64Mi']);
	const {signal} = new AbortController();
	const scan = async () => drainSteps(scanCluster(session, {kubeMinor: null}, signal));
	const complete = {ok: true, value: {findings: [{cause: 'crash-loop'}], errors: [], notChecked: []}};
	await expect.poll(scan, {timeout: 60_000, interval: 500}).toMatchObject(complete);

	// Staggered retries reach the server at every stage of its start.
	const scans: Array<ReturnType<typeof scan>> = [];
	let timer: NodeJS.Timeout | undefined;
	await cluster
		.restartApiServer(async () => {
			if (startsDuringOutage) {
				scans.push(scan());
			}

			timer = setInterval(() => {
				scans.push(scan());
			}, 500);
		})
		.finally(() => {
			clearInterval(timer);
		});
	const results = await Promise.all(scans);
	expect(results).not.toHaveLength(0);
	expect(results.filter(({ok}) => !ok)).toEqual([]);
	expect(results).toMatchObject(scans.map(() => complete));
});
