import {readManagedFields} from '../../core/drift/fields/managed-fields.ts';
import {formatResourceAddress, type ObjectName} from '../../core/manifest/address.ts';
import {getLiveObjectName, describeObjectName} from '../../core/manifest/live-name.ts';
import {getStringField} from '../../core/object/api-value.ts';
import {applyJsonPatch, splitJsonPointer} from '../../core/object/json-patch.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {buildJsonPatch, type ResourcePatchContent} from '../../core/plan/writes/object-patch.ts';
import {triageFieldManager} from '../../core/plan/writes/our-manager.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import {isList} from '../../core/record/json-kinds.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Clock} from '../../ports/clock.ts';
import type {ResourceWriter} from '../../ports/object-writer.ts';
import {listRawManagedFields, withManagedFields} from './apply/apply.ts';
import {getChildMapping} from './apply/ground.ts';
import {encodeFieldsV1, isEntryForManager, removeOwnedFields} from './apply/ownership.ts';
import {validateSimulatedUpdate} from './apply/refusal.ts';
import {deleteObject} from './delete-object.ts';
import {formatServerTimestamp} from './identifiers.ts';
import type {LiveObjects} from './live-objects.ts';

const failResourceChanged = (target: ObjectName, change: string): ReturnType<typeof fail> => fail('moved', `${describeObjectName(target)} ${change} after it was read.`, 'helm-triage did not change it. Review the new plan.');

const getFinalizerList = (live: JsonValue): readonly JsonValue[] => {
	const {finalizers = null} = getChildMapping(live, 'metadata');
	return isList(finalizers) ? finalizers : [];
};

/** Transfers ownership of the changed fields to helm-triage's field manager, as the API server does on an update. */
const takeFieldOwnership = (written: JsonValue, {changes}: ResourcePatchContent, apiVersion: string, time: string): JsonValue => {
	const paths = changes.map(({pointer}) => splitJsonPointer(pointer));
	const writtenPaths = new Set(paths.map(path => JSON.stringify(path)));
	const entries = listRawManagedFields(written).filter(entry => Object.keys(entry).length > 0);
	const otherEntries = removeOwnedFields(entries.filter(entry => !isEntryForManager(entry, triageFieldManager, 'Update')), path => writtenPaths.has(JSON.stringify(path)));
	const existing = readManagedFields(written).filter(entry => entry.manager === triageFieldManager).flatMap(entry => entry.paths()).filter(path => !writtenPaths.has(JSON.stringify(path)));
	const ownedPaths = [...existing, ...paths.filter((_, index) => changes[index]!.to !== null)];
	return withManagedFields(written, [...otherEntries, ...ownedPaths.length === 0
		? []
		: [{
			manager: triageFieldManager,
			operation: 'Update',
			apiVersion,
			time,
			fieldsType: 'FieldsV1',
			fieldsV1: encodeFieldsV1(ownedPaths),
		}]]);
};

/**
 * Writes in-memory resources like the API server. JSON patches have uid and resourceVersion preconditions; deletion
 * cascades to dependents and waits for finalizers.
 */
export const createMemoryObjectWriter = (live: LiveObjects, clock: Clock): ResourceWriter => {
	const now = (): string => formatServerTimestamp(clock.now());

	return {
		async patch(original, content) {
			const target = getLiveObjectName(original);
			const existing = live.get(target);
			if (existing === null) {
				return failResourceChanged(target, 'was deleted');
			}

			const patched = applyJsonPatch(existing, buildJsonPatch(original, content));
			if (!patched.ok) {
				return patched.failed.op === 'test' ? failResourceChanged(target, 'was modified by another client') : fail('server-error', `Cannot patch ${formatResourceAddress(target)}: path ${patched.failed.path} does not exist.`);
			}

			const validationError = validateSimulatedUpdate(target, existing, patched.value, patched.value);
			if (validationError !== null) {
				return fail('server-error', `The API server rejected the patch for ${formatResourceAddress(target)}: ${validationError}`, 'The resource was not changed.');
			}

			const written = takeFieldOwnership(patched.value, content, target.apiVersion, now());
			live.write(target, written);
			const isFinalized = getStringField(getChildMapping(written, 'metadata'), 'deletionTimestamp') !== null && getFinalizerList(written).length === 0;
			if (isFinalized) {
				deleteObject(live, target, {time: now()});
			}

			return ok(isFinalized ? written : live.get(target));
		},
		async remove(original, propagation) {
			const target = getLiveObjectName(original);
			const [existing, expected] = [parseLiveObjectMetadata(live.get(target)), parseLiveObjectMetadata(original)];
			if (existing === null || existing.uid !== expected?.uid || existing.resourceVersion !== expected.resourceVersion) {
				return failResourceChanged(target, live.get(target) === null ? 'was deleted' : 'was modified by another client');
			}

			deleteObject(live, target, {time: now(), isOrphaning: propagation === 'Orphan'});
			return ok(null);
		},
	};
};
