import {isRollbackTo} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {capitalizeSentence} from '../../shared/format.ts';
import type {PinnedRecord, Plan} from '../plan/types.ts';

/** A change to the release records made by another client. */
export type ConcurrentWrite = {
	/** Null if the record has no revision number. */
	readonly revision: number | null;
	readonly what: string;
};

/** The metadata of a release record, read without its body. */
export type ObservedRecord = PinnedRecord & {
	/** The value of the `status` label. */
	readonly status: string | null;
};

const findAddedRecords = <T extends {readonly name: string}>(
	pinned: readonly PinnedRecord[],
	current: readonly T[],
): readonly T[] => {
	const known = new Set(pinned.map(({name}) => name));
	return current.filter(({name}) => !known.has(name));
};

/** Excludes the records that the plan expects Helm to prune under the history limit. */
const findUnexpectedDeletions = (
	{records, prunes}: Plan,
	current: ReadonlyArray<{readonly name: string}>,
): readonly PinnedRecord[] => {
	const existing = new Set(current.map(({name}) => name));
	const pruned = new Set(prunes.map(({name}) => name));
	return records.filter(({name}) => !existing.has(name) && !pruned.has(name));
};

export const formatOptionalRevision = (revision: number | null): string =>
	revision === null ? 'an unnumbered revision' : `revision ${revision}`;

/**
 * Detects concurrent writes from record labels, right after Helm's first write. Helm increments the last revision it
 * reads, so an extra revision means that another client wrote between our last check and Helm's read.
 */
export const findWritesBeforeRollback = (
	plan: Plan,
	current: readonly ObservedRecord[],
): readonly ConcurrentWrite[] => {
	const addedRecords = findAddedRecords(plan.records, current);
	const rollbackRevision =
		addedRecords
			.filter(({status}) => status === `pending-${plan.action}`)
			.toSorted((a, b) => (b.revision ?? 0) - (a.revision ?? 0))[0] ??
		addedRecords.find(({revision}) => revision === (plan.from ?? 0) + 1);
	return [
		...addedRecords
			.filter(record => record !== rollbackRevision)
			.map(({revision, status}): ConcurrentWrite => ({
				revision,
				what:
					`Another client created ${formatOptionalRevision(revision)} (${status ?? 'no status'}) between ` +
					`the preview and Helm's first write.`,
			})),
		...findUnexpectedDeletions(plan, current).map(({revision}): ConcurrentWrite => ({
			revision,
			what: `The record of ${formatOptionalRevision(revision)} was deleted after the preview.`,
		})),
	];
};

/** Finds the first new revision that matches the planned rollback. */
export const findRollbackRevision = (plan: Plan, after: History): Revision | null =>
	findAddedRecords(
		plan.records,
		after.revisions.map(revision => ({name: revision.record.object.name, revision})),
	)
		.map(({revision}) => revision)
		.filter(revision => isRollbackTo(plan.to, revision))
		.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0))[0] ?? null;

/** After Helm exits, uses the decoded records to find revisions that another client created or deleted. */
export const findWritesDuringRollback = (
	plan: Plan,
	after: History,
	ownRevision: Revision | null = findRollbackRevision(plan, after),
): readonly ConcurrentWrite[] => {
	const names = after.revisions.map(revision => ({name: revision.record.object.name, revision}));
	return [
		...findAddedRecords(plan.records, names)
			.filter(({revision}) => revision !== ownRevision)
			.map(({revision: {revision, status, description}}): ConcurrentWrite => ({
				revision,
				what:
					`Another client created ${formatOptionalRevision(revision)} during the ${plan.action} ` +
					`(${status ?? 'no status'}` +
					`${description === null ? '' : `: ${description.split('\n', 1)[0]!}`}).`,
			})),
		...findUnexpectedDeletions(plan, names).map(({revision}): ConcurrentWrite => ({
			revision,
			what: `The record of ${formatOptionalRevision(revision)} was deleted during the ${plan.action}.`,
		})),
	];
};

/**
 * A rollback only ever changes older revisions to `superseded`, so any other status change came from another client.
 * For example, a client presumed dead marks its revision `deployed` once the rollback makes its resources ready,
 * leaving two deployed revisions (verified on 4.3.1).
 */
