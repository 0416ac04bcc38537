import {isJsonEqual, isList, isMapping, type JsonValue} from './json.ts';

/** The names and values of a list item's merge keys. */
export type MergeKeys = ReadonlyArray<readonly [name: string, value: JsonValue]>;

// Service and container ports are keyed by number and protocol, and the protocol defaults to TCP.
const isDefaultProtocol = (name: string, value: JsonValue): boolean => name === 'protocol' && value === 'TCP';

const isPortKey = (keys: MergeKeys): boolean =>
	keys.some(([name]) => ['port', 'containerPort', 'protocol'].includes(name));

const serializedKeysCache = new WeakMap<MergeKeys, string>();

/** Serializes merge keys canonically, ignoring their order and the default TCP protocol. */
export const serializeMergeKeys = (keys: MergeKeys): string => {
	const cached = serializedKeysCache.get(keys);
	if (cached !== undefined) {
		return cached;
	}

	const identity = JSON.stringify(
		keys.filter(([name, value]) => !isDefaultProtocol(name, value)).toSorted(([a], [b]) => (a < b ? -1 : 1)),
	);
	serializedKeysCache.set(keys, identity);
	return identity;
};

/** Serializes the merge key names. Ports always include `protocol`. */
export const serializeKeyNames = (keys: MergeKeys): string => {
	const names = keys
		.map(([name]) => name)
		.filter(name => name !== 'protocol')
		.toSorted();
	return JSON.stringify(isPortKey(keys) ? [...names, 'protocol'] : names);
};

const getMergeKeyValue = (keys: MergeKeys, name: string): JsonValue | undefined =>
	keys.find(([key]) => key === name)?.[1] ?? (name === 'protocol' && isPortKey(keys) ? 'TCP' : undefined);

/**
 * Whether two sets of merge keys identify the same item. Keys present on only one side are ignored, except `protocol`,
 * which defaults to TCP.
 */
const areMergeKeysEqual = (left: MergeKeys, right: MergeKeys): boolean =>
	serializeMergeKeys(left) === serializeMergeKeys(right) ||
	(left.some(([name]) => right.some(([key]) => key === name)) &&
		[...left, ...right].every(([name]) => {
			const [first, second] = [getMergeKeyValue(left, name), getMergeKeyValue(right, name)];
			return first === undefined || second === undefined || isJsonEqual(first, second);
		}));

export const pickMergeKeys = (item: Readonly<Record<string, JsonValue>>, keys: MergeKeys): MergeKeys =>
	[...keys.map(([name]) => name), ...(isPortKey(keys) ? ['protocol'] : [])]
		.filter((name, index, names) => Object.hasOwn(item, name) && names.indexOf(name) === index)
		.map(name => [name, item[name]!] as const);

const matchesMergeKeys = (item: JsonValue | undefined, keys: MergeKeys): boolean =>
	item !== undefined && isMapping(item) && areMergeKeysEqual(keys, pickMergeKeys(item, keys));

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
const findIndexByMergeKeys = (list: readonly JsonValue[], keys: MergeKeys): number => {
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

/**
 * One segment of a field path: a map key, a zero-based list index, a list item's merge keys or a set item's value.
 *
 * These correspond to `f:`, `i:`, `k:` and `v:` in `managedFields` (`fieldpath` in sigs.k8s.io/structured-merge-diff).
 */
export type FieldPathSegment = string | number | {readonly keys: MergeKeys} | {readonly value: JsonValue};

/** The path from a resource's root to a field. Keys may contain dots. */
export type FieldPath = readonly FieldPathSegment[];

export const isPlainPathKey = (key: string): boolean => /^[$A-Z_a-z][\w$-]*$/u.test(key);

export const formatPathScalar = (value: JsonValue): string =>
	typeof value === 'string' ? value : JSON.stringify(value);

const formatPathSegment = (segment: FieldPathSegment, isFirst: boolean): string => {
	if (typeof segment === 'string') {
		return isPlainPathKey(segment) ? `${isFirst ? '' : '.'}${segment}` : `[${JSON.stringify(segment)}]`;
	}

	if (typeof segment === 'number') {
		return `[${segment}]`;
	}

	return 'keys' in segment
		? `[${segment.keys.map(([name, value]) => `${name}=${formatPathScalar(value)}`).join(',')}]`
		: `[=${formatPathScalar(segment.value)}]`;
};

/**
 * Formats a path for display and JSON output, such as `spec.template.spec.containers[name=api].image` or
 * `ports[port=1935,protocol=UDP]`. Keys with special characters are quoted: `labels["app.kubernetes.io/version"]`.
 */
export const formatFieldPath = (path: FieldPath): string =>
	path.map((segment, index) => formatPathSegment(segment, index === 0)).join('');

/** Whether `path` equals or starts with `prefix`. Segments are compared literally. */
export const isPathPrefix = (prefix: FieldPath, path: FieldPath): boolean =>
	prefix.length <= path.length &&
	prefix.every((segment, index) => JSON.stringify(segment) === JSON.stringify(path[index]));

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

	return typeof segment === 'string' && isMapping(value) && Object.hasOwn(value, segment)
		? {value: value[segment]!}
		: null;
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
			? 'keys' in requested && areMergeKeysEqual(owned.keys, requested.keys)
			: 'value' in requested && isJsonEqual(owned.value, requested.value);
	}

	const [position, selector] = typeof owned === 'number' ? [owned, requested] : [requested, owned];
	if (!isList(parent) || typeof position !== 'number' || typeof selector !== 'object') {
		return false;
	}

	const item = parent[position];
	return 'keys' in selector
		? matchesMergeKeys(item, selector.keys)
		: item !== undefined && isJsonEqual(item, selector.value);
};

/** Replaces list items with `[]`, as schema lookups expect. */
export const toSchemaPath = (path: FieldPath): readonly string[] =>
	path.map(segment => (typeof segment === 'string' ? segment : '[]'));
