import {overwriteReminder} from '../../audit/entries.ts';
import {isRollbackTo} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {capitalize} from '../../shared/format.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import type {PinnedRecord, Plan} from '../plan/types.ts';

/** A change to the release records made by another client. */
export type ConcurrentWrite = {
	/** Null if the record has no revision number. */
	readonly revision: number | null;
	readonly what: string;
	/** The action replaced this revision without having previewed it. */
	readonly isOverwritten?: true;
};

/** The metadata of a release record, read without its body. */
export type ObservedRecord = PinnedRecord & {
	/** The value of the `status` label. */
	readonly status: string | null;
};

const listRecordsNotIn = <T extends {readonly name: string}>(
	pinned: readonly PinnedRecord[],
	current: readonly T[],
): readonly T[] => {
	const known = new Set(pinned.map(({name}) => name));
	return current.filter(({name}) => !known.has(name));
};

/** Excludes the records that the plan expects Helm to prune under the history limit. */
const findUnexpectedDeletions = (
	{action, records, prunes}: Plan,
	current: ReadonlyArray<{readonly name: string}>,
): readonly PinnedRecord[] => {
	const existing = new Set(current.map(({name}) => name));
	const pruned = new Set(prunes.map(({name}) => name));
	return records.filter(({name}) => action !== 'uninstall' && !existing.has(name) && !pruned.has(name));
};

export const formatOptionalRevision = (revision: number | null): string =>
	revision === null ? 'an unnumbered revision' : `revision ${revision}`;

const describeDeletion = ({revision}: PinnedRecord, when: string): ConcurrentWrite => ({
	revision,
	what: `The record of ${formatOptionalRevision(revision)} was deleted${when}.`,
});

/** The statuses that Helm gives to existing revisions during an action. */
const isOwnStatus = (action: string, status: string | null): boolean =>
	status === 'superseded' || (action === 'uninstall' && (status === 'uninstalling' || status === 'uninstalled'));

/**
 * Detects concurrent writes from record labels, right after Helm's first write. Helm increments the last revision it
 * reads, so an extra revision means that another client wrote between our last check and Helm's read.
 */
export const findWritesBeforeHelm = (plan: Plan, current: readonly ObservedRecord[]): readonly ConcurrentWrite[] => {
	const {action, records, from} = plan;
	const added = listRecordsNotIn(records, current).toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
	const own =
		added.findLast(({status}) => status === `pending-${action}`) ??
		added.find(({revision}) => revision === (from ?? 0) + 1);
	// An uninstall deletes the records, so an update cannot be detected afterward.
	const updated = current.filter(
		({name, resourceVersion, status}) =>
			!isOwnStatus(action, status) &&
			records.some(old => old.name === name && old.resourceVersion !== resourceVersion),
	);
	const others = action === 'uninstall' ? [...updated, ...added] : added.filter(record => record !== own);
	return [
		...others.map(record => ({
			revision: record.revision,
			what:
				`Another client ${added.includes(record) ? 'created' : 'updated'} ${formatOptionalRevision(record.revision)} ` +
				`(${record.status ?? 'no status'}) between the preview and Helm's first write.`,
		})),
		...findUnexpectedDeletions(plan, current).map(record => describeDeletion(record, ' after the preview')),
	];
};

export const listNewRevisions = ({records}: Plan, {revisions}: History): readonly Revision[] =>
	revisions.filter(({record}) => records.every(({name}) => name !== record.object.name));

/** Finds the first new revision that matches the planned rollback. */
export const findRollbackRevision = (plan: Plan, after: History): Revision | null =>
	listNewRevisions(plan, after).findLast(revision => isRollbackTo(plan.to, revision)) ?? null;

const describeOtherRevision = (
	{action, cluster, release}: Plan,
	other: Revision,
	own: Revision | null,
): ConcurrentWrite => {
	const {revision, status, description} = other;
	const what =
		`Another client created ${formatOptionalRevision(revision)} during the ${action} ` +
		`(${status ?? 'no status'}${description === null ? '' : `: ${description.split('\n', 1)[0]!}`}).`;
	if (own?.completed !== true || other.completed !== true) {
		return {revision, what};
	}

	const diff = quoteTriageCommand({release}, `diff ${cluster.namespace}/${release.name} ${revision} ${own.revision}`);
	return (revision ?? 0) < (own.revision ?? 0)
		? {
				revision,
				isOverwritten: true,
				what: `${what} This ${action} created revision ${own.revision} and overwrote revision ${revision}. ${overwriteReminder} ${diff}.`,
			}
		: {
				revision,
				what: `${what} It overwrote revision ${own.revision}, which this ${action} created. ${overwriteReminder} ${diff}.`,
			};
};

/** After Helm exits, uses the decoded records to find revisions that another client created or deleted. */
export const findWritesDuringHelm = (plan: Plan, after: History, own: Revision | null): readonly ConcurrentWrite[] => [
	...listNewRevisions(plan, after)
		.filter(revision => revision !== own)
		.map(revision => describeOtherRevision(plan, revision, own)),
	...findUnexpectedDeletions(
		plan,
		after.revisions.map(({record}) => record.object),
	).map(record => describeDeletion(record, ` during the ${plan.action}`)),
];

/**
 * Finds status changes that the action cannot have made.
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
				old.has(record.object.name) &&
				old.get(record.object.name) !== status &&
				!isOwnStatus(operation, status),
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
	if (plan.action !== 'rollback' || findRollbackRevision(plan, after)?.status !== 'deployed') {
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
		...current.flatMap(({name, revision, status, uid, resourceVersion}) => {
			const old = before.get(name);
			const what =
				old === undefined
					? `${capitalize(formatOptionalRevision(revision))} was created (${status ?? 'no status'}).`
					: `The record of ${formatOptionalRevision(revision)} was updated from ${old.status ?? 'no status'} to ${status ?? 'no status'}.`;
			return old?.resourceVersion === resourceVersion && old.uid === uid ? [] : [{revision, what}];
		}),
		...listRecordsNotIn(current, baseline).map(record => describeDeletion(record, '')),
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
	const added = listRecordsNotIn(baseline, current).filter(({revision}) => (revision ?? 0) > newest);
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
