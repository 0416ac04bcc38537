import {isList, isMapping, type Mapping} from '../record/json-kinds.ts';
import {isJsonEqual} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference, DuplicateListItem, DifferenceCategory} from './difference.ts';
import {findGoType} from './folds/shapes/kinds.ts';
import {isDataField} from './judge-extra.ts';
import {matchByKeys, matchByPosition, matchByValue, matchInAnyOrder, type ListItemMatch, type ListMatchResult} from './match-items.ts';
import {isOrderSignificant} from './meant-order.ts';
import {isUnorderedList, isAtomicMap, getListType, type InferredListTypes} from './merge-keys.ts';
import type {FieldPath} from './path.ts';

/** The information needed to look up a resource's list and map types. */
export type SchemaContext = {readonly group: string; readonly kind: string; readonly proven: InferredListTypes};

type WalkPosition = {
	readonly path: FieldPath;
	readonly shape: readonly string[];
	/** Whether this position is inside an atomic value. */
	readonly within: boolean;
};

const identityFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata.name', 'metadata.namespace', 'metadata.generateName']);
const serverManagedFields: ReadonlySet<string> = new Set([
	'status',
	'metadata.creationTimestamp',
	'metadata.deletionGracePeriodSeconds',
	'metadata.deletionTimestamp',
	'metadata.generation',
	'metadata.managedFields',
	'metadata.resourceVersion',
	'metadata.selfLink',
	'metadata.uid',
]);

/** Treats an explicit null like a missing key, as the API server does. */
const getOwnValue = (mapping: Mapping, key: string): JsonValue => Object.hasOwn(mapping, key) ? mapping[key]! : null;

const createDifference = (position: WalkPosition, [stored, live]: readonly [JsonValue, JsonValue], [storedParent, liveParent]: readonly [JsonValue, JsonValue], category: DifferenceCategory): Difference => ({
	change: {
		path: position.path,
		change: stored === null ? 'extra' : (live === null ? 'missing' : 'changed'),
		stored,
		live,
	},
	storedParent,
	liveParent,
	shape: position.shape,
	relation: category,
});

