import {readMergeKeys} from '../drift/match-items.ts';
import {getListType, type InferredListTypes, type ListType} from '../drift/merge-keys.ts';
import type {JsonLookupPath} from '../redact/types.ts';
import type {FieldPath, FieldPathSegment} from '../shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../shared/json.ts';
import type {DiffChange} from './types.ts';

/** The indexes of a list item in both revisions. An index is null if the item was added or removed. */
type ItemPair = {readonly before: number | null; readonly after: number | null; readonly segment: FieldPathSegment};

/** `reordered` is true if the list items that both revisions contain have changed order. */
type ItemPairs = {readonly pairs: readonly ItemPair[]; readonly reordered: boolean};

type JsonList = readonly JsonValue[];

/** Returns null if any key is missing or duplicated. */
const indexItemsByKey = (
	list: JsonList,
	getKey: (item: JsonValue) => FieldPathSegment | null,
): ReadonlyMap<string, readonly [number, FieldPathSegment]> | null => {
	const names = new Map<string, readonly [number, FieldPathSegment]>();
	for (const [index, item] of list.entries()) {
		const segment = getKey(item);
		if (segment === null) {
			return null;
		}

		names.set(JSON.stringify(segment), [index, segment]);
	}

	return names.size === list.length ? names : null;
};

const pairItemsByKey = (
	before: JsonList,
	after: JsonList,
	getKey: (item: JsonValue) => FieldPathSegment | null,
): ItemPairs | null => {
	const [oldItems, newItems] = [indexItemsByKey(before, getKey), indexItemsByKey(after, getKey)];
	if (oldItems === null || newItems === null) {
		return null;
	}

	const kept = [...oldItems].map(([name, [index, segment]]): ItemPair => ({
		before: index,
		after: newItems.get(name)?.[0] ?? null,
		segment,
	}));
	const added = [...newItems]
		.filter(([name]) => !oldItems.has(name))
		.map(([, [index, segment]]): ItemPair => ({before: null, after: index, segment}));
	const order = kept.map(pair => pair.after).filter(index => index !== null);
	return {
		pairs: [...kept, ...added],
		reordered: order.some((index, position) => position > 0 && index < order[position - 1]!),
	};
};

/** Returns the length of the common suffix, excluding any overlap with the common prefix. */
const countCommonSuffix = (before: JsonList, after: JsonList, shorter: number): number => {
	let head = 0;
	while (head < shorter && isJsonEqual(before[head]!, after[head]!)) {
		head++;
	}

	let tail = 0;
	while (tail < shorter - head && isJsonEqual(before.at(-1 - tail)!, after.at(-1 - tail)!)) {
		tail++;
	}

	return tail;
};

/** Skips the common suffix if the lengths differ, so that inserting an item produces a single difference. */
const pairByPosition = (before: JsonList, after: JsonList): ItemPairs => {
	const shorter = Math.min(before.length, after.length);
	const middle = shorter - (before.length === after.length ? 0 : countCommonSuffix(before, after, shorter));
	return {
		pairs: [
			...Array.from({length: middle}, (_, index): ItemPair => ({before: index, after: index, segment: index})),
			...Array.from({length: before.length - shorter}, (_, index): ItemPair => ({
				before: middle + index,
				after: null,
				segment: middle + index,
			})),
			...Array.from({length: after.length - shorter}, (_, index): ItemPair => ({
				before: null,
				after: middle + index,
				segment: middle + index,
			})),
		],
		reordered: false,
	};
};

const keyByMergeKeys =
	(keys: readonly string[]) =>
	(item: JsonValue): FieldPathSegment | null => {
		const values = readMergeKeys(item, keys);
		return values === null ? null : {keys: values};
	};

const keyByValue = (item: JsonValue): FieldPathSegment | null => (typeof item === 'object' ? null : {value: item});

const keyByName = (item: JsonValue): FieldPathSegment | null => {
	const values = readMergeKeys(item, ['name']);
	return values !== null && typeof values[0]![1] === 'string' && values[0]![1] !== '' ? {keys: values} : null;
};

/**
 * Pairs list items by merge keys or value if the schema defines them, then by `name`, and finally by index. Lists with
 * duplicate keys fall back to the index. The pairing is symmetric.
 */
const pairItems = (before: JsonList, after: JsonList, listType: ListType): ItemPairs => {
	const schemaPairs =
		listType.by === 'keys'
			? pairItemsByKey(before, after, keyByMergeKeys(listType.keys))
			: listType.by === 'value'
				? pairItemsByKey(before, after, keyByValue)
				: null;
	return schemaPairs ?? pairItemsByKey(before, after, keyByName) ?? pairByPosition(before, after);
};

