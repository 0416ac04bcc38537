import type {ObjectName} from '../../core/manifest/address.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {listThirdPartyFinalizers} from '../../core/plan/uninstall/finalizers.ts';
import {isList, isMapping} from '../../core/record/json-kinds.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {getChildMapping} from './apply/ground.ts';
import type {LiveObjects} from './live-objects.ts';

const getOwnerReferences = (value: JsonValue): readonly JsonValue[] => {
	const {ownerReferences = null} = getChildMapping(value, 'metadata');
	return isList(ownerReferences) ? ownerReferences : [];
};

/** The deletion time (RFC 3339, whole seconds) and whether to orphan dependents. */
type SimulatedDeleteOptions = {readonly time: string; readonly isOrphaning?: boolean};

/**
 * Simulates deletion and garbage collection of dependents.
 *
 * A resource with a finalizer stays Terminating, because no controller runs to remove it. The control plane's built-in
 * finalizers are ignored.
 */
export const deleteObject = (live: LiveObjects, target: ObjectName, {time, isOrphaning = false}: SimulatedDeleteOptions): void => {
	const value = live.get(target);
	if (value === null) {
		return;
	}

	if (listThirdPartyFinalizers(value).length > 0) {
		live.write(target, {...isMapping(value) && value, metadata: {deletionTimestamp: time, deletionGracePeriodSeconds: 0, ...getChildMapping(value, 'metadata')}});
		return;
	}

	live.remove(target);
	const uid = parseLiveObjectMetadata(value)?.uid ?? null;
	const dependents = uid === null || isOrphaning ? [] : live.all().filter(other => getOwnerReferences(other.value).some(owner => isMapping(owner) && owner['uid'] === uid));
	for (const other of dependents) {
		deleteObject(live, other, {time});
	}
};
