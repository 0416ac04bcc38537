import type {ManagedFieldsEntry} from '../../../core/drift/fields/types.ts';
import {emptyDriftClusterContext, type NormalizerContext} from '../../../core/drift/fold.ts';
import {builtInNormalizers} from '../../../core/drift/folds/folds.ts';
import {matchByKeys, matchByPosition, matchByValue, type ListMatchResult} from '../../../core/drift/match-items.ts';
import {isAtomicMap, getListType} from '../../../core/drift/merge-keys.ts';
import type {FieldPath, FieldPathSegment} from '../../../core/drift/path.ts';
import type {FieldDifference} from '../../../core/drift/types.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {getValueOrNull, type MergeSchema, type Mapping} from './ground.ts';

/** The live and desired values, with the schema and field managers that determine how they merge. */
type MergeInput = {
	readonly have: JsonValue;
	readonly want: JsonValue;
	readonly environment: MergeSchema;
	readonly managers: readonly ManagedFieldsEntry[];
};

/** The current field path in both values, and whether it is inside an atomic value. */
type MergePosition = {readonly path: FieldPath; readonly shape: readonly string[]; readonly isPart: boolean};

const equivalenceNormalizers = builtInNormalizers.filter(({kind}) => kind === 'meaning');

/** Drops null fields, as the API server does. Null list items are kept. */
const withoutNulls = (value: JsonValue): JsonValue => isMapping(value)
	? Object.fromEntries(Object.entries(value).filter(([, child]) => child !== null).map(([key, child]) => [key, withoutNulls(child)]))
	: (isList(value) ? value.map(item => withoutNulls(item)) : value);

/**
 * Creates a recursive merge function that uses the drift normalizers to predict how the API server stores each value.
 */
const createMerger = ({have: live, want: desired, environment: schema, managers}: MergeInput) => {
	const {group, kind, apiVersion, proven} = schema;
	const context: Omit<NormalizerContext, 'storedParent' | 'liveParent' | 'shape'> = {
		group,
		apiVersion,
		kind,
		desired,
		live,
		managers,
		releaseManager: 'helm',
		clusterContext: emptyDriftClusterContext,
	};

	/**
	 * Whether the server would keep the live value because the difference is only a default, a quantity format or an
	 * empty mapping.
	 */
	const isEquivalent = (change: Omit<FieldDifference, 'path'>, {path, shape}: MergePosition, parents: readonly [stored: JsonValue, live: JsonValue]): boolean => equivalenceNormalizers.some(({reason}) =>
		reason({...change, path}, {...context, storedParent: parents[0], liveParent: parents[1], shape}) !== null);

	const descend = ({path, shape, isPart}: MergePosition, step: FieldPathSegment): MergePosition => ({path: [...path, step], shape: [...shape, typeof step === 'string' ? step : '[]'], isPart});

	/** Keys that the server would fill in again after the mapping is replaced. */
	const findDefaultedKeys = (have: Mapping, want: Mapping, position: MergePosition): readonly string[] => Object.keys(have).filter(key => getValueOrNull(want, key) === null
		&& ((Object.hasOwn(want, key) && have[key] === '') || isEquivalent({change: 'extra', stored: null, live: have[key]!}, descend(position, key), [want, have])));

	const mergeMappings = (have: Mapping, want: Mapping, position: MergePosition): JsonValue => {
		const isAtomic = position.isPart || isAtomicMap(group, kind, position.shape);
		const defaultedKeys = new Set(findDefaultedKeys(have, want, position));
		// An explicit null acts like a key omitted from an atomic mapping: the server applies its default.
		const keptKeys = Object.keys(have).filter(key => defaultedKeys.has(key) || (!isAtomic && !Object.hasOwn(want, key)));
		const desiredKeys = Object.keys(want).filter(key => want[key] !== null
			&& (Object.hasOwn(have, key) || !isEquivalent({change: 'missing', stored: want[key]!, live: null}, descend(position, key), [want, have])));
		return Object.fromEntries([
			...keptKeys.map(key => [key, have[key]!] as const),
			...desiredKeys.map(key => [key, mergeIntoLive(getValueOrNull(have, key), want[key]!, {...descend(position, key), isPart: isAtomic}, [want, have])] as const),
		]);
	};

	const matchListItems = (have: readonly JsonValue[], want: readonly JsonValue[], position: MergePosition): ListMatchResult | null => {
		const form = getListType(group, kind, position.shape, proven);
		return position.isPart || form.by === 'position' ? null : (form.by === 'value' ? matchByValue(want, have) : matchByKeys(want, have, form.keys));
	};

	const mergeLists = (have: readonly JsonValue[], want: readonly JsonValue[], position: MergePosition): JsonValue => {
		const matches = matchListItems(have, want, position);
		const isAtomic = matches === null;
		return (matches ?? matchByPosition(want, have)).matches.flatMap(({stored, live: index, segment}) => {
			const item = {...descend(position, segment), isPart: isAtomic};
			if (stored === null) {
				return isAtomic && !isEquivalent({change: 'extra', stored: null, live: have[index!]!}, item, [want, have]) ? [] : [have[index!]!];
			}

			return [index === null ? withoutNulls(want[stored]!) : mergeIntoLive(have[index]!, want[stored]!, item, [want, have])];
		});
	};

	const mergeIntoLive = (have: JsonValue, want: JsonValue, position: MergePosition, parents: readonly [JsonValue, JsonValue]): JsonValue => {
		if (isMapping(want) && isMapping(have)) {
			return mergeMappings(have, want, position);
		}

		if (isList(want) && isList(have)) {
			return mergeLists(have, want, position);
		}

		return isEquivalent({change: 'changed', stored: want, live: have}, position, parents) ? have : withoutNulls(want);
	};

	return mergeIntoLive;
};

/**
 * Merges the desired value into the live one, like server-side apply or a strategic merge patch.
 *
 * Mappings merge by key and lists by merge key or value, keeping extra live fields. Atomic values are replaced, except
 * for server defaults. An equivalent value keeps the server's format, so a live `100m` stays when `0.1` is desired.
 */
export const mergeIntoLive = (input: MergeInput): JsonValue => input.have === null
	? withoutNulls(input.want)
	: createMerger(input)(input.have, input.want, {path: [], shape: [], isPart: false}, [null, null]);
