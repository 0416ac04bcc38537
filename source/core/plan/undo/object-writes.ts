import {parseLiveObjectMetadata} from '../../object/live-object.ts';
import type {MaybeKnown} from '../../problem/known.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ManagerReference, ObjectPatch, PlanStep} from '../types.ts';
import {pinResource, matchesManagerEntry, getRawManagedFields, getPatchState} from '../writes/object-patch.ts';
import {triageFieldManager} from '../writes/our-manager.ts';
import {createWriteStep} from '../writes/write-step.ts';
import type {WriteReversal} from './undone-write.ts';

const toManagerReferences = (entry: JsonValue): readonly ManagerReference[] => isMapping(entry) && typeof entry['manager'] === 'string' && typeof entry['operation'] === 'string'
	? [{manager: entry['manager'], operation: entry['operation']}]
	: [];

/** Swaps old and new values and restores the `managedFields` entries that the patch removed. */
const invertResourcePatch = (patch: ObjectPatch, saved: JsonValue, current: JsonValue): ObjectPatch => ({
	...patch,
	changes: patch.changes.map(({path, pointer, from, to}) => ({
		path,
		pointer,
		from: to,
		to: from,
	})),
	target: pinResource(patch.target, current) ?? patch.target,
	disowned: [...patch.owned.flatMap(entry => toManagerReferences(entry)), ...patch.disowned.some(({manager}) => manager !== triageFieldManager) ? [{manager: triageFieldManager, operation: 'Update'}] : []],
	owned: getRawManagedFields(saved).filter(entry => patch.disowned.some(reference => matchesManagerEntry(entry, reference))),
});

const buildResourceRestoreStep = (patch: ObjectPatch): PlanStep => createWriteStep(patch, {
	title: `restore ${patch.object}`,
	effect: 'restores the old values of the changed fields; other fields do not change',
	precondition: 'the resource has the same UID and those fields have not changed since; otherwise the API server rejects the write',
	reverse: 'run the original action again',
});

const createUndoConflict = (object: string, message: string): WriteReversal => ({relation: 'other', step: null, stop: {code: 'record-changed', message, object}});

/**
 * Checks whether a patch is still in effect and plans its inverse. `saved` is the resource from the backup.
 * Deleted resources are not recreated: a copy would have a new UID and no status, so controllers would treat it as a
 * new resource.
 */
export const planResourceUndo = (patch: ObjectPatch, saved: JsonValue, current: MaybeKnown<JsonValue>): WriteReversal => {
	const {object, operation} = patch;
	if (!current.known) {
		return {relation: 'other', step: null, stop: {code: 'may-not-read', message: current.why === 'forbidden' ? 'You lack permission to read this resource, so its current state is unknown.' : 'The resource could not be read, so its current state is unknown.', object}};
	}

	const uid = parseLiveObjectMetadata(current.value)?.uid ?? null;
	if (operation === 'delete') {
		return {relation: uid === patch.target.uid ? 'as-before' : 'gone', step: null, stop: null};
	}

	if (uid !== patch.target.uid) {
		return createUndoConflict(object, uid === null ? 'The resource was deleted, so there is nothing to restore.' : 'The resource was deleted and recreated, so it no longer has the change to undo.');
	}

	const state = getPatchState(current.value, patch);
	if (state === 'other') {
		return createUndoConflict(object, 'Another client modified the resource after helm-triage changed it.');
	}

	return state === 'as-written'
		? {relation: 'as-left', step: buildResourceRestoreStep(invertResourcePatch(patch, saved, current.value)), stop: null}
		: {relation: 'as-before', step: null, stop: null};
};
