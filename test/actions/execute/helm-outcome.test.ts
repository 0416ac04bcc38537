import {describe, expect, it} from 'vitest';
import {
	findConcurrentlyCompletedOperations,
	findConcurrentStatusChanges,
	findLateWrites,
	findRollbackRevision,
	findWritesBeforeHelm,
	findWritesDuringHelm,
	type ObservedRecord,
} from '../../../source/actions/execute/concurrent-writes.ts';
import type {RollbackOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import {diffClusterIdentity, diffPinnedRecords, diffPlans} from '../../../source/actions/plan/staleness.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {
	describeRollbackFailure,
	describeRollbackSuccess,
	didRollbackSucceed,
	formatRollbackFailureHint,
} from '../../../source/actions/rollback/action.ts';
import {extractHelmError} from '../../../source/audit/entries.ts';
import type {History} from '../../../source/release/history/types.ts';
import {describeCurrentReleaseState} from '../../../source/session/journal.ts';
import {buildApplyFacts, buildTestHistory, configMaps, liveEntry, type RevisionSpec} from '../plan/release.ts';
import {buildRollbackPlan} from '../rollback/setup.ts';
import {wording} from '../../support/wording.ts';

const stuck: readonly RevisionSpec[] = [
	{revision: 1, status: 'deployed'},
	{revision: 2, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];
const before = buildTestHistory(...stuck);
const plan = buildRollbackPlan(buildApplyFacts(before, 1));
const historyAfter = (...revisions: readonly RevisionSpec[]): History =>
	buildTestHistory({...stuck[0]!, status: 'superseded'}, stuck[1]!, ...revisions);
const rollbackRevision: RevisionSpec = {revision: 3, status: 'deployed', description: 'Rollback to 1'};

const buildOutcome = (changes: Partial<RollbackOutcome>): RollbackOutcome => ({
	plan,
	phase: 'check',
	backup: '/state/backups/x',
	backupId: 'x',
	output: {lines: [], total: 0},
	outputFile: null,
	exitCode: 0,
	signal: null,
	before,
	after: historyAfter(rollbackRevision),
	revision: 3,
	concurrentWrites: [],
	watch: null,
	left: null,
	facts: [],
	...changes,
});

const findWritesDuringRollback = (rollback: Plan, after: History) =>
	findWritesDuringHelm(rollback, after, findRollbackRevision(rollback, after));

describe('stale plan detection', () => {
	const pinned = {name: 'a', uid: 'u', resourceVersion: '1', revision: 1};

	it('reports no changes when the release records are unchanged', () => {
		expect(diffPinnedRecords([pinned], [{...pinned}])).toEqual([]);
	});

	it('reports each updated, recreated, deleted or new release record', () => {
		expect(diffPinnedRecords([pinned], [{...pinned, resourceVersion: '2'}])).toMatchInlineSnapshot(`
			[
			  "a was modified.",
			]
		`);
		expect(diffPinnedRecords([pinned], [{...pinned, uid: 'v'}])).toMatchInlineSnapshot(`
			[
			  "a was deleted and recreated.",
			]
		`);
		expect(diffPinnedRecords([pinned], [])).toMatchInlineSnapshot(`
			[
			  "a was deleted.",
			]
		`);
		expect(diffPinnedRecords([], [pinned])).toMatchInlineSnapshot(`
			[
			  "a was created.",
			]
		`);
	});

	it('reports resource and command differences between two plans', () => {
		expect(diffPlans(plan, plan)).toEqual([]);
		const changedPlan = buildRollbackPlan(
			buildApplyFacts(before, 1, {
				helmFlags: ['--kube-as-user=ann'],
				live: new Map([liveEntry('ConfigMap/shop/new', {'helm.sh/resource-policy': 'keep'})]),
			}),
		);
		expect(diffPlans(plan, changedPlan)).toEqual([
			wording('ConfigMap/shop/new'),
			expect.stringContaining('--kube-as-user=ann') as string,
		]);
	});

	it('reports a changed server, context or cluster UID', () => {
		const {cluster} = plan;
		expect(diffClusterIdentity(cluster, {...cluster, namespace: 'other'})).toEqual([]);
		expect(diffClusterIdentity(cluster, {...cluster, server: 'https://b', context: 'b', uid: 'b'})).toHaveLength(3);
	});
});

describe('extractHelmError', () => {
	it('returns the output from the last Error line onward', () => {
		expect(
			extractHelmError(
				'level=WARN msg="x"\nError: release web failed: resource Deployment/shop/web not ready. status: InProgress\ncontext deadline exceeded\n',
			),
		).toBe(
			'release web failed: resource Deployment/shop/web not ready. status: InProgress\ncontext deadline exceeded',
		);
	});

	it('falls back to the last lines of output, or null when there is none', () => {
		expect(extractHelmError('1\n2\n3\n4\n5\n6\n7')).toBe('3\n4\n5\n6\n7');
		expect(extractHelmError('\n')).toBeNull();
	});

	it('truncates a long error to 20 lines', () => {
		expect(extractHelmError(`Error: ${'x\n'.repeat(1000)}`)!.split('\n')).toHaveLength(20);
	});
});

describe('concurrent writes during a rollback', () => {
	it('identifies the rollback revision by its description or rollback_revision', () => {
		expect(findRollbackRevision(plan, historyAfter(rollbackRevision))?.revision).toBe(3);
		expect(
			findRollbackRevision(
				plan,
				historyAfter({revision: 3, status: 'failed', description: 'Rollback "web" failed: x'}),
			)?.revision,
		).toBe(3);
		expect(
			findRollbackRevision(
				plan,
				historyAfter({
					revision: 3,
					status: 'deployed',
					description: 'mine',
					body: {info: {status: 'deployed', description: 'mine', rollback_revision: 1}},
				}),
			)?.revision,
		).toBe(3);
		expect(findRollbackRevision(plan, historyAfter({revision: 3, status: 'deployed'}))).toBeNull();
		expect(findRollbackRevision(plan, before)).toBeNull();
	});

	it('reports revisions that another client created or deleted', () => {
		expect(findWritesDuringRollback(plan, historyAfter(rollbackRevision))).toEqual([]);
		expect(
			findWritesDuringRollback(
				plan,
				historyAfter({revision: 3, status: 'failed'}, {...rollbackRevision, revision: 4}),
			),
		).toMatchObject([{revision: 3}]);
		expect(findWritesDuringRollback(plan, buildTestHistory(stuck[1]!, rollbackRevision))).toMatchObject([
			{revision: 1, what: wording('revision 1')},
		]);
		// Deletions planned through --history-max are expected.
		const pruning = {
			...plan,
			prunes: [{name: plan.records.find(({revision}) => revision === 1)!.name, revision: 1, status: 'deployed'}],
		};
		expect(findWritesDuringRollback(pruning, buildTestHistory(stuck[1]!, rollbackRevision))).toEqual([]);
	});

	it('reports a status change that a rollback never makes', () => {
		expect(findConcurrentStatusChanges(before, historyAfter(rollbackRevision))).toEqual([]);
		expect(
			findConcurrentStatusChanges(
				before,
				buildTestHistory(
					{...stuck[0]!, status: 'superseded'},
					{...stuck[1]!, status: 'failed'},
					rollbackRevision,
				),
			),
		).toEqual([{revision: 2, what: wording('revision 2', 'pending-upgrade')}]);
	});

	it('reports a pending revision that became superseded, unless the rollback failed', () => {
		const ended: RevisionSpec = {...stuck[1]!, status: 'superseded'};
		expect(findConcurrentlyCompletedOperations(plan, before, historyAfter(rollbackRevision))).toEqual([]);
		expect(
			findConcurrentlyCompletedOperations(
				plan,
				before,
				buildTestHistory({...stuck[0]!, status: 'superseded'}, ended, rollbackRevision),
			),
		).toMatchObject([{revision: 2}]);
		expect(
			findConcurrentlyCompletedOperations(
				plan,
				before,
				buildTestHistory(stuck[0]!, ended, {
					...rollbackRevision,
					status: 'failed',
					description: 'Rollback "web" failed: x',
				}),
			),
		).toEqual([]);
	});

	it("detects a concurrent write from the labels at Helm's first write", () => {
		const observeRecords = (...fresh: ReadonlyArray<readonly [number, string]>): ObservedRecord[] => [
			...plan.records.map(record => ({...record, status: 'x'})),
			...fresh.map(([revision, status]) => ({
				name: `v${revision}`,
				uid: 'u',
				resourceVersion: '1',
				revision,
				status,
			})),
		];
		expect(findWritesBeforeHelm(plan, observeRecords([3, 'pending-rollback']))).toEqual([]);
		expect(findWritesBeforeHelm(plan, observeRecords([3, 'deployed']))).toEqual([]);
		expect(findWritesBeforeHelm(plan, observeRecords([3, 'failed'], [4, 'pending-rollback']))).toMatchObject([
			{revision: 3},
		]);
		expect(findWritesBeforeHelm(plan, observeRecords([3, 'pending-rollback']).slice(1))).toHaveLength(1);
	});
});

describe('findLateWrites', () => {
	const settled: readonly ObservedRecord[] = plan.records.map(record => ({...record, status: 'pending-upgrade'}));

	it('reports records that were updated, created or deleted after the action', () => {
		expect(findLateWrites(settled, settled)).toEqual([]);
		expect(
			findLateWrites(
				settled,
				settled.map(record =>
					record.revision === 2 ? {...record, resourceVersion: '9', status: 'deployed'} : record,
				),
			),
		).toEqual([{revision: 2, what: wording('revision 2', 'pending-upgrade')}]);
		expect(findLateWrites(settled, [...settled, {...settled[0]!, name: 'new', revision: 4}])).toMatchObject([
			{revision: 4, what: wording('revision 4', 'pending-upgrade')},
		]);
		expect(findLateWrites(settled, settled.slice(1))).toHaveLength(1);
	});
});

describe('rollback outcome', () => {
	it('succeeds only when the rollback revision is the latest and is deployed', () => {
		expect(didRollbackSucceed(buildOutcome({}))).toBe(true);
		expect(
			didRollbackSucceed(buildOutcome({after: historyAfter({...rollbackRevision, status: 'pending-rollback'})})),
		).toBe(false);
		expect(
			didRollbackSucceed(
				buildOutcome({after: historyAfter(rollbackRevision, {revision: 4, status: 'pending-upgrade'})}),
			),
		).toBe(false);
		expect(didRollbackSucceed(buildOutcome({after: null}))).toBe(false);
	});

	it('reports the latest revision, concurrent writes and the backup path on success', () => {
		expect(describeRollbackSuccess(buildOutcome({concurrentWrites: [{revision: 9, what: 'Somebody.'}]}))).toEqual([
			wording('revision 3'),
			wording('revision 1'),
			'Somebody.',
			wording('/state/backups/x'),
		]);
	});

	it("reports Helm's error and the release status on failure", () => {
		const failed = buildOutcome({
			exitCode: 1,
			output: {lines: ['Error: cannot patch "web"'], total: 1},
			after: historyAfter({
				revision: 3,
				status: 'failed',
				description: 'Rollback "web" failed: cannot patch "web"',
			}),
		});
		expect(describeRollbackFailure(failed).split('\n')).toMatchInlineSnapshot(`
			[
			  "The rollback of web to revision 1 failed: Helm exited with code 1:",
			  "cannot patch "web"",
			  "Revision 3 (failed) is now the latest.",
			  "No revision is deployed.",
			]
		`);
		expect(formatRollbackFailureHint(failed)).toContain('helm-triage triage shop/web');
	});

	it('reports the pending-rollback revision left by an interrupted Helm', () => {
		expect(
			describeRollbackFailure(
				buildOutcome({
					exitCode: null,
					signal: 'SIGINT',
					after: historyAfter({...rollbackRevision, status: 'pending-rollback'}),
				}),
			),
		).toEqual(wording('revision 3', 'pending-rollback'));
	});

	it('reports when Helm created no revision or the records are unreadable', () => {
		expect(formatRollbackFailureHint(buildOutcome({exitCode: 1, after: before}))).toEqual(wording());
		expect(describeRollbackFailure(buildOutcome({exitCode: 1, after: null}))).toEqual(wording());
		expect(describeCurrentReleaseState(buildTestHistory())).toMatchInlineSnapshot(`
			[
			  "Helm no longer finds any record of this release.",
			]
		`);
	});
});
