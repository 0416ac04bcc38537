/** Flattens lists as Helm does (`UnstructuredJSONScheme` in apimachinery, `FlattenListVisitor` in cli-runtime). */
import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {getManifestString} from './plain.ts';

/** Helm treats any resource with an `items` field as a list, regardless of its kind. */
export const isResourceList = (value: Mapping): boolean => Object.hasOwn(value, 'items');

/**
 * A list item with its path in the document, the kind of its list and its index. `isNested` means that the list is
 * inside another list.
 */
type ResourceListItem = {
	readonly value: JsonValue;
	readonly path: ReadonlyArray<string | number>;
	readonly listed: {readonly kind: string; readonly index: number};
	readonly isNested: boolean;
};

/** An item with neither kind nor apiVersion inherits them from the list, minus the `List` suffix. */
const inheritListType = (item: JsonValue, list: Mapping, kind: string): JsonValue => isMapping(item) && getManifestString(item, 'kind') === null && getManifestString(item, 'apiVersion') === null
	? {...item, apiVersion: list['apiVersion'] ?? null, kind: kind.endsWith('List') ? kind.slice(0, -'List'.length) : kind}
	: item;

const maxListNesting = 20;

/** Includes the items of nested lists. Returns nothing if `items` is not an array. */
export const flattenResourceList = (list: Mapping, path: ResourceListItem['path'] = []): readonly ResourceListItem[] => {
	const {items} = list;
	const kind = getManifestString(list, 'kind') ?? '';
	return Array.isArray(items)
		? items.flatMap((item: JsonValue, index): readonly ResourceListItem[] => {
			const itemPath = [...path, 'items', index];
			const value = inheritListType(item, list, kind);
			return isMapping(value) && isResourceList(value) && Array.isArray(value['items']) && path.length < 2 * maxListNesting
				? flattenResourceList(value, itemPath)
				: [{value, path: itemPath, listed: {kind, index}, isNested: path.length > 0}];
		})
		: [];
};
