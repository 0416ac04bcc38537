import {getListType, type ListType, type InferredListTypes} from '../drift/merge-keys.ts';
import type {FieldPath, FieldPathSegment} from '../drift/path.ts';
import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {JsonLookupPath} from '../redact/redacted-whole.ts';
import {pairItems} from './pair-items.ts';
import type {DiffChange} from './types.ts';

/** The group and kind used to look up merge keys, or null when comparing release values. */
export type DiffGroupKind = {readonly group: string; readonly kind: string} | null;

type DiffPosition = {readonly path: FieldPath; readonly shape: readonly string[]; readonly before: JsonLookupPath; readonly after: JsonLookupPath};

const noInferredListTypes: InferredListTypes = new Map();

/** Moves to a child. If the child is missing on one side, that side's path is an unused placeholder. */
const descend = ({path, shape, before, after}: DiffPosition, segment: FieldPathSegment, [oldSide, newSide]: readonly [string | number, string | number]): DiffPosition => ({
	path: [...path, segment],
	shape: [...shape, typeof segment === 'string' ? segment : '[]'],
	before: [...before, oldSide],
	after: [...after, newSide],
});

const createModification = ({path, before: oldSide, after: newSide}: DiffPosition, before: JsonValue, after: JsonValue): DiffChange => ({
	path, change: 'changed', before, after, locations: {before: oldSide, after: newSide},
});

const createRemoval = ({path, before: oldSide}: DiffPosition, before: JsonValue): DiffChange => ({
	path, change: 'removed', before, after: null, locations: {before: oldSide, after: null},
});

const createAddition = ({path, after: newSide}: DiffPosition, after: JsonValue): DiffChange => ({
	path, change: 'added', before: null, after, locations: {before: null, after: newSide},
});

const isSameScalar = (before: JsonValue, after: JsonValue): boolean => before === after || (Number.isNaN(before) && Number.isNaN(after));

/**
 * Yields the differences between two stored values. The comparison is strict and symmetric: types, explicit nulls and
 * quantity formats matter, but key order does not.
 *
 * List items are paired by `pairItems`. Reordering a keyed list is reported as one change to the whole list.
 */
export function * compareValues(before: JsonValue, after: JsonValue, groupKind: DiffGroupKind): Generator<DiffChange, void> {
	const findListType = (shape: readonly string[]): ListType => groupKind === null ? {by: 'position'} : getListType(groupKind.group, groupKind.kind, shape, noInferredListTypes);

	function * diffNodes(oldSide: JsonValue, newSide: JsonValue, position: DiffPosition): Generator<DiffChange, void> {
		if (isSameScalar(oldSide, newSide)) {
			return;
		}

		if (isMapping(oldSide) && isMapping(newSide)) {
			yield * diffMaps(oldSide, newSide, position);
		} else if (isList(oldSide) && isList(newSide)) {
			yield * diffLists(oldSide, newSide, position);
		} else {
			yield createModification(position, oldSide, newSide);
		}
	}

	function * diffMaps(oldSide: Readonly<Record<string, JsonValue>>, newSide: Readonly<Record<string, JsonValue>>, position: DiffPosition): Generator<DiffChange, void> {
		for (const key of new Set([...Object.keys(oldSide), ...Object.keys(newSide)])) {
			const child = descend(position, key, [key, key]);
			if (!Object.hasOwn(newSide, key)) {
				yield createRemoval(child, oldSide[key]!);
			} else if (Object.hasOwn(oldSide, key)) {
				yield * diffNodes(oldSide[key]!, newSide[key]!, child);
			} else {
				yield createAddition(child, newSide[key]!);
			}
		}
	}

	function * diffLists(oldSide: readonly JsonValue[], newSide: readonly JsonValue[], position: DiffPosition): Generator<DiffChange, void> {
		const {pairs, moved: reordered} = pairItems(oldSide, newSide, findListType(position.shape));
		for (const pair of pairs) {
			const child = descend(position, pair.segment, [pair.before ?? 0, pair.after ?? 0]);
			if (pair.after === null) {
				yield createRemoval(child, oldSide[pair.before!]!);
			} else if (pair.before === null) {
				yield createAddition(child, newSide[pair.after]!);
			} else {
				yield * diffNodes(oldSide[pair.before]!, newSide[pair.after]!, child);
			}
		}

		if (reordered) {
			yield createModification(position, oldSide, newSide);
		}
	}

	yield * diffNodes(before, after, {
		path: [], shape: [], before: [], after: [],
	});
}
