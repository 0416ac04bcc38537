import {readMergeKeys} from '../drift/match-items.ts';
import type {ListType} from '../drift/merge-keys.ts';
import type {FieldPathSegment} from '../drift/path.ts';
import {isJsonEqual} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';

/** The indexes of a list item in both revisions. An index is null if the item was added or removed. */
type ItemPair = {readonly before: number | null; readonly after: number | null; readonly segment: FieldPathSegment};

/** `moved` is true if the items common to both sides were reordered. */
type ItemPairs = {readonly pairs: readonly ItemPair[]; readonly moved: boolean};

type JsonList = readonly JsonValue[];

/** Returns null if any key is missing or duplicated. */
const indexItemsByKey = (list: JsonList, getKey: (item: JsonValue) => FieldPathSegment | null): ReadonlyMap<string, readonly [number, FieldPathSegment]> | null => {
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

const pairItemsByKey = (before: JsonList, after: JsonList, getKey: (item: JsonValue) => FieldPathSegment | null): ItemPairs | null => {
	const [oldItems, newItems] = [indexItemsByKey(before, getKey), indexItemsByKey(after, getKey)];
	if (oldItems === null || newItems === null) {
		return null;
	}

	const kept = [...oldItems].map(([name, [index, segment]]): ItemPair => ({before: index, after: newItems.get(name)?.[0] ?? null, segment}));
	const added = [...newItems].filter(([name]) => !oldItems.has(name)).map(([, [index, segment]]): ItemPair => ({before: null, after: index, segment}));
	const order = kept.map(pair => pair.after).filter(index => index !== null);
	return {pairs: [...kept, ...added], moved: order.some((index, position) => position > 0 && index < order[position - 1]!)};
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
			...Array.from({length: before.length - shorter}, (_, index): ItemPair => ({before: middle + index, after: null, segment: middle + index})),
			...Array.from({length: after.length - shorter}, (_, index): ItemPair => ({before: null, after: middle + index, segment: middle + index})),
		],
		moved: false,
	};
};

const keyByMergeKeys = (keys: readonly string[]) => (item: JsonValue): FieldPathSegment | null => {
	const values = readMergeKeys(item, keys);
	return values === null ? null : {keys: values};
};

const keyByValue = (item: JsonValue): FieldPathSegment | null => typeof item === 'object' ? null : {value: item};

const keyByName = (item: JsonValue): FieldPathSegment | null => {
	const values = readMergeKeys(item, ['name']);
	return values !== null && typeof values[0]![1] === 'string' && values[0]![1] !== '' ? {keys: values} : null;
};

/**
 * Pairs list items by merge keys or value if the schema defines them, then by `name`, and finally by index. Lists with
 * duplicate keys fall back to the index. The pairing is symmetric.
 */
export const pairItems = (before: JsonList, after: JsonList, listType: ListType): ItemPairs => {
	const schemaPairs = listType.by === 'keys'
		? pairItemsByKey(before, after, keyByMergeKeys(listType.keys))
		: (listType.by === 'value' ? pairItemsByKey(before, after, keyByValue) : null);
	return schemaPairs ?? pairItemsByKey(before, after, keyByName) ?? pairByPosition(before, after);
};
