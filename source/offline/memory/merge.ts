import {helmManager} from '../../drift/managed-fields/managers.ts';
import type {ManagedFieldsEntry} from '../../drift/managed-fields/parse.ts';
import {getListType, isAtomicMap} from '../../drift/merge-keys.ts';
import {equivalenceNormalizers} from '../../drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../drift/normalizer.ts';
import {getSchemaContext, type SchemaContext} from '../../drift/walk.ts';
import {serverMetadataKeys} from '../../kubernetes/object-metadata.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {alignByListType, alignByPosition} from '../../shared/diff/align-lists.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {lookupField, lookupSegment, type FieldPath, type FieldPathSegment} from '../../shared/field-path.ts';
import {
	getChildMapping,
	getOwnField,
	isEmptyMapping,
	isList,
	isMapping,
	omitKeys,
	type JsonValue,
	type Mapping,
} from '../../shared/json.ts';

/** Removes `status` and server-managed metadata, which an apply cannot set. */
export const stripReadOnlyFields = (document: JsonValue): JsonValue => {
	if (!isMapping(document)) {
		return document;
	}

	const {status: _, ...rest} = document;
	return {...rest, metadata: omitKeys(getChildMapping(document, 'metadata'), serverMetadataKeys)};
};

export type MergeSchema = SchemaContext & {readonly apiVersion: string};

/** Identifies the resource's kind for schema lookups, with the list types inferred from its `managedFields`. */
export const getMergeSchema = (object: JsonValue, entries: readonly ManagedFieldsEntry[]): MergeSchema => ({
	...getSchemaContext(object, entries),
	apiVersion: getLiveObjectName(object).apiVersion,
});

/** The live and desired values, with the schema and field managers that determine how they merge. */
type MergeInput = {
	readonly have: JsonValue;
	readonly want: JsonValue;
	readonly environment: MergeSchema;
	readonly managers: readonly ManagedFieldsEntry[];
};

/** The current field path in both values, and whether it is inside an atomic value. */
type MergePosition = {readonly path: FieldPath; readonly shape: readonly string[]; readonly isPart: boolean};

/** Drops null fields, as the API server does. Null list items are kept. */
const withoutNulls = (value: JsonValue): JsonValue =>
	isMapping(value)
		? Object.fromEntries(
				Object.entries(value)
					.filter(([, child]) => child !== null)
					.map(([key, child]) => [key, withoutNulls(child)]),
			)
		: isList(value)
			? value.map(item => withoutNulls(item))
			: value;

/**
 * Creates a recursive merge function that uses the drift normalizers to predict how the API server stores each value.
 */
