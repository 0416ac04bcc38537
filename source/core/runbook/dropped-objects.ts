import {compareManifests, type ManifestChanges} from '../manifest/compare-manifests.ts';
import {manifestObjects, type ManifestObject} from '../manifest/objects.ts';
import {splitManifest} from '../manifest/split.ts';
import type {Release} from '../record/types.ts';

// Several rules parse the same manifests, and a decoded release is immutable.
const placed = new WeakMap<Release, readonly ManifestObject[]>();

/** Parses the resources of a stored manifest without API discovery. Cached per release. */
export function objectsOf(release: Release): readonly ManifestObject[] {
	const before = placed.get(release);
	if (before !== undefined) {
		return before;
	}

	const documents = splitManifest(release.manifest);
	const objects = manifestObjects(documents, release.namespace ?? '', null);
	placed.set(release, objects);
	return objects;
}

const compared = new WeakMap<Release, WeakMap<Release, ManifestChanges>>();

/** Compares the manifests of two releases. Cached per pair. */
export const changesBetween = (before: Release, after: Release): ManifestChanges => {
	const ofBefore = compared.get(before) ?? new WeakMap<Release, ManifestChanges>();
	const changes = ofBefore.get(after) ?? compareManifests(objectsOf(before), objectsOf(after));
	compared.set(before, ofBefore.set(after, changes));
	return changes;
};

/** Drops the last name segment, often a hash, so that `web-config-5f7c` and `web-config-9a1b` compare equal. */
const stem = (name: string): string => name.replace(/-[0-9a-z]+$/v, '');

/** Whether a new resource of the same kind replaces a dropped one, under another name suffix or API group. */
const isReplaced = (dropped: ManifestObject, created: readonly ManifestObject[]): boolean => created.some(({kind, name}) =>
	kind === dropped.kind && (name === dropped.name || (name.includes('-') && dropped.name.includes('-') && stem(name) === stem(dropped.name))));

/** Finds resources that the later manifest dropped without a replacement. */
export const vanished = (before: Release, after: Release): readonly ManifestObject[] => {
	const {dropped, created} = changesBetween(before, after);
	return dropped.filter(object => !isReplaced(object, created));
};
