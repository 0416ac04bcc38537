import {isList, isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {FieldPath, FieldPathSegment} from '../path.ts';
import {matchesMergeKeys, findIndexByMergeKeys, areMergeKeysEqual} from './item-keys.ts';

/** Returns the index of the list item that a segment selects, or -1. */
const findSegmentIndex = (list: readonly JsonValue[], segment: FieldPathSegment): number => {
	if (typeof segment === 'number') {
		return segment < list.length ? segment : -1;
	}

	if (typeof segment === 'string') {
		return -1;
	}

	return 'keys' in segment
		? findIndexByMergeKeys(list, segment.keys)
		: list.findIndex(item => isJsonEqual(item, segment.value));
};

/** The value is wrapped to distinguish a JSON null from a missing field. */
export type FieldLookup = {readonly value: JsonValue} | null;

export const lookupSegment = (value: JsonValue, segment: FieldPathSegment): FieldLookup => {
	if (isList(value)) {
		const item = value[findSegmentIndex(value, segment)];
		return item === undefined ? null : {value: item};
	}

	return typeof segment === 'string' && isMapping(value) && Object.hasOwn(value, segment) ? {value: value[segment]!} : null;
};

/** Looks up a path and returns null if it does not exist. List items are selected by merge keys, value or index. */
export const lookupField = (root: JsonValue, path: FieldPath): FieldLookup => {
	let found: FieldLookup = {value: root};
	for (const segment of path) {
		if (found === null) {
			return null;
		}

		found = lookupSegment(found.value, segment);
	}

	return found;
};

/** Resolves a field path to plain keys and list indexes, or returns null if it does not exist. */
export const resolveFieldPath = (root: JsonValue, path: FieldPath): ReadonlyArray<string | number> | null => {
	const resolved: Array<string | number> = [];
	let value = root;
	for (const segment of path) {
		const found = lookupSegment(value, segment);
		if (found === null) {
			return null;
		}

		resolved.push(typeof segment === 'string' ? segment : findSegmentIndex(value as readonly JsonValue[], segment));
		value = found.value;
	}

	return resolved;
};

/**
 * Whether a `managedFields` segment and a requested segment select the same child of the live `parent`. An index
 * matches if the item at that index has the given merge keys or value.
 */
export const isSameSegment = (owned: FieldPathSegment, requested: FieldPathSegment, parent: JsonValue): boolean => {
	if (typeof owned === 'string' || typeof requested === 'string') {
		return owned === requested;
	}

	if (typeof owned === 'number' && typeof requested === 'number') {
		return owned === requested;
	}

	if (typeof owned === 'object' && typeof requested === 'object') {
		return 'keys' in owned
			? ('keys' in requested && areMergeKeysEqual(owned.keys, requested.keys))
			: ('value' in requested && isJsonEqual(owned.value, requested.value));
	}

	const [position, selector] = typeof owned === 'number' ? [owned, requested] : [requested, owned];
	if (!isList(parent) || typeof position !== 'number' || typeof selector !== 'object') {
		return false;
	}

	const item = parent[position];
	return 'keys' in selector ? matchesMergeKeys(item, selector.keys) : (item !== undefined && isJsonEqual(item, selector.value));
};
