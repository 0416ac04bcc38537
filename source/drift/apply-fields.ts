/** Builds the state of a live resource after some of its fields are set to the manifest. */
import {alignByListType, type ItemPair} from '../shared/diff/align-lists.ts';
import {isSameSegment, type FieldPath, type FieldPathSegment} from '../shared/field-path.ts';
import {asList, asMapping, getOwnField, isList, isMapping, type JsonValue} from '../shared/json.ts';
import {readManagedFields} from './managed-fields/parse.ts';
import {getListType} from './merge-keys.ts';
import {encodeStringData} from './predict/documents.ts';
import type {IgnoredDifference} from './types.ts';
import {getSchemaContext, type SchemaContext} from './walk.ts';

export type FieldSelection = {
	/** The fields that take their value from the manifest, or are removed if it lacks them. */
	readonly changed: readonly FieldPath[];
	/** The live-only fields that stay, even if the field around them is removed. */
	readonly kept: readonly FieldPath[];
};

/** A null side lacks the field. The paths of the selection are relative to it. */
type Position = FieldSelection & {
	readonly wanted: JsonValue;
	readonly live: JsonValue;
	readonly shape: readonly string[];
};

/**
 * An index means different items in the manifest and the live resource, so a list without keys counts as one field.
 * The result can be looked up on both sides.
 */
export function truncateAtListIndex(path: FieldPath): FieldPath {
	const position = path.findIndex(segment => typeof segment === 'number');
	return position === -1 ? path : path.slice(0, position);
}

/** The API server sets these again if they still apply. */
const defaultedCodes: ReadonlySet<string> = new Set(['api-default', 'empty', 'protocol', 'order']);

/** Lists the ignored differences that must survive a change, such as an allocated port or an injected certificate. */
export const listPersistentFields = (ignored: readonly IgnoredDifference[]): readonly FieldPath[] =>
	ignored.filter(({code}) => !defaultedCodes.has(code)).map(({path}) => path);

function descend(parent: Position, segment: FieldPathSegment, wanted: JsonValue, live: JsonValue): Position {
	const select = (paths: readonly FieldPath[]): readonly FieldPath[] =>
		paths
			.filter(([first]) => first !== undefined && isSameSegment(first, segment, null))
			.map(path => path.slice(1));
	return {
		wanted,
		live,
		shape: [...parent.shape, typeof segment === 'string' ? segment : '[]'],
		changed: select(parent.changed),
		kept: select(parent.kept),
	};
}

const isChangedWhole = ({changed}: Position): boolean => changed.some(path => path.length === 0);

function mergeMaps(position: Position, schema: SchemaContext): JsonValue {
	const {wanted, live, changed} = position;
	// `type` selects one of several alternatives, and the API server rejects the defaults of another one.
	const changesType = changed.some(([first]) => first === 'type');
	const entries = Object.keys({...asMapping(live), ...asMapping(wanted)}).flatMap(key => {
		const child = descend(position, key, getOwnField(wanted, key), getOwnField(live, key));
		const isDefaulted = child.wanted === null && child.kept.length === 0;
		if (isDefaulted && (wanted === null || (changesType && isMapping(child.live)))) {
			return [];
		}

		const value = merge(child, schema);
		const isUntouched = child.changed.length === 0 && Object.hasOwn(asMapping(live), key);
		return value === null && !isUntouched ? [] : [[key, value] as const];
	});
	return Object.fromEntries(entries);
}

/** Returns null for a list whose items have no unique identity. */
function matchItems({wanted, live, shape}: Position, schema: SchemaContext): readonly ItemPair[] | null {
	const type = getListType(schema.group, schema.kind, shape, schema.proven);
	const result = alignByListType(asList(wanted), asList(live), type);
	return result?.duplicates.length === 0 ? result.pairs : null;
}

/** The items of the manifest come first, in its order. Items that others added follow. */
function mergeLists(position: Position, schema: SchemaContext): JsonValue {
	const matches = matchItems(position, schema);
	if (matches === null) {
		return position.wanted;
	}

	const getItem = (list: JsonValue, index: number | null): JsonValue => asList(list)[index ?? -1] ?? null;
	return matches.flatMap(({segment, before: stored, after: live}) => {
		const child = descend(position, segment, getItem(position.wanted, stored), getItem(position.live, live));
		const isReplaced = isChangedWhole(position) && (stored === null ? child.kept.length === 0 : live === null);
		const item = isReplaced ? child.wanted : merge(child, schema);
		return item === null ? [] : [item];
	});
}

function merge(position: Position, schema: SchemaContext): JsonValue {
	const {wanted, live, changed, kept} = position;
	if (changed.length === 0) {
		return live;
	}

	if (wanted === null && kept.length === 0) {
		return null;
	}

	if (isList(live) && (isList(wanted) || wanted === null)) {
		return mergeLists(position, schema);
	}

	const areMaps = [wanted, live].every(side => side === null || isMapping(side));
	return areMaps && !isChangedWhole(position) ? mergeMaps(position, schema) : wanted;
}

/** Walks both resources together, so that no position in one list is used for the other. */
export function applyFields(wanted: JsonValue, live: JsonValue, {changed, kept}: FieldSelection): JsonValue {
	const position = {wanted: encodeStringData(wanted), live, shape: [], kept};
	const schema = getSchemaContext(live, readManagedFields(live));
	return merge({...position, changed: changed.map(path => truncateAtListIndex(path))}, schema);
}
