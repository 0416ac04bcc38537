import {hasLiveKeepPolicy} from '../../object/resource-policy.ts';
import type {JsonValue} from '../../record/types.ts';
import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from '../desired.ts';
import {lookupField} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {ApplyOutcome} from '../types.ts';
import type {RevisionApply, ApplyContext} from './types.ts';

const ownershipMetadataPaths: readonly FieldPath[] = [
	['metadata', 'labels', managedByLabel],
	['metadata', 'annotations', releaseNameAnnotation],
	['metadata', 'annotations', releaseNamespaceAnnotation],
];

const hasMatchingOwnership = (live: JsonValue, desired: JsonValue): boolean => ownershipMetadataPaths.every(path => lookupField(live, path)?.value === lookupField(desired, path)?.value);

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
export const predictResourceOutcome = ({revision, previous, desired}: RevisionApply, {live}: ApplyContext): ApplyOutcome | null => {
	const prefix = revision === null ? 'The chart has' : `Revision ${revision} has`;
	if (live === null) {
		return desired === null
			? {outcome: 'survives', reason: `${prefix} no such resource.`}
			: {outcome: 'restored', reason: 'The resource is missing, so Helm creates it.'};
	}

	if (desired === null) {
		if (previous === null) {
			return {outcome: 'survives', reason: 'The resource is in neither the old nor the new manifest, so Helm leaves it alone.'};
		}

		return hasLiveKeepPolicy(live)
			? {outcome: 'survives', reason: `${prefix} no such resource, but helm.sh/resource-policy: keep prevents its deletion.`}
			: {outcome: 'restored', reason: `${prefix} no such resource, so Helm deletes it after applying the others.`};
	}

	return revision === null && previous === null && !hasMatchingOwnership(live, desired)
		? {outcome: 'fails', reason: 'The resource is not in the deployed revision and lacks this release\'s ownership metadata, so Helm rejects the upgrade before it starts.'}
		: null;
};
