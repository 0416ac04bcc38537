import {findMaxOrNull, formatApiTimestamp, parseTimestamp} from '../../shared/time.ts';
import {findAnomalies} from './anomalies.ts';
import {compareRecordsNewestFirst, getCompletionStates, summarizeRecord, type RecordSummary} from './draft.ts';
import {findSeparateTargetNamespace} from './identity.ts';
import {isPending} from './status.ts';
import type {History, ReleaseRecord, ReleaseReference, Revision} from './types.ts';
import {getLastHelmWriteTime} from './writers.ts';

/**
 * For an abandoned pending revision, returns the next non-pending revision that Helm can read; otherwise null.
 * `summaries` must be sorted newest first.
 * A rollback leaves an earlier `pending-*` record unchanged (verified on Helm 3.22.0 and 4.3.1). That record no longer
 * locks the release, because Helm only checks the latest one.
 */
const findUnlockingRevision = (summaries: readonly RecordSummary[], index: number): number | null => {
	const summary = summaries[index];
	return summary === undefined || !isPending(summary.status)
		? null
		: (summaries
				.slice(0, index)
				.findLast(({read, status, revision}) => read && !isPending(status) && revision !== summary.revision)
				?.revision ?? null);
};

/**
 * `helm test` updates the record after the revision has finished. Hook runs that predate the record are ignored,
 * because a rollback copies them from its target.
 */
const wasTested = ({record, created}: RecordSummary): boolean =>
	(record.decoded?.release?.hooks ?? []).some(({events, lastRun}) => {
		const started = parseTimestamp(lastRun.startedAt);
		return (
			events.some(event => event === 'test' || event === 'test-success') &&
			started !== null &&
			(created === null || started >= created)
		);
	});

const roundToSeconds = (milliseconds: number): number => Math.round(milliseconds / 1000);

/** Returns the time of the record's last write, unless a test, an unlock or a later operation made that write. */
const getOperationEndTime = (summary: RecordSummary, nextCreatedAt: number | null): number | null => {
	const end = getLastHelmWriteTime(summary.record.object);
	return end === null ||
		summary.parsed.kind === 'unlocked-by-flux' ||
		wasTested(summary) ||
		(nextCreatedAt !== null && end > nextCreatedAt)
		? null
		: end;
};

/**
 * A superseded record's last write was made by its successor. However, a successful operation supersedes the previous
 * record just before it finishes, so the end time can be read from that older record.
 */
const inferEndTimeFromPredecessor = (
	summaries: readonly RecordSummary[],
	index: number,
	created: number,
	nextCreatedAt: number | null,
): number | null => {
	for (const older of summaries.slice(index + 1)) {
		const supersededAt = older.status === 'superseded' ? getLastHelmWriteTime(older.record.object) : null;
		if (
			supersededAt !== null &&
			supersededAt >= created &&
			(nextCreatedAt === null || supersededAt <= nextCreatedAt)
		) {
			return supersededAt;
		}
	}

	return null;
};

/**
 * Measures from the record's creation to the operation's last write, using server timestamps. `summaries` must be
 * sorted newest first.
 * Returns null for a pending revision, an uninstalled one (its record was rewritten), and a superseded one that did not
 * supersede another, such as a first install.
 */
const getOperationDurationSeconds = (summaries: readonly RecordSummary[], index: number): number | null => {
	const summary = summaries[index];
	if (summary === undefined || summary.created === null) {
		return null;
	}

	const nextCreatedAt = summaries[index - 1]?.created ?? null;
	const {status, created} = summary;
	const end =
		status === 'superseded'
			? inferEndTimeFromPredecessor(summaries, index, created, nextCreatedAt)
			: status === 'deployed' || status === 'failed'
				? getOperationEndTime(summary, nextCreatedAt)
				: null;
	return end === null || end < created ? null : roundToSeconds(end - created);
};

/** Prefers the server's creation time. `last_deployed` comes from the client's clock and is only a fallback. */
const getRecordCreationTime = ({created, record}: RecordSummary): string | null =>
	formatApiTimestamp(created ?? parseTimestamp(record.decoded?.release?.lastDeployed ?? null));

const buildRevision = (summaries: readonly RecordSummary[], index: number, completed: boolean | null): Revision => {
	const summary = summaries[index]!;
	const {decoded} = summary.record;
	const release = decoded?.release ?? null;
	const unlockingRevision = findUnlockingRevision(summaries, index);
	return {
		revision: summary.revision,
		status: summary.status,
		statusSource: summary.statusSource,
		description: summary.description,
		chart: release?.chart.name ?? null,
		chartVersion: release?.chart.version ?? null,
		appVersion: release?.chart.appVersion ?? null,
		applyMethod: release?.applyMethod ?? null,
		created: getRecordCreationTime(summary),
		took: getOperationDurationSeconds(summaries, index),
		writer: summary.writer,
		completed,
		abandoned: unlockingRevision === null ? null : {releasedBy: unlockingRevision},
		decodeError: decoded?.decodeError ?? null,
		mismatches: decoded?.mismatches ?? [],
		record: summary.record,
	};
};

/**
 * Builds a release history, newest first, together with Helm's view of it.
 * For Helm, the last revision is the highest body version among correctly labeled, decodable records, and the deployed
 * revision is the highest of those labeled deployed (`pkg/storage/storage.go`). Records that Helm skips are included
 * with their errors. If bodies are not loaded, labels are used and `complete` is false. Never throws.
 */
export const buildHistory = (reference: ReleaseReference, records: readonly ReleaseRecord[]): History => {
	const summaries = records
		.map(record => summarizeRecord(record, reference.name))
		.toSorted(compareRecordsNewestFirst);
	const completed = getCompletionStates(summaries);
	const visibleToHelm = summaries.filter(summary => summary.read);
	const targetNamespace = summaries.map(({record}) => findSeparateTargetNamespace(record)).find(Boolean);
	return {
		release: {
			...reference,
			...(targetNamespace !== undefined && {targetNamespace}),
			revision: summaries[0]?.revision ?? null,
		},
		revisions: summaries.map((_, index) => buildRevision(summaries, index, completed[index] ?? null)),
		helmView: {
			last: findMaxOrNull(visibleToHelm.map(({revision}) => revision)),
			deployed: findMaxOrNull(
				visibleToHelm.filter(({labelStatus}) => labelStatus === 'deployed').map(({revision}) => revision),
			),
		},
		anomalies: findAnomalies(
			summaries,
			new Map(summaries.map((summary, index) => [summary, completed[index] ?? null])),
		),
		complete: records.every(({decoded}) => decoded !== null),
	};
};
