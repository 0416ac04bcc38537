import process from 'node:process';
import {afterAll, beforeAll, describe, expect, inject, it} from 'vitest';
import type {ProcessResult} from '../cli/bundle.ts';
import {finding, finishedRun, option, planVerdict, question, resultWatch} from '../support/ui/conditions.ts';
import {open} from '../support/ui/drive.ts';
import {getBundle} from './harness/built.ts';
import {helmHistory} from './harness/helm-history.ts';
import {createProgram} from './harness/program.ts';
import {openClusterSession} from './harness/session.ts';
import {startTrial} from './harness/start-trial.ts';
import {chart, majors, recordStatus, type Trial} from './harness/trial.ts';
import {killedUpgrade} from './incidents/locks.ts';

const bundle = getBundle();

describe.concurrent.each(majors)('killed upgrade with Helm %i', major => {
	let trial: Trial;

	beforeAll(async () => {
		trial = await startTrial();
		await killedUpgrade(trial, major, 'screen');
		await killedUpgrade(trial, major, 'command');
	});

	afterAll(async () => {
		await trial.end();
	});

	const expectUpgradable = async (release: string): Promise<void> => {
		await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=yellow', '--wait', '--timeout=60s']);
		const history = await helmHistory(trial, major, release);
		expect(history.map(({revision, status, description}) => `${revision} ${status}: ${description}`)).toEqual([
			'1 superseded: Install complete',
			'2 pending-upgrade: Preparing upgrade',
			'3 superseded: Rollback to 1',
			'4 deployed: Upgrade complete',
		]);
	};

	it('diagnoses and rolls back the release in the terminal UI', async () => {
		const {admin} = inject('cluster').kubeconfigs;
		const session = await openClusterSession(admin, {
			namespace: trial.namespace,
			helm: trial.program(major),
			environment: {PATH: process.env['PATH'], HOME: trial.home, XDG_STATE_HOME: trial.home},
		});
		const ui = open(session, {timeoutMs: 120_000, size: {columns: 80, rows: 40}});
		try {
			await ui.see('screen', 'pending-upgrade', 'locked');
			ui.press('filter');
			ui.type('screen\r');
			await ui.see('1 of 2');
			ui.press('open');
			await ui.see(finding('operation-in-progress'));
			// The lock is only seconds old, so it counts as held until the user confirms that Helm is dead.
			ui.press('client-dead');
			await ui.see(question, 'revision 2');
			ui.type('it was killed by this test\r');
			await ui.see(finding('stale-upgrade-lock'), option('rollback', 1));
			ui.press('open');
			await ui.see(planVerdict('go'), 'to revision 1', 'Deployment/screen');
			ui.press('run');
			await ui.see(question);
			ui.type('screen\r');
			await ui.see(resultWatch);
			ui.press('skip-watch');
			await ui.see(finishedRun, 'revision 1', '3 deployed');
			expect(await recordStatus(trial, 'screen', 3)).toBe('deployed');
		} finally {
			await ui.close();
		}

		await expectUpgradable('screen');
	});

	it('diagnoses and rolls back the release from the command line, and rejects a stale digest', async () => {
		const program = createProgram(bundle, trial, major, 'command');
		const run = async (...arguments_: string[]): Promise<ProcessResult> => program.run(arguments_);

		const young = await run('triage', 'command', '-o', 'json');
		expect(young.code).toBe(0);
		expect(JSON.parse(young.stdout)).toMatchObject({verdict: 'held', recommended: null});
		// The pod is listed too once it has started and logged, which depends on timing.
		const [lock, ...others] = (JSON.parse(young.stdout) as {findings: Array<{cause: {code: string}}>}).findings;
		expect(lock).toMatchObject({row: 'operation-in-progress', severity: 'info'});
		expect(others.filter(({cause}) => cause.code !== 'pod-starting')).toEqual([]);

		const clientDeadFlag = '--client-dead=it was killed by this test';
		const refused = await run('rollback', 'command', '--dry-run');
		expect(refused.code).toBe(3);

		const planned = await run('rollback', 'command', '--dry-run', '-o', 'json', clientDeadFlag);
		expect(planned.stderr).toBe('');
		const {plan} = JSON.parse(planned.stdout) as {plan: {digest: string; verdict: string}};
		expect(plan.verdict).toBe('go');

		const unconfirmed = await run('rollback', 'command', '1', clientDeadFlag);
		expect(unconfirmed.code).toBe(2);
		expect(await recordStatus(trial, 'command', 3)).toBe('');

		const done = await run(
			'rollback',
			'command',
			'1',
			clientDeadFlag,
			'--watch-for=2s',
			'--confirm=command',
			`--digest=${plan.digest}`,
		);
		expect(done.code, done.stderr).toBe(0);
		expect(await recordStatus(trial, 'command', 3)).toBe('deployed');

		const again = await run(
			'rollback',
			'command',
			'1',
			clientDeadFlag,
			'--confirm=command',
			`--digest=${plan.digest}`,
		);
		expect(again.code).toBe(7);

		await expectUpgradable('command');
	});
});
