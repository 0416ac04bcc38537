import {isHelm2Record} from '../../record/helm2.ts';
import type {RecordMismatch} from '../../record/types.ts';
import type {RecordSummary} from '../draft.ts';
import {filterLocationMismatches} from '../elsewhere.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, joinWithAnd, getRevisionNumbers, formatRecordLabel} from '../words.ts';

const quoteInBackticks = (value: string): string => `\`${value}\``;

const describeRecordMismatch = ({field, body, label, object}: RecordMismatch): string => joinWithAnd([
	...(body === null ? [] : [`the body has ${field} ${quoteInBackticks(body)}`]),
	...(label === null || label === body ? [] : [`the label has${body === null ? ` ${field}` : ''} ${quoteInBackticks(label)}`]),
	...(object === null || object === body ? [] : [`the object metadata has ${quoteInBackticks(object)}`]),
]);

const describeMismatchImpact = (fields: ReadonlySet<string>): string => fields.has('status')
	? ' Helm checks the body for a pending operation, but finds the deployed revision by label.'
	: '';

/**
 * Helm selects records by label and then uses their body (`pkg/storage/storage.go` in Helm 3 and 4), so editing only
 * one of the two has a partial effect.
 */
export const findLabelMismatches = (summaries: readonly RecordSummary[]): readonly Anomaly[] => summaries.flatMap(summary => {
	const {record, revision} = summary;
	const subject = capitalize(formatRecordLabel(revision, record.object.name));
	if (!isHelm2Record(record.object) && record.object.labels['owner'] !== 'helm') {
		return [{code: 'label-mismatch' as const, revisions: getRevisionNumbers([summary]), message: `${subject} has no owner=helm label, so Helm ignores it.`}];
	}

	const missing = ['name', 'status'].filter(label => record.object.labels[label] === undefined);
	if (!isHelm2Record(record.object) && missing.length > 0) {
		return [{code: 'label-mismatch' as const, revisions: getRevisionNumbers([summary]), message: `${subject} has no ${missing.join(' or ')} label, so Helm cannot find it ${missing.includes('name') ? 'as part of this release' : 'when it looks for the deployed revision'}.`}];
	}

	const mismatches = (record.decoded?.mismatches ?? []).filter(({body, label}) => label !== null && label !== body);
	return mismatches.length === 0
		? []
		: [{
			code: 'label-mismatch' as const,
			revisions: getRevisionNumbers([summary]),
			message: `${subject}: ${mismatches.map(describeRecordMismatch).join('; ')}.${describeMismatchImpact(new Set(mismatches.map(({field}) => field)))}`,
		}];
});

/**
 * Finds records whose namespace or object name does not match their body. Helm uses the namespace it is called with, so
 * rolling back a moved record succeeds but creates resources in the wrong namespace (verified on Helm 3 and 4).
 */
export const findMisplacedRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] => summaries.flatMap(summary => {
	const mismatches = filterLocationMismatches(summary.record.decoded?.mismatches ?? []);
	return mismatches.length === 0
		? []
		: [{
			code: 'elsewhere' as const,
			revisions: getRevisionNumbers([summary]),
			message: `${capitalize(formatRecordLabel(summary.revision, summary.record.object.name))} was moved or copied: ${mismatches.map(({field, body, object}) => `${field} is ${quoteInBackticks(object!)} in its metadata but ${quoteInBackticks(body!)} in its body`).join('; ')}. Helm would apply its manifest in the namespace where the record is now stored.`,
		}];
});
