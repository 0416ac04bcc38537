import {
	capitalize,
	formatBytes,
	formatRecordLabel,
	formatRevisionList,
	getRevisionNumbers,
	joinWithAnd,
} from '../../shared/format.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {isHelm2Record} from '../record/storage-object.ts';
import {createAnomaly, formatAnomalySubject, type RecordSummary} from './draft.ts';
import {
	findDuplicateRevisions,
	findImpossibleTransitions,
	findLabelMismatches,
	findMisplacedRecords,
	findMissingDeployedRevision,
	findMultipleDeployedRevisions,
	findUnfinishedUninstalls,
} from './status-anomalies.ts';
import {isReleaseStatus} from './status.ts';
import {type Anomaly, type ReleaseRecord} from './types.ts';
import {getLastHelmWriteTime} from './writers.ts';

/** Creation timestamps have one-second resolution, and the API servers of a cluster can differ slightly. */
const creationTimeToleranceMs = 1000;

const maxClientClockSkewMs = 600_000;

const getLastDeployedTime = ({record}: RecordSummary): number | null =>
	parseTimestamp(record.decoded?.release?.lastDeployed ?? null);

/**
 * Finds records that were restored or copied, based on their timestamps.
 * Revisions are numbered in creation order, so a record created after a higher revision came from a backup. So did a
 * record whose `last_deployed` is long before both its own creation and an older revision's `last_deployed`. Both
 * conditions are required, because client clock skew can cause one of them.
 */
const findRestoredRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const withCreationTime = summaries.filter(({created, revision}) => created !== null && revision !== null);
	const restored = new Set<RecordSummary>();
	let earliestNewerCreation = Infinity;
	for (const summary of withCreationTime) {
		if (summary.created! > earliestNewerCreation + creationTimeToleranceMs) {
			restored.add(summary);
		}

		earliestNewerCreation = Math.min(earliestNewerCreation, summary.created!);
	}

	let latestOlderDeployment = -Infinity;
	for (const summary of withCreationTime.toReversed()) {
		const time = getLastDeployedTime(summary);
		if (time === null) {
			continue;
		}

		if (time < latestOlderDeployment - maxClientClockSkewMs && time < summary.created! - maxClientClockSkewMs) {
			restored.add(summary);
		}

		latestOlderDeployment = Math.max(latestOlderDeployment, time);
	}

	const revisions = getRevisionNumbers(withCreationTime.filter(summary => restored.has(summary)));
	const message =
		`${capitalize(formatRevisionList(revisions))} ${revisions.length === 1 ? 'was' : 'were'} ` +
		'restored or copied: the creation order does not match the deployment order. ' +
		'Ages are measured from the restore.';
	return revisions.length === 0 ? [] : [{code: 'restored-copy', revisions, message}];
};

const isUndecodable = ({record}: RecordSummary): boolean =>
	record.decoded !== null && !record.decoded.ok && !isHelm2Record(record.object);

/**
 * Helm silently skips records it cannot decode. If the latest record is one of them, the next upgrade or rollback
 * reuses its number and fails with `release: already exists` (verified on Helm 3 and 4). `summaries` must be sorted
 * newest first.
 */
const findUndecodableRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const nonTillerRecords = summaries.filter(({record}) => !isHelm2Record(record.object));
	const newest = nonTillerRecords[0];
	return nonTillerRecords.filter(isUndecodable).map(summary => {
		const errorMessage = summary.record.decoded?.decodeError?.message ?? 'it cannot be decoded.';
		const subject = formatAnomalySubject(summary);
		const [code, message] =
			summary === newest
				? ([
						'newest-undecodable',
						`${subject} (the latest) cannot be read: ${errorMessage} Helm skips it and treats an older revision as the latest.`,
					] as const)
				: (['undecodable', `${subject} cannot be read: ${errorMessage} Helm skips it.`] as const);
		return {...createAnomaly(code, [summary], message), detail: errorMessage};
	});
};

/** A record without `info` decodes, but makes `helm list` panic for the whole namespace (verified on Helm 3 and 4). */
const findRecordsWithoutInfo = (summaries: readonly RecordSummary[]): readonly Anomaly[] =>
	summaries
		.filter(({record}) => record.decoded?.release !== null && record.decoded?.release.hasInfo === false)
		.map(summary => ({
			code: 'no-info' as const,
			revisions: getRevisionNumbers([summary]),
			message: `${formatAnomalySubject(summary)} has no info field, which crashes helm list for the whole namespace.`,
		}));

/** `helm list` never shows a release with an unrecognized status (`pkg/action/list.go` in Helm 3 and 4). */
const findUnknownStatuses = (summaries: readonly RecordSummary[]): readonly Anomaly[] =>
	summaries
		.filter(
			({record, status}) =>
				!isHelm2Record(record.object) && status !== null && (!isReleaseStatus(status) || status === 'unknown'),
		)
		.map(summary => ({
			code: 'unknown-status' as const,
			revisions: getRevisionNumbers([summary]),
			message:
				`${formatAnomalySubject(summary)} has the unrecognized status ${JSON.stringify(summary.status)}, ` +
				'so helm list does not show it.',
		}));

/**
 * Checks whether Helm's history pruning explains a gap directly after the oldest record.
 * Pruning deletes the oldest records but never the latest deployed one (`removeLeastRecent` in Helm 3 and 4), so later
 * failures are pruned while it remains. The next success supersedes it, and the operation after that prunes it.
 */
