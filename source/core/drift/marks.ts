import {isApiObject, objectAt, textsAt} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from './desired.ts';

/** The values of Helm's ownership label and annotations. Each is null if unset. */
export type Marks = {readonly managedBy: string | null; readonly release: string | null; readonly namespace: string | null};

export const marksOf = (object: JsonValue): Marks => {
	const metadata = isApiObject(object) ? objectAt(object, 'metadata') : {};
	const annotations = textsAt(metadata, 'annotations');
	return {
		managedBy: textsAt(metadata, 'labels')[managedByLabel] ?? null,
		release: annotations[releaseNameAnnotation] ?? null,
		namespace: annotations[releaseNamespaceAnnotation] ?? null,
	};
};
