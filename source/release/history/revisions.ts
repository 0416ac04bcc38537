import {parseTimestamp} from '../../shared/time.ts';
import {getRevisionFromMetadata, isVisibleToHelm} from './identity.ts';
import {parseDescription} from './status.ts';
import type {History, Revision} from './types.ts';
import {getLastHelmWriteTime} from './writers.ts';

/** Returns null if the revision does not exist or Helm cannot read it. */
export const getRevisionByNumber = (history: History, revision: number | null): Revision | null =>
	revision === null
		? null
		: (history.revisions.find(
				candidate => candidate.revision === revision && isVisibleToHelm(candidate.record, history.release.name),
			) ?? null);

/** Returns the latest revision as seen by Helm, or null if Helm can read none. */
export const getLastRevision = (history: History): Revision | null =>
	getRevisionByNumber(history, history.helmView.last);

/** Returns the deployed revision as seen by Helm, or null if there is none. */
export const getDeployedRevision = (history: History): Revision | null =>
	getRevisionByNumber(history, history.helmView.deployed);

/** Returns the revisions that Helm can read, newest first. */
export const getRevisionsVisibleToHelm = (history: History): readonly Revision[] =>
	history.revisions.filter(({record}) => isVisibleToHelm(record, history.release.name));

/** Checks both the label and the body, because Helm selects by the label but prints the body's status. */
export const isMarkedDeployed = ({status, record}: Revision): boolean =>
	status === 'deployed' || record.object.labels['status'] === 'deployed';

/**
 * Returns the revision that a pending upgrade has already superseded, if any.
 * An upgrade supersedes its base only after all resources, waits and hooks succeeded, just before it marks itself
 * `deployed` (verified on Helm 3 and 4). Such an upgrade is missing only its final write.
 * Timestamps have one-second resolution. A write in the same second as the upgrade's creation counts only for the
 * latest completed revision, and only if no failed rollback or unreadable revision could have caused it.
 */
export const findRevisionSupersededByPending = (history: History, pending: Revision): Revision | null => {
	const created = parseTimestamp(pending.record.object.createdAt);
	if (created === null || pending.status !== 'pending-upgrade') {
		return null;
	}

	const olderRevisions = getRevisionsVisibleToHelm(history).filter(revision => revision !== pending);
	const baseIndex = olderRevisions.findIndex(({completed}) => completed === true);
	const isBase = (index: number): boolean =>
		index === baseIndex &&
		olderRevisions[index]!.revision === (pending.revision ?? 0) - index - 1 &&
		history.helmView.deployed === null &&
		olderRevisions
			.slice(0, baseIndex)
			.every(({description}) => parseDescription(description).kind !== 'rollback-failed');
	return (
		olderRevisions.find((revision, index) => {
			const supersededAt = revision.status === 'superseded' ? getLastHelmWriteTime(revision.record.object) : null;
			return supersededAt !== null && (supersededAt > created || (supersededAt === created && isBase(index)));
		}) ?? null
	);
};

/** A release record deleted because of `--history-max`. */
export type PrunedRecord = {readonly name: string; readonly revision: number | null; readonly status: string | null};

/**
 * Returns the records that Helm deletes so that at most `maximum` remain after it adds one. It deletes the oldest
 * regardless of status, except for the latest deployed record. `records` must be sorted oldest first.
 * A maximum of 0 or less keeps everything (Helm's `removeLeastRecent`; verified on 3.22.0 and 4.3.1).
 */
export const selectRecordsToPrune = <T>(
	records: readonly T[],
	maximum: number,
	isDeployed: (record: T) => boolean,
): readonly T[] => {
	if (maximum <= 0 || records.length < maximum) {
		return [];
	}

	const deployed = records.findLast(record => isDeployed(record));
	return records.filter(record => record !== deployed).slice(0, records.length - (maximum - 1));
};

const hasDeployedLabel = ({record}: Revision): boolean => record.object.labels['status'] === 'deployed';

/** Returns the records that Helm prunes before a rollback. It counts and deletes only records that it can decode. */
export const predictPrunedRecords = (history: History, historyMax: number): readonly PrunedRecord[] => {
	const records = getRevisionsVisibleToHelm(history).toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
	return selectRecordsToPrune(records, historyMax, hasDeployedLabel).map(({revision, status, record}) => ({
		name: record.object.name,
		revision,
		status,
	}));
};

/**
 * Reads the target from the field that Helm 4.3 stores, falling back to the description. Returns null if neither has
 * one.
 */
export const getRollbackTarget = (revision: Revision): number | null =>
	revision.record.decoded?.release?.rollbackRevision ?? parseDescription(revision.description).rollbackTo;

/** Whether a revision looks like the result of a rollback to `to`. A failed rollback does not name its target. */
export const isRollbackTo = (to: number | null, revision: Revision): boolean => {
	const text = revision.description ?? '';
	return (
		getRollbackTarget(revision) === to || (revision.status === 'failed' && /^(?:Rollback|Release) "/u.test(text))
	);
};

/**
 * Finds an undecodable record that occupies the next revision number. While it exists, every upgrade and rollback fails
 * with `release: already exists` (verified on Helm 3 and 4).
 */
export const findBlockingRecord = (history: History): Revision | null => {
	const last = getLastRevision(history);
	const next = (last?.revision ?? NaN) + 1;
	return (
		history.revisions.find(
			({record}) => record.decoded?.ok === false && getRevisionFromMetadata(record.object) === next,
		) ?? null
	);
};

/** Picks the record to remove first: the one that blocks the next revision, otherwise the highest revision. */
export const findRecordToRemove = (history: History): Revision | null =>
	findBlockingRecord(history) ??
	history.revisions
		.filter(({record}) => (record.decoded?.helm2 ?? null) === null)
		.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1))[0] ??
	null;

export const getRevisionManifest = (revision: Revision | null): string | null =>
	revision?.record.decoded?.release?.manifest ?? null;

/** Joins the chart name and version like `helm history`. Returns null if the record has neither. */
export const formatChartWithVersion = ({
	chart,
	chartVersion,
}: Pick<Revision, 'chart' | 'chartVersion'>): string | null => {
	const parts = [chart, chartVersion].filter(part => part !== null);
	return parts.length === 0 ? null : parts.join('-');
};
