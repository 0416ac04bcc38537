import {isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';

/** The names and values of a list item's merge keys. */
export type MergeKeys = ReadonlyArray<readonly [name: string, value: JsonValue]>;

// Service and container ports are keyed by number and protocol, and the protocol defaults to TCP.
const isDefaultProtocol = (name: string, value: JsonValue): boolean => name === 'protocol' && value === 'TCP';

const isPortKey = (keys: MergeKeys): boolean => keys.some(([name]) => ['port', 'containerPort', 'protocol'].includes(name));

const serializedKeysCache = new WeakMap<MergeKeys, string>();

/** Serializes merge keys canonically, ignoring their order and the default TCP protocol. */
export const serializeMergeKeys = (keys: MergeKeys): string => {
	const cached = serializedKeysCache.get(keys);
	if (cached !== undefined) {
		return cached;
	}

	const identity = JSON.stringify(keys.filter(([name, value]) => !isDefaultProtocol(name, value)).toSorted(([a], [b]) => a < b ? -1 : 1));
	serializedKeysCache.set(keys, identity);
	return identity;
};

/** Serializes the merge key names. Ports always include `protocol`. */
export const serializeKeyNames = (keys: MergeKeys): string => {
	const names = keys.map(([name]) => name).filter(name => name !== 'protocol').toSorted();
	return JSON.stringify(isPortKey(keys) ? [...names, 'protocol'] : names);
};

const getMergeKeyValue = (keys: MergeKeys, name: string): JsonValue | undefined => keys.find(([key]) => key === name)?.[1] ?? (name === 'protocol' && isPortKey(keys) ? 'TCP' : undefined);

/**
 * Whether two sets of merge keys identify the same item. Keys present on only one side are ignored, except `protocol`,
 * which defaults to TCP.
 */
export const areMergeKeysEqual = (left: MergeKeys, right: MergeKeys): boolean => serializeMergeKeys(left) === serializeMergeKeys(right) || (
	left.some(([name]) => right.some(([key]) => key === name))
	&& [...left, ...right].every(([name]) => {
		const [first, second] = [getMergeKeyValue(left, name), getMergeKeyValue(right, name)];
		return first === undefined || second === undefined || isJsonEqual(first, second);
	})
);

export const pickMergeKeys = (item: Readonly<Record<string, JsonValue>>, keys: MergeKeys): MergeKeys => [...keys.map(([name]) => name), ...isPortKey(keys) ? ['protocol'] : []]
	.filter((name, index, names) => Object.hasOwn(item, name) && names.indexOf(name) === index)
	.map(name => [name, item[name]!] as const);

export const matchesMergeKeys = (item: JsonValue | undefined, keys: MergeKeys): boolean => item !== undefined && isMapping(item) && areMergeKeysEqual(keys, pickMergeKeys(item, keys));

type ListIndex = {readonly locations: ReadonlyMap<string, number>; readonly isWhole: boolean};

// A list is searched once per item, so its index is cached for the lifetime of the list.
const listIndexCache = new WeakMap<readonly JsonValue[], Map<string, ListIndex>>();

const buildListIndex = (list: readonly JsonValue[], keys: MergeKeys): ListIndex => {
	const positions = new Map<string, number>();
	let isComplete = true;
	const wanted = serializeKeyNames(keys);
	for (const [position, item] of list.entries()) {
		const itemKeys = isMapping(item) ? pickMergeKeys(item, keys) : [];
		const identity = serializeMergeKeys(itemKeys);
		isComplete &&= serializeKeyNames(itemKeys) === wanted;
		if (itemKeys.length > 0 && !positions.has(identity)) {
			positions.set(identity, position);
		}
	}

	return {locations: positions, isWhole: isComplete};
};

/** Up to this length, a linear search is faster than building an index. */
const maxLinearSearchLength = 8;

/** Returns the index of the first item that matches the merge keys, or -1. */
export const findIndexByMergeKeys = (list: readonly JsonValue[], keys: MergeKeys): number => {
	if (list.length > maxLinearSearchLength) {
		const names = serializeKeyNames(keys);
		const cached = listIndexCache.get(list) ?? new Map<string, ListIndex>();
		const index = cached.get(names) ?? buildListIndex(list, keys);
		cached.set(names, index);
		listIndexCache.set(list, cached);
		const position = index.locations.get(serializeMergeKeys(keys));
		if (position !== undefined || index.isWhole) {
			return position ?? -1;
		}
	}

	return list.findIndex(item => matchesMergeKeys(item, keys));
};
