import {getApiGroup} from '../manifest/address.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {JsonValue} from '../record/types.ts';
import {compareValues, type DiffGroupKind} from './compare-values.ts';
import type {DocumentPair} from './pair-documents.ts';
import type {DiffChange, DiffState, ObjectDiff, DiffParseError} from './types.ts';

export const getDocumentGroupKind = ({apiVersion, kind}: Pick<ManifestDocument, 'apiVersion' | 'kind'>): NonNullable<DiffGroupKind> => ({group: getApiGroup(apiVersion ?? ''), kind: kind ?? ''});

const getParseErrors = (document: ManifestDocument | null, side: DiffParseError['side']): readonly DiffParseError[] => (document?.faults ?? []).map(error => ({...error, side}));

const createObjectDiff = ({before, after}: DocumentPair, {state, why, changes}: Pick<ObjectDiff, 'state' | 'why' | 'changes'>): ObjectDiff => {
	const {address, hook, document} = after ?? before!;
	return {
		address,
		hook,
		source: document.source,
		state,
		why,
		changes,
		faults: [...getParseErrors(before?.document ?? null, 'before'), ...getParseErrors(after?.document ?? null, 'after')],
		before: before?.document ?? null,
		after: after?.document ?? null,
	};
};

/** Represents an added or removed resource as one change. An unparseable document produces no changes. */
const createResourceChange = (value: JsonValue, change: 'added' | 'removed'): readonly DiffChange[] => value === null
	? []
	: [{
		path: [],
		change,
		before: change === 'removed' ? value : null,
		after: change === 'added' ? value : null,
		locations: {before: change === 'removed' ? [] : null, after: change === 'added' ? [] : null},
	}];

const diffAddedOrRemoved = (pair: DocumentPair): ObjectDiff | null => {
	if (pair.before !== null && pair.after !== null) {
		return null;
	}

	const state = pair.after === null ? 'removed' : 'added';
	const {document: {value}} = (pair.after ?? pair.before)!;
	return createObjectDiff(pair, {state, why: value === null ? 'The document cannot be parsed, so its fields are unknown.' : null, changes: createResourceChange(value, state)});
};

const getTextDiffState = ({before, after}: DocumentPair): DiffState => before?.document.text.trim() === after?.document.text.trim() ? 'equal' : 'differs';

/** Compares two documents as plain text, for when a field-by-field comparison is not possible. */
export const compareDocumentsAsText = (pair: DocumentPair, why: string): ObjectDiff => {
	const state = getTextDiffState(pair);
	return diffAddedOrRemoved(pair) ?? createObjectDiff(pair, {state, why: state === 'equal' ? null : why, changes: []});
};

/**
 * Compares two revisions of a resource by value, ignoring comments, whitespace and key order.
 *
 * An unparseable document is compared as text. A partly valid one is compared as far as it could be parsed, and its
 * errors are included in the result.
 */
export function compareDocuments(pair: DocumentPair): ObjectDiff {
	const addedOrRemoved = diffAddedOrRemoved(pair);
	if (addedOrRemoved !== null) {
		return addedOrRemoved;
	}

	const [before, after] = [pair.before!.document, pair.after!.document];
	if (before.text === after.text) {
		return createObjectDiff(pair, {state: 'equal', why: null, changes: []});
	}

	if (before.value === null || after.value === null) {
		return compareDocumentsAsText(pair, 'The document text differs, but it cannot be parsed to compare fields.');
	}

	const changes = [...compareValues(before.value, after.value, getDocumentGroupKind(after))];
	return changes.length === 0 && before.faults.length + after.faults.length > 0
		? compareDocumentsAsText(pair, 'The text differs but the parsed fields match, so the change may be in the invalid part.')
		: createObjectDiff(pair, {state: changes.length === 0 ? 'equal' : 'differs', why: null, changes});
}
