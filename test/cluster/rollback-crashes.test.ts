import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {getBundle} from './harness/built.ts';
import {helmHistory, type HelmRevision} from './harness/helm-history.ts';
import {
	hasBackup,
	hasHelmSucceeded,
	interruptAt,
	matchStep,
	mayHaveStartedHelm,
	type InterruptPoint,
} from './harness/interrupt.ts';
import {createProgram, type Program} from './harness/program.ts';
import {snapshotRecords} from './harness/record-snapshot.ts';
import {startTrial, sampleEvery} from './harness/start-trial.ts';
import {chart, majors, until, type Trial} from './harness/trial.ts';

const bundle = getBundle();
const release = 'shop';
const rollback = ['rollback', release, '1'];

const points: readonly InterruptPoint[] = [
	{when: 'the action starts', signal: 'SIGKILL', seen: line => line['step'] === null && line['result'] === 'started'},
	{when: 'the backup is written', signal: 'SIGKILL', seen: matchStep('backup', 'done')},
	{when: 'Helm is about to start', signal: 'SIGKILL', seen: matchStep('run', 'started')},
	{when: 'Helm is about to start', signal: 'SIGHUP', seen: matchStep('run', 'started')},
	{when: 'Helm has exited', signal: 'SIGKILL', seen: matchStep('run', 'exit 0')},
	{when: 'Helm has exited', signal: 'SIGHUP', seen: matchStep('run', 'exit 0')},
];

describe.each(majors)('interrupted rollback with Helm %i', major => {
	let trial: Trial;
	let program: Program;

	beforeAll(async () => {
		trial = await startTrial();
		await trial.helm(major, ['install', release, chart('hooks'), '--set=fates.pre-rollback=slow', '--timeout=60s']);
		program = createProgram(bundle, trial, major, release);
	});

	afterAll(async () => {
		await trial.end();
	});

	const getLatestRevision = async (): Promise<HelmRevision> => {
		const history = await helmHistory(trial, major, release);
		return history.at(-1)!;
	};

	/** Triage finds a Helm process started by helm-triage through the journal. */
	const isRunning = async (): Promise<boolean> => {
		const {stdout} = await program.run(['triage', release, '-o', 'json']);
		return (JSON.parse(stdout) as {verdict: string}).verdict === 'held';
	};

	it.for(sampleEvery(2, points, major))('recovers from $signal when $when', async point => {
		await trial.helm(major, [
			'upgrade',
			release,
			chart('hooks'),
			'--set=mode=green',
			'--history-max=0',
			'--timeout=60s',
		]);
		const before = await snapshotRecords(trial, release);
		const {revision} = await getLatestRevision();
		const known = await program.backups();
		const {ended, lines} = await interruptAt(program, trial.home, point, {arguments: rollback, release});
		expect(ended.signal ?? ended.code).not.toBe(0);

		await until('Helm to exit', async () => !(await isRunning()));
		const after = await getLatestRevision();
		expect(after.status).toBe('deployed');
		expect(mayHaveStartedHelm(lines) || after.revision === revision).toBe(true);
		expect(!hasHelmSucceeded(lines) || after.description === 'Rollback to 1').toBe(true);
		const remaining = await snapshotRecords(trial, release);
		expect(
			before
				.keys()
				.filter(name => !remaining.has(name))
				.toArray(),
		).toEqual([]);
		const backups = await program.backups();
		expect(backups.length - known.length).toBeLessThanOrEqual(1);
		expect(backups.length - known.length === 1 || !hasBackup(lines)).toBe(true);

		if (after.revision === revision) {
			const {digest} = await program.plan(rollback);
			const done = await program.act(rollback, digest);
			expect(done.code, done.stderr).toBe(0);
		}

		expect(await getLatestRevision()).toMatchObject({
			revision: revision + 1,
			status: 'deployed',
			description: 'Rollback to 1',
		});
	});
});
