import {findAnomalies} from './anomalies/find-anomalies.ts';
import {getCompletionStates, summarizeRecord, sortRecordsNewestFirst, type RecordSummary} from './draft.ts';
import {findUnlockingRevision} from './scars.ts';
import {findMaxOrNull, parseTimestamp, formatApiTimestamp} from './times.ts';
import {getOperationDurationSeconds} from './took.ts';
import type {History, ReleaseRecord, ReleaseReference, Revision} from './types.ts';

/** Prefers the server's creation time. `last_deployed` comes from the client's clock and is only a fallback. */
const getRecordCreationTime = ({created, record}: RecordSummary): string | null => formatApiTimestamp(created ?? parseTimestamp(record.decoded?.release?.lastDeployed ?? null));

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
		scar: unlockingRevision === null ? null : {releasedBy: unlockingRevision},
		fault: decoded?.fault ?? null,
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
	const summaries = sortRecordsNewestFirst(records.map(record => summarizeRecord(record, reference.name)));
	const completed = getCompletionStates(summaries);
	const visibleToHelm = summaries.filter(summary => summary.read);
	return {
		release: {...reference, revision: summaries[0]?.revision ?? null},
		revisions: summaries.map((_, index) => buildRevision(summaries, index, completed[index] ?? null)),
		believed: {
			last: findMaxOrNull(visibleToHelm.map(({revision}) => revision)),
			deployed: findMaxOrNull(visibleToHelm.filter(({labelStatus}) => labelStatus === 'deployed').map(({revision}) => revision)),
		},
		anomalies: findAnomalies(summaries, new Map(summaries.map((summary, index) => [summary, completed[index] ?? null]))),
		complete: records.every(({decoded}) => decoded !== null),
	};
};
