import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField, type FieldLookup} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {ApplySimulator, RevisionApply, ApplyContext} from './types.ts';
import {areLookupsEqual, lookupNonNullField} from './wanted.ts';

/** Whether two manifests differ at a path. Lists are compared whole, because a JSON merge patch replaces them. */
const differsAtPath = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => {
	let [oldField, newField]: [FieldLookup, FieldLookup] = [{value: before}, {value: after}];
	for (const step of path) {
		if (oldField === null || newField === null || !isMapping(oldField.value) || !isMapping(newField.value) || typeof step !== 'string') {
			break;
		}

		[oldField, newField] = [lookupField(oldField.value, [step]), lookupField(newField.value, [step])];
	}

	return !areLookupsEqual(oldField, newField);
};

/** For kinds that are not built in, Helm sends only the diff between two manifests and ignores the live state. */
export const simulateTwoWayMerge = (write: RevisionApply, {live}: ApplyContext): ApplySimulator => {
	const original = write.previous ?? (write.revision === null ? write.desired : live);
	return path => differsAtPath(original, write.desired, path)
		? {after: lookupNonNullField(write.desired, path), reason: 'The old and new manifests differ here, so Helm patches this field.'}
		: {after: lookupField(live, path), reason: 'For this kind, Helm patches only fields that change between the old and new manifests, and this one does not.'};
};
