import {getRevisionsVisibleToHelm} from './believed.ts';
import {parseDescription} from './description.ts';
import {parseTimestamp} from './times.ts';
import type {History, Revision} from './types.ts';
import {getLastHelmWriteTime} from './writers.ts';

/**
 * Returns the revision that a pending upgrade has already superseded, if any.
 * An upgrade supersedes its base only after all resources, waits and hooks succeeded, just before it marks itself
 * `deployed` (verified on Helm 3 and 4). Such an upgrade is missing only its final write.
 * Timestamps have one-second resolution. A write in the same second as the upgrade's creation counts only for the
 * latest completed revision, and only if no failed rollback could have caused it.
 */
export const findRevisionSupersededByPending = (history: History, pending: Revision): Revision | null => {
	const created = parseTimestamp(pending.record.object.createdAt);
	if (created === null || pending.status !== 'pending-upgrade') {
		return null;
	}

	const olderRevisions = getRevisionsVisibleToHelm(history).filter(revision => revision !== pending);
	const baseIndex = olderRevisions.findIndex(({completed}) => completed === true);
	const isBase = (index: number): boolean => index === baseIndex && history.believed.deployed === null && olderRevisions.slice(0, baseIndex).every(({description}) => parseDescription(description).kind !== 'rollback-failed');
	return olderRevisions.find((revision, index) => {
		const supersededAt = revision.status === 'superseded' ? getLastHelmWriteTime(revision.record.object) : null;
		return supersededAt !== null && (supersededAt > created || (supersededAt === created && isBase(index)));
	}) ?? null;
};