export const findConcurrentStatusChanges = (
	before: History,
	after: History,
	operation = 'rollback',
): readonly ConcurrentWrite[] => {
	const old = new Map(before.revisions.map(({record, status}) => [record.object.name, status]));
	return after.revisions
		.filter(
			({record, status}) =>
				old.has(record.object.name) && old.get(record.object.name) !== status && status !== 'superseded',
		)
		.map(({revision, record, status}): ConcurrentWrite => ({
			revision,
			what:
				`Another client changed ${formatOptionalRevision(revision)} from ` +
				`${old.get(record.object.name) ?? 'no status'} to ${status ?? 'no status'} during the ${operation}.`,
		}));
};

/**
 * Finds pending operations that completed during the rollback, which leaves the release consistent. A successful
 * rollback supersedes only deployed revisions, so a pending revision that is now superseded was deployed in between
 * (verified on 3.22.0).
 */
export const findConcurrentlyCompletedOperations = (
	plan: Plan,
	before: History,
	after: History,
): readonly ConcurrentWrite[] => {
	if (findRollbackRevision(plan, after)?.status !== 'deployed') {
		return [];
	}

	const pending = new Set(
		before.revisions.filter(({status}) => isPending(status)).map(({record}) => record.object.name),
	);
	return after.revisions
		.filter(({record, status}) => pending.has(record.object.name) && status === 'superseded')
		.map(({revision}): ConcurrentWrite => ({
			revision,
			what:
				`The client that created ${formatOptionalRevision(revision)} was still running and has finished; ` +
				'this rollback superseded its revision.',
		}));
};

/** Finds record changes made after the action succeeded, which show that another client is active. */
export const findLateWrites = (
	baseline: readonly ObservedRecord[],
	current: readonly ObservedRecord[],
): readonly ConcurrentWrite[] => {
	const before = new Map(baseline.map(record => [record.name, record]));
	return [
		...current.flatMap((record): ConcurrentWrite[] => {
			const old = before.get(record.name);
			if (old === undefined) {
				return [
					{
						revision: record.revision,
						what: capitalizeSentence(
							`${formatOptionalRevision(record.revision)} was created (${record.status ?? 'no status'}).`,
						),
					},
				];
			}

			return old.resourceVersion === record.resourceVersion && old.uid === record.uid
				? []
				: [
						{
							revision: record.revision,
							what:
								`The record of ${formatOptionalRevision(record.revision)} was updated from ` +
								`${old.status ?? 'no status'} to ${record.status ?? 'no status'}.`,
						},
					];
		}),
		...baseline
			.filter(({name}) => current.every(record => record.name !== name))
			.map(({revision}): ConcurrentWrite => ({
				revision,
				what: `The record of ${formatOptionalRevision(revision)} was deleted.`,
			})),
	];
};

/** Changes to the records after an action: new deploys, and writes that no new deploy explains. */
export type LaterChanges = {readonly deploys: readonly ConcurrentWrite[]; readonly late: readonly ConcurrentWrite[]};

/**
 * Separates new deploys from late writes by the client that held the lock.
 *
 * A deploy adds a higher revision, supersedes or re-saves the revision it starts from, and may prune history. The old
 * client rewrites its own revision.
 */
export const classifyLaterChanges = (
	baseline: readonly ObservedRecord[],
	current: readonly ObservedRecord[],
): LaterChanges => {
	const newest = Math.max(0, ...baseline.map(({revision}) => revision ?? 0));
	const added = findAddedRecords(baseline, current).filter(({revision}) => (revision ?? 0) > newest);
	if (added.length === 0 || (newest === 0 && added.every(({revision}) => revision !== 1))) {
		return {deploys: [], late: findLateWrites(baseline, current)};
	}

	const base =
		baseline.find(({status}) => status === 'deployed') ?? baseline.find(({revision}) => revision === newest);
	const unexplained = current.filter(record => {
		const old = baseline.find(({name}) => name === record.name);
		if (old === undefined) {
			return !added.includes(record);
		}

		return record.status === 'superseded' ? isPending(old.status) : old !== base || record.status !== old.status;
	});
	return {
		deploys: added.map(({revision, status}) => ({
			revision,
			what: `A new deploy created ${formatOptionalRevision(revision)} (${status ?? 'no status'}) after this action.`,
		})),
		late: findLateWrites(
			baseline.filter(({name}) => unexplained.some(record => record.name === name)),
			unexplained,
		),
	};
};
