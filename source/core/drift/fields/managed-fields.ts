import {getNonEmptyStringField, getStringField} from '../../object/api-value.ts';
import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {FieldPath} from '../path.ts';
import {listOwnedPaths, hasChildFields, findNodesAlongPath, emptyFieldNode, parseFieldsV1} from './fields-v1.ts';
import {lookupField} from './steps.ts';
import type {ManagedFieldsEntry} from './types.ts';

const getRawManagedFields = (live: JsonValue): ReadonlyArray<Readonly<Record<string, JsonValue>>> => {
	const entries = lookupField(live, ['metadata', 'managedFields'])?.value ?? null;
	return isList(entries) ? entries.filter(isMapping) : [];
};

const isEmptyMapping = (value: JsonValue): boolean => isMapping(value) && Object.keys(value).length === 0;

/**
 * Parses the `managedFields` of a live resource in server order. Unparseable entries are kept but own nothing.
 *
 * Owning an atomic parent, such as a selector or a list without merge keys, implies owning its children. A parent is
 * considered atomic if no entry lists any of its children and its live value is not an empty map. Empty maps are
 * excluded because `resources: {}` keeps its owner after the limits are removed (verified on Kubernetes 1.37.2).
 */
export const readManagedFields = (live: JsonValue): readonly ManagedFieldsEntry[] => {
	const entries = getRawManagedFields(live);
	const trees = entries.map(entry => (getStringField(entry, 'fieldsType') ?? 'FieldsV1') === 'FieldsV1' ? parseFieldsV1(lookupField(entry, ['fieldsV1'])?.value ?? null) : emptyFieldNode);
	const hasOwnedChildren = (path: FieldPath): boolean => trees.some(tree => {
		const nodes = findNodesAlongPath(tree, path, live);
		return nodes.length > path.length && hasChildFields(nodes.at(-1)!);
	});

	return entries.map((entry, index) => {
		const tree = trees[index]!;
		return {
			manager: getStringField(entry, 'manager') ?? '',
			operation: getStringField(entry, 'operation') ?? '',
			subresource: getNonEmptyStringField(entry, 'subresource'),
			time: getNonEmptyStringField(entry, 'time'),
			apiVersion: getNonEmptyStringField(entry, 'apiVersion'),
			owns(path) {
				const nodes = findNodesAlongPath(tree, path, live);
				const last = nodes.at(-1)!;
				const ancestor = path.slice(0, nodes.length - 1);
				return nodes.length > path.length
					? last.held && path.length > 0
					: last.held && !hasChildFields(last) && ancestor.length > 0 && !hasOwnedChildren(ancestor) && !isEmptyMapping(lookupField(live, ancestor)?.value ?? null);
			},
			ownsBelow(path) {
				const nodes = findNodesAlongPath(tree, path, live);
				return nodes.length > path.length && hasChildFields(nodes.at(-1)!);
			},
			paths: () => listOwnedPaths(tree),
		};
	});
};
