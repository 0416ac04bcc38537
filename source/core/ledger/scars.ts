import type {Draft} from './draft.ts';
import {isPending} from './status.ts';

/**
 * For an abandoned pending revision, returns the next non-pending revision that Helm can read; otherwise null.
 * `summaries` must be sorted newest first.
 * A rollback leaves an earlier `pending-*` record unchanged (verified on Helm 3.22.0 and 4.3.1). That record no longer
 * locks the release, because Helm only checks the latest one.
 */
export const releasedBy = (drafts: readonly Draft[], index: number): number | null => {
	const draft = drafts[index];
	return draft === undefined || !isPending(draft.status)
		? null
		: drafts.slice(0, index).findLast(({read, status, revision}) => read && !isPending(status) && revision !== draft.revision)?.revision ?? null;
};
