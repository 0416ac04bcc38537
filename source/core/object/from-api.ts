import {getNonEmptyStringField, isApiObject, getObjectField, getStringField, getStringMapField} from './api-value.ts';
import type {StoredObject} from './stored-object.ts';
import {parseFieldManagerEntries} from './writers.ts';

/**
 * Reads the metadata of a Secret, a ConfigMap or their `PartialObjectMetadata`. Returns null if it has no name.
 * `kindHint` is the fallback for list items and metadata-only objects, which do not state their kind. `origin` is the
 * file and position for objects read from a file.
 */
export const parseStoredObject = (value: unknown, kindHint: 'Secret' | 'ConfigMap', origin: string | null = null): StoredObject | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const metadata = getObjectField(value, 'metadata');
	const name = getStringField(metadata, 'name');
	if (name === null) {
		return null;
	}

	const declaredKind = getStringField(value, 'kind');
	const kind = declaredKind === 'Secret' || declaredKind === 'ConfigMap' ? declaredKind : kindHint;
	return {
		driver: kind === 'Secret' ? 'secret' : 'configmap',
		kind,
		namespace: getNonEmptyStringField(metadata, 'namespace'),
		name,
		uid: getNonEmptyStringField(metadata, 'uid'),
		resourceVersion: getNonEmptyStringField(metadata, 'resourceVersion'),
		type: kind === 'Secret' ? getNonEmptyStringField(value, 'type') : null,
		labels: getStringMapField(metadata, 'labels'),
		annotations: getStringMapField(metadata, 'annotations'),
		createdAt: getStringField(metadata, 'creationTimestamp'),
		writers: parseFieldManagerEntries(metadata),
		origin,
	};
};
