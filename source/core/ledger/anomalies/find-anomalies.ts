import type {RecordSummary} from '../draft.ts';
import type {Anomaly} from '../types.ts';
import {findRestoredRecords} from './copies.ts';
import {findDuplicateRevisions, findMissingDeployedRevision, findMultipleDeployedRevisions, findUnfinishedUninstalls} from './deployed.ts';
import {findRevisionGaps} from './gaps.ts';
import {findImpossibleTransitions} from './impossible.ts';
import {findLabelMismatches, findMisplacedRecords} from './mismatches.ts';
import {findRecordsNearSizeLimit} from './size.ts';
import {findUndecodableRecords, findUnknownStatuses, findRecordsWithoutInfo} from './undecodable.ts';

/** Returns the anomalies in a release history, most serious first. `summaries` must be sorted newest first. */
export const findAnomalies = (summaries: readonly RecordSummary[], completed: ReadonlyMap<RecordSummary, boolean | null>): readonly Anomaly[] => [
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
