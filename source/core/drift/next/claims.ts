import type {ManagedFieldsEntry} from '../fields/types.ts';
import {describeFieldManager} from '../fields/writers.ts';
import type {FieldPath} from '../path.ts';
import type {PlannedApply, ApplyContext} from './types.ts';

/**
 * Whether server-side apply treats an entry as Helm's own.
 *
 * The API server identifies a manager by name and operation, so fields that Helm patched client-side belong to a
 * different manager until Helm migrates them.
 */
export const isApplyingManager = (entry: ManagedFieldsEntry, write: Pick<PlannedApply, 'migrates'>, {releaseManager}: Pick<ApplyContext, 'releaseManager'>): boolean => entry.manager === releaseManager && entry.subresource === null && (entry.operation === 'Apply' || write.migrates);

export const ownsFieldOrDescendant = (entry: ManagedFieldsEntry, path: FieldPath): boolean => entry.owns(path) || entry.ownsBelow(path);

/** Whether a list or map is owned as a whole, with no separately owned children. */
export const isOwnedAtomically = (entries: readonly ManagedFieldsEntry[], path: FieldPath): boolean => entries.some(entry => entry.owns(path)) && !entries.some(entry => entry.ownsBelow(path));

/** Example: `kubectl edit (kubectl-edit)`. */
export const formatFieldManager = (entry: ManagedFieldsEntry): string => {
	const label = describeFieldManager(entry);
	const manager = entry.manager === '' ? 'an unnamed field manager' : entry.manager;
	return label === null || label === manager ? manager : `${label} (${manager})`;
};
