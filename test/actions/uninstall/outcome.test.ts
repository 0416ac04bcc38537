import {describe, expect, it} from 'vitest';
import {
	findConcurrentStatusChanges,
	findWritesBeforeHelm,
	findWritesDuringHelm,
} from '../../../source/actions/execute/concurrent-writes.ts';
import {shouldWaitForDeletion, uninstallEvaluator} from '../../../source/actions/uninstall/outcome.ts';
import {buildTestHistory, configMaps, liveEntry, ownershipAnnotations} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {buildRemainingResource, buildTestUninstallPlan, buildUninstallOutcome} from './facts.ts';

const before = buildTestHistory(
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'deployed', manifest: configMaps('web')},
);
const live = new Map([liveEntry('ConfigMap/shop/web')]);
const plan = buildTestUninstallPlan(before, {live});
const hanging = new Map([
	liveEntry('ConfigMap/shop/web', ownershipAnnotations, {metadata: {finalizers: ['example.test/guard']}}),
]);
const accepted = buildTestUninstallPlan(before, {live: hanging, acknowledge: ['finalizer-may-hang']});
const {failureHint, describeFailure, describeSuccess, hasSucceeded} = uninstallEvaluator;
const observedRecords = plan.records.map(record => ({...record, status: 'superseded'}));
const terminatingResource = buildRemainingResource('ConfigMap/shop/web', ['example.test/guard']);

describe('first record change during an uninstall', () => {
	it('attributes an uninstalling or deleted record to Helm', () => {
		expect(
			findWritesBeforeHelm(
				plan,
				observedRecords.map(record =>
					record.revision === 2 ? {...record, resourceVersion: 'x', status: 'uninstalling'} : record,
				),
			),
		).toEqual([]);
		expect(findWritesBeforeHelm(plan, [])).toEqual([]);
	});

	it('attributes a new revision or an unexpected status to another client', () => {
		const fresh = {
			name: 'sh.helm.release.v1.web.v3',
			uid: 'u',
			resourceVersion: '9',
			revision: 3,
			status: 'pending-upgrade',
		};
		expect(findWritesBeforeHelm(plan, [...observedRecords, fresh]).map(({revision}) => revision)).toEqual([3]);
		expect(
			findWritesBeforeHelm(
				plan,
				observedRecords.map(record => ({...record, resourceVersion: 'x', status: 'deployed'})),
			),
		).toHaveLength(2);
	});
});

describe('successful uninstall', () => {
	it('succeeds when no records or resources remain', () => {
		const outcome = buildUninstallOutcome(plan, before);
		expect(hasSucceeded(outcome)).toBe(true);
		expect(describeSuccess(outcome)).toMatchInlineSnapshot(`
			[
			  "Helm no longer finds any record of web.",
			  "The resource was deleted.",
			  "The previous release records are backed up in /state/backups/x. \`helm-triage undo x\` restores the release records, Secrets and ConfigMaps, but no other resources.",
			]
		`);
	});

	it('expects the latest revision to be uninstalled with --keep-history', () => {
		const kept = buildTestUninstallPlan(before, {live, keepHistory: true});
		const after = buildTestHistory({revision: 1, status: 'superseded'}, {revision: 2, status: 'uninstalled'});
		expect(hasSucceeded(buildUninstallOutcome(kept, before, {after}))).toBe(true);
		expect(hasSucceeded(buildUninstallOutcome(kept, before))).toBe(false);
		expect(describeSuccess(buildUninstallOutcome(kept, before, {after}))[0]).toMatchInlineSnapshot(
			`"Revision 2 is uninstalled, and the release history was kept."`,
		);
	});

	it('ignores remaining records that Helm cannot decode', () => {
		const broken = buildTestHistory(
			{revision: 1, status: 'superseded', broken: 'H4sI'},
			{revision: 2, status: 'deployed'},
		);
		expect(
			hasSucceeded(
				buildUninstallOutcome(buildTestUninstallPlan(broken, {live}), broken, {
					after: buildTestHistory({revision: 1, status: 'superseded', broken: 'H4sI'}),
				}),
			),
		).toBe(true);
	});

	it('succeeds and reports a terminating resource whose finalizer was acknowledged', () => {
		const outcome = buildUninstallOutcome(accepted, before, {left: [terminatingResource]});
		expect(hasSucceeded(outcome)).toBe(true);
		expect(describeSuccess(outcome)[1]).toMatchInlineSnapshot(`"The resource still exists."`);
		expect(describeSuccess(outcome)).toEqual(
			wording('ConfigMap/shop/web', '2026-11-02T04:00:00Z', 'example.test/guard'),
		);
		expect([
			shouldWaitForDeletion(accepted, terminatingResource),
			shouldWaitForDeletion(plan, terminatingResource),
			shouldWaitForDeletion(accepted, buildRemainingResource('ConfigMap/shop/web', [], null)),
		]).toEqual([false, true, true]);
	});
});

