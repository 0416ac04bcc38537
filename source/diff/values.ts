import {getListType, type InferredListTypes} from '../drift/merge-keys.ts';
import {
	alignByIdentity,
	alignByPosition,
	identifyByKeys,
	type ItemIdentity,
	type ListAlignment,
	type ListType,
} from '../shared/diff/align-lists.ts';
import {splitChange, type LocatedChange} from '../shared/diff/change.ts';
import {toSchemaPath, type FieldPath} from '../shared/field-path.ts';
import {asNonEmptyString, getOwnField, isJsonEqual, type JsonValue} from '../shared/json.ts';

/** The group and kind used to look up merge keys, or null when comparing release values. */
export type DiffGroupKind = {readonly group: string; readonly kind: string} | null;

const noInferredListTypes: InferredListTypes = new Map();

function identifyBySchema(item: JsonValue, listType: ListType): ItemIdentity | null {
	if (listType.by === 'keys') {
		return identifyByKeys(item, listType.keys);
	}

	return listType.by === 'value' && typeof item !== 'object' ? {value: item} : null;
}

const identifyByName = (item: JsonValue): ItemIdentity | null =>
	asNonEmptyString(getOwnField(item, 'name')) === null ? null : identifyByKeys(item, ['name']);

/**
 * Pairs list items by merge keys or value if the schema defines them, then by `name`, and finally by index. Lists with
 * duplicate keys fall back to the index, and keys of different types differ, so that the pairing is symmetric.
 */
function alignList(before: readonly JsonValue[], after: readonly JsonValue[], listType: ListType): ListAlignment {
	for (const identify of [(item: JsonValue) => identifyBySchema(item, listType), identifyByName]) {
		const alignment = alignByIdentity(before, after, identify, JSON.stringify);
		if (alignment?.duplicates.length === 0) {
			return alignment;
		}
	}

	return alignByPosition(before, after, isJsonEqual);
}

/** Yields the differences between two stored values. The comparison is strict and symmetric. */
export function compareValues(
	before: JsonValue,
	after: JsonValue,
	groupKind: DiffGroupKind,
): Generator<LocatedChange, void> {
	const findListType = (path: FieldPath): ListType =>
		groupKind === null
			? {by: 'position'}
			: getListType(groupKind.group, groupKind.kind, toSchemaPath(path), noInferredListTypes);
	return splitChange({path: [], change: 'changed', before, after}, (oldItems, newItems, path) =>
		alignList(oldItems, newItems, findListType(path)),
	);
}
