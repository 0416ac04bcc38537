import {getRawManagedFields} from '../../kubernetes/fields.ts';
import {
	isSameSegment,
	lookupField,
	lookupSegment,
	pickMergeKeys,
	serializeKeyNames,
	serializeMergeKeys,
	type FieldPath,
	type FieldPathSegment,
	type MergeKeys,
} from '../../shared/field-path.ts';
import {
	asMapping,
	getNonEmptyStringField,
	getStringField,
	isEmptyMapping,
	isList,
	isMapping,
	parseJson,
	type JsonValue,
} from '../../shared/json.ts';

/** A node in a parsed `fieldsV1` tree. */
type FieldNode = {
	/** Whether the field itself is owned, which means it has a `.` entry or no children. */
	readonly held: boolean;
	readonly fields: ReadonlyMap<string, FieldNode>;
	readonly items: ReadonlyArray<readonly [step: Exclude<FieldPathSegment, string>, node: FieldNode]>;
	/** List items indexed by serialized merge keys, for constant-time lookup. */
	readonly named: ReadonlyMap<string, FieldNode>;
	/** One example of each distinct set of merge key names. */
	readonly samples: ReadonlyMap<string, MergeKeys>;
};

const emptyFieldNode: FieldNode = {held: false, fields: new Map(), items: [], named: new Map(), samples: new Map()};

const hasChildFields = ({fields, items}: FieldNode): boolean => fields.size > 0 || items.length > 0;

// Deeper than any real API. The limit prevents a stack overflow on crafted input.
const maxFieldDepth = 200;

const parseFieldsV1Key = (key: string): FieldPathSegment | null => {
	const rest = key.slice(2);
	switch (key.slice(0, 2)) {
		case 'f:': {
			return rest;
		}

		case 'k:': {
			const keys = Object.entries(asMapping(parseJson(rest)));
			return keys.length > 0 ? {keys} : null;
		}

		case 'v:': {
			const value = parseJson(rest);
			return value === null && rest !== 'null' ? null : {value};
		}

		case 'i:': {
			return /^\d{1,9}$/u.test(rest) ? Number(rest) : null;
		}

		default: {
			return null;
		}
	}
};

/**
 * Parses a `fieldsV1` set. `f:` is a field name, `k:` a list item by merge keys, `v:` an item by value, `i:` an item by
 * index and `.` the field itself (see `fieldpath` in sigs.k8s.io/structured-merge-diff).
 *
 * Unrecognized keys are skipped along with their children, so that a future format is not misread.
 */
export const parseFieldsV1 = (fields: JsonValue, remainingDepth = maxFieldDepth): FieldNode => {
	if (!isMapping(fields) || remainingDepth === 0) {
		return emptyFieldNode;
	}

	const names = Object.keys(fields);
	const children = new Map<string, FieldNode>();
	const items: Array<readonly [Exclude<FieldPathSegment, string>, FieldNode]> = [];
	for (const name of names) {
		const step = parseFieldsV1Key(name);
		if (typeof step === 'string') {
			children.set(step, parseFieldsV1(fields[name]!, remainingDepth - 1));
		} else if (step !== null) {
			items.push([step, parseFieldsV1(fields[name]!, remainingDepth - 1)]);
		}
	}

	const keyed = items.flatMap(([step, node]) =>
		typeof step === 'object' && 'keys' in step ? [{keys: step.keys, node}] : [],
	);
	return {
		held: names.length === 0 || names.includes('.'),
		fields: children,
		items,
		named: new Map(keyed.map(({keys, node}) => [serializeMergeKeys(keys), node])),
		samples: new Map(keyed.map(({keys}) => [serializeKeyNames(keys), keys])),
	};
};

/** Finds the node for a live list item by trying each set of merge keys in use. */
const findItemNode = ({named, samples}: FieldNode, item: JsonValue | undefined): FieldNode | undefined =>
	item === undefined || !isMapping(item)
		? undefined
		: samples
				.values()
				.map(keys => named.get(serializeMergeKeys(pickMergeKeys(item, keys))))
				.find(node => node !== undefined);

const findChildNode = (node: FieldNode, segment: FieldPathSegment, parent: JsonValue): FieldNode | undefined => {
	if (typeof segment === 'string') {
		return node.fields.get(segment);
	}

	const found =
		typeof segment === 'object'
			? 'keys' in segment
				? node.named.get(serializeMergeKeys(segment.keys))
				: undefined
			: findItemNode(node, isList(parent) ? parent[segment] : undefined);
	const isIndexConclusive =
		typeof segment === 'object' &&
		'keys' in segment &&
		node.samples.size === 1 &&
		node.samples.has(serializeKeyNames(segment.keys));
	return (
		found ??
		(isIndexConclusive ? undefined : node.items.find(([step]) => isSameSegment(step, segment, parent))?.[1])
	);
};

