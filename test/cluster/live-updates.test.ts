import {readFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {describe, expect, it, vi} from 'vitest';
import {runCli} from '../cli/host.ts';
import {emptyList, finishedRun, offline, option, planVerdict, question} from '../support/ui/conditions.ts';
import {open, type Driver} from '../support/ui/drive.ts';
import {startFaultProxy} from './harness/fault-proxy.ts';
import {openClusterSession} from './harness/session.ts';
import {inTrial, isFullRun, sample} from './harness/start-trial.ts';
import {chart, majors, type Major, type Trial} from './harness/trial.ts';

/** A new pod counts as working after a minute. */
const timeoutMs = 150_000;

/** With one replica, the old pod stays ready during a failed rollout, so the count of ready pods shows no problem. */
async function deploy(trial: Trial, major: Major, name: string, fate?: 'crash'): Promise<void> {
	const deployment = {
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name},
		spec: {
			replicas: 1,
			selector: {matchLabels: {app: name}},
			template: {
				metadata: {labels: {app: name}, annotations: {fate}},
				spec: {containers: [{name, image: `example.test/web:${fate === undefined ? '1.8' : '1.9'}`}]},
			},
		},
	};
	await trial.helm(major, ['upgrade', '--install', name, chart('raw'), '--values=-'], {
		input: JSON.stringify({objects: [deployment]}),
	});
}

async function openUi(trial: Trial, major: Major, asUser: string | null = null): Promise<Driver> {
	const session = await openClusterSession(trial.kubeconfig, {
		asUser,
		namespace: trial.namespace,
		helm: trial.program(major),
		environment: {PATH: process.env['PATH'], HOME: trial.home, XDG_STATE_HOME: trial.home},
	});
	const ui = open(session, {timeoutMs});
	trial.atEnd(ui.close);
	return ui;
}

async function seeRows(ui: Driver, pattern: RegExp): Promise<void> {
	await vi.waitFor(() => {
		expect(ui.terminal.rows().join('\n')).toMatch(pattern);
	}, timeoutMs);
}

it.each(sample(majors.toReversed()))(
	'follows an incident from the first crash to the rollback on Helm %i',
	async major =>
		inTrial(async trial => {
			const ui = await openUi(trial, major);
			await ui.see(emptyList, '● live');
			await Promise.all([deploy(trial, major, 'api'), deploy(trial, major, 'web')]);
			await seeRows(ui, /working +\S+api +deployed +1\/1.*\n +working +\S+web/v);

			await deploy(trial, major, 'web', 'crash');
			await seeRows(ui, /PROBLEM *\n▸ blocked +\S+web +deployed +1\/1 +2 .*crash loop/v);

			ui.press('open');
			await ui.see('1 Triage', 'CrashLoopBackOff', 'web:1.8', 'web:1.9', option('rollback', 1));
			ui.press('logs');
			await ui.gone('1 Triage');
			await ui.see('connecting to db.example.test', 'fatal: cannot reach the database');
			ui.press('back');
			await ui.see(option('rollback', 1));

			ui.press('open');
			await ui.see(planVerdict('go'), 'r run');
			ui.press('run');
			await ui.see(question);
			ui.type('web\r');
			await ui.see(finishedRun, 'revision 1');
			ui.press('back');
			await ui.see('1 Triage');
			ui.press('back');
			await seeRows(ui, /2 working[\s\S]*▸ working +\S+web +deployed +1\/1 +3 /v);

			// An open release follows changes too.
			ui.press('open');
			await ui.see('✔ working', 'Checked');
			await deploy(trial, major, 'web', 'crash');
			await ui.see('1 Triage', 'CrashLoopBackOff');
		})(),
);

it.runIf(isFullRun())(
	'polls without permission to watch, and calls nothing working without permission to list workloads',
	inTrial(async trial => {
		await trial.kubectl(['create', 'role', 'records', '--verb=get,list', '--resource=secrets']);
		await trial.kubectl(['create', 'rolebinding', 'records', '--role=records', '--user=on-call']);
		const ui = await openUi(trial, 4, 'on-call');
		await ui.see('○ polling', 'Health is incomplete');
		await deploy(trial, 4, 'web');
		await seeRows(ui, /▸ (?:·|unknown) +\S+web +deployed +· +1 /v);
	}),
);

