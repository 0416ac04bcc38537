/** Pairs the items of two versions of a list. What identifies an item depends on the list. */
import {formatPathScalar, type FieldPathSegment} from '../field-path.ts';
import {isJsonSuperset, isMapping, type JsonValue} from '../json.ts';
import {alignTexts, type AlignedPair} from './align.ts';

/** How list items are identified: by merge keys, by value (sets) or by index (atomic lists). */
export type ListType =
	| {readonly by: 'keys'; readonly keys: readonly string[]}
	| {readonly by: 'value'}
	| {readonly by: 'position'};

export type ItemPair = AlignedPair & {
	readonly segment: FieldPathSegment;
	/** Whether this added item repeats the key of an item that is already paired. */
	readonly duplicate: boolean;
};

export type ListAlignment = {
	readonly pairs: readonly ItemPair[];
	/** Whether the items common to both sides were reordered. */
	readonly reordered: boolean;
	/** The keys that occur more than once on either side. */
	readonly duplicates: readonly string[];
};

const mergeKeyDefaults: Readonly<Record<string, JsonValue>> = {protocol: 'TCP'};

export type ItemIdentity = Exclude<FieldPathSegment, string | number>;

type KeyedItem = {readonly segment: ItemIdentity; readonly index: number};

/** Returns an item's merge keys with API defaults applied, or null if a key is missing or is not a scalar. */
export const identifyByKeys = (item: JsonValue, keys: readonly string[]): ItemIdentity | null => {
	if (!isMapping(item)) {
		return null;
	}

	const values = keys.map(key => {
		const value = Object.hasOwn(item, key) ? item[key]! : null;
		return [
			key,
			Object.hasOwn(mergeKeyDefaults, key) && (value === null || value === '') ? mergeKeyDefaults[key]! : value,
		] as const;
	});
	return values.every(([, value]) => value !== null && typeof value !== 'object') ? {keys: values} : null;
};

/** Example: `53/UDP`. A number and its quoted form have the same name. */
const formatIdentity = (identity: ItemIdentity): string =>
	'keys' in identity
		? identity.keys.map(([, value]) => formatPathScalar(value)).join('/')
		: JSON.stringify(identity.value);

// Bounds the quadratic search. Real atomic lists have dozens of items, not thousands.
const maxPairwiseComparisons = 250_000;

/**
 * For each old item, returns the index of a distinct new item that contains it, or null. Exact matches take
 * priority, and very long lists use only exact matches.
 */
const findContainingItems = (
	before: readonly JsonValue[],
	after: readonly JsonValue[],
): ReadonlyArray<number | null> => {
	const byText = Map.groupBy(after.keys(), index => JSON.stringify(after[index]));
	const found = before.map(item => byText.get(JSON.stringify(item))?.shift() ?? null);
	const unmatched = new Set(after.keys());
	for (const index of found) {
		unmatched.delete(index ?? -1);
	}

	const isShort = found.filter(index => index === null).length * unmatched.size <= maxPairwiseComparisons;
	return found.map((index, position) => {
		const newItem =
			index ??
			(isShort
				? unmatched.values().find(candidate => isJsonSuperset(after[candidate]!, before[position]!))
				: undefined) ??
			null;
		unmatched.delete(newItem ?? -1);
		return newItem;
	});
};

/** Pairs items that share a key, first by content and then by position. */
const pairItemsWithSameKey = (
	before: readonly KeyedItem[],
	after: readonly KeyedItem[],
	lists: Readonly<Record<keyof AlignedPair, readonly JsonValue[]>>,
): ReadonlyArray<readonly [KeyedItem | null, KeyedItem | null]> => {
	const isUnique = before.length <= 1 && after.length <= 1;
	const contentMatches = isUnique
		? before.map(() => (after.length === 0 ? null : 0))
		: findContainingItems(
				before.map(({index}) => lists.before[index]!),
				after.map(({index}) => lists.after[index]!),
			);
	const taken = new Set(contentMatches);
	const remaining = after.filter((_, index) => !taken.has(index)).values();
	const pairs = before.map(
		(item, index) =>
			[
				item,
				contentMatches[index] === null ? (remaining.next().value ?? null) : after[contentMatches[index]!]!,
			] as const,
	);
	return [...pairs, ...remaining.map(item => [null, item] as const)];
};

const isReordered = (pairs: readonly AlignedPair[]): boolean => {
	const both = pairs
		.filter(({before, after}) => before !== null && after !== null)
		.toSorted((a, b) => a.before! - b.before!);
	return both.some(({after}, index) => index > 0 && after! < both[index - 1]!.after!);
};

/**
 * Pairs the items whose identities have the same name, in their old order and with added items last. Returns null if an
 * item has no identity. Items with a duplicate name are paired among themselves and addressed by index.
 */
