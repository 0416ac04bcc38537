import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import type {ManagedEntry} from './fields/types.ts';
import {placeOf} from './folds/shapes/place-of.ts';
import {matchByKeys, matchByValue, type Matches} from './match-items.ts';
import {listFormOf} from './merge-keys.ts';
import type {FieldPath, Segment} from './path.ts';
import type {Ground} from './walk.ts';

const isHeldWhole = (managers: readonly ManagedEntry[], path: FieldPath): boolean => managers.some(({owns}) => owns(path)) && !managers.some(({ownsBelow}) => ownsBelow(path));

const part = ({change, shape, standing}: Difference, segment: Segment, live: JsonValue): Difference => ({
	change: {
		path: [...change.path, segment],
		change: 'extra',
		stored: null,
		live,
	},
	storedParent: null,
	liveParent: change.live,
	shape: [...shape, typeof segment === 'string' ? segment : '[]'],
	standing,
});

const itemsOf = (live: readonly JsonValue[], {group, kind, proven}: Ground, shape: readonly string[]): Matches | null => {
	const form = listFormOf(group, kind, shape, proven);
	return form.by === 'keys' ? matchByKeys([], live, form.keys) : (form.by === 'value' ? matchByValue([], live) : null);
};

/**
 * Splits a live-only map or keyed list into children that may have different owners. Scalars, atomic values and list
 * items, such as a container, are not split.
 */
export const partsOf = (difference: Difference, ground: Ground & {readonly managers: readonly ManagedEntry[]}): readonly Difference[] => {
	const {change: {path, live}, shape} = difference;
	if (shape.at(-1) === '[]' || isHeldWhole(ground.managers, path)) {
		return [];
	}

	if (isMapping(live)) {
		return Object.keys(live).filter(key => live[key] !== null).map(key => part(difference, key, live[key]!));
	}

	return isList(live) ? itemsOf(live, ground, shape)?.matches.map(match => part(difference, match.segment, live[match.live!]!)) ?? [] : [];
};

/** Whether the field is a map whose keys are reported individually, such as labels, annotations or data. */
export const isCollection = ({group, kind}: Ground, {shape}: Difference): boolean => placeOf(group, kind, shape)?.shape.value.form === 'map';