async function deployBehindProxy(trial: Trial, fate?: 'crash') {
	const [proxy] = await Promise.all([startFaultProxy(trial), deploy(trial, 4, 'web', fate)]);
	const scan = async (...flags: string[]) =>
		runCli(
			['scan', '--output=wide', `--kubeconfig=${proxy.kubeconfig}`, `--namespace=${trial.namespace}`, ...flags],
			{environment: {HOME: trial.home}},
		);
	return {proxy, scan, openProxiedUi: async () => openUi({...trial, kubeconfig: proxy.kubeconfig}, 4)};
}

describe('the UI under faults', () => {
	it(
		'withholds health during a restart, and catches up although its watches have expired',
		inTrial(async trial => {
			const {proxy, openProxiedUi} = await deployBehindProxy(trial);
			const ui = await openProxiedUi();
			await ui.see('1 working', '● live');
			ui.press('open');
			await ui.see('✔ working', 'Checked');

			await proxy.stop();
			await ui.see(offline, 'offline', 'unknown');
			ui.press('back');
			await ui.see('Reconnecting:');
			await ui.gone('working');
			ui.press('open');

			await deploy(trial, 4, 'web', 'crash');
			const relisted = new Set<string>();
			proxy.setFault(url => {
				const collection = url.split('?')[0]!;
				if (!url.includes('watch=true') && url.includes('limit=')) {
					relisted.add(collection);
				}

				return url.includes('watch=true') && !relisted.has(collection) ? 410 : null;
			});
			await proxy.start();
			await ui.see('1 Triage', 'CrashLoopBackOff', '● live');
			ui.press('back');
			await seeRows(ui, /blocked +\S+web +deployed +1\/1 +2 /v);
		}),
	);

	it.runIf(isFullRun()).each([
		['all reads are throttled', 429, /./v, 'load failed'],
		['pod reads are throttled', 429, /\/pods/v, 'ot checked'],
		['pod and event reads are denied', 403, /\/(?:pods|events)/v, 'ot checked'],
	])('says what is missing while %s, and recovers without a key press', async (_, code, pattern, notice) =>
		inTrial(async trial => {
			const {proxy, openProxiedUi} = await deployBehindProxy(trial, 'crash');
			const ui = await openProxiedUi();
			await ui.see('crash loop', '● live');
			proxy.setFault(url => (pattern.test(url) && !url.includes('watch=true') ? code : null));
			ui.press('open');
			await ui.see('1 Triage', notice);
			expect(await ui.frame()).not.toMatch(/Nothing to do|CrashLoopBackOff/v);
			proxy.setFault(null);
			await ui.see('CrashLoopBackOff');
		})(),
	);
});

it(
	'scans through a restart and throttling, and names what it could not read',
	inTrial(async trial => {
		const {proxy, scan} = await deployBehindProxy(trial, 'crash');
		const complete = {code: 3, stdout: expect.stringContaining('CrashLoopBackOff') as string};
		await expect.poll(async () => scan(), {timeout: timeoutMs, interval: 500}).toMatchObject(complete);

		const throttled = new Set<string>();
		proxy.setFault(url => (throttled.size < throttled.add(url).size ? 429 : null));
		expect(await scan()).toMatchObject(complete);

		proxy.setFault(url => {
			if (url.includes('/pods')) {
				proxy.setFault(null);
				void proxy.stop();
			}

			return null;
		});
		const trace = path.join(trial.home, 'trace.log');
		const interrupted = scan(`--trace=${trace}`);
		await expect
			.poll(async () => readFile(trace, 'utf8'), {timeout: timeoutMs})
			.toMatch(/\/pods.*no response(?:[\s\S]*?\/readyz.*no response){3}/v);
		await proxy.start();
		expect(await interrupted).toMatchObject(complete);

		for (const code of [403, 429]) {
			proxy.setFault(url => (/\/(?:pods|events)/v.test(url) ? code : null));
			const {stdout} = await scan();
			expect(stdout).toMatch(/Not checked\n[\s\S]*pods/iv);
			expect(stdout).not.toContain('No findings.');
		}
	}),
);
