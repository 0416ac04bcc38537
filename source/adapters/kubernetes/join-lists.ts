import {compareResourceVersions} from '../../core/object/compare-versions.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';

const getStoredObjectKey = (object: StoredObject): string => object.uid ?? `${object.namespace}/${object.name}`;

/**
 * Merges two consecutive lists of release records. A record whose status changed between the reads appears in both; the
 * newer version is kept, at its position in the first list.
 *
 * If the resourceVersions are not comparable, the second list wins. Only the first list is indexed because it is
 * usually much shorter.
 */
export const mergeRecordLists = (first: readonly StoredObject[], second: readonly StoredObject[]): readonly StoredObject[] => {
	const joined = [...first];
	const indexByKey = new Map(first.map((object, index) => [getStoredObjectKey(object), index]));
	for (const object of second) {
		const index = indexByKey.get(getStoredObjectKey(object));
		if (index === undefined) {
			joined.push(object);
		} else if ((compareResourceVersions(object.resourceVersion, joined[index]!.resourceVersion) ?? 0) >= 0) {
			joined[index] = object;
		}
	}

	return joined;
};
