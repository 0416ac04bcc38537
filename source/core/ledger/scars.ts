import type {RecordSummary} from './draft.ts';
import {isPending} from './status.ts';

/**
 * For an abandoned pending revision, returns the next non-pending revision that Helm can read; otherwise null.
 * `summaries` must be sorted newest first.
 * A rollback leaves an earlier `pending-*` record unchanged (verified on Helm 3.22.0 and 4.3.1). That record no longer
 * locks the release, because Helm only checks the latest one.
 */
export const findUnlockingRevision = (summaries: readonly RecordSummary[], index: number): number | null => {
	const summary = summaries[index];
	return summary === undefined || !isPending(summary.status)
		? null
		: summaries.slice(0, index).findLast(({read, status, revision}) => read && !isPending(status) && revision !== summary.revision)?.revision ?? null;
};
