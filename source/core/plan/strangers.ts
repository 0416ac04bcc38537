import {isPending} from '../ledger/status.ts';
import type {History, Revision} from '../ledger/types.ts';
import {rollbackTarget} from '../runbook/rollback-target.ts';
import {capitalised} from './capitalised.ts';
import type {Stranger} from './outcome.ts';
import type {PinnedRecord, Plan} from './types.ts';

/** The metadata of a release record, read without its body. */
export type SeenRecord = PinnedRecord & {
	/** The value of the `status` label. */
	readonly status: string | null;
};

const newOnes = <T extends {readonly name: string}>(pinned: readonly PinnedRecord[], now: readonly T[]): readonly T[] => {
	const known = new Set(pinned.map(({name}) => name));
	return now.filter(({name}) => !known.has(name));
};

/** Excludes the records that the plan expects Helm to prune under the history limit. */
const gone = ({records, prunes}: Plan, now: ReadonlyArray<{readonly name: string}>): readonly PinnedRecord[] => {
	const there = new Set(now.map(({name}) => name));
	const pruned = new Set(prunes.map(({name}) => name));
	return records.filter(({name}) => !there.has(name) && !pruned.has(name));
};

const words = (revision: number | null): string => revision === null ? 'an unnumbered revision' : `revision ${revision}`;

/**
 * Detects concurrent writes from record labels, right after Helm's first write. Helm increments the last revision it
 * reads, so an extra revision means that another client wrote between our last check and Helm's read.
 */
export const strangersAtFirstWrite = (plan: Plan, now: readonly SeenRecord[]): readonly Stranger[] => {
	const fresh = newOnes(plan.records, now);
	const ours = fresh.filter(({status}) => status === 'pending-rollback').toSorted((a, b) => (b.revision ?? 0) - (a.revision ?? 0))[0] ?? fresh.find(({revision}) => revision === (plan.from ?? 0) + 1);
	return [
		...fresh.filter(record => record !== ours).map(({revision, status}): Stranger => ({revision, what: `Another client created ${words(revision)} (${status ?? 'no status'}) between the preview and Helm's first write.`})),
		...gone(plan, now).map(({revision}): Stranger => ({revision, what: `The record of ${words(revision)} was deleted after the preview.`})),
	];
};

/** Whether a revision looks like the result of a rollback to `to`. A failed rollback does not name its target. */
export const isRollbackTo = (to: number | null, revision: Revision): boolean => {
	const text = revision.description ?? '';
	return rollbackTarget(revision) === to || (revision.status === 'failed' && /^(?:Rollback|Release) "/v.test(text));
};

/** Finds the first new revision that matches the planned rollback. */
export const ourRevision = (plan: Plan, after: History): Revision | null => newOnes(plan.records, after.revisions.map(revision => ({name: revision.record.object.name, revision})))
	.map(({revision}) => revision)
	.filter(revision => isRollbackTo(plan.to, revision))
	.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0))[0] ?? null;

/** After Helm exits, uses the decoded records to find revisions that another client created or deleted. */
export const strangersAfter = (plan: Plan, after: History): readonly Stranger[] => {
	const ours = ourRevision(plan, after);
	const names = after.revisions.map(revision => ({name: revision.record.object.name, revision}));
	return [
		...newOnes(plan.records, names).filter(({revision}) => revision !== ours).map(({revision: {revision, status, description}}): Stranger => ({
			revision,
			what: `Another client created ${words(revision)} during the rollback (${status ?? 'no status'}${description === null ? '' : `: ${description.split('\n', 1)[0]!}`}).`,
		})),
		...gone(plan, names).map(({revision}): Stranger => ({revision, what: `The record of ${words(revision)} was deleted during the rollback.`})),
	];
};

/**
 * A rollback only ever changes older revisions to `superseded`, so any other status change came from another client.
 * For example, a client presumed dead marks its revision `deployed` once the rollback makes its resources ready,
 * leaving two deployed revisions (verified on 4.3.1).
 */
export const rewritten = (before: History, after: History): readonly Stranger[] => {
	const old = new Map(before.revisions.map(({record, status}) => [record.object.name, status]));
	return after.revisions
		.filter(({record, status}) => old.has(record.object.name) && old.get(record.object.name) !== status && status !== 'superseded')
		.map(({revision, record, status}): Stranger => ({revision, what: `Another client changed ${words(revision)} from ${old.get(record.object.name) ?? 'no status'} to ${status ?? 'no status'} during the rollback.`}));
};

/**
 * Finds pending operations that completed during the rollback, which leaves the release consistent. A successful
 * rollback supersedes only deployed revisions, so a pending revision that is now superseded was deployed in between
 * (verified on 3.22.0).
 */
export const endedMeanwhile = (plan: Plan, before: History, after: History): readonly Stranger[] => {
	if (ourRevision(plan, after)?.status !== 'deployed') {
		return [];
	}

	const pending = new Set(before.revisions.filter(({status}) => isPending(status)).map(({record}) => record.object.name));
	return after.revisions
		.filter(({record, status}) => pending.has(record.object.name) && status === 'superseded')
		.map(({revision}): Stranger => ({revision, what: `The client that created ${words(revision)} was still running and has finished; this rollback superseded its revision.`}));
};

/** Finds record changes made after the action succeeded, which show that another client is active. */
export const lateWrites = (settled: readonly SeenRecord[], now: readonly SeenRecord[]): readonly Stranger[] => {
	const before = new Map(settled.map(record => [record.name, record]));
	return [
		...now.flatMap((record): Stranger[] => {
			const old = before.get(record.name);
			if (old === undefined) {
				return [{revision: record.revision, what: capitalised(`${words(record.revision)} was created (${record.status ?? 'no status'}).`)}];
			}

			return old.resourceVersion === record.resourceVersion && old.uid === record.uid
				? []
				: [{revision: record.revision, what: `The record of ${words(record.revision)} was updated from ${old.status ?? 'no status'} to ${record.status ?? 'no status'}.`}];
		}),
		...settled.filter(({name}) => now.every(record => record.name !== name)).map(({revision}): Stranger => ({revision, what: `The record of ${words(revision)} was deleted.`})),
	];
};

/** Changes to the records after an action: new deploys, and writes that no new deploy explains. */
export type LaterChanges = {readonly deploys: readonly Stranger[]; readonly late: readonly Stranger[]};

/**
Separates new deploys from late writes by the client that held the lock.

A deploy adds a higher revision, supersedes or re-saves the revision it starts from, and may prune history. The old client rewrites its own revision.
*/
export const classifyChanges = (settled: readonly SeenRecord[], now: readonly SeenRecord[]): LaterChanges => {
	const newest = Math.max(0, ...settled.map(({revision}) => revision ?? 0));
	const added = newOnes(settled, now).filter(({revision}) => (revision ?? 0) > newest);
	if (added.length === 0 || (newest === 0 && added.every(({revision}) => revision !== 1))) {
		return {deploys: [], late: lateWrites(settled, now)};
	}

	const base = settled.find(({status}) => status === 'deployed') ?? settled.find(({revision}) => revision === newest);
	const unexplained = now.filter(record => {
		const old = settled.find(({name}) => name === record.name);
		if (old === undefined) {
			return !added.includes(record);
		}

		return record.status === 'superseded' ? isPending(old.status) : old !== base || record.status !== old.status;
	});
	return {
		deploys: added.map(({revision, status}) => ({revision, what: `A new deploy created ${words(revision)} (${status ?? 'no status'}) after this action.`})),
		late: lateWrites(settled.filter(({name}) => unexplained.some(record => record.name === name)), unexplained),
	};
};