export const createDifferenceWalker = ({group, kind, proven: inferredLists}: SchemaContext) => {
	const duplicates: DuplicateListItem[] = [];
	const hasSchema = findGoType(group, kind) !== null;

	/**
	 * Whether a stored null resets a scalar to its default. Custom resources are excluded: their defaults are unknown.
	 */
	const isResetToDefault = (shape: readonly string[], liveValue: JsonValue): boolean => !isMapping(liveValue) && !isList(liveValue) && (hasSchema || shape[0] === 'metadata');

	/** Labels, annotations and data are compared key by key, even if one side lacks the whole map. */
	const isComparedPerKey = (shape: readonly string[]): boolean => shape.length === 2
		? shape[0] === 'metadata' && (shape[1] === 'labels' || shape[1] === 'annotations')
		: shape.length === 1 && isDataField(group, kind, shape[0]!);

	/** Skips identity fields, fields missing on both sides, and fields that only the API server writes. */
	const shouldSkip = (dottedPath: string, storedValue: JsonValue, liveValue: JsonValue, isNull: boolean): boolean => identityFields.has(dottedPath) || (storedValue === null && (liveValue === null || (serverManagedFields.has(dottedPath) && !isNull)));

	const descend = (position: WalkPosition, key: string): WalkPosition => ({...position, path: [...position.path, key], shape: [...position.shape, key]});

	function * walkValues(stored: JsonValue, live: JsonValue, position: WalkPosition, parents: readonly [JsonValue, JsonValue]): Generator<Difference> {
		if (isMapping(stored) && isMapping(live)) {
			yield * walkMaps(stored, live, {...position, within: position.within || isAtomicMap(group, kind, position.shape)});
		} else if (isList(stored) && isList(live)) {
			yield * walkLists(stored, live, position, parents);
		} else if (!isJsonEqual(stored, live)) {
			yield createDifference(position, [stored, live], parents, 'stored');
		}
	}

	function * walkMaps(stored: Mapping, live: Mapping, position: WalkPosition): Generator<Difference> {
		for (const key of new Set([...Object.keys(stored), ...Object.keys(live)])) {
			const child = descend(position, key);
			const [storedValue, liveValue] = [getOwnValue(stored, key), getOwnValue(live, key)];
			const [storedMap, liveMap] = [storedValue ?? {}, liveValue ?? {}];
			const dottedPath = position.path.length < 2 ? child.shape.join('.') : '';
			const isNull = storedValue === null && Object.hasOwn(stored, key);
			if (shouldSkip(dottedPath, storedValue, liveValue, isNull)) {
				continue;
			}

			if (storedValue !== null && liveValue !== null) {
				yield * walkValues(storedValue, liveValue, child, [stored, live]);
			} else if (isNull && isResetToDefault(child.shape, liveValue)) {
				const base = createDifference(child, [storedValue, liveValue], [stored, live], 'stored');
				yield {...base, change: {...base.change, change: 'changed'}};
			} else if (isComparedPerKey(child.shape) && isMapping(storedMap) && isMapping(liveMap)) {
				yield * walkMaps(storedMap, liveMap, child);
			} else {
				yield createDifference(child, [storedValue, liveValue], [stored, live], storedValue === null ? (position.within ? 'piece' : 'added') : 'stored');
			}
		}
	}

	const matchListItems = (stored: readonly JsonValue[], live: readonly JsonValue[], {path, shape}: WalkPosition): ListMatchResult & {readonly onePiece: boolean} => {
		const listType = getListType(group, kind, shape, inferredLists);
		const matches = listType.by === 'keys' ? matchByKeys(stored, live, listType.keys) : (listType.by === 'value' ? matchByValue(stored, live) : null);
		if (matches === null) {
			return {...(isUnorderedList(group, kind, shape) ? matchInAnyOrder(stored, live) : null) ?? matchByPosition(stored, live), onePiece: true};
		}

		duplicates.push(...matches.duplicates.map(name => ({path, name})));
		return {...matches, onePiece: false};
	};

	function * walkLists(stored: readonly JsonValue[], live: readonly JsonValue[], position: WalkPosition, parents: readonly [JsonValue, JsonValue]): Generator<Difference> {
		const {matches, moved: reordered, onePiece: isAtomic} = matchListItems(stored, live, position);
		if (isAtomic && (stored.length === 0) !== (live.length === 0)) {
			yield createDifference(position, [stored, live], parents, 'stored');
			return;
		}

		const added: DifferenceCategory = position.within ? 'piece' : 'added';
		const categorize = ({duplicate}: ListItemMatch): DifferenceCategory => isAtomic || duplicate ? 'counted' : added;
		for (const match of matches) {
			const child: WalkPosition = {path: [...position.path, match.segment], shape: [...position.shape, '[]'], within: position.within || isAtomic};
			const [storedValue, liveValue] = [match.stored === null ? null : stored[match.stored]!, match.live === null ? null : live[match.live]!];
			if (match.stored === null || match.live === null) {
				yield createDifference(child, [storedValue, liveValue], [stored, live], match.stored === null ? categorize(match) : 'stored');
			} else {
				yield * walkValues(storedValue, liveValue, child, [stored, live]);
			}
		}

		if (reordered) {
			yield createDifference(position, [stored, live], parents, isOrderSignificant(group, kind, position.shape, stored) ? 'stored' : 'order');
		}
	}

	return {
		/** The duplicate list items found so far. */
		duplicates: duplicates as readonly DuplicateListItem[],
		/**
		 * Yields the raw differences between a stored and a live resource in manifest order.
		 *
		 * Maps are compared by key, and lists by merge keys, value or index. Null counts as omitted, except that a
		 * stored null for a scalar means its default. A subtree missing on one side is a single difference, except for
		 * labels, annotations and data.
		 */
		* walk(stored: JsonValue, live: JsonValue): Generator<Difference> {
			yield * walkValues(stored, live, {path: [], shape: [], within: false}, [null, null]);
		},
	};
};