/**
 * Returns the nodes along a path, starting at the root and stopping where the tree ends.
 *
 * If merge keys match several items, such as a Service port without its protocol, the first match is followed.
 */
const findNodesAlongPath = (root: FieldNode, path: FieldPath, live: JsonValue): readonly FieldNode[] => {
	const nodes = [root];
	let parent: JsonValue = live;
	for (const segment of path) {
		const next = findChildNode(nodes.at(-1)!, segment, parent);
		if (next === undefined) {
			break;
		}

		nodes.push(next);
		parent = lookupSegment(parent, segment)?.value ?? null;
	}

	return nodes;
};

export const listOwnedPaths = (node: FieldNode, path: FieldPath = []): readonly FieldPath[] => [
	...(node.held && path.length > 0 ? [path] : []),
	...[...node.fields, ...node.items].flatMap(([step, inner]) => listOwnedPaths(inner, [...path, step])),
];

/** An entry of `metadata.managedFields`, with methods for querying its `fieldsV1` set. */
export type ManagedFieldsEntry = {
	readonly manager: string;
	/** `Apply` or `Update`, as reported by the server. */
	readonly operation: string;
	readonly subresource: string | null;
	/** An RFC 3339 timestamp. Entries for the `scale` subresource have none (verified on Kubernetes 1.37.2). */
	readonly time: string | null;
	readonly apiVersion: string | null;
	/** Whether the manager owns this field or an atomic parent. List indexes are resolved against the live resource. */
	readonly owns: (path: FieldPath) => boolean;
	/** Whether the manager owns any descendant of this field. */
	readonly ownsBelow: (path: FieldPath) => boolean;
	/** Lists every field that the manager owns. */
	readonly paths: () => readonly FieldPath[];
};

/**
 * Parses the `managedFields` of a live resource in server order. Unparseable entries are kept but own nothing.
 *
 * Owning an atomic parent, such as a selector or a list without merge keys, implies owning its children. A parent is
 * considered atomic if no entry lists any of its children and its live value is not an empty map. Empty maps are
 * excluded because `resources: {}` keeps its owner after the limits are removed (verified on Kubernetes 1.37.2).
 */
export const readManagedFields = (live: JsonValue): readonly ManagedFieldsEntry[] => {
	const entries = getRawManagedFields(live);
	const trees = entries.map(entry =>
		(getStringField(entry, 'fieldsType') ?? 'FieldsV1') === 'FieldsV1'
			? parseFieldsV1(lookupField(entry, ['fieldsV1'])?.value ?? null)
			: emptyFieldNode,
	);
	const hasOwnedChildren = (path: FieldPath): boolean =>
		trees.some(tree => {
			const nodes = findNodesAlongPath(tree, path, live);
			return nodes.length > path.length && hasChildFields(nodes.at(-1)!);
		});

	return entries.map((entry, index) => {
		const tree = trees[index]!;
		return {
			manager: getStringField(entry, 'manager') ?? '',
			operation: getStringField(entry, 'operation') ?? '',
			subresource: getNonEmptyStringField(entry, 'subresource'),
			time: getNonEmptyStringField(entry, 'time'),
			apiVersion: getNonEmptyStringField(entry, 'apiVersion'),
			owns(path) {
				const nodes = findNodesAlongPath(tree, path, live);
				const last = nodes.at(-1)!;
				const ancestor = path.slice(0, nodes.length - 1);
				return nodes.length > path.length
					? last.held && path.length > 0
					: last.held &&
							!hasChildFields(last) &&
							ancestor.length > 0 &&
							!hasOwnedChildren(ancestor) &&
							!isEmptyMapping(lookupField(live, ancestor)?.value ?? null);
			},
			ownsBelow(path) {
				const nodes = findNodesAlongPath(tree, path, live);
				return nodes.length > path.length && hasChildFields(nodes.at(-1)!);
			},
			paths: () => listOwnedPaths(tree),
		};
	});
};

export const ownsFieldOrDescendant = (entry: ManagedFieldsEntry, path: FieldPath): boolean =>
	entry.owns(path) || entry.ownsBelow(path);

/** Whether a list or map is owned as a whole, with no separately owned children. */
export const isOwnedAtomically = (entries: readonly ManagedFieldsEntry[], path: FieldPath): boolean =>
	entries.some(entry => entry.owns(path)) && !entries.some(entry => entry.ownsBelow(path));
