import process from 'node:process';
import {expect, it, vi} from 'vitest';
import {open, type Driver} from '../support/ui/drive.ts';
import {openClusterSession} from './harness/session.ts';
import {inTrial, isFullRun, sample} from './harness/start-trial.ts';
import {chart, majors, type Major, type Trial} from './harness/trial.ts';

const timeoutMs = 60_000;

/** With one replica, the old pod stays ready during a failed rollout, so READY alone shows no problem. */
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
			await ui.see('No Helm releases found', '● live');
			await Promise.all([deploy(trial, major, 'api'), deploy(trial, major, 'web')]);
			await seeRows(ui, /✔ \S+api +deployed +1\/1.*\n +✔ \S+web/v);

			await deploy(trial, major, 'web', 'crash');
			await seeRows(ui, /PROBLEM *\n ▸ ✖ \S+web +deployed +1\/1 +2 .*CrashLoopBackOff/v);

			ui.press('open');
			await ui.see('1 Triage', 'CrashLoopBackOff', 'web:1.8', 'web:1.9', 'Roll back to revision 1');
			ui.press('logs');
			await ui.gone('1 Triage');
			await ui.see('connecting to db.example.test', 'fatal: cannot reach the database');
			ui.press('back');
			await ui.see('Roll back to revision 1');

			ui.press('open');
			await ui.see('GO', 'r run');
			ui.press('run');
			await ui.see('Type the release name');
			ui.type('web\r');
			await ui.see('Rolled back web to revision 1');
			ui.press('back');
			await ui.see('1 Triage');
			ui.press('back');
			await seeRows(ui, /2 healthy[\s\S]*▸ ✔ \S+web +deployed +1\/1 +3 /v);

			// An open release follows changes too.
			ui.press('open');
			await ui.see('Nothing to do');
			await deploy(trial, major, 'web', 'crash');
			await ui.see('1 Triage', 'CrashLoopBackOff');
		})(),
);

it.runIf(isFullRun())(
	'polls without permission to watch, and shows no tick without permission to list workloads',
	inTrial(async trial => {
		await trial.kubectl(['create', 'role', 'records', '--verb=get,list', '--resource=secrets']);
		await trial.kubectl(['create', 'rolebinding', 'records', '--role=records', '--user=on-call']);
		const ui = await openUi(trial, 4, 'on-call');
		await ui.see('○ polling', 'Health is incomplete');
		await deploy(trial, 4, 'web');
		await seeRows(ui, /▸ · \S+web +deployed +· +1 /v);
	}),
);
