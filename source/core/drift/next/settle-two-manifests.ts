import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt, type Found} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {Settle, Write, WriteContext} from './types.ts';
import {isSame, wantedAt} from './wanted.ts';

/** Whether two manifests differ at a path. Lists are compared whole, because a JSON merge patch replaces them. */
const differAlong = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => {
	let [one, other]: [Found, Found] = [{value: before}, {value: after}];
	for (const step of path) {
		if (one === null || other === null || !isMapping(one.value) || !isMapping(other.value) || typeof step !== 'string') {
			break;
		}

		[one, other] = [valueAt(one.value, [step]), valueAt(other.value, [step])];
	}

	return !isSame(one, other);
};

/** For kinds that are not built in, Helm sends only the diff between two manifests and ignores the live state. */
export const twoManifests = (write: Write, {live}: WriteContext): Settle => {
	const original = write.previous ?? (write.revision === null ? write.desired : live);
	return path => differAlong(original, write.desired, path)
		? {after: wantedAt(write.desired, path), reason: 'The old and new manifests differ here, so Helm patches this field.'}
		: {after: valueAt(live, path), reason: 'For this kind, Helm patches only fields that change between the old and new manifests, and this one does not.'};
};