/** The group and kind used to look up merge keys, or null when comparing release values. */
export type DiffGroupKind = {readonly group: string; readonly kind: string} | null;

type DiffPosition = {
	readonly path: FieldPath;
	readonly shape: readonly string[];
	readonly before: JsonLookupPath;
	readonly after: JsonLookupPath;
};

const noInferredListTypes: InferredListTypes = new Map();

/** Moves to a child. If the child is missing on one side, that side's path is an unused placeholder. */
const descend = (
	{path, shape, before, after}: DiffPosition,
	segment: FieldPathSegment,
	[oldSide, newSide]: readonly [string | number, string | number],
): DiffPosition => ({
	path: [...path, segment],
	shape: [...shape, typeof segment === 'string' ? segment : '[]'],
	before: [...before, oldSide],
	after: [...after, newSide],
});

const createModification = (
	{path, before: oldSide, after: newSide}: DiffPosition,
	before: JsonValue,
	after: JsonValue,
): DiffChange => ({path, change: 'changed', before, after, locations: {before: oldSide, after: newSide}});

const createRemoval = ({path, before: oldSide}: DiffPosition, before: JsonValue): DiffChange => ({
	path,
	change: 'removed',
	before,
	after: null,
	locations: {before: oldSide, after: null},
});

const createAddition = ({path, after: newSide}: DiffPosition, after: JsonValue): DiffChange => ({
	path,
	change: 'added',
	before: null,
	after,
	locations: {before: null, after: newSide},
});

const isSameScalar = (before: JsonValue, after: JsonValue): boolean =>
	before === after || (Number.isNaN(before) && Number.isNaN(after));

/**
 * Yields the differences between two stored values. The comparison is strict and symmetric: types, explicit nulls and
 * quantity formats matter, but key order does not.
 *
 * List items are paired by `pairItems`. Reordering a keyed list is reported as one change to the whole list.
 */
export function* compareValues(
	before: JsonValue,
	after: JsonValue,
	groupKind: DiffGroupKind,
): Generator<DiffChange, void> {
	const findListType = (shape: readonly string[]): ListType =>
		groupKind === null
			? {by: 'position'}
			: getListType(groupKind.group, groupKind.kind, shape, noInferredListTypes);

	function* diffNodes(oldSide: JsonValue, newSide: JsonValue, position: DiffPosition): Generator<DiffChange, void> {
		if (isSameScalar(oldSide, newSide)) {
			return;
		}

		if (isMapping(oldSide) && isMapping(newSide)) {
			yield* diffMaps(oldSide, newSide, position);
		} else if (isList(oldSide) && isList(newSide)) {
			yield* diffLists(oldSide, newSide, position);
		} else {
			yield createModification(position, oldSide, newSide);
		}
	}

	function* diffMaps(
		oldSide: Readonly<Record<string, JsonValue>>,
		newSide: Readonly<Record<string, JsonValue>>,
		position: DiffPosition,
	): Generator<DiffChange, void> {
		for (const key of new Set([...Object.keys(oldSide), ...Object.keys(newSide)])) {
			const child = descend(position, key, [key, key]);
			if (!Object.hasOwn(newSide, key)) {
				yield createRemoval(child, oldSide[key]!);
			} else if (Object.hasOwn(oldSide, key)) {
				yield* diffNodes(oldSide[key]!, newSide[key]!, child);
			} else {
				yield createAddition(child, newSide[key]!);
			}
		}
	}

	function* diffLists(
		oldSide: readonly JsonValue[],
		newSide: readonly JsonValue[],
		position: DiffPosition,
	): Generator<DiffChange, void> {
		const {pairs, reordered} = pairItems(oldSide, newSide, findListType(position.shape));
		for (const pair of pairs) {
			const child = descend(position, pair.segment, [pair.before ?? 0, pair.after ?? 0]);
			if (pair.after === null) {
				yield createRemoval(child, oldSide[pair.before!]!);
			} else if (pair.before === null) {
				yield createAddition(child, newSide[pair.after]!);
			} else {
				yield* diffNodes(oldSide[pair.before]!, newSide[pair.after]!, child);
			}
		}

		if (reordered) {
			yield createModification(position, oldSide, newSide);
		}
	}

	yield* diffNodes(before, after, {path: [], shape: [], before: [], after: []});
}
