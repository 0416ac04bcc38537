import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField, type FieldLookup} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';

/** Returns the prefix of `path` that the document explicitly sets to null, if any. */
export const findNullAncestor = (document: JsonValue, path: FieldPath): FieldPath | null => {
	const length = path.findIndex((_step, index) => lookupField(document, path.slice(0, index + 1))?.value === null);
	return length === -1 ? null : path.slice(0, length + 1);
};

/** Looks up a field, treating an explicit null as missing. */
export const lookupNonNullField = (document: JsonValue, path: FieldPath): FieldLookup => {
	const found = lookupField(document, path);
	return found?.value === null ? null : found;
};

/** Returns the longest prefix of `path` that has a value in the document. */
export const findExistingAncestor = (document: JsonValue, path: FieldPath): FieldPath => {
	let {length} = path;
	while (length > 0 && lookupNonNullField(document, path.slice(0, length)) === null) {
		length--;
	}

	return path.slice(0, length);
};

export const formatManifestReasonPrefix = (revision: number | null): string => revision === null ? 'The chart has' : `Revision ${revision} has`;

/** Two missing fields count as equal. */
export const areLookupsEqual = (left: FieldLookup, right: FieldLookup): boolean => left === null || right === null ? left === right : isJsonEqual(left.value, right.value);
