import {isList, isMapping, type Mapping} from '../record/json-kinds.ts';
import {sameValue} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference, Duplicate, Standing} from './difference.ts';
import {rootTypeOf} from './folds/shapes/kinds.ts';
import {isDataName} from './judge-extra.ts';
import {matchByKeys, matchByPosition, matchByValue, matchInAnyOrder, type Match, type Matches} from './match-items.ts';
import {isMeantOrder} from './meant-order.ts';
import {isOrderless, isPiece, listFormOf, type ProvenLists} from './merge-keys.ts';
import type {FieldPath} from './path.ts';

/** The information needed to look up a resource's list and map types. */
export type Ground = {readonly group: string; readonly kind: string; readonly proven: ProvenLists};

type Spot = {
	readonly path: FieldPath;
	readonly shape: readonly string[];
	/** Whether this position is inside an atomic value. */
	readonly within: boolean;
};

const names: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata.name', 'metadata.namespace', 'metadata.generateName']);
const servers: ReadonlySet<string> = new Set([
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
const held = (mapping: Mapping, key: string): JsonValue => Object.hasOwn(mapping, key) ? mapping[key]! : null;

const difference = (spot: Spot, [stored, live]: readonly [JsonValue, JsonValue], [storedParent, liveParent]: readonly [JsonValue, JsonValue], standing: Standing): Difference => ({
	change: {
		path: spot.path,
		change: stored === null ? 'extra' : (live === null ? 'missing' : 'changed'),
		stored,
		live,
	},
	storedParent,
	liveParent,
	shape: spot.shape,
	standing,
});

export const createWalk = ({group, kind, proven}: Ground) => {
	const duplicates: Duplicate[] = [];
	const isKnown = rootTypeOf(group, kind) !== null;

	/**
	 * Whether a stored null resets a scalar to its default. Custom resources are excluded: their defaults are unknown.
	 */
	const isMeantNull = (shape: readonly string[], have: JsonValue): boolean => !isMapping(have) && !isList(have) && (isKnown || shape[0] === 'metadata');

	/** Labels, annotations and data are compared key by key, even if one side lacks the whole map. */
	const isCollection = (shape: readonly string[]): boolean => shape.length === 2
		? shape[0] === 'metadata' && (shape[1] === 'labels' || shape[1] === 'annotations')
		: shape.length === 1 && isDataName(group, kind, shape[0]!);

	/** Skips identity fields, fields missing on both sides, and fields that only the API server writes. */
	const isSilent = (place: string, want: JsonValue, have: JsonValue, isNull: boolean): boolean => names.has(place) || (want === null && (have === null || (servers.has(place) && !isNull)));

	const into = (spot: Spot, key: string): Spot => ({...spot, path: [...spot.path, key], shape: [...spot.shape, key]});

	function * values(stored: JsonValue, live: JsonValue, spot: Spot, parents: readonly [JsonValue, JsonValue]): Generator<Difference> {
		if (isMapping(stored) && isMapping(live)) {
			yield * mappings(stored, live, {...spot, within: spot.within || isPiece(group, kind, spot.shape)});
		} else if (isList(stored) && isList(live)) {
			yield * lists(stored, live, spot, parents);
		} else if (!sameValue(stored, live)) {
			yield difference(spot, [stored, live], parents, 'stored');
		}
	}

	function * mappings(stored: Mapping, live: Mapping, spot: Spot): Generator<Difference> {
		for (const key of new Set([...Object.keys(stored), ...Object.keys(live)])) {
			const below = into(spot, key);
			const [want, have] = [held(stored, key), held(live, key)];
			const [wanted, present] = [want ?? {}, have ?? {}];
			const place = spot.path.length < 2 ? below.shape.join('.') : '';
			const isNull = want === null && Object.hasOwn(stored, key);
			if (isSilent(place, want, have, isNull)) {
				continue;
			}

			if (want !== null && have !== null) {
				yield * values(want, have, below, [stored, live]);
			} else if (isNull && isMeantNull(below.shape, have)) {
				const given = difference(below, [want, have], [stored, live], 'stored');
				yield {...given, change: {...given.change, change: 'changed'}};
			} else if (isCollection(below.shape) && isMapping(wanted) && isMapping(present)) {
				yield * mappings(wanted, present, below);
			} else {
				yield difference(below, [want, have], [stored, live], want === null ? (spot.within ? 'piece' : 'added') : 'stored');
			}
		}
	}

	const matchesOf = (stored: readonly JsonValue[], live: readonly JsonValue[], {path, shape}: Spot): Matches & {readonly onePiece: boolean} => {
		const form = listFormOf(group, kind, shape, proven);
		const matches = form.by === 'keys' ? matchByKeys(stored, live, form.keys) : (form.by === 'value' ? matchByValue(stored, live) : null);
		if (matches === null) {
			return {...(isOrderless(group, kind, shape) ? matchInAnyOrder(stored, live) : null) ?? matchByPosition(stored, live), onePiece: true};
		}

		duplicates.push(...matches.duplicates.map(name => ({path, name})));
		return {...matches, onePiece: false};
	};

	function * lists(stored: readonly JsonValue[], live: readonly JsonValue[], spot: Spot, parents: readonly [JsonValue, JsonValue]): Generator<Difference> {
		const {matches, moved, onePiece} = matchesOf(stored, live, spot);
		if (onePiece && (stored.length === 0) !== (live.length === 0)) {
			yield difference(spot, [stored, live], parents, 'stored');
			return;
		}

		const added: Standing = spot.within ? 'piece' : 'added';
		const standingOf = ({duplicate}: Match): Standing => onePiece || duplicate ? 'counted' : added;
		for (const match of matches) {
			const below: Spot = {path: [...spot.path, match.segment], shape: [...spot.shape, '[]'], within: spot.within || onePiece};
			const [want, have] = [match.stored === null ? null : stored[match.stored]!, match.live === null ? null : live[match.live]!];
			if (match.stored === null || match.live === null) {
				yield difference(below, [want, have], [stored, live], match.stored === null ? standingOf(match) : 'stored');
			} else {
				yield * values(want, have, below, [stored, live]);
			}
		}

		if (moved) {
			yield difference(spot, [stored, live], parents, isMeantOrder(group, kind, spot.shape, stored) ? 'stored' : 'order');
		}
	}

	return {
		/** The duplicate list items found so far. */
		duplicates: duplicates as readonly Duplicate[],
		/**
		 * Yields the raw differences between a stored and a live resource in manifest order.
		 *
		 * Maps are compared by key, and lists by merge keys, value or index. Null counts as omitted, except that a
		 * stored null for a scalar means its default. A subtree missing on one side is a single difference, except for
		 * labels, annotations and data.
		 */
		* walk(stored: JsonValue, live: JsonValue): Generator<Difference> {
			yield * values(stored, live, {path: [], shape: [], within: false}, [null, null]);
		},
	};
};
