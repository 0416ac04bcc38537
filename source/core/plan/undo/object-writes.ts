import {liveObjectOf} from '../../object/live-object.ts';
import type {Known} from '../../problem/known.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ManagerReference, ObjectPatch, PlanStep} from '../types.ts';
import {heldObject, isEntryOf, managedEntries, standingIn} from '../writes/object-patch.ts';
import {ourManager} from '../writes/our-manager.ts';
import {writeStep} from '../writes/write-step.ts';
import type {UndoneWrite} from './undone-write.ts';

const referenceOf = (entry: JsonValue): readonly ManagerReference[] => isMapping(entry) && typeof entry['manager'] === 'string' && typeof entry['operation'] === 'string'
	? [{manager: entry['manager'], operation: entry['operation']}]
	: [];

/** Swaps old and new values and restores the `managedFields` entries that the patch removed. */
const reversed = (patch: ObjectPatch, saved: JsonValue, now: JsonValue): ObjectPatch => ({
	...patch,
	changes: patch.changes.map(({path, pointer, from, to}) => ({
		path,
		pointer,
		from: to,
		to: from,
	})),
	target: heldObject(patch.target, now) ?? patch.target,
	disowned: [...patch.owned.flatMap(entry => referenceOf(entry)), ...patch.disowned.some(({manager}) => manager !== ourManager) ? [{manager: ourManager, operation: 'Update'}] : []],
	owned: managedEntries(saved).filter(entry => patch.disowned.some(reference => isEntryOf(entry, reference))),
});

const stepOf = (patch: ObjectPatch): PlanStep => writeStep(patch, {
	title: `restore ${patch.object}`,
	effect: 'restores the old values of the changed fields; other fields do not change',
	precondition: 'the resource has the same UID and those fields have not changed since; otherwise the API server rejects the write',
	reverse: 'run the original action again',
});

const other = (object: string, message: string): UndoneWrite => ({standing: 'other', step: null, stop: {code: 'record-changed', message, object}});

/**
 * Checks whether a patch is still in effect and plans its inverse. `saved` is the resource from the backup.
 * Deleted resources are not recreated: a copy would have a new UID and no status, so controllers would treat it as a
 * new resource.
 */
export const undoneObject = (patch: ObjectPatch, saved: JsonValue, now: Known<JsonValue>): UndoneWrite => {
	const {object, operation} = patch;
	if (!now.known) {
		return {standing: 'other', step: null, stop: {code: 'may-not-read', message: now.why === 'forbidden' ? 'You lack permission to read this resource, so its current state is unknown.' : 'The resource could not be read, so its current state is unknown.', object}};
	}

	const uid = liveObjectOf(now.value)?.uid ?? null;
	if (operation === 'delete') {
		return {standing: uid === patch.target.uid ? 'as-before' : 'gone', step: null, stop: null};
	}

	if (uid !== patch.target.uid) {
		return other(object, uid === null ? 'The resource was deleted, so there is nothing to restore.' : 'The resource was deleted and recreated, so it no longer has the change to undo.');
	}

	const standing = standingIn(now.value, patch);
	if (standing === 'other') {
		return other(object, 'Another client modified the resource after helm-triage changed it.');
	}

	return standing === 'as-written'
		? {standing: 'as-left', step: stepOf(reversed(patch, saved, now.value)), stop: null}
		: {standing: 'as-before', step: null, stop: null};
};
