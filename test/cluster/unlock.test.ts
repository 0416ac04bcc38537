import {describe, expect, inject, it} from 'vitest';
import {getAuditLogOffset} from './harness/audit-log.ts';
import {requestsSince} from './harness/audited-writes.ts';
import {getBundle} from './harness/built.ts';
import {helmHistory} from './harness/helm-history.ts';
import {createProgram} from './harness/program.ts';
import {
	decodeBody,
	replaceStatus,
	snapshotRecords,
	stripServerMetadata,
	stripWriteMetadata,
	type Snapshot,
} from './harness/record-snapshot.ts';
import {inTrial, isFullRun, isOwnCluster, sample} from './harness/start-trial.ts';
import {chart, majors, recordStatus, until, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {createRestrictedUser} from './incidents/setup.ts';

const bundle = getBundle();

type Strategy = 'failed' | 'deployed' | 'aside';

/** Null if the record is deleted. A null description means that it is unchanged. */
type ExpectedRecord = {readonly status: string; readonly description: string | null} | null;

type Case = {
	readonly incident: string;
	readonly strategy: Strategy;
	/** Changed records by revision. */
	readonly changes: Readonly<Record<number, ExpectedRecord>>;
};

const failed = (previous: string): ExpectedRecord => ({
	status: 'failed',
	description: `Marked failed by helm-triage, was ${previous}`,
});
const completed = (previous: string): ExpectedRecord => ({
	status: 'deployed',
	description: `Completed by helm-triage, was ${previous}`,
});
const superseded: ExpectedRecord = {status: 'superseded', description: null};

const cases: readonly Case[] = [
	{incident: 'upgrade-killed', strategy: 'failed', changes: {2: failed('pending-upgrade')}},
	{incident: 'upgrade-killed-in-hook', strategy: 'failed', changes: {2: failed('pending-upgrade')}},
	{incident: 'upgrade-killed-in-hook', strategy: 'aside', changes: {2: null}},
	{incident: 'install-killed', strategy: 'failed', changes: {1: failed('pending-install')}},
	{incident: 'rollback-killed', strategy: 'failed', changes: {3: failed('pending-rollback')}},
	{incident: 'lost-final-write', strategy: 'deployed', changes: {2: completed('pending-upgrade'), 1: superseded}},
	{incident: 'lost-final-write', strategy: 'failed', changes: {2: failed('pending-upgrade')}},
	{
		incident: 'rollback-final-write-lost',
		strategy: 'deployed',
		changes: {3: {status: 'deployed', description: null}, 2: superseded},
	},
	{incident: 'newest-cut', strategy: 'aside', changes: {2: null}},
	{incident: 'newest-empty', strategy: 'aside', changes: {2: null}},
	{incident: 'newest-damaged', strategy: 'aside', changes: {2: null}},
];

const release = 'api';
const clientDeadFlag = '--client-dead=this test ended it';

/** Rolls back as a user who can create but not update records, which leaves the applied revision pending. */
const createUnrecordedRollback = async (trial: Trial, major: Major): Promise<void> => {
	await trial.helm(major, ['install', release, chart('web'), '--wait', '--timeout=60s']);
	await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=green', '--wait', '--timeout=60s']);
	await createRestrictedUser(trial, [
		{apiGroups: [''], resources: ['secrets'], verbs: ['get', 'list', 'create', 'patch']},
		{apiGroups: [''], resources: ['configmaps', 'services', 'pods'], verbs: ['*']},
		{apiGroups: ['apps', 'autoscaling', 'policy'], resources: ['*'], verbs: ['*']},
	]);
	await trial.helm(major, ['rollback', release, '1', '--kube-as-user=half-blind', '--wait', '--timeout=60s'], {
		mayFail: true,
	});
	await until('record 3 to stay pending', async () => (await recordStatus(trial, release, 3)) === 'pending-rollback');
};

const createIncident = async (name: string, trial: Trial, major: Major): Promise<void> => {
	const known = incidents.find(incident => incident.name === name);
	await (known === undefined ? createUnrecordedRollback(trial, major) : known.make(trial, major));
};

const getRecordName = (revision: number): string => `sh.helm.release.v1.${release}.v${revision}`;

const expectRecordChanges = (
	before: ReadonlyMap<string, Snapshot>,
	after: ReadonlyMap<string, Snapshot>,
	changes: Case['changes'],
): void => {
	const changed = new Map(
		Object.entries(changes).map(([revision, expected]) => [getRecordName(Number(revision)), expected]),
	);
	expect(after.keys().toArray().toSorted()).toEqual(
		before
			.keys()
			.filter(name => changed.get(name) !== null)
			.toArray()
			.toSorted(),
	);
	for (const [name, record] of after) {
		const previous = before.get(name)!;
		const expected = changed.get(name);
		if (expected === undefined || expected === null) {
			// Unchanged, including its resourceVersion.
			expect(record).toEqual(previous);
			continue;
		}

		expect(decodeBody(record)).toBe(replaceStatus(decodeBody(previous), expected));
		expect(stripWriteMetadata(record)).toEqual(
			stripWriteMetadata({
				...previous,
				data: record.data!,
				metadata: {...previous.metadata, labels: {...previous.metadata.labels, status: expected.status}},
			}),
		);
		expect(Object.keys(record.data!)).toEqual(Object.keys(previous.data!));
		expect(record.metadata.managedFields!.map(({manager}) => manager).toSorted()).toEqual(
			[...previous.metadata.managedFields!.map(({manager}) => manager), 'helm-triage'].toSorted(),
		);
	}
};

/** Expects Helm 3 and 4 to read the rewritten records and upgrade the release. */
const expectUpgradable = async (
	trial: Trial,
	major: Major,
	{changes}: Case,
	before: ReadonlyMap<string, Snapshot>,
): Promise<void> => {
	const other: Major = major === 3 ? 4 : 3;
	const isHooks = before
		.values()
		.some(
			record =>
				record.data?.['release'] !== undefined &&
				record.metadata.name === getRecordName(1) &&
				decodeBody(record).includes('pre-upgrade'),
		);
	const chartPath = chart(isHooks ? 'hooks' : 'web');
	for (const helmMajor of [major, other]) {
		const history = await helmHistory(trial, helmMajor, release);
		const entries = Object.entries(changes).map(([revision, expected]) => ({
			revision: Number(revision),
			wanted: expected,
		}));
		for (const {revision, wanted: expected} of entries) {
			const row = history.find(found => found.revision === revision);
			expect(row?.status ?? null).toBe(expected?.status ?? null);
			expect(row?.description).toBe(expected?.description ?? row?.description);
		}

		const remaining = entries.filter(({wanted: expected}) => expected !== null);
		for (const {revision} of remaining) {
			const {manifest} = JSON.parse(decodeBody(before.get(getRecordName(revision))!)) as {manifest: string};
			const got = await trial.helm(helmMajor, ['get', 'manifest', release, `--revision=${revision}`]);
			expect(got.stdout.trim()).toBe(manifest.trim());
		}

		const dryRun = await trial.helm(helmMajor, [
			'upgrade',
			release,
			chartPath,
			'--reset-values',
			'--dry-run=server',
		]);
		expect(dryRun.exitCode).toBe(0);
	}

	for (const helmMajor of [major, other]) {
		// No --wait: client-side apply keeps the interrupted revision's annotation, so the pods stay unready.
		await trial.helm(helmMajor, [
			'upgrade',
			release,
			chartPath,
			'--reset-values',
			`--set=mode=last-${helmMajor}`,
			'--timeout=120s',
			'--history-max=0',
		]);
	}

	const last = await helmHistory(trial, major, release);
	const statuses = last.map(({status}) => status);
	expect(statuses.filter(status => status === 'deployed')).toHaveLength(1);
	expect(statuses.at(-1)).toBe('deployed');
	expect(statuses.filter(status => status.startsWith('pending'))).toEqual([]);
};

describe.concurrent.each(majors)('unlock with Helm %i', major => {
	it.for(sample(cases))(
		'unlocks $incident with --to $strategy, supports undo, and lets Helm 3 and 4 upgrade',
		async testCase => {
			await inTrial(async trial => {
				await createIncident(testCase.incident, trial, major);
				if (testCase.strategy === 'deployed') {
					// A revision can be marked deployed only once its resources are ready.
					await trial.kubectl(['rollout', 'status', `deployment/${release}`, '--timeout=60s']);
				}

				const {plan, act, backups} = createProgram(bundle, trial, major, release);
				const before = await snapshotRecords(trial, release);
				const unlock = ['unlock', release, '--to', testCase.strategy, clientDeadFlag];

				const planned = await plan(unlock);
				expect(planned.reasons).toEqual([]);
				expect(await snapshotRecords(trial, release)).toEqual(before);
				const done = await act(unlock, planned.digest);
				expect(done.code, done.stderr).toBe(0);
				expectRecordChanges(before, await snapshotRecords(trial, release), testCase.changes);

				const [backup] = await backups();
				const undoPlan = await plan(['undo', backup!]);
				expect(undoPlan.reasons).toEqual([]);
				const undone = await act(['undo', backup!], undoPlan.digest);
				expect(undone.code, undone.stderr).toBe(0);
				const restored = await snapshotRecords(trial, release);
				expect(restored.keys().toArray()).toEqual(before.keys().toArray());
				for (const [name, record] of restored) {
					expect(stripServerMetadata(record)).toEqual(stripServerMetadata(before.get(name)!));
				}

				const second = await plan(unlock);
				const again = await act(unlock, second.digest);
				expect(again.code, again.stderr).toBe(0);
				const [newest] = await backups();
				await expectUpgradable(trial, major, testCase, before);
				const refused = await plan(['undo', newest!]);
				expect(refused.verdict).toBe('stop');
				expect(refused.reasons.map(({code}) => code)).toContain('newer-revision');
				const last = await snapshotRecords(trial, release);
				const ended = await act(['undo', newest!], refused.digest);
				expect(ended.code).toBe(3);
				expect(await snapshotRecords(trial, release)).toEqual(last);
			})();
		},
	);
});

describe.concurrent.each(majors)('unlock --to failed with Helm %i', major => {
	it.runIf(isFullRun())('warns that client-side apply keeps fields added by the interrupted revision', async () => {
		await inTrial(async trial => {
			await createIncident('upgrade-killed', trial, major);
			const {run, act} = createProgram(bundle, trial, major, release);
			const unlock = ['unlock', release, '--to', 'failed', clientDeadFlag];
			const shown = await run([...unlock, '--dry-run', '-o', 'json']);
			const {plan} = JSON.parse(shown.stdout) as {plan: {digest: string; notes: readonly string[]}};
			expect(
				plan.notes.some(note => note.includes('fields added only by revision 2 stay on live resources')),
			).toBe(major === 3);
			const done = await act(unlock, plan.digest);
			expect(done.code, done.stderr).toBe(0);
			await trial.helm(major, ['upgrade', release, chart('web'), '--reset-values']);
			const {stdout} = await trial.kubectl([
				'get',
				'deployment',
				release,
				'-o',
				'jsonpath={.spec.template.metadata.annotations.fate}',
			]);
			expect(stdout).toBe(major === 3 ? 'unready' : '');
		})();
	});
});

describe.skipIf(!isOwnCluster())('read-only commands', () => {
	const expectNoWrites = async (trial: Trial, ...commands: ReadonlyArray<readonly string[]>) => {
		const {auditLog} = inject('cluster');
		const {run} = createProgram(bundle, trial, 4, release);
		const found: string[] = [];
		for (const command of commands) {
			const position = await getAuditLogOffset(auditLog!);
			const ended = await run(command);
			expect([0, 3], `${command.join(' ')}: ${ended.stderr}`).toContain(ended.code);
			const {count, writes, harmless} = await requestsSince(auditLog!, position, trial.namespace);
			expect(count, command.join(' ')).toBeGreaterThan(0);
			expect({command, writes}).toEqual({command, writes: []});
			found.push(...harmless);
		}

		return found;
	};

	it.concurrent('send only reads, dry runs and access reviews to the API server', async () => {
		await inTrial(async trial => {
			await createIncident('upgrade-killed', trial, 4);
			const seen = await expectNoWrites(
				trial,
				['triage', release],
				['drift', release, '--server'],
				['history', release],
				['list', '--check'],
				['report', release],
				['diff', release, '1', '2'],
				['show', `${release}@1`, 'manifest', '--redacted'],
				['rollback', release, '--dry-run', clientDeadFlag],
				['unlock', release],
				...(['rollback', 'failed', 'deployed', 'aside'] as const).map(strategy => [
					'unlock',
					release,
					'--to',
					strategy,
					'--dry-run',
					clientDeadFlag,
				]),
			);
			expect(seen.some(request => request.includes('dryRun=All'))).toBe(true);

			const {plan, act, backups} = createProgram(bundle, trial, 4, release);
			const unlock = ['unlock', release, '--to', 'failed', clientDeadFlag];
			const {digest} = await plan(unlock);
			const position = await getAuditLogOffset(inject('cluster').auditLog!);
			const done = await act(unlock, digest);
			expect(done.code, done.stderr).toBe(0);
			// Confirms that the audit log does show real writes.
			const {writes} = await requestsSince(inject('cluster').auditLog!, position, trial.namespace);
			expect(writes).toEqual([
				`update /api/v1/namespaces/${trial.namespace}/secrets/${getRecordName(2)}?fieldManager=helm-triage`,
			]);
			const [backup] = await backups();
			await expectNoWrites(trial, ['undo', backup!, '--dry-run'], ['triage', release], ['report', release]);

			const {run} = createProgram(bundle, trial, 4, release);
			const history = await run(['history', release, '-o', 'json']);
			const {journal} = JSON.parse(history.stdout) as {
				journal: ReadonlyArray<{person: string; action: string; result: string}>;
			};
			// The journal records the user name that the cluster reports.
			expect(new Set(journal.map(({person}) => person))).toEqual(new Set(['admin']));
			expect(journal.slice(-2)).toMatchObject([{action: 'unlock', result: 'succeeded'}, {action: 'recheck'}]);
			const written = await run(['report', release]);
			expect(written.stdout).toContain('### Unlock: succeeded');
			expect(written.stdout).toContain('| 2 | failed | Marked failed by helm-triage, was pending-upgrade |');
		})();
	});
});
