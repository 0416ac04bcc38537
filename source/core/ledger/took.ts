import type {RecordSummary} from './draft.ts';
import {parseTimestamp} from './times.ts';
import {getLastHelmWriteTime} from './writers.ts';

/**
 * `helm test` updates the record after the revision has finished. Hook runs that predate the record are ignored,
 * because a rollback copies them from its target.
 */
const wasTested = ({record, created}: RecordSummary): boolean => (record.decoded?.release?.hooks ?? []).some(({events, lastRun}) => {
	const started = parseTimestamp(lastRun.startedAt);
	return events.some(event => event === 'test' || event === 'test-success') && started !== null && (created === null || started >= created);
});

const roundToSeconds = (milliseconds: number): number => Math.round(milliseconds / 1000);

/** Returns the time of the record's last write, unless a test, an unlock or a later operation made that write. */
const getOperationEndTime = (summary: RecordSummary, nextCreatedAt: number | null): number | null => {
	const end = getLastHelmWriteTime(summary.record.object);
	return end === null || summary.parsed.kind === 'unlocked-by-flux' || wasTested(summary) || (nextCreatedAt !== null && end > nextCreatedAt) ? null : end;
};

/**
 * A superseded record's last write was made by its successor. However, a successful operation supersedes the previous
 * record just before it finishes, so the end time can be read from that older record.
 */
const inferEndTimeFromPredecessor = (summaries: readonly RecordSummary[], index: number, created: number, nextCreatedAt: number | null): number | null => {
	for (const older of summaries.slice(index + 1)) {
		const supersededAt = older.status === 'superseded' ? getLastHelmWriteTime(older.record.object) : null;
		if (supersededAt !== null && supersededAt >= created && (nextCreatedAt === null || supersededAt <= nextCreatedAt)) {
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
export const getOperationDurationSeconds = (summaries: readonly RecordSummary[], index: number): number | null => {
	const summary = summaries[index];
	if (summary === undefined || summary.created === null) {
		return null;
	}

	const nextCreatedAt = summaries[index - 1]?.created ?? null;
	const {status, created} = summary;
	const end = status === 'superseded'
		? inferEndTimeFromPredecessor(summaries, index, created, nextCreatedAt)
		: (status === 'deployed' || status === 'failed' ? getOperationEndTime(summary, nextCreatedAt) : null);
	return end === null || end < created ? null : roundToSeconds(end - created);
};
