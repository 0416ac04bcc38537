import {compareVersions} from '../../core/object/compare-versions.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';

const keyOf = (object: StoredObject): string => object.uid ?? `${object.namespace}/${object.name}`;

/**
 * Merges two consecutive lists of release records. A record whose status changed between the reads appears in both; the
 * newer version is kept, at its position in the first list.
 *
 * If the resourceVersions are not comparable, the second list wins. Only the first list is indexed because it is
 * usually much shorter.
 */
export const joinLists = (first: readonly StoredObject[], second: readonly StoredObject[]): readonly StoredObject[] => {
	const joined = [...first];
	const places = new Map(first.map((object, place) => [keyOf(object), place]));
	for (const object of second) {
		const place = places.get(keyOf(object));
		if (place === undefined) {
			joined.push(object);
		} else if ((compareVersions(object.resourceVersion, joined[place]!.resourceVersion) ?? 0) >= 0) {
			joined[place] = object;
		}
	}

	return joined;
};