const createMerger = ({have: live, want: desired, environment: schema, managers}: MergeInput) => {
	const {group, kind, proven} = schema;
	const context = {
		...schema,
		desired,
		live,
		managers,
		releaseManager: helmManager,
		clusterContext: emptyDriftClusterContext,
	};

	/**
	 * Whether the server would keep the live value because the difference is only a default, a quantity format or an
	 * empty mapping.
	 */
	const isEquivalent = (
		change: Omit<FieldChange, 'path'>,
		{path, shape}: MergePosition,
		parents: readonly [stored: JsonValue, live: JsonValue],
	): boolean =>
		equivalenceNormalizers.some(
			({reason}) =>
				reason({...change, path}, {...context, storedParent: parents[0], liveParent: parents[1], shape}) !==
				null,
		);

	const descend = ({path, shape, isPart}: MergePosition, step: FieldPathSegment): MergePosition => ({
		path: [...path, step],
		shape: [...shape, typeof step === 'string' ? step : '[]'],
		isPart,
	});

	const mergeMappings = (have: Mapping, want: Mapping, position: MergePosition): JsonValue => {
		const isAtomic = position.isPart || isAtomicMap(group, kind, position.shape);
		const parents = [want, have] as const;

		/** Whether the server would fill in the key again after the mapping is replaced. */
		const isDefaulted = (key: string): boolean =>
			getOwnField(want, key) === null &&
			((Object.hasOwn(want, key) && have[key] === '') ||
				isEquivalent({change: 'added', before: null, after: have[key]!}, descend(position, key), parents));
		const isDropped = (key: string): boolean =>
			!Object.hasOwn(have, key) &&
			isEquivalent({change: 'removed', before: want[key]!, after: null}, descend(position, key), parents);
		const mergeKey = (key: string): JsonValue =>
			mergeIntoLive(getOwnField(have, key), want[key]!, {...descend(position, key), isPart: isAtomic}, parents);

		// An explicit null acts like a key omitted from an atomic mapping: the server applies its default.
		const keptKeys = Object.keys(have).filter(key => isDefaulted(key) || (!isAtomic && !Object.hasOwn(want, key)));
		const desiredKeys = Object.keys(want).filter(key => want[key] !== null && !isDropped(key));
		return Object.fromEntries([
			...keptKeys.map(key => [key, have[key]!] as const),
			...desiredKeys.map(key => [key, mergeKey(key)] as const),
		]);
	};

	const mergeLists = (have: readonly JsonValue[], want: readonly JsonValue[], position: MergePosition): JsonValue => {
		const listType = getListType(group, kind, position.shape, proven);
		const matches = position.isPart ? null : alignByListType(want, have, listType);
		const isAtomic = matches === null;
		return (matches ?? alignByPosition(want, have)).pairs.flatMap(({before: stored, after: index, segment}) => {
			const item = {...descend(position, segment), isPart: isAtomic};
			if (stored === null) {
				return isAtomic &&
					!isEquivalent({change: 'added', before: null, after: have[index!]!}, item, [want, have])
					? []
					: [have[index!]!];
			}

			return [
				index === null
					? withoutNulls(want[stored]!)
					: mergeIntoLive(have[index]!, want[stored]!, item, [want, have]),
			];
		});
	};

	const mergeIntoLive = (
		have: JsonValue,
		want: JsonValue,
		position: MergePosition,
		parents: readonly [JsonValue, JsonValue],
	): JsonValue => {
		if (isMapping(want) && isMapping(have)) {
			return mergeMappings(have, want, position);
		}

		if (isList(want) && isList(have)) {
			return mergeLists(have, want, position);
		}

		return isEquivalent({change: 'changed', before: want, after: have}, position, parents)
			? have
			: withoutNulls(want);
	};

	return mergeIntoLive;
};

/**
 * Merges the desired value into the live one, like server-side apply or a strategic merge patch.
 *
 * Mappings merge by key and lists by merge key or value, keeping extra live fields. Atomic values are replaced, except
 * for server defaults. An equivalent value keeps the server's format, so a live `100m` stays when `0.1` is desired.
 */
export const mergeIntoLive = (input: MergeInput): JsonValue =>
	input.have === null
		? withoutNulls(input.want)
		: createMerger(input)(input.have, input.want, {path: [], shape: [], isPart: false}, [null, null]);

/** Removes the field at a path. Mappings left empty are removed too, because the API server omits them. */
export const removeFieldAtPath = (value: JsonValue, path: FieldPath): JsonValue => {
	const [step, ...rest] = path;
	const found = step === undefined ? null : lookupSegment(value, step);
	if (step === undefined || found === null) {
		return value;
	}

	const child = rest.length === 0 ? null : removeFieldAtPath(found.value, rest);
	const shouldRemove = rest.length === 0 || (isEmptyMapping(child) && !isEmptyMapping(found.value));
	if (isList(value)) {
		const index = value.indexOf(found.value);
		return shouldRemove ? value.toSpliced(index, 1) : value.with(index, child);
	}

	if (!isMapping(value) || typeof step !== 'string') {
		return value;
	}

	const {[step]: _, ...others} = value;
	return shouldRemove ? others : {...value, [step]: child};
};

/**
 * Returns the shortest prefix of a path that is missing from the document, or null if the whole path exists. A null
 * value counts as present.
 */
export const findMissingPathPrefix = (document: JsonValue, path: FieldPath): FieldPath | null => {
	const length = path.findIndex((_, index) => lookupField(document, path.slice(0, index + 1)) === null);
	return length === -1 ? null : path.slice(0, length + 1);
};
