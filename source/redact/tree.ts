import {isList, mapChildren, type JsonValue} from '../shared/json.ts';
import {parseWordSet} from './secret-names.ts';

export type ScalarNode = {
	readonly type: 'leaf';
	readonly text: string;
	readonly kind: 'string' | 'number' | 'other';
	/** An index that maps the scalar back to its source. */
	readonly id: number;
};

/** A minimal tree that lets YAML and JSON share the same redaction rules. */
export type DocumentNode =
	| ScalarNode
	| {readonly type: 'map'; readonly entries: ReadonlyArray<readonly [key: string, value: DocumentNode]>}
	| {readonly type: 'list'; readonly items: readonly DocumentNode[]};

/** Returns the text of the scalar at this key path, or null if there is none. */
export const getScalarText = (tree: DocumentNode, ...keys: readonly string[]): string | null => {
	let node: DocumentNode | undefined = tree;
	for (const key of keys) {
		node = node?.type === 'map' ? node.entries.find(([name]) => name === key)?.[1] : undefined;
	}

	return node?.type === 'leaf' ? node.text : null;
};

/** Values nested more deeply are redacted as plain text. */
const maxJsonTreeDepth = 200;

const getJsonScalarKind = (value: JsonValue): ScalarNode['kind'] => {
	if (typeof value === 'string') {
		return 'string';
	}

	return typeof value === 'number' ? 'number' : 'other';
};

/**
 * Converts JSON to a tree. Scalars are numbered in traversal order so that `replaceJsonScalars` can find them again.
 */
export function buildJsonTree(value: JsonValue): DocumentNode {
	let id = 0;
	const createScalarNode = (text: string, kind: ScalarNode['kind']): DocumentNode => ({
		type: 'leaf',
		text,
		kind,
		id: id++,
	});

	function convert(node: JsonValue, depth: number): DocumentNode {
		if (typeof node !== 'object' || node === null) {
			return createScalarNode(String(node), getJsonScalarKind(node));
		}

		if (depth > maxJsonTreeDepth) {
			return createScalarNode(JSON.stringify(node), 'string');
		}

		if (isList(node)) {
			const items: DocumentNode[] = [];
			for (const item of node) {
				items.push(convert(item, depth + 1));
			}

			return {type: 'list', items};
		}

		const entries: Array<readonly [string, DocumentNode]> = [];
		for (const [key, child] of Object.entries(node)) {
			entries.push([key, convert(child, depth + 1)]);
		}

		return {type: 'map', entries};
	}

	return convert(value, 0);
}

/** Returns the value with scalars replaced. `replacements` is keyed by the IDs that `buildJsonTree` assigns. */
export function replaceJsonScalars(value: JsonValue, replacements: ReadonlyMap<number, string>): JsonValue {
	let id = 0;

	function convert(node: JsonValue, depth: number): JsonValue {
		if (typeof node !== 'object' || node === null || depth > maxJsonTreeDepth) {
			return replacements.get(id++) ?? node;
		}

		return mapChildren(node, child => convert(child, depth + 1));
	}

	return replacements.size === 0 ? value : convert(value, 0);
}

/** The position of a value in a document, with the context needed to decide whether it is sensitive. */
export type NodeLocation = {
	/** The keys from the document root, without list indexes. */
	readonly path: readonly string[];
	/** The enclosing Kubernetes resource and the length of the path to it, or null outside a resource. */
	readonly object: {readonly kind: string; readonly depth: number} | null;
	/** The mapping that contains it; null for a list item or the document itself. */
	readonly parent: MappingNode | null;
	/** For a `value` field, the content of the sibling `name` field. */
	readonly beside: string | null;
	/** The preceding list item, if it is a command-line flag that may take this value. */
	readonly after: string | null;
	/** Whether the value is inside a collection of secrets, such as `secrets:` or `secretEnv:`. */
	readonly collected: boolean;
};

export const createRootLocation = (path: readonly string[] = []): NodeLocation => ({
	path,
	object: null,
	parent: null,
	beside: null,
	after: null,
	collected: false,
});

/** Returns the path relative to the enclosing resource. */
export const getPathInResource = ({path, object}: NodeLocation): readonly string[] => path.slice(object?.depth ?? 0);

type MappingNode = Extract<DocumentNode, {readonly type: 'map'}>;

