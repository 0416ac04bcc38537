import {filledTextAt, isApiObject, objectAt, textAt, textsAt} from './api-value.ts';
import type {StoredObject} from './stored-object.ts';
import {writersOf} from './writers.ts';

/**
 * Reads the metadata of a Secret, a ConfigMap or their `PartialObjectMetadata`. Returns null if it has no name.
 * `kindHint` is the fallback for list items and metadata-only objects, which do not state their kind. `origin` is the
 * file and position for objects read from a file.
 */
export const storedObjectFromApi = (value: unknown, kindHint: 'Secret' | 'ConfigMap', origin: string | null = null): StoredObject | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const metadata = objectAt(value, 'metadata');
	const name = textAt(metadata, 'name');
	if (name === null) {
		return null;
	}

	const ownKind = textAt(value, 'kind');
	const kind = ownKind === 'Secret' || ownKind === 'ConfigMap' ? ownKind : kindHint;
	return {
		driver: kind === 'Secret' ? 'secret' : 'configmap',
		kind,
		namespace: filledTextAt(metadata, 'namespace'),
		name,
		uid: filledTextAt(metadata, 'uid'),
		resourceVersion: filledTextAt(metadata, 'resourceVersion'),
		type: kind === 'Secret' ? filledTextAt(value, 'type') : null,
		labels: textsAt(metadata, 'labels'),
		annotations: textsAt(metadata, 'annotations'),
		createdAt: textAt(metadata, 'creationTimestamp'),
		writers: writersOf(metadata),
		origin,
	};
};
