/** Runs actions while the state directory is on a full or read-only file system. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {ProcessResult} from '../cli/bundle.ts';
import {getBundle} from './harness/built.ts';
import {readJournal, type JournalLine} from './harness/journal.ts';
import {createProgram} from './harness/program.ts';
import {
	decodeBody,
	restoreSnapshot,
	snapshotRecords,
	stripWriteMetadata,
	type Snapshot,
} from './harness/record-snapshot.ts';
import {canMount, createSmallDisk} from './harness/small-disk.ts';
import {inTrial} from './harness/start-trial.ts';
import {chart, majors, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';

const bundle = getBundle();
const release = 'api';

/** The smallest file on a tmpfs takes one page. */
const pageSizeKiB = 4;

type ActionCase = {
	readonly what: string;
	readonly make: (trial: Trial, major: Major) => Promise<unknown>;
	readonly line: readonly string[];
	readonly byHelm: boolean;
};

const upgradeFlags = ['--set=mode=green', '--history-max=0'];

const actions: readonly ActionCase[] = [
	{
		what: 'an unlock that updates two records',
		async make(trial, major) {
			await incidents.find(({name}) => name === 'lost-final-write')!.make(trial, major);
			await trial.kubectl(['rollout', 'status', `deployment/${release}`, '--timeout=60s']);
		},
		line: ['unlock', release, '--to=deployed', '--client-dead=this test ended it'],
		byHelm: false,
	},
	{
		what: 'a repair',
		make: async (trial, major) => incidents.find(({name}) => name === 'two-deployed')!.make(trial, major),
		line: ['repair', release, '--fix=deployed'],
		byHelm: false,
	},
	{
		what: 'a rollback',
		async make(trial, major) {
			await trial.helm(major, ['install', release, chart('web')]);
			await trial.helm(major, ['upgrade', release, chart('web'), ...upgradeFlags]);
		},
		line: ['rollback', release, '1'],
		byHelm: true,
	},
	{
		what: 'an uninstall',
		make: async (trial, major) => trial.helm(major, ['install', release, chart('web')]),
		line: ['uninstall', release],
		byHelm: true,
	},
];

type Records = ReadonlyMap<string, Snapshot>;

const contents = (records: Records): ReadonlyMap<string, unknown> =>
	new Map(records.entries().map(([name, record]) => [name, stripWriteMetadata(record)]));

const readBackedUpRecords = (folder: string): ReadonlySet<string> => {
	const backups = path.join(folder, 'helm-triage', 'backups');
	const files = readdirSync(backups, {recursive: true, encoding: 'utf8'}).filter(name => name.endsWith('.json'));
	return new Set(
		files.flatMap(name => {
			const {kind, metadata, data} = JSON.parse(readFileSync(path.join(backups, name), 'utf8')) as Snapshot & {
				readonly kind?: string;
			};
			return kind === 'Secret' && data !== undefined ? [`${metadata.name} ${data['release']}`] : [];
		}),
	);
};

/** Checks the invariants that apply even if the disk filled up during the action. */
const expectSafeOutcome = (
	before: Records,
	after: Records,
	left: {readonly folder: string; readonly ended: ProcessResult; readonly byHelm: boolean},
): void => {
	const {folder, ended, byHelm} = left;
	expect(ended.signal, ended.stderr).toBeNull();
	expect(ended.stderr).not.toMatch(/at .*\.js:\d/v);
	const changed = before
		.entries()
		.filter(([name, record]) => after.get(name)?.metadata.resourceVersion !== record.metadata.resourceVersion)
		.toArray();
	const lines = readJournal({home: folder});
	if (changed.length > 0 || after.size > before.size) {
		// The backup and the journal entry must precede any write to the cluster.
		const kept = readBackedUpRecords(folder);
		for (const [name, record] of before) {
			expect(kept).toContain(`${name} ${record.data!['release']!}`);
		}

		expect(
			lines.filter(({step, result}) => String(step).startsWith(byHelm ? 'run' : 'write') && result === 'started')
				.length,
		).toBeGreaterThanOrEqual(byHelm ? 1 : changed.length);
	} else {
		expect(contents(after)).toEqual(contents(before));
	}

	for (const record of after.values()) {
		expect(() => JSON.parse(decodeBody(record)) as unknown).not.toThrow();
	}
};

/** Builds a one-line journal that leaves `left` bytes free in its first page. */
const createPaddedJournal = (line: JournalLine, left: number): string => {
	const padded = (pad: number): string =>
		`${JSON.stringify({...line, action: 'rollback', person: 'x'.repeat(pad)})}\n`;
	return padded(pageSizeKiB * 1024 - left - Buffer.byteLength(padded(0)));
};

describe.skipIf(!canMount()).concurrent.each(majors)('state directory on a tiny disk, with Helm %i', major => {
	it.for(actions)(
		'runs $what only if its backup and journal entry fit',
		{timeout: 600_000},
		async ({make, line, byHelm}) => {
			await inTrial(async trial => {
				await make(trial, major);
				const {plan, act} = createProgram(bundle, trial, major, release);

				/** Runs the action on a new disk and returns the journal lines it added. */
				const runOnDisk = async (
					name: string,
					size: number,
					journal = '',
				): Promise<{readonly ended: ProcessResult; readonly lines: readonly JournalLine[]}> => {
					const before = await snapshotRecords(trial, release);
					const {digest, verdict} = await plan(line);
					expect(verdict).toBe('go');
					const disk = createSmallDisk(trial.home, name, `size=${size}k`, journal);
					const ended = await act(line, digest, disk.options);
					const folder = await disk.left();
					expectSafeOutcome(before, await snapshotRecords(trial, release), {folder, ended, byHelm});
					if (ended.code !== 0) {
						expect(ended.stderr).toContain('the disk is full');
					}

					return {ended, lines: readJournal({home: folder}).slice(journal === '' ? 0 : 1)};
				};

				const first = await snapshotRecords(trial, release);
				let size = pageSizeKiB;
				let last = await runOnDisk(`of-${size}`, size);
				while (last.ended.code !== 0) {
					size += pageSizeKiB;
					expect(size).toBeLessThan(400);
					last = await runOnDisk(`of-${size}`, size);
				}

				// Confirms that the smallest disks were too small.
				expect(size).toBeGreaterThan(2 * pageSizeKiB);
				if (byHelm) {
					return;
				}

				// Leave less and less space for the journal, so that it fills up at different steps.
				const maxLines = last.lines.length;
				const written = new Set<number>();
				for (let left = 2800; left > 0; left -= 200) {
					await restoreSnapshot(trial, release, first);
					const {lines} = await runOnDisk(`left-${left}`, size, createPaddedJournal(last.lines[0]!, left));
					written.add(lines.length);
				}

				expect(written.size).toBeGreaterThan(2);
				expect(Math.max(...written)).toBeLessThanOrEqual(maxLines);
			})();
		},
	);

	it.for(actions)('rejects $what on a read-only disk and changes nothing', async ({make, line}) => {
		await inTrial(async trial => {
			await make(trial, major);
			const before = await snapshotRecords(trial, release);
			const {plan, act} = createProgram(bundle, trial, major, release);
			const {digest} = await plan(line);
			const disk = createSmallDisk(trial.home, 'closed', 'ro');
			const ended = await act(line, digest, disk.options);
			expect(ended.code).not.toBe(0);
			expect(ended.stderr).toMatch(/Cannot write \S+: /v);
			expect(ended.stderr).toContain('Nothing in the cluster was changed.');
			expect(await snapshotRecords(trial, release)).toEqual(before);
		})();
	});
});