describe('failed uninstall', () => {
	it('fails when a resource remains although Helm reported success', () => {
		const outcome = buildUninstallOutcome(plan, before, {left: [terminatingResource]});
		expect(hasSucceeded(outcome)).toBe(false);
		expect(describeFailure(outcome).split('\n')).toMatchInlineSnapshot(`
			[
			  "Helm reported uninstalling web, but 1 resource still exists.",
			  "The release records of web were deleted.",
			  "1 of 1 resource still exists.",
			  "ConfigMap/shop/web has been terminating since 2026-11-02T04:00:00Z, waiting for finalizer example.test/guard.",
			]
		`);
		expect(failureHint(outcome)).toEqual(wording());
	});

	it('reports that the release was removed when only a post-delete hook failed', () => {
		const outcome = buildUninstallOutcome(plan, before, {
			exitCode: 1,
			output: {lines: ['Error: uninstallation completed with 1 error(s): job after failed'], total: 1},
		});
		expect(hasSucceeded(outcome)).toBe(true);
		expect(describeFailure(outcome).split('\n').slice(1)).toMatchInlineSnapshot(`
			[
			  "uninstallation completed with 1 error(s): job after failed",
			  "The release records of web were deleted.",
			  "The resource was deleted.",
			]
		`);
		expect(failureHint(outcome)).toEqual(wording());
	});

	it('fails when an acknowledged resource is not terminating', () => {
		expect(
			hasSucceeded(
				buildUninstallOutcome(accepted, before, {
					left: [buildRemainingResource('ConfigMap/shop/web', ['example.test/guard'], null)],
				}),
			),
		).toBe(false);
	});

	it("reports Helm's error and how to cancel the uninstall", () => {
		const after = buildTestHistory({revision: 1, status: 'superseded'}, {revision: 2, status: 'uninstalling'});
		const outcome = buildUninstallOutcome(plan, before, {
			after,
			exitCode: 1,
			output: {lines: ['Error: failed to delete release: web'], total: 1},
			left: [buildRemainingResource('ConfigMap/shop/web', [], null)],
		});
		expect(describeFailure(outcome)).toMatchInlineSnapshot(`
			"The uninstall of web failed: Helm exited with code 1:
			failed to delete release: web
			Revision 2 (uninstalling) is now the latest.
			No revision is deployed.
			1 of 1 resource still exists."
		`);
		expect(failureHint(outcome)).toEqual(wording('helm-triage uninstall shop/web --bring-back'));
	});

	it('describes remaining records, a signal and unreadable records', () => {
		expect(describeFailure(buildUninstallOutcome(plan, before, {after: before}))).toEqual(wording());
		expect(describeFailure(buildUninstallOutcome(plan, before, {exitCode: null, signal: 'SIGINT', after: null})))
			.toMatchInlineSnapshot(`
			"The uninstall of web failed: Helm was terminated by SIGINT and printed nothing.
			The release records could not be read afterward.
			The resource was deleted."
		`);
	});
});

describe('concurrent writes', () => {
	it('fails and reports a revision created by another client', () => {
		const after = buildTestHistory({revision: 3, status: 'deployed'});
		expect(findWritesDuringHelm(plan, after, null)).toEqual([{revision: 3, what: wording('revision 3')}]);
		expect(hasSucceeded(buildUninstallOutcome(plan, before, {after}))).toBe(false);
	});

	it('detects a pending operation that completed during the uninstall', () => {
		const locked = buildTestHistory({revision: 1, status: 'pending-upgrade'});
		const after = buildTestHistory({revision: 1, status: 'deployed'});
		expect(findConcurrentStatusChanges(locked, after, 'uninstall').map(({revision}) => revision)).toEqual([1]);
		expect(
			findConcurrentStatusChanges(locked, buildTestHistory({revision: 1, status: 'uninstalled'}), 'uninstall'),
		).toEqual([]);
	});
});
