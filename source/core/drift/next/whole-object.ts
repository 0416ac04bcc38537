import {isKeptLive} from '../../object/resource-policy.ts';
import type {JsonValue} from '../../record/types.ts';
import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from '../desired.ts';
import {valueAt} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {Outcome} from '../types.ts';
import type {Write, WriteContext} from './types.ts';

const marks: readonly FieldPath[] = [
	['metadata', 'labels', managedByLabel],
	['metadata', 'annotations', releaseNameAnnotation],
	['metadata', 'annotations', releaseNamespaceAnnotation],
];

const isMarked = (live: JsonValue, desired: JsonValue): boolean => marks.every(mark => valueAt(live, mark)?.value === valueAt(desired, mark)?.value);

/**
 * Predicts outcomes that do not depend on individual fields, and returns null otherwise.
 *
 * - A missing resource is recreated if it is in the manifest.
 * - A resource dropped from the manifest is deleted, unless the live resource has exactly `helm.sh/resource-policy:
 * keep` or another resource fails to apply.
 * - A resource in neither manifest is left alone.
 * - An existing resource that is new to the manifest and lacks this release's ownership metadata blocks an upgrade. A
 * rollback adopts it without checking.
 *
 * Verified on Helm 3.22.0 and 4.3.1.
 */
export const wholeObject = ({revision, previous, desired}: Write, {live}: WriteContext): Outcome | null => {
	const lists = revision === null ? 'The chart has' : `Revision ${revision} has`;
	if (live === null) {
		return desired === null
			? {outcome: 'survives', reason: `${lists} no such resource.`}
			: {outcome: 'restored', reason: 'The resource is missing, so Helm creates it.'};
	}

	if (desired === null) {
		if (previous === null) {
			return {outcome: 'survives', reason: 'The resource is in neither the old nor the new manifest, so Helm leaves it alone.'};
		}

		return isKeptLive(live)
			? {outcome: 'survives', reason: `${lists} no such resource, but helm.sh/resource-policy: keep prevents its deletion.`}
			: {outcome: 'restored', reason: `${lists} no such resource, so Helm deletes it after applying the others.`};
	}

	return revision === null && previous === null && !isMarked(live, desired)
		? {outcome: 'fails', reason: 'The resource is not in the deployed revision and lacks this release\'s ownership metadata, so Helm rejects the upgrade before it starts.'}
		: null;
};
