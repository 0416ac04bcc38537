import {readdirSync, readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {getBundle} from './harness/built.ts';
import {
	hasBackup,
	hasHelmSucceeded,
	interruptAt,
	matchStep,
	mayHaveStartedHelm,
	type InterruptPoint,
} from './harness/interrupt.ts';
import {createProgram} from './harness/program.ts';
import {snapshotRecords} from './harness/record-snapshot.ts';
import {inTrial, sampleEvery} from './harness/start-trial.ts';
import {chart, majors, until, type Trial} from './harness/trial.ts';

const release = 'shop';
const uninstall = ['uninstall', release];

const points: readonly InterruptPoint[] = [
	{when: 'the action starts', signal: 'SIGKILL', seen: line => line['step'] === null && line['result'] === 'started'},
	{when: 'the backup is written', signal: 'SIGKILL', seen: matchStep('backup', 'done')},
	{when: 'Helm is about to start', signal: 'SIGKILL', seen: matchStep('run', 'started')},
	{when: 'Helm is about to start', signal: 'SIGHUP', seen: matchStep('run', 'started')},
	{when: 'Helm has exited', signal: 'SIGKILL', seen: matchStep('run', 'exit 0')},
];

/** Whether a local Helm process is running for the test's namespace. */
const isRunning = ({namespace, program}: Trial): boolean =>
	readdirSync('/proc')
		.filter(name => /^\d+$/v.test(name))
		.some(name => {
			try {
				const line = readFileSync(`/proc/${name}/cmdline`, 'utf8').split('\0');
				return line.includes(`--namespace=${namespace}`) && [program(3), program(4)].includes(line[0]!);
			} catch {
				// The process has exited.
				return false;
			}
		});

const bundle = getBundle();

describe.concurrent.each(majors)('interrupted uninstall with Helm %i', major => {
	it.for(sampleEvery(2, points, major))('recovers from $signal when $when', async point => {
		await inTrial(async trial => {
			await trial.helm(major, [
				'install',
				release,
				chart('hooks'),
				'--set=fates.pre-delete=slow',
				'--timeout=60s',
			]);
			const program = createProgram(bundle, trial, major, release);
			const before = await snapshotRecords(trial, release);
			const {ended, lines} = await interruptAt(program, trial.home, point, {arguments: uninstall, release});
			expect(ended.signal ?? ended.code).not.toBe(0);

			// Once started, Helm runs detached and finishes the uninstall.
			const isGone = async (): Promise<boolean> => {
				const remaining = await snapshotRecords(trial, release);
				return remaining.size === 0;
			};

			await until('Helm to exit', async () => !isRunning(trial));
			const wasUninstalled = await isGone();
			expect(wasUninstalled || !hasHelmSucceeded(lines)).toBe(true);
			expect(wasUninstalled && !mayHaveStartedHelm(lines)).toBe(false);

			const backups = await program.backups();
			expect(backups.length).toBeLessThanOrEqual(1);
			expect(backups.length === 1 || !hasBackup(lines)).toBe(true);
			if (wasUninstalled) {
				const undoPlan = await program.plan(['undo', backups[0]!]);
				expect(undoPlan.reasons).toEqual([]);
				const undone = await program.act(['undo', backups[0]!], undoPlan.digest);
				expect(undone.code, undone.stderr).toBe(0);
			}

			const now = await snapshotRecords(trial, release);
			expect([...now].map(([name, record]) => [name, record.data])).toEqual(
				[...before].map(([name, record]) => [name, record.data]),
			);
			const {digest} = await program.plan(uninstall);
			const done = await program.act(uninstall, digest);
			expect(done.code, done.stderr).toBe(0);
			expect(await isGone()).toBe(true);
		})();
	});
});
