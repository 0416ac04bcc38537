import type {ManifestObject} from '../manifest/objects.ts';
import type {OwnedObject} from './types.ts';

type ListedBy = {readonly revision: number; readonly objects: readonly ManifestObject[]};

/** A resource and all revisions that contain it. The document comes from the first of those revisions. */
export type ListedObject = {readonly object: ManifestObject; readonly revisions: readonly number[]};

/** Deduplicates the resources of several revisions by address, preserving order. */
export const listedObjects = (lists: readonly ListedBy[]): readonly ListedObject[] => {
	const found = new Map<string, {readonly object: ManifestObject; readonly revisions: number[]}>();
	for (const {revision, objects} of lists) {
		for (const object of objects) {
			const known = found.get(object.address);
			if (known === undefined) {
				found.set(object.address, {object, revisions: [revision]});
			} else if (!known.revisions.includes(revision)) {
				known.revisions.push(revision);
			}
		}
	}

	return found.values().toArray();
};

/**
 * Selects live resources that belong to another release or have an owner reference. GitOps tools do not count, because
 * they manage the whole release.
 */
export const takenObjects = (owned: readonly OwnedObject[]): readonly OwnedObject[] => owned.filter(({owner}) => owner.kind === 'other-release' || (owner.kind === 'controller' && owner.reference));
