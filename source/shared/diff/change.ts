/** The changed field that revision diffs, drift, blame and plans share. */
import {lookupField, resolveFieldPath, type FieldPath} from '../field-path.ts';
import {asMapping, isJsonEqual, isList, isMapping, type JsonValue} from '../json.ts';
import type {ListAlignment} from './align-lists.ts';

export type Sides<Value> = {readonly before: Value; readonly after: Value};

export type ChangeType = 'added' | 'removed' | 'changed';

/**
 * A value is null on a side that lacks the field, and `change` distinguishes that from an explicit null. An empty path
 * means the whole resource.
 */
export type FieldChange<Path = FieldPath> = Sides<JsonValue> & {readonly path: Path; readonly change: ChangeType};

/**
 * An index in `path` may select different items on the two sides. `locations` has the keys and indexes that lead to each
 * value in its own document, or null on a side that lacks the field.
 */
export type LocatedChange = FieldChange & {readonly locations: Sides<ReadonlyArray<string | number> | null>};

/** Null stands for a missing side. */
export function getChangeType(before: unknown, after: unknown): ChangeType {
	if (before === null) {
		return 'added';
	}

	return after === null ? 'removed' : 'changed';
}

/** Treats null as a missing field, as the API server does. */
export const createFieldChange = (path: FieldPath, before: JsonValue, after: JsonValue): FieldChange => ({
	path,
	change: getChangeType(before, after),
	before,
	after,
});

/** Reads a field from two documents. The path must select the same list items in both. */
export const readFieldChange = (path: FieldPath, {before, after}: Sides<JsonValue>): LocatedChange => ({
	...createFieldChange(path, lookupField(before, path)?.value ?? null, lookupField(after, path)?.value ?? null),
	locations: {before: resolveFieldPath(before, path), after: resolveFieldPath(after, path)},
});

/** Splits a map that only one side has into a change for each key. */
export const splitByKey = (change: LocatedChange, side: 'before' | 'after'): readonly LocatedChange[] =>
	Object.entries(asMapping(change[side])).map(([key, child]) => ({
		...change,
		path: [...change.path, key],
		[side]: child,
		locations: {...change.locations, [side]: [...(change.locations[side] ?? []), key]},
	}));

type ListAligner = (before: readonly JsonValue[], after: readonly JsonValue[], path: FieldPath) => ListAlignment;

function descend(
	parent: LocatedChange,
	segment: FieldPath[number],
	keys: Sides<string | number | null>,
): LocatedChange {
	const read = (side: 'before' | 'after'): JsonValue =>
		keys[side] === null ? null : lookupField(parent[side], [keys[side]])!.value;
	const locate = (side: 'before' | 'after'): LocatedChange['locations']['before'] =>
		keys[side] === null ? null : [...parent.locations[side]!, keys[side]];
	return {
		path: [...parent.path, segment],
		change: getChangeType(keys.before, keys.after),
		before: read('before'),
		after: read('after'),
		locations: {before: locate('before'), after: locate('after')},
	};
}

function* walkChanges(field: LocatedChange, alignList: ListAligner): Generator<LocatedChange, void> {
	const {path, change, before, after} = field;
	if (isMapping(before) && isMapping(after)) {
		for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
			const keys = {
				before: Object.hasOwn(before, key) ? key : null,
				after: Object.hasOwn(after, key) ? key : null,
			};
			yield* walkChanges(descend(field, key, keys), alignList);
		}
	} else if (isList(before) && isList(after)) {
		const {pairs, reordered} = alignList(before, after, path);
		for (const pair of pairs) {
			yield* walkChanges(descend(field, pair.segment, pair), alignList);
		}

		if (reordered) {
			yield field;
		}
	} else if (change !== 'changed' || !isJsonEqual(before, after)) {
		yield field;
	}
}

/**
 * Yields the smallest changes that describe a change, with locations relative to its values. The comparison is strict:
 * types, explicit nulls and quantity formats matter, but key order does not. A reordered list is one more change.
 */
export const splitChange = (
	{path, change, before, after}: FieldChange,
	alignList: ListAligner,
): Generator<LocatedChange, void> =>
	walkChanges({path, change, before, after, locations: {before: [], after: []}}, alignList);
