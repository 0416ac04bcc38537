import {getRecordCacheKey} from '../object/stored-object.ts';
import {compareText, chainComparisons} from './compare.ts';
import {didRevisionComplete, type CompletionFacts} from './completed.ts';
import {parseDescription, type ParsedDescription} from './description.ts';
import {isVisibleToHelm, getLabelStatus, getRecordRevision} from './identity.ts';
import {parseTimestamp} from './times.ts';
import type {ReleaseRecord} from './types.ts';
import {getLastFieldManager} from './writers.ts';

/** The label and body fields of one release record that history analysis needs. */
export type RecordSummary = CompletionFacts & {
	readonly record: ReleaseRecord;
	readonly revision: number | null;
	readonly statusSource: 'body' | 'label';
	readonly labelStatus: string | null;
	readonly parsed: ParsedDescription;
	readonly rollbackTo: number | null;
	/** Whether Helm can find and decode the record as part of this release. */
	readonly read: boolean;
	/** Server-side creation time in epoch milliseconds. Null in files without server metadata. */
	readonly created: number | null;
	readonly writer: string | null;
};

export const summarizeRecord = (record: ReleaseRecord, releaseName: string): RecordSummary => {
	const {object, decoded} = record;
	const release = decoded?.release ?? null;
	const parsedDescription = parseDescription(release?.description ?? null);
	return {
		record,
		revision: getRecordRevision(record),
		status: release?.status ?? getLabelStatus(object),
		statusSource: typeof release?.status === 'string' ? 'body' : 'label',
		labelStatus: getLabelStatus(object),
		description: release?.description ?? null,
		rollbackRevision: release?.rollbackRevision ?? null,
		bodyRead: release !== null,
		parsed: parsedDescription,
		rollbackTo: release?.rollbackRevision ?? parsedDescription.rollbackTo,
		read: isVisibleToHelm(record, releaseName),
		created: parseTimestamp(object.createdAt),
		writer: getLastFieldManager(object)?.manager ?? null,
	};
};

const compareRecordsNewestFirst = (a: RecordSummary, b: RecordSummary): number => chainComparisons(
	(b.revision ?? -1) - (a.revision ?? -1),
	Number(b.read) - Number(a.read),
	(b.created ?? 0) - (a.created ?? 0),
	compareText(a.record.object.name, b.record.object.name),
	compareText(getRecordCacheKey(a.record.object), getRecordCacheKey(b.record.object)),
);

/** Records without a revision come last. Among duplicates, the record that Helm can read comes first. */
export const sortRecordsNewestFirst = (summaries: readonly RecordSummary[]): readonly RecordSummary[] => [...summaries].toSorted(compareRecordsNewestFirst);

/** Returns whether each revision completed. `summaries` must be sorted newest first. */
export const getCompletionStates = (summaries: readonly RecordSummary[]): ReadonlyArray<boolean | null> => summaries.map((summary, index) => didRevisionComplete(summary, summaries[index - 1] ?? null));
