import {isHelm2} from '../../record/helm2.ts';
import type {Mismatch} from '../../record/types.ts';
import type {Draft} from '../draft.ts';
import {placesApart} from '../elsewhere.ts';
import type {Anomaly} from '../types.ts';
import {capital, joinAnd, numbersOf, recordInWords} from '../words.ts';

const quoted = (value: string): string => `\`${value}\``;

const sides = ({field, body, label, object}: Mismatch): string => joinAnd([
	...(body === null ? [] : [`the body has ${field} ${quoted(body)}`]),
	...(label === null || label === body ? [] : [`the label has${body === null ? ` ${field}` : ''} ${quoted(label)}`]),
	...(object === null || object === body ? [] : [`the object metadata has ${quoted(object)}`]),
]);

const consequence = (fields: ReadonlySet<string>): string => fields.has('status')
	? ' Helm checks the body for a pending operation, but finds the deployed revision by label.'
	: '';

/**
 * Helm selects records by label and then uses their body (`pkg/storage/storage.go` in Helm 3 and 4), so editing only
 * one of the two has a partial effect.
 */
export const labelMismatches = (drafts: readonly Draft[]): readonly Anomaly[] => drafts.flatMap(draft => {
	const {record, revision} = draft;
	const named = capital(recordInWords(revision, record.object.name));
	if (!isHelm2(record.object) && record.object.labels['owner'] !== 'helm') {
		return [{code: 'label-mismatch' as const, revisions: numbersOf([draft]), message: `${named} has no owner=helm label, so Helm ignores it.`}];
	}

	const missing = ['name', 'status'].filter(label => record.object.labels[label] === undefined);
	if (!isHelm2(record.object) && missing.length > 0) {
		return [{code: 'label-mismatch' as const, revisions: numbersOf([draft]), message: `${named} has no ${missing.join(' or ')} label, so Helm cannot find it ${missing.includes('name') ? 'as part of this release' : 'when it looks for the deployed revision'}.`}];
	}

	const found = (record.decoded?.mismatches ?? []).filter(({body, label}) => label !== null && label !== body);
	return found.length === 0
		? []
		: [{
			code: 'label-mismatch' as const,
			revisions: numbersOf([draft]),
			message: `${named}: ${found.map(sides).join('; ')}.${consequence(new Set(found.map(({field}) => field)))}`,
		}];
});

/**
 * Finds records whose namespace or object name does not match their body. Helm uses the namespace it is called with, so
 * rolling back a moved record succeeds but creates resources in the wrong namespace (verified on Helm 3 and 4).
 */
export const recordsElsewhere = (drafts: readonly Draft[]): readonly Anomaly[] => drafts.flatMap(draft => {
	const found = placesApart(draft.record.decoded?.mismatches ?? []);
	return found.length === 0
		? []
		: [{
			code: 'elsewhere' as const,
			revisions: numbersOf([draft]),
			message: `${capital(recordInWords(draft.revision, draft.record.object.name))} was moved or copied: ${found.map(({field, body, object}) => `${field} is ${quoted(object!)} in its metadata but ${quoted(body!)} in its body`).join('; ')}. Helm would apply its manifest in the namespace where the record is now stored.`,
		}];
});
