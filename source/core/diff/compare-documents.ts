import {groupOf} from '../manifest/address.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {JsonValue} from '../record/types.ts';
import {compareValues, type DiffGround} from './compare-values.ts';
import type {DocumentPair} from './pair-documents.ts';
import type {DiffChange, DiffState, ObjectDiff, SideFault} from './types.ts';

export const groundOf = ({apiVersion, kind}: Pick<ManifestDocument, 'apiVersion' | 'kind'>): NonNullable<DiffGround> => ({group: groupOf(apiVersion ?? ''), kind: kind ?? ''});

const faultsOf = (document: ManifestDocument | null, side: SideFault['side']): readonly SideFault[] => (document?.faults ?? []).map(fault => ({...fault, side}));

const diffOf = ({before, after}: DocumentPair, {state, why, changes}: Pick<ObjectDiff, 'state' | 'why' | 'changes'>): ObjectDiff => {
	const {address, hook, document} = after ?? before!;
	return {
		address,
		hook,
		source: document.source,
		state,
		why,
		changes,
		faults: [...faultsOf(before?.document ?? null, 'before'), ...faultsOf(after?.document ?? null, 'after')],
		before: before?.document ?? null,
		after: after?.document ?? null,
	};
};

/** Represents an added or removed resource as one change. An unparseable document produces no changes. */
const wholeChange = (value: JsonValue, change: 'added' | 'removed'): readonly DiffChange[] => value === null
	? []
	: [{
		path: [],
		change,
		before: change === 'removed' ? value : null,
		after: change === 'added' ? value : null,
		places: {before: change === 'removed' ? [] : null, after: change === 'added' ? [] : null},
	}];

const oneSided = (pair: DocumentPair): ObjectDiff | null => {
	if (pair.before !== null && pair.after !== null) {
		return null;
	}

	const state = pair.after === null ? 'removed' : 'added';
	const {document: {value}} = (pair.after ?? pair.before)!;
	return diffOf(pair, {state, why: value === null ? 'The document cannot be parsed, so its fields are unknown.' : null, changes: wholeChange(value, state)});
};

const textState = ({before, after}: DocumentPair): DiffState => before?.document.text.trim() === after?.document.text.trim() ? 'equal' : 'differs';

/** Compares two documents as plain text, for when a field-by-field comparison is not possible. */
export const compareTexts = (pair: DocumentPair, why: string): ObjectDiff => {
	const state = textState(pair);
	return oneSided(pair) ?? diffOf(pair, {state, why: state === 'equal' ? null : why, changes: []});
};

/**
 * Compares two revisions of a resource by value, ignoring comments, whitespace and key order.
 *
 * An unparseable document is compared as text. A partly valid one is compared as far as it could be parsed, and its
 * errors are included in the result.
 */
export function compareDocuments(pair: DocumentPair): ObjectDiff {
	const single = oneSided(pair);
	if (single !== null) {
		return single;
	}

	const [before, after] = [pair.before!.document, pair.after!.document];
	if (before.text === after.text) {
		return diffOf(pair, {state: 'equal', why: null, changes: []});
	}

	if (before.value === null || after.value === null) {
		return compareTexts(pair, 'The document text differs, but it cannot be parsed to compare fields.');
	}

	const changes = [...compareValues(before.value, after.value, groundOf(after))];
	return changes.length === 0 && before.faults.length + after.faults.length > 0
		? compareTexts(pair, 'The text differs but the parsed fields match, so the change may be in the invalid part.')
		: diffOf(pair, {state: changes.length === 0 ? 'equal' : 'differs', why: null, changes});
}
