import {readByHelm} from './believed.ts';
import {describeText} from './description.ts';
import {millisecondsOf} from './times.ts';
import type {History, Revision} from './types.ts';
import {lastHelmWrite} from './writers.ts';

/**
 * Returns the revision that a pending upgrade has already superseded, if any.
 * An upgrade supersedes its base only after all resources, waits and hooks succeeded, just before it marks itself
 * `deployed` (verified on Helm 3 and 4). Such an upgrade is missing only its final write.
 * Timestamps have one-second resolution. A write in the same second as the upgrade's creation counts only for the
 * latest completed revision, and only if no failed rollback could have caused it.
 */
export const supersededByPending = (history: History, pending: Revision): Revision | null => {
	const created = millisecondsOf(pending.record.object.createdAt);
	if (created === null || pending.status !== 'pending-upgrade') {
		return null;
	}

	const below = readByHelm(history).filter(revision => revision !== pending);
	const base = below.findIndex(({completed}) => completed === true);
	const isBase = (index: number): boolean => index === base && history.believed.deployed === null && below.slice(0, base).every(({description}) => describeText(description).kind !== 'rollback-failed');
	return below.find((revision, index) => {
		const written = revision.status === 'superseded' ? lastHelmWrite(revision.record.object) : null;
		return written !== null && (written > created || (written === created && isBase(index)));
	}) ?? null;
};
