import type {FieldPathSegment} from '../shared/field-path.ts';
import {isJsonSuperset, isMapping, type JsonValue} from '../shared/json.ts';

/** The indexes of a list item on both sides. An index is null if the item is missing on that side. */
export type ListItemMatch = {
	readonly stored: number | null;
	readonly live: number | null;
	readonly segment: FieldPathSegment;
	/** Whether this live item repeats the merge key of an item that is already matched. */
	readonly duplicate: boolean;
};

export type ListMatchResult = {
	readonly matches: readonly ListItemMatch[];
	/** Whether the items common to both sides were reordered. */
	readonly reordered: boolean;
	/** The keys that occur more than once on either side. */
	readonly duplicates: readonly string[];
};

const mergeKeyDefaults: Readonly<Record<string, JsonValue>> = {protocol: 'TCP'};

type KeyedItem = {readonly name: string; readonly segment: FieldPathSegment; readonly index: number};

/** Returns an item's merge keys with API defaults applied, or null if a key is missing or is not a scalar. */
export const readMergeKeys = (
	item: JsonValue,
	keys: readonly string[],
): ReadonlyArray<readonly [string, JsonValue]> | null => {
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
	return values.every(([, value]) => value !== null && typeof value !== 'object') ? values : null;
};

/** Returns null if any item lacks its merge keys. */
const keyItemsByMergeKeys = (list: readonly JsonValue[], keys: readonly string[]): readonly KeyedItem[] | null => {
	const items = list.map((item, index) => {
		const values = readMergeKeys(item, keys);
		return values === null
			? null
			: {
					name: values
						.map(([, value]) => (typeof value === 'string' ? value : JSON.stringify(value)))
						.join('/'),
					segment: {keys: values},
					index,
				};
	});
	return items.includes(null) ? null : items.filter(item => item !== null);
};

const keyItemsByValue = (list: readonly JsonValue[]): readonly KeyedItem[] =>
	list.map((value, index) => ({name: JSON.stringify(value), segment: {value}, index}));

// Bounds the quadratic search. Real atomic lists have dozens of items, not thousands.
const maxPairwiseComparisons = 250_000;

/**
 * For each stored item, returns the index of a distinct live item that contains it, or null. Exact matches take
 * priority, and very long lists use only exact matches.
 */
const findContainingItems = (
	stored: readonly JsonValue[],
	live: readonly JsonValue[],
): ReadonlyArray<number | null> => {
	const byText = Map.groupBy(live.keys(), index => JSON.stringify(live[index]));
	const found = stored.map(item => byText.get(JSON.stringify(item))?.shift() ?? null);
	const unmatched = new Set(live.keys());
	for (const index of found) {
		unmatched.delete(index ?? -1);
	}

	const isShort = found.filter(index => index === null).length * unmatched.size <= maxPairwiseComparisons;
	return found.map((index, position) => {
		const liveSide =
			index ??
			(isShort
				? unmatched.values().find(candidate => isJsonSuperset(live[candidate]!, stored[position]!))
				: undefined) ??
			null;
		unmatched.delete(liveSide ?? -1);
		return liveSide;
	});
};

type ListPair = {readonly storedList: readonly JsonValue[]; readonly liveList: readonly JsonValue[]};

/** Pairs items that share a key, first by content and then by position. */
const pairItemsWithSameKey = (
	stored: readonly KeyedItem[],
	live: readonly KeyedItem[],
	{storedList, liveList}: ListPair,
): ReadonlyArray<readonly [KeyedItem | null, KeyedItem | null]> => {
	const isUnique = stored.length <= 1 && live.length <= 1;
	const contentMatches = isUnique
		? stored.map(() => (live.length === 0 ? null : 0))
		: findContainingItems(
				stored.map(({index}) => storedList[index]!),
				live.map(({index}) => liveList[index]!),
			);
	const taken = new Set(contentMatches);
	const remaining = live.filter((_, index) => !taken.has(index)).values();
	const pairs = stored.map(
		(item, index) =>
			[
				item,
				contentMatches[index] === null ? (remaining.next().value ?? null) : live[contentMatches[index]!]!,
			] as const,
	);
	return [...pairs, ...remaining.map(item => [null, item] as const)];
};

const groupItemsByKey = (items: readonly KeyedItem[]): ReadonlyMap<string, readonly KeyedItem[]> =>
	Map.groupBy(items, ({name}) => name);