const pairValueKeyPattern = /^(?:value|val|default)$/iu;
const pairNameKeys = parseWordSet('name Name key Key header parameter variable env');

/** Matches the keys of mappings whose values are secrets, such as `secretEnv` and `passwordValues`. */
const secretCollectionKeyPattern =
	/^(?:\p{Letter}+[-_]?)?(?:secrets?|passwords?|sensitive)[-_]?(?:data|envs?|values|vars|variables|literals|contents|map)$/iu;
const pluralSecretKeyPattern =
	/^(?:(?:envs?|extra|app|application)?[-_]?(?:secrets|passwords|tokens|api_?keys|credentials)|stringdata)$/iu;

/** Keys that are not sensitive even inside a collection of secrets. */
const nonSensitiveKeys = parseWordSet(`
	name names namespace annotation annotations label labels type enable enabled create kind path ref refs key keys user username id ids email description scope role roles host port url endpoint
	immutable optional version
`);
const nonSensitiveKeyPattern =
	/^existing\w*$|(?:name|ref|namespace|annotations|labels|path|enabled|store|policy|interval|class|selector)$/iu;

const isSecretCollectionKey = (key: string): boolean =>
	secretCollectionKeyPattern.test(key) || pluralSecretKeyPattern.test(key);
const isNonSensitiveKey = (key: string): boolean =>
	nonSensitiveKeys.has(key.toLowerCase()) || nonSensitiveKeyPattern.test(key);

/** Keys that distinguish a Kubernetes resource from a reference to one. */
const resourceBodyKeys = parseWordSet('metadata data stringData spec items rules');

/** Updates the location's enclosing resource if this mapping is a Kubernetes resource. */
const getMappingLocation = (tree: MappingNode, location: NodeLocation): NodeLocation => {
	const kind = getScalarText(tree, 'kind');
	const isResource =
		kind !== null &&
		(getScalarText(tree, 'apiVersion') !== null || kind === 'Secret') &&
		tree.entries.some(([key]) => resourceBodyKeys.has(key));
	return isResource ? {...location, object: {kind, depth: location.path.length}, collected: false} : location;
};

/** Finds the name in a name/value pair. */
const findPairName = (tree: MappingNode): string | null => {
	const found = tree.entries.find(([key, value]) => pairNameKeys.has(key) && value.type === 'leaf');
	return found?.[1].type === 'leaf' ? found[1].text : null;
};

const getFieldLocation = (tree: MappingNode, location: NodeLocation, key: string): NodeLocation => ({
	path: [...location.path, key],
	object: location.object,
	parent: tree,
	beside: pairValueKeyPattern.test(key) ? findPairName(tree) : null,
	after: null,
	collected:
		(location.collected || (location.object === null && isSecretCollectionKey(key))) && !isNonSensitiveKey(key),
});

const getListItemLocation = (location: NodeLocation, previousItem: DocumentNode | undefined): NodeLocation => ({
	...location,
	parent: null,
	beside: null,
	after: previousItem?.type === 'leaf' && previousItem.text.startsWith('-') ? previousItem.text : null,
});

type LocatedNode = readonly [tree: DocumentNode, place: NodeLocation];

function* iterateChildNodes(
	tree: Exclude<DocumentNode, ScalarNode>,
	location: NodeLocation,
): Generator<LocatedNode, void> {
	if (tree.type === 'list') {
		for (const [index, item] of tree.items.entries()) {
			yield [item, getListItemLocation(location, tree.items[index - 1])];
		}

		return;
	}

	const mappingLocation = getMappingLocation(tree, location);
	for (const [key, value] of tree.entries) {
		yield [value, getFieldLocation(tree, mappingLocation, key)];
	}
}

/** Yields every scalar with its location, in document order. */
export function* walkScalars(
	tree: DocumentNode,
	location: NodeLocation,
): Generator<readonly [leaf: ScalarNode, place: NodeLocation], void> {
	const stack = [[[tree, location] as LocatedNode].values()] as Array<Iterator<LocatedNode, unknown>>;
	for (let last = stack.at(-1); last !== undefined; last = stack.at(-1)) {
		const step = last.next();
		if (step.done === true) {
			stack.pop();
			continue;
		}

		const [node, nodeLocation] = step.value;
		if (node.type === 'leaf') {
			yield [node, nodeLocation];
		} else {
			stack.push(iterateChildNodes(node, nodeLocation));
		}
	}
}
