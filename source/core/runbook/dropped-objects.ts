import {compareManifests, type ManifestChanges} from '../manifest/compare-manifests.ts';
import {resolveManifestObjects, type ManifestObject} from '../manifest/objects.ts';
import {splitManifest} from '../manifest/split.ts';
import type {Release} from '../record/types.ts';

// Several rules parse the same manifests, and a decoded release is immutable.
const manifestResourceCache = new WeakMap<Release, readonly ManifestObject[]>();

/** Parses the resources of a stored manifest without API discovery. Cached per release. */
export function getReleaseResources(release: Release): readonly ManifestObject[] {
	const before = manifestResourceCache.get(release);
	if (before !== undefined) {
		return before;
	}

	const documents = splitManifest(release.manifest);
	const objects = resolveManifestObjects(documents, release.namespace ?? '', null);
	manifestResourceCache.set(release, objects);
	return objects;
}

const manifestChangeCache = new WeakMap<Release, WeakMap<Release, ManifestChanges>>();

/** Compares the manifests of two releases. Cached per pair. */
export const compareReleaseManifests = (before: Release, after: Release): ManifestChanges => {
	const cache = manifestChangeCache.get(before) ?? new WeakMap<Release, ManifestChanges>();
	const changes = cache.get(after) ?? compareManifests(getReleaseResources(before), getReleaseResources(after));
	manifestChangeCache.set(before, cache.set(after, changes));
	return changes;
};

/** Drops the last name segment, often a hash, so that `web-config-5f7c` and `web-config-9a1b` compare equal. */
const stripNameSuffix = (name: string): string => name.replace(/-[0-9a-z]+$/v, '');

/** Whether a new resource of the same kind replaces a dropped one, under another name suffix or API group. */
const isReplaced = (dropped: ManifestObject, created: readonly ManifestObject[]): boolean => created.some(({kind, name}) =>
	kind === dropped.kind && (name === dropped.name || (name.includes('-') && dropped.name.includes('-') && stripNameSuffix(name) === stripNameSuffix(dropped.name))));

/** Finds resources that the later manifest dropped without a replacement. */
export const findRemovedResources = (before: Release, after: Release): readonly ManifestObject[] => {
	const {dropped, created} = compareReleaseManifests(before, after);
	return dropped.filter(object => !isReplaced(object, created));
};
