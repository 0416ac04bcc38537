import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {matchByKeys, matchByPosition, matchByValue} from './match-items.ts';
import {getListType} from './merge-keys.ts';
import type {FieldPath, FieldPathSegment} from './path.ts';
import type {SchemaContext} from './walk.ts';

export type LeafField = {readonly path: FieldPath; readonly value: JsonValue};

const listItemSegments = (list: readonly JsonValue[], shape: readonly string[], {group, kind, proven: inferredLists}: SchemaContext): ReadonlyArray<readonly [FieldPathSegment, JsonValue]> => {
	const listType = getListType(group, kind, shape, inferredLists);
	const matches = listType.by === 'keys' ? matchByKeys(list, [], listType.keys) : (listType.by === 'value' ? matchByValue(list, []) : null);
	return (matches ?? matchByPosition(list, [])).matches.map(({segment, stored}) => [segment, list[stored!]!] as const);
};

/** Yields scalars and empty collections in document order. Paths identify list items by merge keys where possible. */
export function * walkLeafFields(value: JsonValue, schemaContext: SchemaContext, path: FieldPath = [], shape: readonly string[] = []): Generator<LeafField> {
	if (isMapping(value)) {
		let isEmpty = true;
		for (const [key, inner] of Object.entries(value)) {
			isEmpty = false;
			yield * walkLeafFields(inner, schemaContext, [...path, key], [...shape, key]);
		}

		if (isEmpty) {
			yield {path, value};
		}
	} else if (isList(value) && value.length > 0) {
		for (const [segment, inner] of listItemSegments(value, shape, schemaContext)) {
			yield * walkLeafFields(inner, schemaContext, [...path, segment], [...shape, '[]']);
		}
	} else {
		yield {path, value};
	}
}
