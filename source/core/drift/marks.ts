import {isApiObject, getObjectField, getStringMapField} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from './desired.ts';

/** The values of Helm's ownership label and annotations. Each is null if unset. */
export type HelmOwnershipMetadata = {readonly managedBy: string | null; readonly release: string | null; readonly namespace: string | null};

export const readHelmOwnership = (object: JsonValue): HelmOwnershipMetadata => {
	const metadata = isApiObject(object) ? getObjectField(object, 'metadata') : {};
	const annotations = getStringMapField(metadata, 'annotations');
	return {
		managedBy: getStringMapField(metadata, 'labels')[managedByLabel] ?? null,
		release: annotations[releaseNameAnnotation] ?? null,
		namespace: annotations[releaseNamespaceAnnotation] ?? null,
	};
};
