import type {ManagedEntry} from '../fields/types.ts';
import {writerWords} from '../fields/writers.ts';
import type {FieldPath} from '../path.ts';
import type {PlannedWrite, WriteContext} from './types.ts';

/**
 * Whether server-side apply treats an entry as Helm's own.
 *
 * The API server identifies a manager by name and operation, so fields that Helm patched client-side belong to a
 * different manager until Helm migrates them.
 */
export const isOwn = (entry: ManagedEntry, write: Pick<PlannedWrite, 'migrates'>, {ours}: Pick<WriteContext, 'ours'>): boolean => entry.manager === ours && entry.subresource === null && (entry.operation === 'Apply' || write.migrates);

export const isHolder = (entry: ManagedEntry, path: FieldPath): boolean => entry.owns(path) || entry.ownsBelow(path);

/** Whether a list or map is owned as a whole, with no separately owned children. */
export const isPiece = (entries: readonly ManagedEntry[], path: FieldPath): boolean => entries.some(entry => entry.owns(path)) && !entries.some(entry => entry.ownsBelow(path));

/** Example: `kubectl edit (kubectl-edit)`. */
export const nameOf = (entry: ManagedEntry): string => {
	const words = writerWords(entry);
	const manager = entry.manager === '' ? 'an unnamed field manager' : entry.manager;
	return words === null || words === manager ? manager : `${words} (${manager})`;
};
