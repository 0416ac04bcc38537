import {isMapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';

/** The names and values of a list item's merge keys. */
export type Keys = ReadonlyArray<readonly [name: string, value: JsonValue]>;

// Service and container ports are keyed by number and protocol, and the protocol defaults to TCP.
const isDefault = (name: string, value: JsonValue): boolean => name === 'protocol' && value === 'TCP';

const hasProtocol = (keys: Keys): boolean => keys.some(([name]) => ['port', 'containerPort', 'protocol'].includes(name));

const identities = new WeakMap<Keys, string>();

/** Serializes merge keys canonically, ignoring their order and the default TCP protocol. */
export const identityOf = (keys: Keys): string => {
	const known = identities.get(keys);
	if (known !== undefined) {
		return known;
	}

	const identity = JSON.stringify(keys.filter(([name, value]) => !isDefault(name, value)).toSorted(([a], [b]) => a < b ? -1 : 1));
	identities.set(keys, identity);
	return identity;
};

/** Serializes the merge key names. Ports always include `protocol`. */
export const namesOf = (keys: Keys): string => {
	const names = keys.map(([name]) => name).filter(name => name !== 'protocol').toSorted();
	return JSON.stringify(hasProtocol(keys) ? [...names, 'protocol'] : names);
};

const keyOf = (keys: Keys, name: string): JsonValue | undefined => keys.find(([key]) => key === name)?.[1] ?? (name === 'protocol' && hasProtocol(keys) ? 'TCP' : undefined);

/**
 * Whether two sets of merge keys identify the same item. Keys present on only one side are ignored, except `protocol`,
 * which defaults to TCP.
 */
export const sameKeys = (one: Keys, other: Keys): boolean => identityOf(one) === identityOf(other) || (
	one.some(([name]) => other.some(([key]) => key === name))
	&& [...one, ...other].every(([name]) => {
		const [first, second] = [keyOf(one, name), keyOf(other, name)];
		return first === undefined || second === undefined || sameValue(first, second);
	})
);

export const keysIn = (item: Readonly<Record<string, JsonValue>>, keys: Keys): Keys => [...keys.map(([name]) => name), ...hasProtocol(keys) ? ['protocol'] : []]
	.filter((name, index, names) => Object.hasOwn(item, name) && names.indexOf(name) === index)
	.map(name => [name, item[name]!] as const);

export const hasKeys = (item: JsonValue | undefined, keys: Keys): boolean => item !== undefined && isMapping(item) && sameKeys(keys, keysIn(item, keys));

type Index = {readonly places: ReadonlyMap<string, number>; readonly isWhole: boolean};

// A list is searched once per item, so its index is cached for the lifetime of the list.
const indexes = new WeakMap<readonly JsonValue[], Map<string, Index>>();

const indexOf = (list: readonly JsonValue[], keys: Keys): Index => {
	const places = new Map<string, number>();
	let isWhole = true;
	const wanted = namesOf(keys);
	for (const [place, item] of list.entries()) {
		const own = isMapping(item) ? keysIn(item, keys) : [];
		const identity = identityOf(own);
		isWhole &&= namesOf(own) === wanted;
		if (own.length > 0 && !places.has(identity)) {
			places.set(identity, place);
		}
	}

	return {places, isWhole};
};

/** Up to this length, a linear search is faster than building an index. */
const shortList = 8;

/** Returns the index of the first item that matches the merge keys, or -1. */
export const placeOfKeys = (list: readonly JsonValue[], keys: Keys): number => {
	if (list.length > shortList) {
		const names = namesOf(keys);
		const known = indexes.get(list) ?? new Map<string, Index>();
		const index = known.get(names) ?? indexOf(list, keys);
		known.set(names, index);
		indexes.set(list, known);
		const place = index.places.get(identityOf(keys));
		if (place !== undefined || index.isWhole) {
			return place ?? -1;
		}
	}

	return list.findIndex(item => hasKeys(item, keys));
};
