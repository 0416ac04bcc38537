import {filledTextAt, textAt} from '../../object/api-value.ts';
import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {FieldPath} from '../path.ts';
import {heldPaths, isBranch, nodesAlong, noFields, readFieldsV1} from './fields-v1.ts';
import {valueAt} from './steps.ts';
import type {ManagedEntry} from './types.ts';

const entriesOf = (live: JsonValue): ReadonlyArray<Readonly<Record<string, JsonValue>>> => {
	const entries = valueAt(live, ['metadata', 'managedFields'])?.value ?? null;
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
export const readManagedFields = (live: JsonValue): readonly ManagedEntry[] => {
	const entries = entriesOf(live);
	const trees = entries.map(entry => (textAt(entry, 'fieldsType') ?? 'FieldsV1') === 'FieldsV1' ? readFieldsV1(valueAt(entry, ['fieldsV1'])?.value ?? null) : noFields);
	const isSplit = (path: FieldPath): boolean => trees.some(tree => {
		const nodes = nodesAlong(tree, path, live);
		return nodes.length > path.length && isBranch(nodes.at(-1)!);
	});

	return entries.map((entry, index) => {
		const tree = trees[index]!;
		return {
			manager: textAt(entry, 'manager') ?? '',
			operation: textAt(entry, 'operation') ?? '',
			subresource: filledTextAt(entry, 'subresource'),
			time: filledTextAt(entry, 'time'),
			apiVersion: filledTextAt(entry, 'apiVersion'),
			owns(path) {
				const nodes = nodesAlong(tree, path, live);
				const last = nodes.at(-1)!;
				const around = path.slice(0, nodes.length - 1);
				return nodes.length > path.length
					? last.held && path.length > 0
					: last.held && !isBranch(last) && around.length > 0 && !isSplit(around) && !isEmptyMapping(valueAt(live, around)?.value ?? null);
			},
			ownsBelow(path) {
				const nodes = nodesAlong(tree, path, live);
				return nodes.length > path.length && isBranch(nodes.at(-1)!);
			},
			paths: () => heldPaths(tree),
		};
	});
};
