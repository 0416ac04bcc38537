import {serverMetadataKeys} from '../kubernetes/object-metadata.ts';
import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import {
	alignByListType,
	alignByPosition,
	alignInAnyOrder,
	type ItemPair,
	type ListAlignment,
} from '../shared/diff/align-lists.ts';
import {createFieldChange} from '../shared/diff/change.ts';
import {lookupField, type FieldPath} from '../shared/field-path.ts';
import {
	getOwnField,
	isEmptyMapping,
	isJsonEqual,
	isList,
	isMapping,
	type JsonValue,
	type Mapping,
} from '../shared/json.ts';
import {getSidePath, locateChild} from './location.ts';
import {findFieldOwner, isPersonManager} from './managed-fields/managers.ts';
import {isOwnedAtomically, ownsFieldOrDescendant, type ManagedFieldsEntry} from './managed-fields/parse.ts';
import {
	getListType,
	inferListTypes,
	isAtomicMap,
	isOrderedList,
	isUnorderedList,
	type InferredListTypes,
} from './merge-keys.ts';
import type {NormalizerContext} from './normalizer.ts';
import {defaultedFieldNames} from './schema/defaults.ts';
import {findGoType, findSchemaNode} from './schema/lookup.ts';
import type {
	Difference,
	DifferenceCategory,
	DuplicateListItem,
	ExtraField,
	FieldLocation,
	FieldOwner,
} from './types.ts';

export type ExtraFieldContext = Pick<NormalizerContext, 'group' | 'kind' | 'desired' | 'managers' | 'releaseManager'>;

/**
 * `change` means drift. `left` marks a field with an API default that an earlier revision set and that client-side
 * apply leaves behind.
 */
type ExtraFieldVerdict =
	| {readonly as: 'change'}
	| {readonly as: 'extra'; readonly extra: ExtraField; readonly left: boolean};

const defaultedFields: ReadonlySet<string> = new Set(defaultedFieldNames);

const hasApiDefault = ({group, kind}: ExtraFieldContext, shape: readonly string[]): boolean => {
	const schemaNode = findSchemaNode(group, kind, shape);
	return schemaNode?.part === 'field' && defaultedFields.has(`${schemaNode.type}.${schemaNode.field}`);
};

const dataFieldNames = ['data', 'binaryData', 'stringData'];

/** Whether a top-level field contains ConfigMap or Secret data. */
const isDataField = (group: string, kind: string, name: string): boolean =>
	group === '' && (kind === 'ConfigMap' || kind === 'Secret') && dataFieldNames.includes(name);

/** Whether the chart leaves the data empty, typically for a controller to populate. */
const hasEmptyData = (desired: JsonValue): boolean =>
	dataFieldNames.every(name => {
		const data = lookupField(desired, [name])?.value ?? null;
		return !isMapping(data) || Object.keys(data).length === 0;
	});

const isOwnedByController = (blame: FieldOwner | null, releaseManager: string | null): boolean =>
	blame !== null && blame.manager !== null && blame.manager !== releaseManager && !isPersonManager(blame.manager);

/**
 * Decides whether a live-only field is drift, and finds its owner if it is not.
 *
 * These are drift:
 * - ConfigMap and Secret keys, unless the chart has no data and a controller populated it.
 * - Fields inside an atomic value, such as a selector or an RBAC rule.
 * - Fields owned only by the release's field manager that are no longer in the manifest.
 *
 * Fields with another owner or no owner are not drift. Neither are possible defaults: fields in an atomic list that the
 * release wrote, and custom resource fields that it wrote client-side, because the writer also becomes the owner of CRD
 * defaults (verified on Kubernetes 1.37.2).
 */
export const classifyExtraField = (
	{change, shape, relation: category}: Difference,
	context: ExtraFieldContext,
): ExtraFieldVerdict => {
	const {group, kind, desired, managers, releaseManager} = context;
	const path = getSidePath(change, 'after');
	const blame = findFieldOwner(managers, path, releaseManager);
	const toExtra = (owner: FieldOwner | null, isLeftBehind = false): ExtraFieldVerdict => ({
		as: 'extra',
		extra: {...change, blame: owner},
		left: isLeftBehind,
	});
	// Data keys are never defaulted, so someone must have added this one.
	if (shape.length === 2 && isDataField(group, kind, shape[0]!)) {
		return hasEmptyData(desired) && isOwnedByController(blame, releaseManager) ? toExtra(blame) : {as: 'change'};
	}

	const hasSchema = findGoType(group, kind) !== null || shape[0] === 'metadata';
	if (category === 'piece') {
		return hasSchema ? {as: 'change'} : toExtra(blame?.manager === releaseManager ? null : blame);
	}

	const owners = managers.filter(entry => entry.subresource !== 'status' && ownsFieldOrDescendant(entry, path));
	const isOwnedByRelease =
		releaseManager !== null && owners.length > 0 && owners.every(({manager}) => manager === releaseManager);
	if (!isOwnedByRelease || isOwnedAtomically(managers, path.slice(0, -1))) {
		return toExtra(isOwnedByRelease || owners.length === 0 ? null : blame);
	}

	const mayBeDefault = !hasSchema && owners.every(({operation}) => operation === 'Update');
	return mayBeDefault || hasApiDefault(context, shape) ? toExtra(blame, !mayBeDefault) : {as: 'change'};
};

