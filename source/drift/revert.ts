/** Computes what a resource looks like without its manual edits. */
import {formatFieldPath, type FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import {applyFields, listPersistentFields, truncateAtListIndex} from './apply-fields.ts';
import {isPersonManager} from './managed-fields/managers.ts';
import {toLivePath} from './predict/next-operation.ts';
import type {ExtraField, FieldOwner, ObjectDrift} from './types.ts';

export type Edit = {readonly path: FieldPath; readonly blame: FieldOwner | null};

/**
 * Added metadata may protect the resource, as a keep policy or a finalizer does. A chart that sets no replica count
 * leaves it to others, and removing it would scale the workload to one pod.
 */
const isRevertible = ({path, blame}: ExtraField): boolean =>
	isPersonManager(blame?.manager) && path[0] !== 'metadata' && formatFieldPath(path) !== 'spec.replicas';

/** Lists drift, reordered lists and the fields that a person added. Each path is valid on both sides. */
export function listEdits({changes, extras, folded, document}: ObjectDrift): readonly Edit[] {
	const edits = [...changes, ...extras.filter(extra => isRevertible(extra))];
	const reordered = folded.filter(({code}) => code === 'order').map(({path}) => ({path, blame: null}));
	const located = (edits.length === 0 ? [] : [...edits, ...reordered]).map(({path, blame}) => ({
		path: truncateAtListIndex(toLivePath(path, document?.value ?? null)),
		blame,
	}));
	return Array.from(Map.groupBy(located, ({path}) => formatFieldPath(path)).values(), ([first]) => first!);
}

/** The additions that a revert leaves in place. */
const listKeptAdditions = ({extras}: ObjectDrift): readonly ExtraField[] =>
	extras.filter(extra => !isRevertible(extra));

/** `desired` is the stored document with the metadata that Helm adds. */
export const revertEdits = (resource: ObjectDrift, desired: JsonValue): JsonValue =>
	applyFields(desired, resource.live, {
		changed: listEdits(resource).map(({path}) => path),
		kept: [...listPersistentFields(resource.folded), ...listKeptAdditions(resource).map(({path}) => path)],
	});

/** Leaves out the differences that no person made, such as those that a failed upgrade did not get to. */
export const selectManualEdits = (resource: ObjectDrift): ObjectDrift => ({
	...resource,
	changes: resource.changes.filter(({blame}) => isPersonManager(blame?.manager)),
});
