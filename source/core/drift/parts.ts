import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import type {ManagedFieldsEntry} from './fields/types.ts';
import {findSchemaNode} from './folds/shapes/place-of.ts';
import {matchByKeys, matchByValue, type ListMatchResult} from './match-items.ts';
import {getListType} from './merge-keys.ts';
import type {FieldPath, FieldPathSegment} from './path.ts';
import type {SchemaContext} from './walk.ts';

const hasAtomicOwner = (managers: readonly ManagedFieldsEntry[], path: FieldPath): boolean => managers.some(({owns}) => owns(path)) && !managers.some(({ownsBelow}) => ownsBelow(path));

const createChildDifference = ({change, shape, relation: category}: Difference, segment: FieldPathSegment, live: JsonValue): Difference => ({
	change: {
		path: [...change.path, segment],
		change: 'extra',
		stored: null,
		live,
	},
	storedParent: null,
	liveParent: change.live,
	shape: [...shape, typeof segment === 'string' ? segment : '[]'],
	relation: category,
});

const identifyLiveItems = (live: readonly JsonValue[], {group, kind, proven: inferredLists}: SchemaContext, shape: readonly string[]): ListMatchResult | null => {
	const listType = getListType(group, kind, shape, inferredLists);
	return listType.by === 'keys' ? matchByKeys([], live, listType.keys) : (listType.by === 'value' ? matchByValue([], live) : null);
};

/**
 * Splits a live-only map or keyed list into children that may have different owners. Scalars, atomic values and list
 * items, such as a container, are not split.
 */
export const splitDifference = (difference: Difference, context: SchemaContext & {readonly managers: readonly ManagedFieldsEntry[]}): readonly Difference[] => {
	const {change: {path, live}, shape} = difference;
	if (shape.at(-1) === '[]' || hasAtomicOwner(context.managers, path)) {
		return [];
	}

	if (isMapping(live)) {
		return Object.keys(live).filter(key => live[key] !== null).map(key => createChildDifference(difference, key, live[key]!));
	}

	return isList(live) ? identifyLiveItems(live, context, shape)?.matches.map(match => createChildDifference(difference, match.segment, live[match.live!]!)) ?? [] : [];
};

/** Whether the field is a map whose keys are reported individually, such as labels, annotations or data. */
export const isMapField = ({group, kind}: SchemaContext, {shape}: Difference): boolean => findSchemaNode(group, kind, shape)?.shape.value.form === 'map';
