import {lastRevision, readByHelm} from '../ledger/believed.ts';
import {describeText} from '../ledger/description.ts';
import type {History, Revision} from '../ledger/types.ts';
import type {Release} from '../record/types.ts';
import {rollbackTarget} from './rollback-target.ts';

export type Read = {readonly revision: Revision; readonly release: Release};

/** The latest revision and the revision it replaced. */
export type Step = {readonly before: Read; readonly after: Read};

/** Pairs a revision with its decoded release. Returns null if the record body was not read. */
export const readOf = (revision: Revision | null | undefined): Read | null => {
	const release = revision?.record.decoded?.release ?? null;
	return revision === null || revision === undefined || release === null ? null : {revision, release};
};

/** Whether a rollback created the revision. A rollback restores older values and resources on purpose. */
export const isRollback = (revision: Revision): boolean => rollbackTarget(revision) !== null || describeText(revision.description).kind === 'rollback-failed';

/** Finds the most recent successful, decoded revision before the latest one that matches `predicate`. */
const newestCompleted = (history: History, fits: (read: Read) => boolean = () => true): Read | null => readByHelm(history).slice(1)
	.filter(({completed}) => completed === true)
	.map(revision => readOf(revision))
	.find(read => read !== null && fits(read)) ?? null;

/**
 * Pairs the latest revision with the last successful one before it that matches `predicate`. Failed revisions in
 * between are not a useful baseline and are skipped.
 *
 * Returns null if the latest revision is pending, uninstalled or a rollback, or if a record body is missing.
 */
export const lastUpgrade = (history: History, fits: (read: Read, after: Read) => boolean = () => true): Step | null => {
	const last = lastRevision(history);
	const after = last?.status === 'deployed' || last?.status === 'failed' ? readOf(last) : null;
	if (after === null || isRollback(after.revision)) {
		return null;
	}

	const before = newestCompleted(history, read => fits(read, after));
	return before === null ? null : {before, after};
};
