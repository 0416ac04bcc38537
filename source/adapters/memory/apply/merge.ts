import type {ManagedEntry} from '../../../core/drift/fields/types.ts';
import {noSurroundings, type FoldContext} from '../../../core/drift/fold.ts';
import {folds} from '../../../core/drift/folds/folds.ts';
import {matchByKeys, matchByPosition, matchByValue, type Matches} from '../../../core/drift/match-items.ts';
import {isPiece, listFormOf} from '../../../core/drift/merge-keys.ts';
import type {FieldPath, Segment} from '../../../core/drift/path.ts';
import type {RawChange} from '../../../core/drift/types.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {at, type KindGround, type Mapping} from './ground.ts';

/** The live and desired values, with the schema and field managers that determine how they merge. */
type Merge = {
	readonly have: JsonValue;
	readonly want: JsonValue;
	readonly ground: KindGround;
	readonly managers: readonly ManagedEntry[];
};

/** The current field path in both values, and whether it is inside an atomic value. */
type Spot = {readonly path: FieldPath; readonly shape: readonly string[]; readonly isPart: boolean};

const meanings = folds.filter(({kind}) => kind === 'meaning');

/** Drops null fields, as the API server does. Null list items are kept. */
const withoutNulls = (value: JsonValue): JsonValue => isMapping(value)
	? Object.fromEntries(Object.entries(value).filter(([, inner]) => inner !== null).map(([key, inner]) => [key, withoutNulls(inner)]))
	: (isList(value) ? value.map(item => withoutNulls(item)) : value);

/**
 * Creates a recursive merge function that uses the drift normalizers to predict how the API server stores each value.
 */
const createMerge = ({have: live, want: desired, ground, managers}: Merge) => {
	const {group, kind, apiVersion, proven} = ground;
	const context: Omit<FoldContext, 'storedParent' | 'liveParent' | 'shape'> = {
		group,
		apiVersion,
		kind,
		desired,
		live,
		managers,
		ours: 'helm',
		surroundings: noSurroundings,
	};

	/**
	 * Whether the server would keep the live value because the difference is only a default, a quantity format or an
	 * empty mapping.
	 */
	const isMeant = (change: Omit<RawChange, 'path'>, {path, shape}: Spot, parents: readonly [stored: JsonValue, live: JsonValue]): boolean => meanings.some(({reason}) =>
		reason({...change, path}, {...context, storedParent: parents[0], liveParent: parents[1], shape}) !== null);

	const below = ({path, shape, isPart}: Spot, step: Segment): Spot => ({path: [...path, step], shape: [...shape, typeof step === 'string' ? step : '[]'], isPart});

	/** Keys that the server would fill in again after the mapping is replaced. */
	const refilled = (have: Mapping, want: Mapping, spot: Spot): readonly string[] => Object.keys(have).filter(key => at(want, key) === null
		&& ((Object.hasOwn(want, key) && have[key] === '') || isMeant({change: 'extra', stored: null, live: have[key]!}, below(spot, key), [want, have])));

	const mappings = (have: Mapping, want: Mapping, spot: Spot): JsonValue => {
		const isWhole = spot.isPart || isPiece(group, kind, spot.shape);
		const refills = new Set(refilled(have, want, spot));
		// An explicit null acts like a key omitted from an atomic mapping: the server applies its default.
		const kept = Object.keys(have).filter(key => refills.has(key) || (!isWhole && !Object.hasOwn(want, key)));
		const wanted = Object.keys(want).filter(key => want[key] !== null
			&& (Object.hasOwn(have, key) || !isMeant({change: 'missing', stored: want[key]!, live: null}, below(spot, key), [want, have])));
		return Object.fromEntries([
			...kept.map(key => [key, have[key]!] as const),
			...wanted.map(key => [key, merged(at(have, key), want[key]!, {...below(spot, key), isPart: isWhole}, [want, have])] as const),
		]);
	};

	const matchesOf = (have: readonly JsonValue[], want: readonly JsonValue[], spot: Spot): Matches | null => {
		const form = listFormOf(group, kind, spot.shape, proven);
		return spot.isPart || form.by === 'position' ? null : (form.by === 'value' ? matchByValue(want, have) : matchByKeys(want, have, form.keys));
	};

	const lists = (have: readonly JsonValue[], want: readonly JsonValue[], spot: Spot): JsonValue => {
		const matches = matchesOf(have, want, spot);
		const isWhole = matches === null;
		return (matches ?? matchByPosition(want, have)).matches.flatMap(({stored, live: index, segment}) => {
			const item = {...below(spot, segment), isPart: isWhole};
			if (stored === null) {
				return isWhole && !isMeant({change: 'extra', stored: null, live: have[index!]!}, item, [want, have]) ? [] : [have[index!]!];
			}

			return [index === null ? withoutNulls(want[stored]!) : merged(have[index]!, want[stored]!, item, [want, have])];
		});
	};

	const merged = (have: JsonValue, want: JsonValue, spot: Spot, parents: readonly [JsonValue, JsonValue]): JsonValue => {
		if (isMapping(want) && isMapping(have)) {
			return mappings(have, want, spot);
		}

		if (isList(want) && isList(have)) {
			return lists(have, want, spot);
		}

		return isMeant({change: 'changed', stored: want, live: have}, spot, parents) ? have : withoutNulls(want);
	};

	return merged;
};

/**
 * Merges the desired value into the live one, like server-side apply or a strategic merge patch.
 *
 * Mappings merge by key and lists by merge key or value, keeping extra live fields. Atomic values are replaced, except
 * for server defaults. An equivalent value keeps the server's format, so a live `100m` stays when `0.1` is desired.
 */
export const merged = (merge: Merge): JsonValue => merge.have === null
	? withoutNulls(merge.want)
	: createMerge(merge)(merge.have, merge.want, {path: [], shape: [], isPart: false}, [null, null]);
