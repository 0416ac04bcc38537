import {getRecordCacheKey} from '../../kubernetes/object-metadata.ts';
import {capitalize, chainComparisons, compareText, formatRecordLabel, getRevisionNumbers} from '../../shared/format.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {getLabelStatus, getRecordRevision, isVisibleToHelm} from './identity.ts';
import {parseDescription, unfinishedDescriptionKinds, type DescriptionKind, type ParsedDescription} from './status.ts';
import type {Anomaly, AnomalyCode, ReleaseRecord} from './types.ts';
import {getLastFieldManager} from './writers.ts';

export type CompletionFacts = {
	readonly status: string | null;
	readonly description: string | null;
	/** The rollback target, stored since Helm 4.3. */
	readonly rollbackRevision: number | null;
	/** False if only the labels are loaded, in which case the description is unknown. */
	readonly bodyRead: boolean;
};

/** These descriptions replace the original one, so the revision's outcome can no longer be determined. */
const overwritingDescriptionKinds: ReadonlySet<DescriptionKind> = new Set(['superseded-by-new', 'uninstall-complete']);

const hasRollbackTarget = ({description, rollbackRevision}: CompletionFacts): boolean =>
	rollbackRevision !== null || parseDescription(description).kind === 'rollback-to';

/**
 * Determines whether a revision was fully applied and passed all waits and hooks. `newer` is the next record.
 * The status is not enough: a rollback that fails to apply marks the latest record `superseded` even if it was failed
 * or pending (verified on Helm 3.22.0 and 4.3.1). The description must therefore not indicate an unfinished operation
 * either.
 * Returns null if the body is not loaded, if a reinstall or uninstall overwrote the description, or for a superseded
 * rollback directly followed by a failed one. A rollback is described as `Rollback to N` from the start, so it may
 * still have been pending.
 */
export const didRevisionComplete = (facts: CompletionFacts, newer: CompletionFacts | null): boolean | null => {
	if (!facts.bodyRead) {
		return null;
	}

	if (facts.status !== 'deployed' && facts.status !== 'superseded') {
		return false;
	}

	const {kind} = parseDescription(facts.description);
	if (unfinishedDescriptionKinds.includes(kind)) {
		return false;
	}

	return facts.status === 'superseded' &&
		(overwritingDescriptionKinds.has(kind) ||
			(hasRollbackTarget(facts) &&
				newer !== null &&
				parseDescription(newer.description).kind === 'rollback-failed'))
		? null
		: true;
};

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

/** Records without a revision come last. Among duplicates, the record that Helm can read comes first. */
export const compareRecordsNewestFirst = (a: RecordSummary, b: RecordSummary): number =>
	chainComparisons(
		(b.revision ?? -1) - (a.revision ?? -1),
		Number(b.read) - Number(a.read),
		(b.created ?? 0) - (a.created ?? 0),
		compareText(a.record.object.name, b.record.object.name),
		compareText(getRecordCacheKey(a.record.object), getRecordCacheKey(b.record.object)),
	);

/** Returns whether each revision completed. `summaries` must be sorted newest first. */
export const getCompletionStates = (summaries: readonly RecordSummary[]): ReadonlyArray<boolean | null> =>
	summaries.map((summary, index) => didRevisionComplete(summary, summaries[index - 1] ?? null));

export const createAnomaly = (code: AnomalyCode, summaries: readonly RecordSummary[], message: string): Anomaly => ({
	code,
	revisions: getRevisionNumbers(summaries),
	message,
});

export const formatAnomalySubject = ({record, revision}: RecordSummary): string =>
	capitalize(formatRecordLabel(revision, record.object.name));
