import {isList, isMapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {FieldPath, Segment} from '../path.ts';
import {hasKeys, placeOfKeys, sameKeys} from './item-keys.ts';

/** Returns the index of the list item that a segment selects, or -1. */
const indexOf = (list: readonly JsonValue[], step: Segment): number => {
	if (typeof step === 'number') {
		return step < list.length ? step : -1;
	}

	if (typeof step === 'string') {
		return -1;
	}

	return 'keys' in step
		? placeOfKeys(list, step.keys)
		: list.findIndex(item => sameValue(item, step.value));
};

/** The value is wrapped to distinguish a JSON null from a missing field. */
export type Found = {readonly value: JsonValue} | null;

export const stepInto = (value: JsonValue, step: Segment): Found => {
	if (isList(value)) {
		const item = value[indexOf(value, step)];
		return item === undefined ? null : {value: item};
	}

	return typeof step === 'string' && isMapping(value) && Object.hasOwn(value, step) ? {value: value[step]!} : null;
};

/** Looks up a path and returns null if it does not exist. List items are selected by merge keys, value or index. */
export const valueAt = (root: JsonValue, path: FieldPath): Found => {
	let found: Found = {value: root};
	for (const step of path) {
		if (found === null) {
			return null;
		}

		found = stepInto(found.value, step);
	}

	return found;
};

/** Resolves a field path to plain keys and list indexes, or returns null if it does not exist. */
export const placeAt = (root: JsonValue, path: FieldPath): ReadonlyArray<string | number> | null => {
	const place: Array<string | number> = [];
	let value = root;
	for (const step of path) {
		const found = stepInto(value, step);
		if (found === null) {
			return null;
		}

		place.push(typeof step === 'string' ? step : indexOf(value as readonly JsonValue[], step));
		value = found.value;
	}

	return place;
};

/**
 * Whether a `managedFields` segment and a requested segment select the same child of the live `parent`. An index
 * matches if the item at that index has the given merge keys or value.
 */
export const isSameStep = (owned: Segment, asked: Segment, around: JsonValue): boolean => {
	if (typeof owned === 'string' || typeof asked === 'string') {
		return owned === asked;
	}

	if (typeof owned === 'number' && typeof asked === 'number') {
		return owned === asked;
	}

	if (typeof owned === 'object' && typeof asked === 'object') {
		return 'keys' in owned
			? ('keys' in asked && sameKeys(owned.keys, asked.keys))
			: ('value' in asked && sameValue(owned.value, asked.value));
	}

	const [position, named] = typeof owned === 'number' ? [owned, asked] : [asked, owned];
	if (!isList(around) || typeof position !== 'number' || typeof named !== 'object') {
		return false;
	}

	const item = around[position];
	return 'keys' in named ? hasKeys(item, named.keys) : (item !== undefined && sameValue(item, named.value));
};