export function alignByIdentity(
	before: readonly JsonValue[],
	after: readonly JsonValue[],
	identify: (item: JsonValue) => ItemIdentity | null,
	getName = formatIdentity,
): ListAlignment | null {
	const groupItems = (list: readonly JsonValue[]): ReadonlyMap<string, readonly KeyedItem[]> | null => {
		const items = list.map((item, index) => ({segment: identify(item), index}));
		return items.every((item): item is KeyedItem => item.segment !== null)
			? Map.groupBy(items, ({segment}) => getName(segment))
			: null;
	};

	const [oldGroups, newGroups] = [groupItems(before), groupItems(after)];
	if (oldGroups === null || newGroups === null) {
		return null;
	}

	const duplicates: string[] = [];
	const pairs = [...new Set([...oldGroups.keys(), ...newGroups.keys()])].flatMap(name => {
		const [oldItems, newItems] = [oldGroups.get(name) ?? [], newGroups.get(name) ?? []];
		const isDuplicate = oldItems.length > 1 || newItems.length > 1;
		if (isDuplicate) {
			duplicates.push(name);
		}

		return pairItemsWithSameKey(oldItems, newItems, {before, after}).map(([oldItem, newItem]): ItemPair => ({
			before: oldItem?.index ?? null,
			after: newItem?.index ?? null,
			segment: (oldItem ?? newItem!)[isDuplicate ? 'index' : 'segment'],
			duplicate: oldItem === null && oldItems.length > 0,
		}));
	});
	return {pairs, reordered: isReordered(pairs), duplicates};
}

/** Returns null for an atomic list, or if an item lacks its merge keys. */
export const alignByListType = (
	before: readonly JsonValue[],
	after: readonly JsonValue[],
	type: ListType,
): ListAlignment | null =>
	type.by === 'position'
		? null
		: alignByIdentity(before, after, value => (type.by === 'keys' ? identifyByKeys(value, type.keys) : {value}));

/** For items without an identity, which are addressed by their new index if they have one. */
const addressByIndex = (pairs: readonly AlignedPair[]): ListAlignment => ({
	pairs: pairs.map(({before, after}) => ({before, after, segment: after ?? before!, duplicate: false})),
	reordered: false,
	duplicates: [],
});

/** Pairs the items of an unordered list. Returns null unless every item on both sides has a match. */
export const alignInAnyOrder = (before: readonly JsonValue[], after: readonly JsonValue[]): ListAlignment | null => {
	if (before.length !== after.length) {
		return null;
	}

	const pairs = findContainingItems(before, after).map((found, index) => ({before: index, after: found}));
	return pairs.some(pair => pair.after === null) ? null : {...addressByIndex(pairs), reordered: isReordered(pairs)};
};

/**
 * Pairs the items of an atomic list by index. If the lengths differ, the common prefix and suffix stay paired, so that
 * inserting an item produces a single difference. By default, a new item may have more fields, such as defaults.
 */
export const alignByPosition = (
	before: readonly JsonValue[],
	after: readonly JsonValue[],
	isSame = isJsonSuperset,
): ListAlignment => {
	const shorter = Math.min(before.length, after.length);
	let tail = 0;
	if (before.length !== after.length) {
		let head = 0;
		while (head < shorter && isSame(after[head]!, before[head]!)) {
			head++;
		}

		while (tail < shorter - head && isSame(after.at(-1 - tail)!, before.at(-1 - tail)!)) {
			tail++;
		}
	}

	const pair = (oldIndex: number | null, newIndex: number | null): AlignedPair => ({
		before: oldIndex,
		after: newIndex,
	});
	const middle = shorter - tail;
	return addressByIndex([
		...Array.from({length: middle}, (_, index) => pair(index, index)),
		...Array.from({length: before.length - tail - middle}, (_, index) => pair(middle + index, null)),
		...Array.from({length: after.length - tail - middle}, (_, index) => pair(null, middle + index)),
		...Array.from({length: tail}, (_, index) => pair(before.length - tail + index, after.length - tail + index)),
	]);
};

const sortKeys = (_: string, value: JsonValue): JsonValue =>
	isMapping(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value;

const getNameOrContent = (item: JsonValue): string =>
	isMapping(item) && typeof item['name'] === 'string' ? item['name'] : JSON.stringify(item, sortKeys);

/** Pairs list items by name or content, so that an insertion does not shift the items after it. */
export const alignByContent = (before: readonly JsonValue[], after: readonly JsonValue[]): ListAlignment =>
	addressByIndex(
		alignTexts(
			before.map(item => getNameOrContent(item)),
			after.map(item => getNameOrContent(item)),
		),
	);
