import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {built} from './harness/built.ts';
import {endAt, hasEnded, isBegun, isSaved, step, type Point} from './harness/end-at.ts';
import {helmHistory, type HelmRevision} from './harness/helm-history.ts';
import {programOn, type Program} from './harness/program.ts';
import {snapshots} from './harness/record-snapshot.ts';
import {startTrial} from './harness/start-trial.ts';
import {chart, majors, until, type Trial} from './harness/trial.ts';

const bundle = built();
const release = 'shop';
const rollback = ['rollback', release, '1'];

const points: readonly Point[] = [
	{when: 'the action starts', signal: 'SIGKILL', seen: line => line['step'] === null && line['result'] === 'started'},
	{when: 'the backup is written', signal: 'SIGKILL', seen: step('backup', 'done')},
	{when: 'Helm is about to start', signal: 'SIGKILL', seen: step('run', 'started')},
	{when: 'Helm is about to start', signal: 'SIGHUP', seen: step('run', 'started')},
	{when: 'Helm has exited', signal: 'SIGKILL', seen: step('run', 'exit 0')},
	{when: 'Helm has exited', signal: 'SIGHUP', seen: step('run', 'exit 0')},
];

describe.each(majors)('interrupted rollback with Helm %i', major => {
	let trial: Trial;
	let program: Program;

	beforeAll(async () => {
		trial = await startTrial();
		await trial.helm(major, ['install', release, chart('hooks'), '--set=fates.pre-rollback=slow', '--timeout=60s']);
		program = programOn(bundle, trial, major, release);
	});

	afterAll(async () => {
		await trial.end();
	});

	const newest = async (): Promise<HelmRevision> => {
		const history = await helmHistory(trial, major, release);
		return history.at(-1)!;
	};

	/** Triage finds a Helm process started by helm-triage through the journal. */
	const isRunning = async (): Promise<boolean> => {
		const {stdout} = await program.run(['triage', release, '-o', 'json']);
		return (JSON.parse(stdout) as {verdict: string}).verdict === 'held';
	};

	it.for(points)('recovers from $signal when $when', async point => {
		await trial.helm(major, [
			'upgrade',
			release,
			chart('hooks'),
			'--set=mode=green',
			'--history-max=0',
			'--timeout=60s',
		]);
		const before = await snapshots(trial, release);
		const {revision} = await newest();
		const known = await program.backups();
		const {ended, lines} = await endAt(program, trial.home, point, {arguments: rollback, release});
		expect(ended.signal ?? ended.code).not.toBe(0);

		await until('Helm to exit', async () => !(await isRunning()));
		const after = await newest();
		expect(after.status).toBe('deployed');
		expect(isBegun(lines) || after.revision === revision).toBe(true);
		expect(!hasEnded(lines) || after.description === 'Rollback to 1').toBe(true);
		const left = await snapshots(trial, release);
		expect(
			before
				.keys()
				.filter(name => !left.has(name))
				.toArray(),
		).toEqual([]);
		const backups = await program.backups();
		expect(backups.length - known.length).toBeLessThanOrEqual(1);
		expect(backups.length - known.length === 1 || !isSaved(lines)).toBe(true);

		if (after.revision === revision) {
			const {digest} = await program.plan(rollback);
			const done = await program.act(rollback, digest);
			expect(done.code, done.stderr).toBe(0);
		}

		expect(await newest()).toMatchObject({
			revision: revision + 1,
			status: 'deployed',
			description: 'Rollback to 1',
		});
	});
});