/** Matches references such as `$(HOST):80`, but not the escaped form `$$(HOST)`. */
const referencesEnvVariable = (item: JsonValue): boolean => {
	const value = getOwnField(item, 'value');
	return typeof value === 'string' && /(?:^|[^$])(?:\$\$)*\$\([\w\-.]+\)/u.test(value);
};

/**
 * Order matters for init containers, and for environment variables that reference each other, because a variable can
 * only use those defined before it.
 */
const isOrderSignificant = (
	group: string,
	kind: string,
	shape: readonly string[],
	stored: readonly JsonValue[],
): boolean =>
	isOrderedList(group, kind, shape) || (shape.at(-1) === 'env' && stored.some(item => referencesEnvVariable(item)));

/** The information needed to look up a resource's list and map types. */
export type SchemaContext = {readonly group: string; readonly kind: string; readonly proven: InferredListTypes};

export function getSchemaContext(object: JsonValue, managers: readonly ManagedFieldsEntry[]): SchemaContext {
	const {apiVersion, kind} = getLiveObjectName(object);
	return {group: getApiGroup(apiVersion), kind, proven: inferListTypes(managers)};
}

type WalkPosition = FieldLocation & {
	readonly shape: readonly string[];
	/** Whether this position is inside an atomic value. */
	readonly within: boolean;
};

const identityFields: ReadonlySet<string> = new Set([
	'apiVersion',
	'kind',
	'metadata.name',
	'metadata.namespace',
	'metadata.generateName',
]);
const serverManagedFields: ReadonlySet<string> = new Set([
	'status',
	...serverMetadataKeys.map(key => `metadata.${key}`),
]);