const isGapCausedByPruning = (
	newer: readonly RecordSummary[],
	oldest: RecordSummary,
	completed: ReadonlyMap<RecordSummary, boolean | null>,
): boolean => {
	const [newest, ...between] = newer;
	if (newest === undefined || between.some(summary => completed.get(summary) === true)) {
		return false;
	}

	if (oldest.status === 'deployed') {
		return true;
	}

	const supersededAt = getLastHelmWriteTime(oldest.record.object);
	return (
		oldest.status === 'superseded' &&
		newest.status === 'deployed' &&
		supersededAt !== null &&
		newest.created !== null &&
		supersededAt >= newest.created &&
		between.length > 0
	);
};

/**
 * Finds revisions missing between existing records. Revisions before the oldest record are ignored, since Helm keeps
 * only ten by default. Undecodable records count as present. `summaries` must be sorted newest first.
 */
const findRevisionGaps = (
	summaries: readonly RecordSummary[],
	completed: ReadonlyMap<RecordSummary, boolean | null>,
): readonly Anomaly[] => {
	const numbered = summaries.filter(({revision}) => revision !== null);
	const missing: number[] = [];
	for (const [index, summary] of numbered.entries()) {
		const previous = numbered[index + 1];
		if (previous === undefined || summary.revision! - previous.revision! < 2) {
			continue;
		}

		const isOldest = previous.revision === numbered.at(-1)!.revision;
		if (isOldest && isGapCausedByPruning(numbered.slice(0, index + 1), previous, completed)) {
			continue;
		}

		// Cap the list so that a huge revision number cannot exhaust memory.
		const count = Math.min(summary.revision! - previous.revision! - 1, 1000);
		missing.push(...Array.from({length: count}, (_, offset) => previous.revision! + 1 + offset));
	}

	const message =
		`${capitalize(formatRevisionList(missing))} ${missing.length === 1 ? 'is' : 'are'} missing ` +
		`between revisions ${getRevisionNumbers(numbered).at(-1)} and ` +
		`${getRevisionNumbers(numbered)[0]} (deleted manually or lost). ` +
		'Helm cannot roll back to a missing revision; nothing else is affected.';
	return missing.length === 0 ? [] : [{code: 'gap', revisions: missing.toSorted((a, b) => b - a), message}];
};

/** The API server's limit on the data in one Secret or ConfigMap. It applies to the encoded payload. */
export const maxRecordBytes = 1_048_576;

const sizeWarningRatios = [0.9, 0.7];

const getPayloadSize = ({record}: RecordSummary): number => record.decoded?.sizes.payload ?? 0;

/** Lists the three largest parts of a record's JSON, largest first. Example: `chart files 812.0 KiB (78%)`. */
export const describeLargestParts = ({decoded}: ReleaseRecord): readonly string[] => {
	const {parts = {}} = decoded?.sizes ?? {};
	const total = Object.values(parts).reduce((sum, bytes) => sum + bytes, 0);
	return Object.entries(parts)
		.filter(([, bytes]) => bytes > 0)
		.toSorted(([, a], [, b]) => b - a)
		.slice(0, 3)
		.map(([part, bytes]) => `${part} ${formatBytes(bytes)} (${Math.round((100 * bytes) / total)}%)`);
};

/**
 * Warns at 70% of the size limit, and more strongly at 90%.
 * Above the limit, an upgrade fails with `Too long: may not be more than 1048576 bytes` before its record is created
 * (verified on Helm 3 and 4). Pruning does not help, because the limit is per record.
 */
const findRecordsNearSizeLimit = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const found = summaries.filter(
		summary =>
			summary.record.object.driver !== 'sql' && getPayloadSize(summary) >= sizeWarningRatios[1]! * maxRecordBytes,
	);
	const [largest] = found.toSorted((a, b) => getPayloadSize(b) - getPayloadSize(a));
	if (largest === undefined) {
		return [];
	}

	const percentUsed = Math.floor((100 * getPayloadSize(largest)) / maxRecordBytes);
	const parts = joinWithAnd(describeLargestParts(largest.record));
	const message =
		`${capitalize(formatRevisionList(getRevisionNumbers(found)))} ${found.length === 1 ? 'is' : 'are'} ` +
		`near the record size limit of ${maxRecordBytes} bytes: ` +
		`${formatRecordLabel(largest.revision, largest.record.object.name)} uses ` +
		`${percentUsed}%${percentUsed >= 100 * sizeWarningRatios[0]! ? ', and the next one may not fit' : ''}.` +
		(parts === '' ? '' : ` Largest parts, uncompressed: ${parts}.`);
	return [createAnomaly('size-near-limit', found, message)];
};

/** Returns the anomalies in a release history, most serious first. `summaries` must be sorted newest first. */
export const findAnomalies = (
	summaries: readonly RecordSummary[],
	completed: ReadonlyMap<RecordSummary, boolean | null>,
): readonly Anomaly[] => [
	...findMisplacedRecords(summaries),
	...findUndecodableRecords(summaries),
	...findRecordsWithoutInfo(summaries),
	...findUnknownStatuses(summaries),
	...findMultipleDeployedRevisions(summaries),
	...findMissingDeployedRevision(summaries),
	...findLabelMismatches(summaries),
	...findDuplicateRevisions(summaries),
	...findImpossibleTransitions(summaries, completed),
	...findUnfinishedUninstalls(summaries),
	...findRestoredRecords(summaries),
	...findRevisionGaps(summaries, completed),
	...findRecordsNearSizeLimit(summaries),
];
