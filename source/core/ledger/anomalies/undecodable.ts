import {isHelm2Record} from '../../record/helm2.ts';
import type {RecordSummary} from '../draft.ts';
import {isReleaseStatus} from '../status.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, getRevisionNumbers, formatRecordLabel} from '../words.ts';

const formatAnomalySubject = ({record, revision}: RecordSummary): string => capitalize(formatRecordLabel(revision, record.object.name));

const isUndecodable = ({record}: RecordSummary): boolean => record.decoded !== null && !record.decoded.ok && !isHelm2Record(record.object);

/**
 * Helm silently skips records it cannot decode. If the latest record is one of them, the next upgrade or rollback
 * reuses its number and fails with `release: already exists` (verified on Helm 3 and 4). `summaries` must be sorted
 * newest first.
 */
export const findUndecodableRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const nonTillerRecords = summaries.filter(({record}) => !isHelm2Record(record.object));
	const newest = nonTillerRecords[0];
	return nonTillerRecords.filter(isUndecodable).map(summary => {
		const errorMessage = summary.record.decoded?.fault?.message ?? 'it cannot be decoded.';
		return summary === newest
			? {code: 'newest-undecodable' as const, revisions: getRevisionNumbers([summary]), message: `${formatAnomalySubject(summary)} (the latest) cannot be read: ${errorMessage} Helm skips it and treats an older revision as the latest.`}
			: {code: 'undecodable' as const, revisions: getRevisionNumbers([summary]), message: `${formatAnomalySubject(summary)} cannot be read: ${errorMessage} Helm skips it.`};
	});
};

/** A record without `info` decodes, but makes `helm list` panic for the whole namespace (verified on Helm 3 and 4). */
export const findRecordsWithoutInfo = (summaries: readonly RecordSummary[]): readonly Anomaly[] => summaries
	.filter(({record}) => record.decoded?.release !== null && record.decoded?.release.hasInfo === false)
	.map(summary => ({code: 'no-info' as const, revisions: getRevisionNumbers([summary]), message: `${formatAnomalySubject(summary)} has no info field, which crashes helm list for the whole namespace.`}));

/** `helm list` never shows a release with an unrecognized status (`pkg/action/list.go` in Helm 3 and 4). */
export const findUnknownStatuses = (summaries: readonly RecordSummary[]): readonly Anomaly[] => summaries
	.filter(({record, status}) => !isHelm2Record(record.object) && status !== null && (!isReleaseStatus(status) || status === 'unknown'))
	.map(summary => ({code: 'unknown-status' as const, revisions: getRevisionNumbers([summary]), message: `${formatAnomalySubject(summary)} has the unrecognized status ${JSON.stringify(summary.status)}, so helm list does not show it.`}));
