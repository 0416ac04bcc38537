import {getLastRevision} from '../ledger/believed.ts';
import {getRevisionFromMetadata} from '../ledger/identity.ts';
import type {History, Revision} from '../ledger/types.ts';

/**
 * Finds an undecodable record that occupies the next revision number. While it exists, every upgrade and rollback fails
 * with `release: already exists` (verified on Helm 3 and 4).
 */
export const findBlockingRecord = (history: History): Revision | null => {
	const last = getLastRevision(history);
	const next = (last?.revision ?? NaN) + 1;
	return history.revisions.find(({record}) => record.decoded?.ok === false && getRevisionFromMetadata(record.object) === next) ?? null;
};

/** Picks the record to remove first: the one that blocks the next revision, otherwise the highest revision. */
export const findRecordToRemove = (history: History): Revision | null => findBlockingRecord(history) ?? history.revisions
	.filter(({record}) => (record.decoded?.helm2 ?? null) === null)
	.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1))[0] ?? null;
