import {getLastRevision, getRevisionsVisibleToHelm} from '../ledger/believed.ts';
import {parseDescription} from '../ledger/description.ts';
import type {History, Revision} from '../ledger/types.ts';
import type {Release} from '../record/types.ts';
import {getRollbackTarget} from './rollback-target.ts';

export type DecodedRevision = {readonly revision: Revision; readonly release: Release};

/** The latest revision and the revision it replaced. */
export type RevisionPair = {readonly before: DecodedRevision; readonly after: DecodedRevision};

/** Pairs a revision with its decoded release. Returns null if the record body was not read. */
export const toDecodedRevision = (revision: Revision | null | undefined): DecodedRevision | null => {
	const release = revision?.record.decoded?.release ?? null;
	return revision === null || revision === undefined || release === null ? null : {revision, release};
};

/** Whether a rollback created the revision. A rollback restores older values and resources on purpose. */
export const isRollback = (revision: Revision): boolean => getRollbackTarget(revision) !== null || parseDescription(revision.description).kind === 'rollback-failed';

/** Finds the most recent successful, decoded revision before the latest one that matches `predicate`. */
const findLastSuccessful = (history: History, predicate: (decoded: DecodedRevision) => boolean = () => true): DecodedRevision | null => getRevisionsVisibleToHelm(history).slice(1)
	.filter(({completed}) => completed === true)
	.map(revision => toDecodedRevision(revision))
	.find(decoded => decoded !== null && predicate(decoded)) ?? null;

/**
 * Pairs the latest revision with the last successful one before it that matches `predicate`. Failed revisions in
 * between are not a useful baseline and are skipped.
 *
 * Returns null if the latest revision is pending, uninstalled or a rollback, or if a record body is missing.
 */
export const findLastUpgrade = (history: History, predicate: (decoded: DecodedRevision, after: DecodedRevision) => boolean = () => true): RevisionPair | null => {
	const last = getLastRevision(history);
	const after = last?.status === 'deployed' || last?.status === 'failed' ? toDecodedRevision(last) : null;
	if (after === null || isRollback(after.revision)) {
		return null;
	}

	const before = findLastSuccessful(history, decoded => predicate(decoded, after));
	return before === null ? null : {before, after};
};
