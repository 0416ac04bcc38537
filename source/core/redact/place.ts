import {leafAt, type Tree} from './tree.ts';
import {wordList} from './word-list.ts';

/** The position of a value in a document, with the context needed to decide whether it is sensitive. */
export type Place = {
	/** The keys from the document root, without list indexes. */
	readonly path: readonly string[];
	/** The enclosing Kubernetes resource and the length of the path to it, or null outside a resource. */
	readonly object: {readonly kind: string; readonly depth: number} | null;
	/** The mapping that contains it; null for a list item or the document itself. */
	readonly parent: MapTree | null;
	/** For a `value` field, the content of the sibling `name` field. */
	readonly beside: string | null;
	/** The preceding list item, if it is a command-line flag that may take this value. */
	readonly after: string | null;
	/** Whether the value is inside a collection of secrets, such as `secrets:` or `secretEnv:`. */
	readonly collected: boolean;
};

export const root = (path: readonly string[] = []): Place => ({path, object: null, parent: null, beside: null, after: null, collected: false});

/** Returns the path relative to the enclosing resource. */
export const pathInObject = ({path, object}: Place): readonly string[] => path.slice(object?.depth ?? 0);

type MapTree = Extract<Tree, {readonly type: 'map'}>;

const valueKey = /^(?:value|val|default)$/iv;
const nameKeys = wordList('name Name key Key header parameter variable env');

/** Matches the keys of mappings whose values are secrets, such as `secretEnv` and `passwordValues`. */
const collectionKey = /^(?:\p{Letter}+[\-_]?)?(?:secrets?|passwords?|sensitive)[\-_]?(?:data|envs?|values|vars|variables|literals|contents|map)$/iv;
const pluralKey = /^(?:(?:envs?|extra|app|application)?[\-_]?(?:secrets|passwords|tokens|api_?keys|credentials)|stringdata)$/iv;

/** Keys that are not sensitive even inside a collection of secrets. */
const openKeys = wordList(`
	name names namespace annotation annotations label labels type enable enabled create kind path ref refs key keys user username id ids email description scope role roles host port url endpoint
	immutable optional version
`);
const openKey = /^existing\w*$|(?:name|ref|namespace|annotations|labels|path|enabled|store|policy|interval|class|selector)$/iv;

const isCollection = (key: string): boolean => collectionKey.test(key) || pluralKey.test(key);
const isOpen = (key: string): boolean => openKeys.has(key.toLowerCase()) || openKey.test(key);

/** Keys that distinguish a Kubernetes resource from a reference to one. */
const contentKeys = wordList('metadata data stringData spec items rules');

/** Updates the location's enclosing resource if this mapping is a Kubernetes resource. */
export const enterMap = (tree: MapTree, place: Place): Place => {
	const kind = leafAt(tree, 'kind');
	const isObject = kind !== null && (leafAt(tree, 'apiVersion') !== null || kind === 'Secret') && tree.entries.some(([key]) => contentKeys.has(key));
	return isObject ? {...place, object: {kind, depth: place.path.length}, collected: false} : place;
};

/** Finds the name in a name/value pair. */
const nameIn = (tree: MapTree): string | null => {
	const found = tree.entries.find(([key, value]) => nameKeys.has(key) && value.type === 'leaf');
	return found?.[1].type === 'leaf' ? found[1].text : null;
};

export const enterKey = (tree: MapTree, place: Place, key: string): Place => ({
	path: [...place.path, key],
	object: place.object,
	parent: tree,
	beside: valueKey.test(key) ? nameIn(tree) : null,
	after: null,
	collected: (place.collected || (place.object === null && isCollection(key))) && !isOpen(key),
});

export const enterItem = (place: Place, before: Tree | undefined): Place => ({
	...place,
	parent: null,
	beside: null,
	after: before?.type === 'leaf' && before.text.startsWith('-') ? before.text : null,
});
