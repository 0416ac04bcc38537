/** What is said about records and errors while a rollback runs and when it has ended. */
import {describe, expect, it} from 'vitest';
import {
	findConcurrentlyCompletedOperations,
	findConcurrentStatusChanges,
	findLateWrites,
	findRollbackRevision,
	findWritesBeforeRollback,
	findWritesDuringRollback,
	type ObservedRecord,
} from '../../../source/actions/execute/concurrent-writes.ts';
import type {RollbackOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import {diffClusterIdentity, diffPinnedRecords, diffPlans} from '../../../source/actions/plan/staleness.ts';
import {
	describeRollbackFailure,
	describeRollbackSuccess,
	didRollbackSucceed,
	formatRollbackFailureHint,
} from '../../../source/actions/rollback/action.ts';
import {buildRollbackPlan} from '../../../source/actions/rollback/plan.ts';
import {extractHelmError} from '../../../source/audit/entries.ts';
import type {History} from '../../../source/release/history/types.ts';
import {describeCurrentReleaseState} from '../../../source/session/journal.ts';
import {configMaps, factsOf, historyOf, liveAt, type Told} from '../plan/release.ts';

const stuck: readonly Told[] = [
	{revision: 1, status: 'deployed'},
	{revision: 2, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];
const before = historyOf(...stuck);
const plan = buildRollbackPlan(factsOf(before, 1));
const after = (...told: readonly Told[]): History =>
	historyOf({...stuck[0]!, status: 'superseded'}, stuck[1]!, ...told);
const done: Told = {revision: 3, status: 'deployed', description: 'Rollback to 1'};

const outcome = (changes: Partial<RollbackOutcome>): RollbackOutcome => ({
	plan,
	phase: 'check',
	backup: '/state/backups/x',
	backupId: 'x',
	output: {lines: [], total: 0},
	outputFile: null,
	exitCode: 0,
	signal: null,
	before,
	after: after(done),
	revision: 3,
	strangers: [],
	watch: null,
	left: null,
	facts: [],
	...changes,
});

describe('what moved', () => {
	const one = {name: 'a', uid: 'u', resourceVersion: '1', revision: 1};

	it('is nothing when every record is as it was', () => {
		expect(diffPinnedRecords([one], [{...one}])).toEqual([]);
	});

	it('is named record by record', () => {
		expect(diffPinnedRecords([one], [{...one, resourceVersion: '2'}])).toEqual(['a was written.']);
		expect(diffPinnedRecords([one], [{...one, uid: 'v'}])).toEqual(['a was deleted and made anew.']);
		expect(diffPinnedRecords([one], [])).toEqual(['a is gone.']);
		expect(diffPinnedRecords([], [one])).toEqual(['a is new.']);
	});

	it('is objects and command of a plan that was made anew', () => {
		expect(diffPlans(plan, plan)).toEqual([]);
		const others = buildRollbackPlan(
			factsOf(before, 1, {
				helmFlags: ['--kube-as-user=ann'],
				live: new Map([liveAt('ConfigMap/shop/new', {'helm.sh/resource-policy': 'keep'})]),
			}),
		);
		expect(diffPlans(plan, others)).toEqual([
			'ConfigMap/shop/new: delete became keep.',
			expect.stringContaining('--kube-as-user=ann') as string,
		]);
	});

	it('is the cluster as well', () => {
		const {cluster} = plan;
		expect(diffClusterIdentity(cluster, {...cluster, namespace: 'other'})).toEqual([]);
		expect(diffClusterIdentity(cluster, {...cluster, server: 'https://b', context: 'b', uid: 'b'})).toHaveLength(3);
	});
});

describe("Helm's error", () => {
	it('is its last Error line and what follows', () => {
		expect(
			extractHelmError(
				'level=WARN msg="x"\nError: release web failed: resource Deployment/shop/web not ready. status: InProgress\ncontext deadline exceeded\n',
			),
		).toBe(
			'release web failed: resource Deployment/shop/web not ready. status: InProgress\ncontext deadline exceeded',
		);
	});

	it('is the last lines when no line says Error, as with a panic, and null when there is nothing', () => {
		expect(extractHelmError('1\n2\n3\n4\n5\n6\n7')).toBe('3\n4\n5\n6\n7');
		expect(extractHelmError('\n')).toBeNull();
	});

	it('is bounded', () => {
		expect(extractHelmError(`Error: ${'x\n'.repeat(1000)}`)!.split('\n')).toHaveLength(20);
	});
});

describe('whose a new revision is', () => {
	it('is told by its text or the revision that Helm 4.3 stores', () => {
		expect(findRollbackRevision(plan, after(done))?.revision).toBe(3);
		expect(
			findRollbackRevision(plan, after({revision: 3, status: 'failed', description: 'Rollback "web" failed: x'}))
				?.revision,
		).toBe(3);
		expect(
			findRollbackRevision(
				plan,
				after({
					revision: 3,
					status: 'deployed',
					description: 'mine',
					body: {info: {status: 'deployed', description: 'mine', rollback_revision: 1}},
				}),
			)?.revision,
		).toBe(3);
		expect(findRollbackRevision(plan, after({revision: 3, status: 'deployed'}))).toBeNull();
		expect(findRollbackRevision(plan, before)).toBeNull();
	});

	it('names revisions of others and records that are gone', () => {
		expect(findWritesDuringRollback(plan, after(done))).toEqual([]);
		expect(
			findWritesDuringRollback(plan, after({revision: 3, status: 'failed'}, {...done, revision: 4})),
		).toMatchObject([{revision: 3}]);
		expect(findWritesDuringRollback(plan, historyOf(stuck[1]!, done))).toMatchObject([
			{revision: 1, what: 'The record of revision 1 was deleted meanwhile.'},
		]);
		// By a limit to the history, as the plan says
		const pruning = {
			...plan,
			prunes: [{name: plan.records.find(({revision}) => revision === 1)!.name, revision: 1, status: 'deployed'}],
		};
		expect(findWritesDuringRollback(pruning, historyOf(stuck[1]!, done))).toEqual([]);
	});

	it('is not ours where an older record got a status that no rollback gives', () => {
		expect(findConcurrentStatusChanges(before, after(done))).toEqual([]);
		expect(
			findConcurrentStatusChanges(
				before,
				historyOf({...stuck[0]!, status: 'superseded'}, {...stuck[1]!, status: 'failed'}, done),
			),
		).toEqual([
			{
				revision: 2,
				what: 'Somebody else wrote the record of revision 2 meanwhile: pending-upgrade became failed.',
			},
		]);
	});

	it('is not ours either where a lock was ended and superseded; after a rollback that failed that is its own doing', () => {
		const ended: Told = {...stuck[1]!, status: 'superseded'};
		expect(findConcurrentlyCompletedOperations(plan, before, after(done))).toEqual([]);
		expect(
			findConcurrentlyCompletedOperations(
				plan,
				before,
				historyOf({...stuck[0]!, status: 'superseded'}, ended, done),
			),
		).toMatchObject([{revision: 2}]);
		expect(
			findConcurrentlyCompletedOperations(
				plan,
				before,
				historyOf(stuck[0]!, ended, {...done, status: 'failed', description: 'Rollback "web" failed: x'}),
			),
		).toEqual([]);
	});

	it("is seen at Helm's first write by number and label", () => {
		const seen = (...fresh: ReadonlyArray<readonly [number, string]>): ObservedRecord[] => [
			...plan.records.map(record => ({...record, status: 'x'})),
			...fresh.map(([revision, status]) => ({
				name: `v${revision}`,
				uid: 'u',
				resourceVersion: '1',
				revision,
				status,
			})),
		];
		expect(findWritesBeforeRollback(plan, seen([3, 'pending-rollback']))).toEqual([]);
		expect(findWritesBeforeRollback(plan, seen([3, 'deployed']))).toEqual([]);
		expect(findWritesBeforeRollback(plan, seen([3, 'failed'], [4, 'pending-rollback']))).toMatchObject([
			{revision: 3},
		]);
		expect(findWritesBeforeRollback(plan, seen([3, 'pending-rollback']).slice(1))).toHaveLength(1);
	});
});

describe('late writes', () => {
	const settled: readonly ObservedRecord[] = plan.records.map(record => ({...record, status: 'pending-upgrade'}));

	it('are told with what became of what', () => {
		expect(findLateWrites(settled, settled)).toEqual([]);
		expect(
			findLateWrites(
				settled,
				settled.map(record =>
					record.revision === 2 ? {...record, resourceVersion: '9', status: 'deployed'} : record,
				),
			),
		).toEqual([
			{revision: 2, what: 'The record of revision 2 was written again: pending-upgrade became deployed.'},
		]);
		expect(findLateWrites(settled, [...settled, {...settled[0]!, name: 'new', revision: 4}])).toMatchObject([
			{revision: 4, what: 'Revision 4 appeared (pending-upgrade).'},
		]);
		expect(findLateWrites(settled, settled.slice(1))).toHaveLength(1);
	});
});

describe('an end', () => {
	it('is good when the newest is deployed and is this rollback', () => {
		expect(didRollbackSucceed(outcome({}))).toBe(true);
		expect(didRollbackSucceed(outcome({after: after({...done, status: 'pending-rollback'})}))).toBe(false);
		expect(didRollbackSucceed(outcome({after: after(done, {revision: 4, status: 'pending-upgrade'})}))).toBe(false);
		expect(didRollbackSucceed(outcome({after: null}))).toBe(false);
	});

	it('says what is true, what others did, and where the records are', () => {
		expect(describeRollbackSuccess(outcome({strangers: [{revision: 9, what: 'Somebody.'}]}))).toEqual([
			'The newest record is revision 3, deployed.',
			expect.stringContaining('rollback to 1') as string,
			'Somebody.',
			'The records as they were before are in /state/backups/x.',
		]);
	});

	it("that is bad holds Helm's own error and the state of the records", () => {
		const failed = outcome({
			exitCode: 1,
			output: {lines: ['Error: cannot patch "web"'], total: 1},
			after: after({revision: 3, status: 'failed', description: 'Rollback "web" failed: cannot patch "web"'}),
		});
		expect(describeRollbackFailure(failed).split('\n')).toEqual([
			'The rollback of web to 1 failed: Helm ended with code 1:',
			'cannot patch "web"',
			'The newest record is revision 3, failed.',
			'No record is deployed.',
		]);
		expect(formatRollbackFailureHint(failed)).toContain('helm-triage triage shop/web');
	});

	it('of an interrupted Helm names the lock that it left', () => {
		expect(
			describeRollbackFailure(
				outcome({exitCode: null, signal: 'SIGINT', after: after({...done, status: 'pending-rollback'})}),
			),
		).toMatch(
			/was ended by SIGINT and printed nothing\.\nThe newest record is revision 3, pending-rollback: a lock/v,
		);
	});

	it('says when Helm wrote nothing, or the records could not be read', () => {
		expect(formatRollbackFailureHint(outcome({exitCode: 1, after: before}))).toContain('Helm wrote no revision');
		expect(describeRollbackFailure(outcome({exitCode: 1, after: null}))).toContain('could not be read');
		expect(describeCurrentReleaseState(historyOf())).toEqual(['Helm reads no record of this release now.']);
	});
});