const createDifference = (
	position: WalkPosition,
	[stored, live]: readonly [JsonValue, JsonValue],
	[storedParent, liveParent]: readonly [JsonValue, JsonValue],
	category: DifferenceCategory,
): Difference => ({
	change: {
		...createFieldChange(position.path, stored, live),
		...(position.locations && {locations: position.locations}),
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
	const isResetToDefault = (shape: readonly string[], liveValue: JsonValue): boolean =>
		!isMapping(liveValue) && !isList(liveValue) && (hasSchema || shape[0] === 'metadata');

	/** Labels, annotations and data are compared key by key, even if one side lacks the whole map. */
	const isComparedPerKey = (shape: readonly string[]): boolean =>
		shape.length === 2
			? shape[0] === 'metadata' && (shape[1] === 'labels' || shape[1] === 'annotations')
			: shape.length === 1 && isDataField(group, kind, shape[0]!);

	/** Skips identity fields, fields missing on both sides, and fields that only the API server writes. */
	const shouldSkip = (dottedPath: string, storedValue: JsonValue, liveValue: JsonValue, isNull: boolean): boolean =>
		identityFields.has(dottedPath) ||
		(storedValue === null && (liveValue === null || (serverManagedFields.has(dottedPath) && !isNull)));

	const descend = (position: WalkPosition, key: string): WalkPosition => ({
		...position,
		...locateChild(position, key),
		shape: [...position.shape, key],
	});

	function* walkValues(
		stored: JsonValue,
		live: JsonValue,
		position: WalkPosition,
		parents: readonly [JsonValue, JsonValue],
	): Generator<Difference> {
		// A CRD schema has thousands of fields and is rarely edited.
		if (position.shape.at(-1) === 'openAPIV3Schema' && isJsonEqual(stored, live)) {
			return;
		}

		if (isMapping(stored) && isMapping(live)) {
			yield* walkMaps(stored, live, {
				...position,
				within: position.within || isAtomicMap(group, kind, position.shape),
			});
		} else if (isList(stored) && isList(live)) {
			yield* walkLists(stored, live, position, parents);
		} else if (!isJsonEqual(stored, live)) {
			yield createDifference(position, [stored, live], parents, 'stored');
		}
	}

	function* walkMaps(stored: Mapping, live: Mapping, position: WalkPosition): Generator<Difference> {
		for (const key of new Set([...Object.keys(stored), ...Object.keys(live)])) {
			const child = descend(position, key);
			const [storedValue, liveValue] = [getOwnField(stored, key), getOwnField(live, key)];
			const [storedMap, liveMap] = [storedValue ?? {}, liveValue ?? {}];
			const dottedPath = position.path.length < 2 ? child.shape.join('.') : '';
			const isNull = storedValue === null && Object.hasOwn(stored, key);
			if (shouldSkip(dottedPath, storedValue, liveValue, isNull)) {
				continue;
			}

			if (storedValue !== null && liveValue !== null) {
				yield* walkValues(storedValue, liveValue, child, [stored, live]);
			} else if (isNull && isResetToDefault(child.shape, liveValue)) {
				const base = createDifference(child, [storedValue, liveValue], [stored, live], 'stored');
				yield {...base, change: {...base.change, change: 'changed'}};
			} else if (isComparedPerKey(child.shape) && isMapping(storedMap) && isMapping(liveMap)) {
				yield* walkMaps(storedMap, liveMap, child);
			} else {
				yield createDifference(
					child,
					[storedValue, liveValue],
					[stored, live],
					storedValue === null ? (position.within ? 'piece' : 'added') : 'stored',
				);
			}
		}
	}

	const matchListItems = (
		stored: readonly JsonValue[],
		live: readonly JsonValue[],
		{path, shape}: WalkPosition,
	): ListAlignment & {readonly isAtomic: boolean} => {
		const matches = alignByListType(stored, live, getListType(group, kind, shape, inferredLists));
		if (matches === null) {
			return {
				...((isUnorderedList(group, kind, shape) ? alignInAnyOrder(stored, live) : null) ??
					alignByPosition(stored, live)),
				isAtomic: true,
			};
		}

		duplicates.push(...matches.duplicates.map(name => ({path, name})));
		return {...matches, isAtomic: false};
	};

	function* walkLists(
		stored: readonly JsonValue[],
		live: readonly JsonValue[],
		position: WalkPosition,
		parents: readonly [JsonValue, JsonValue],
	): Generator<Difference> {
		const {pairs, reordered, isAtomic} = matchListItems(stored, live, position);
		if (isAtomic && (stored.length === 0) !== (live.length === 0)) {
			yield createDifference(position, [stored, live], parents, 'stored');
			return;
		}

		const added: DifferenceCategory = position.within ? 'piece' : 'added';
		const categorize = ({duplicate}: ItemPair): DifferenceCategory => (isAtomic || duplicate ? 'counted' : added);
		for (const match of pairs) {
			const child: WalkPosition = {
				...locateChild(position, match),
				shape: [...position.shape, '[]'],
				within: position.within || isAtomic,
			};
			const [storedValue, liveValue] = [stored[match.before ?? -1] ?? null, live[match.after ?? -1] ?? null];
			if (match.before === null || match.after === null) {
				yield createDifference(
					child,
					[storedValue, liveValue],
					[stored, live],
					match.before === null ? categorize(match) : 'stored',
				);
			} else {
				yield* walkValues(storedValue, liveValue, child, [stored, live]);
			}
		}

		if (reordered) {
			yield createDifference(
				position,
				[stored, live],
				parents,
				isOrderSignificant(group, kind, position.shape, stored) ? 'stored' : 'order',
			);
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
		*walk(stored: JsonValue, live: JsonValue): Generator<Difference> {
			yield* walkValues(stored, live, {path: [], shape: [], within: false}, [null, null]);
		},
	};
};

export type LeafField = {readonly path: FieldPath; readonly value: JsonValue};

/** Yields scalars and empty collections in document order. Paths identify list items by merge keys where possible. */
export function* walkLeafFields(
	value: JsonValue,
	schemaContext: SchemaContext,
	path: FieldPath = [],
	shape: readonly string[] = [],
): Generator<LeafField> {
	if (isMapping(value) && !isEmptyMapping(value)) {
		for (const [key, inner] of Object.entries(value)) {
			yield* walkLeafFields(inner, schemaContext, [...path, key], [...shape, key]);
		}
	} else if (isList(value) && value.length > 0) {
		const {group, kind, proven} = schemaContext;
		const alignment = alignByListType(value, [], getListType(group, kind, shape, proven));
		for (const {segment, before} of (alignment ?? alignByPosition(value, [])).pairs) {
			yield* walkLeafFields(value[before!]!, schemaContext, [...path, segment], [...shape, '[]']);
		}
	} else {
		yield {path, value};
	}
}
