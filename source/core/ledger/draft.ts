import {stateKey} from '../object/stored-object.ts';
import {compareText, firstDifference} from './compare.ts';
import {completedOf, type CompletionFacts} from './completed.ts';
import {describeText, type DescriptionFacts} from './description.ts';
import {helmReads, labelStatus, revisionOfRecord} from './identity.ts';
import {millisecondsOf} from './times.ts';
import type {LedgerRecord} from './types.ts';
import {lastWriter} from './writers.ts';

/** The label and body fields of one release record that history analysis needs. */
export type Draft = CompletionFacts & {
	readonly record: LedgerRecord;
	readonly revision: number | null;
	readonly statusSource: 'body' | 'label';
	readonly labelStatus: string | null;
	readonly said: DescriptionFacts;
	readonly rollbackTo: number | null;
	/** Whether Helm can find and decode the record as part of this release. */
	readonly read: boolean;
	/** Server-side creation time in epoch milliseconds. Null in files without server metadata. */
	readonly created: number | null;
	readonly writer: string | null;
};

export const draftOf = (record: LedgerRecord, name: string): Draft => {
	const {object, decoded} = record;
	const release = decoded?.release ?? null;
	const said = describeText(release?.description ?? null);
	return {
		record,
		revision: revisionOfRecord(record),
		status: release?.status ?? labelStatus(object),
		statusSource: typeof release?.status === 'string' ? 'body' : 'label',
		labelStatus: labelStatus(object),
		description: release?.description ?? null,
		rollbackRevision: release?.rollbackRevision ?? null,
		bodyRead: release !== null,
		said,
		rollbackTo: release?.rollbackRevision ?? said.rollbackTo,
		read: helmReads(record, name),
		created: millisecondsOf(object.createdAt),
		writer: lastWriter(object)?.manager ?? null,
	};
};

const byAge = (a: Draft, b: Draft): number => firstDifference(
	(b.revision ?? -1) - (a.revision ?? -1),
	Number(b.read) - Number(a.read),
	(b.created ?? 0) - (a.created ?? 0),
	compareText(a.record.object.name, b.record.object.name),
	compareText(stateKey(a.record.object), stateKey(b.record.object)),
);

/** Records without a revision come last. Among duplicates, the record that Helm can read comes first. */
export const newestFirst = (drafts: readonly Draft[]): readonly Draft[] => [...drafts].toSorted(byAge);

/** Returns whether each revision completed. `summaries` must be sorted newest first. */
export const completions = (drafts: readonly Draft[]): ReadonlyArray<boolean | null> => drafts.map((draft, index) => completedOf(draft, drafts[index - 1] ?? null));
