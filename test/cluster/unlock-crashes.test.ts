/** Interrupts an unlock that updates two records at each of its steps. */
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {getBundle} from './harness/built.ts';
import {interruptAt, matchStep, type InterruptPoint} from './harness/interrupt.ts';
import {createProgram, type Program} from './harness/program.ts';
import {
	decodeBody,
	restoreSnapshot,
	snapshotRecords,
	stripServerMetadata,
	type Snapshot,
} from './harness/record-snapshot.ts';
import {startTrial, sampleEvery} from './harness/start-trial.ts';
import {chart, majors, recordStatus, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';

const bundle = getBundle();
const release = 'api';
const unlock = ['unlock', release, '--to', 'deployed', '--client-dead=this test ended it'];

const points: readonly InterruptPoint[] = [
	{when: 'the action starts', signal: 'SIGKILL', seen: line => line['step'] === null && line['result'] === 'started'},
	{when: 'the backup is written', signal: 'SIGKILL', seen: matchStep('backup', 'done')},
	{when: 'the first write starts', signal: 'SIGKILL', seen: matchStep('write', 'started')},
	{when: 'the first write is done', signal: 'SIGKILL', seen: matchStep('write', 'done')},
	{
		when: 'the second write starts',
		signal: 'SIGKILL',
		seen: (line, count) => matchStep('write', 'started')(line, count) && count > 4,
	},
	{
		when: 'the second write is done',
		signal: 'SIGKILL',
		seen: (line, count) => matchStep('write', 'done')(line, count) && count > 5,
	},
	{when: 'the first write starts', signal: 'SIGHUP', seen: matchStep('write', 'started')},
	{when: 'the first write is done', signal: 'SIGHUP', seen: matchStep('write', 'done')},
];

describe.each(majors)('interrupted unlock with Helm %i', major => {
	let trial: Trial;
	let program: Program;
	let locked: ReadonlyMap<string, Snapshot>;

	beforeAll(async () => {
		trial = await startTrial();
		await incidents.find(({name}) => name === 'lost-final-write')!.make(trial, major);
		await trial.kubectl(['rollout', 'status', `deployment/${release}`, '--timeout=60s']);
		locked = await snapshotRecords(trial, release);
		program = createProgram(bundle, trial, major, release);
	});

	afterAll(async () => {
		await trial.end();
	});

	it.for(sampleEvery(2, points, major))('recovers from $signal when $when', async point => {
		await restoreSnapshot(trial, release, locked);
		const before = await snapshotRecords(trial, release);
		const known = new Set(await program.backups());
		const {ended} = await interruptAt(program, trial.home, point, {arguments: unlock, release});
		expect(ended.signal ?? ended.code).not.toBe(0);

		const remaining = await snapshotRecords(trial, release);
		expect(remaining.keys().toArray()).toEqual(before.keys().toArray());
		for (const record of remaining.values()) {
			const {
				info: {status},
			} = JSON.parse(decodeBody(record)) as {info: {status: string}};
			expect(record.metadata.labels['status']).toBe(status);
		}

		const triaged = await program.run(['triage', release, '-o', 'json', '--client-dead=this test ended it']);
		expect([0, 3], triaged.stderr).toContain(triaged.code);
		const history = await trial.helm(major, ['history', release]);
		expect(history.exitCode).toBe(0);

		const isWritten = remaining
			.entries()
			.some(([name, record]) => record.metadata.resourceVersion !== before.get(name)!.metadata.resourceVersion);
		if (isWritten) {
			const all = await program.backups();
			const fresh = all.filter(id => !known.has(id));
			expect(fresh).toHaveLength(1);
			const {digest, reasons} = await program.plan(['undo', fresh[0]!]);
			expect(reasons).toEqual([]);
			const undone = await program.act(['undo', fresh[0]!], digest);
			expect(undone.code, undone.stderr).toBe(0);
			const restored = await snapshotRecords(trial, release);
			for (const [name, record] of restored) {
				expect(stripServerMetadata(record)).toEqual(stripServerMetadata(before.get(name)!));
			}
		}

		const {digest} = await program.plan(unlock);
		const done = await program.act(unlock, digest);
		expect(done.code, done.stderr).toBe(0);
		expect(await recordStatus(trial, release, 1)).toBe('superseded');
		expect(await recordStatus(trial, release, 2)).toBe('deployed');
		const upgraded = await trial.helm(major, [
			'upgrade',
			release,
			chart('web'),
			'--reset-values',
			'--dry-run=server',
		]);
		expect(upgraded.exitCode).toBe(0);
	});
});
