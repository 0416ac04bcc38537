import {listFormOf, type ListForm, type ProvenLists} from '../drift/merge-keys.ts';
import type {FieldPath, Segment} from '../drift/path.ts';
import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Place} from '../redact/redacted-whole.ts';
import {pairItems} from './pair-items.ts';
import type {DiffChange} from './types.ts';

/** The group and kind used to look up merge keys, or null when comparing release values. */
export type DiffGround = {readonly group: string; readonly kind: string} | null;

type Spot = {readonly path: FieldPath; readonly shape: readonly string[]; readonly before: Place; readonly after: Place};

const nothingProven: ProvenLists = new Map();

/** Moves to a child. If the child is missing on one side, that side's path is an unused placeholder. */
const into = ({path, shape, before, after}: Spot, segment: Segment, [own, other]: readonly [string | number, string | number]): Spot => ({
	path: [...path, segment],
	shape: [...shape, typeof segment === 'string' ? segment : '[]'],
	before: [...before, own],
	after: [...after, other],
});

const changed = ({path, before: own, after: other}: Spot, before: JsonValue, after: JsonValue): DiffChange => ({
	path, change: 'changed', before, after, places: {before: own, after: other},
});

const removed = ({path, before: own}: Spot, before: JsonValue): DiffChange => ({
	path, change: 'removed', before, after: null, places: {before: own, after: null},
});

const added = ({path, after: other}: Spot, after: JsonValue): DiffChange => ({
	path, change: 'added', before: null, after, places: {before: null, after: other},
});

const isPlainSame = (before: JsonValue, after: JsonValue): boolean => before === after || (Number.isNaN(before) && Number.isNaN(after));

/**
 * Yields the differences between two stored values. The comparison is strict and symmetric: types, explicit nulls and
 * quantity formats matter, but key order does not.
 *
 * List items are paired by `pairItems`. Reordering a keyed list is reported as one change to the whole list.
 */
export function * compareValues(before: JsonValue, after: JsonValue, ground: DiffGround): Generator<DiffChange, void> {
	const formOf = (shape: readonly string[]): ListForm => ground === null ? {by: 'position'} : listFormOf(ground.group, ground.kind, shape, nothingProven);

	function * both(own: JsonValue, other: JsonValue, spot: Spot): Generator<DiffChange, void> {
		if (isPlainSame(own, other)) {
			return;
		}

		if (isMapping(own) && isMapping(other)) {
			yield * mappings(own, other, spot);
		} else if (isList(own) && isList(other)) {
			yield * lists(own, other, spot);
		} else {
			yield changed(spot, own, other);
		}
	}

	function * mappings(own: Readonly<Record<string, JsonValue>>, other: Readonly<Record<string, JsonValue>>, spot: Spot): Generator<DiffChange, void> {
		for (const key of new Set([...Object.keys(own), ...Object.keys(other)])) {
			const below = into(spot, key, [key, key]);
			if (!Object.hasOwn(other, key)) {
				yield removed(below, own[key]!);
			} else if (Object.hasOwn(own, key)) {
				yield * both(own[key]!, other[key]!, below);
			} else {
				yield added(below, other[key]!);
			}
		}
	}

	function * lists(own: readonly JsonValue[], other: readonly JsonValue[], spot: Spot): Generator<DiffChange, void> {
		const {pairs, moved} = pairItems(own, other, formOf(spot.shape));
		for (const pair of pairs) {
			const below = into(spot, pair.segment, [pair.before ?? 0, pair.after ?? 0]);
			if (pair.after === null) {
				yield removed(below, own[pair.before!]!);
			} else if (pair.before === null) {
				yield added(below, other[pair.after]!);
			} else {
				yield * both(own[pair.before]!, other[pair.after]!, below);
			}
		}

		if (moved) {
			yield changed(spot, own, other);
		}
	}

	yield * both(before, after, {
		path: [], shape: [], before: [], after: [],
	});
}