const isReordered = (matches: readonly ListItemMatch[]): boolean => {
	const both = matches
		.filter(({stored, live}) => stored !== null && live !== null)
		.toSorted((a, b) => a.stored! - b.stored!);
	return both.some(({live}, index) => index > 0 && live! < both[index - 1]!.live!);
};

const matchKeyedItems = (
	stored: readonly JsonValue[],
	live: readonly JsonValue[],
	storedItems: readonly KeyedItem[],
	liveItems: readonly KeyedItem[],
): ListMatchResult => {
	const [storedGroups, liveGroups] = [groupItemsByKey(storedItems), groupItemsByKey(liveItems)];
	const names = new Set([...storedGroups.keys(), ...liveGroups.keys()]);
	const duplicates = new Set(
		[...names].filter(name => (storedGroups.get(name)?.length ?? 0) > 1 || (liveGroups.get(name)?.length ?? 0) > 1),
	);
	const matches = [...names].flatMap(name => {
		const pairs = pairItemsWithSameKey(storedGroups.get(name) ?? [], liveGroups.get(name) ?? [], {
			storedList: stored,
			liveList: live,
		});
		const isDuplicate = duplicates.has(name);
		return pairs.map(([storedSide, liveSide]): ListItemMatch => ({
			stored: storedSide?.index ?? null,
			live: liveSide?.index ?? null,
			segment: isDuplicate ? (storedSide ?? liveSide!).index : (storedSide ?? liveSide!).segment,
			duplicate: storedSide === null && storedGroups.has(name),
		}));
	});
	return {matches, reordered: isReordered(matches), duplicates: [...duplicates]};
};

/**
 * Pairs list items by merge keys in manifest order, with live-only items last. Returns null if an item lacks a key.
 *
 * Items with a duplicate key are matched among themselves and addressed by index, because their key is ambiguous.
 */
export const matchByKeys = (
	stored: readonly JsonValue[],
	live: readonly JsonValue[],
	keys: readonly string[],
): ListMatchResult | null => {
	const [storedItems, liveItems] = [keyItemsByMergeKeys(stored, keys), keyItemsByMergeKeys(live, keys)];
	return storedItems === null || liveItems === null ? null : matchKeyedItems(stored, live, storedItems, liveItems);
};

/** Pairs the items of two sets by their values. */
export const matchByValue = (stored: readonly JsonValue[], live: readonly JsonValue[]): ListMatchResult =>
	matchKeyedItems(stored, live, keyItemsByValue(stored), keyItemsByValue(live));

const toOrderedMatchResult = (matches: readonly ListItemMatch[]): ListMatchResult => ({
	matches,
	reordered: false,
	duplicates: [],
});

/** Pairs the items of an unordered list. Returns null unless every item on both sides has a match. */
export const matchInAnyOrder = (stored: readonly JsonValue[], live: readonly JsonValue[]): ListMatchResult | null => {
	if (stored.length !== live.length) {
		return null;
	}

	const matches = findContainingItems(stored, live).map((found, index): ListItemMatch => ({
		stored: index,
		live: found,
		segment: found ?? index,
		duplicate: false,
	}));
	return matches.some(match => match.live === null)
		? null
		: {matches, reordered: isReordered(matches), duplicates: []};
};

/**
 * Pairs the items of an atomic list by index. If the lengths differ, the common prefix and suffix stay paired, so that
 * inserting an item produces a single difference.
 */
export const matchByPosition = (stored: readonly JsonValue[], live: readonly JsonValue[]): ListMatchResult => {
	const shorter = Math.min(stored.length, live.length);
	let tail = 0;
	if (stored.length !== live.length) {
		let head = 0;
		while (head < shorter && isJsonSuperset(live[head]!, stored[head]!)) {
			head++;
		}

		while (tail < shorter - head && isJsonSuperset(live.at(-1 - tail)!, stored.at(-1 - tail)!)) {
			tail++;
		}
	}

	const pair = (storedSide: number | null, liveSide: number | null): ListItemMatch => ({
		stored: storedSide,
		live: liveSide,
		segment: liveSide ?? storedSide!,
		duplicate: false,
	});
	const middle = shorter - tail;
	return toOrderedMatchResult([
		...Array.from({length: middle}, (_, index) => pair(index, index)),
		...Array.from({length: stored.length - tail - middle}, (_, index) => pair(middle + index, null)),
		...Array.from({length: live.length - tail - middle}, (_, index) => pair(null, middle + index)),
		...Array.from({length: tail}, (_, index) => pair(stored.length - tail + index, live.length - tail + index)),
	]);
};
