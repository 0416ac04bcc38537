import type {ChildProcess} from 'node:child_process';
import {expect, it, onTestFinished} from 'vitest';
import {getBundle} from './harness/built.ts';
import {readJournal} from './harness/journal.ts';
import {createProgram} from './harness/program.ts';
import {startTrial} from './harness/start-trial.ts';
import {chart, majors, until} from './harness/trial.ts';

const bundle = getBundle();

it.each(majors)('follows a Helm %i rollback that outlives helm-triage', async major => {
	const trial = await startTrial();
	onTestFinished(async () => trial.end());
	await trial.helm(major, ['install', 'shop', chart('hooks'), '--set=fates.pre-rollback=unready', '--no-hooks']);
	await trial.helm(major, ['upgrade', 'shop', chart('hooks'), '--set=mode=green', '--no-hooks']);
	const program = createProgram(bundle, trial, major, 'shop');
	const rollback = ['rollback', 'shop', '1'];
	const {digest} = await program.plan(rollback);
	let tool: ChildProcess | undefined;
	const running = program.run([...rollback, '--confirm=shop', `--digest=${digest}`], {
		onStart(child) {
			tool = child;
		},
	});
	await trial.kubectl(['wait', '--for=create', 'job/shop-pre-rollback', '--timeout=60s']);
	tool!.kill('SIGKILL');
	await running;

	const {reasons} = await program.plan(['rollback', 'shop', '2', '--client-dead=my ssh died']);
	expect(reasons.find(({code}) => code === 'lock-not-stale')?.message).toMatch(/process \d+/v);

	// Failing the hook ends the orphaned Helm.
	await trial.kubectl([
		'patch',
		'job/shop-pre-rollback',
		'--type=merge',
		'--patch={"spec":{"activeDeadlineSeconds":1}}',
	]);
	await until('triage to settle the rollback', async () => {
		const {stdout} = await program.run(['triage', 'shop']);
		return stdout.includes('The last rollback failed');
	});
	expect(readJournal(trial).at(-1)).toMatchObject({
		step: null,
		result: 'failed',
		reason: expect.stringContaining('shop-pre-rollback') as string,
	});
});
