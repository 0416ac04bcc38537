import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt, type Found} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';

/** Returns the prefix of `path` that the document explicitly sets to null, if any. */
export const nulledPart = (document: JsonValue, path: FieldPath): FieldPath | null => {
	const length = path.findIndex((_step, index) => valueAt(document, path.slice(0, index + 1))?.value === null);
	return length === -1 ? null : path.slice(0, length + 1);
};

/** Looks up a field, treating an explicit null as missing. */
export const wantedAt = (document: JsonValue, path: FieldPath): Found => {
	const found = valueAt(document, path);
	return found?.value === null ? null : found;
};

/** Returns the longest prefix of `path` that has a value in the document. */
export const wantedPart = (document: JsonValue, path: FieldPath): FieldPath => {
	let {length} = path;
	while (length > 0 && wantedAt(document, path.slice(0, length)) === null) {
		length--;
	}

	return path.slice(0, length);
};

export const has = (revision: number | null): string => revision === null ? 'The chart has' : `Revision ${revision} has`;

/** Two missing fields count as equal. */
export const isSame = (one: Found, other: Found): boolean => one === null || other === null ? one === other : sameValue(one.value, other.value);
