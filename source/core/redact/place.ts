import {getScalarText, type DocumentNode} from './tree.ts';
import {parseWordSet} from './word-list.ts';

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

export const createRootLocation = (path: readonly string[] = []): NodeLocation => ({path, object: null, parent: null, beside: null, after: null, collected: false});

/** Returns the path relative to the enclosing resource. */
export const getPathInResource = ({path, object}: NodeLocation): readonly string[] => path.slice(object?.depth ?? 0);

type MappingNode = Extract<DocumentNode, {readonly type: 'map'}>;

const pairValueKeyPattern = /^(?:value|val|default)$/iv;
const pairNameKeys = parseWordSet('name Name key Key header parameter variable env');

/** Matches the keys of mappings whose values are secrets, such as `secretEnv` and `passwordValues`. */
const secretCollectionKeyPattern = /^(?:\p{Letter}+[\-_]?)?(?:secrets?|passwords?|sensitive)[\-_]?(?:data|envs?|values|vars|variables|literals|contents|map)$/iv;
const pluralSecretKeyPattern = /^(?:(?:envs?|extra|app|application)?[\-_]?(?:secrets|passwords|tokens|api_?keys|credentials)|stringdata)$/iv;

/** Keys that are not sensitive even inside a collection of secrets. */
const nonSensitiveKeys = parseWordSet(`
	name names namespace annotation annotations label labels type enable enabled create kind path ref refs key keys user username id ids email description scope role roles host port url endpoint
	immutable optional version
`);
const nonSensitiveKeyPattern = /^existing\w*$|(?:name|ref|namespace|annotations|labels|path|enabled|store|policy|interval|class|selector)$/iv;

const isSecretCollectionKey = (key: string): boolean => secretCollectionKeyPattern.test(key) || pluralSecretKeyPattern.test(key);
const isNonSensitiveKey = (key: string): boolean => nonSensitiveKeys.has(key.toLowerCase()) || nonSensitiveKeyPattern.test(key);

/** Keys that distinguish a Kubernetes resource from a reference to one. */
const resourceBodyKeys = parseWordSet('metadata data stringData spec items rules');

/** Updates the location's enclosing resource if this mapping is a Kubernetes resource. */
export const getMappingLocation = (tree: MappingNode, location: NodeLocation): NodeLocation => {
	const kind = getScalarText(tree, 'kind');
	const isResource = kind !== null && (getScalarText(tree, 'apiVersion') !== null || kind === 'Secret') && tree.entries.some(([key]) => resourceBodyKeys.has(key));
	return isResource ? {...location, object: {kind, depth: location.path.length}, collected: false} : location;
};

/** Finds the name in a name/value pair. */
const findPairName = (tree: MappingNode): string | null => {
	const found = tree.entries.find(([key, value]) => pairNameKeys.has(key) && value.type === 'leaf');
	return found?.[1].type === 'leaf' ? found[1].text : null;
};

export const getFieldLocation = (tree: MappingNode, location: NodeLocation, key: string): NodeLocation => ({
	path: [...location.path, key],
	object: location.object,
	parent: tree,
	beside: pairValueKeyPattern.test(key) ? findPairName(tree) : null,
	after: null,
	collected: (location.collected || (location.object === null && isSecretCollectionKey(key))) && !isNonSensitiveKey(key),
});

export const getListItemLocation = (location: NodeLocation, previousItem: DocumentNode | undefined): NodeLocation => ({
	...location,
	parent: null,
	beside: null,
	after: previousItem?.type === 'leaf' && previousItem.text.startsWith('-') ? previousItem.text : null,
});
