import type {ManifestObject} from '../manifest/objects.ts';
import type {OwnedObject} from './types.ts';

type RevisionResources = {readonly revision: number; readonly objects: readonly ManifestObject[]};

/** A resource and all revisions that contain it. The document comes from the first of those revisions. */
export type ResourceWithRevisions = {readonly object: ManifestObject; readonly revisions: readonly number[]};

/** Deduplicates the resources of several revisions by address, preserving order. */
export const mergeRevisionResources = (lists: readonly RevisionResources[]): readonly ResourceWithRevisions[] => {
	const found = new Map<string, {readonly object: ManifestObject; readonly revisions: number[]}>();
	for (const {revision, objects} of lists) {
		for (const object of objects) {
			const existing = found.get(object.address);
			if (existing === undefined) {
				found.set(object.address, {object, revisions: [revision]});
			} else if (!existing.revisions.includes(revision)) {
				existing.revisions.push(revision);
			}
		}
	}

	return found.values().toArray();
};

/**
 * Selects live resources that belong to another release or have an owner reference. GitOps tools do not count, because
 * they manage the whole release.
 */
export const filterOwnedElsewhere = (owned: readonly OwnedObject[]): readonly OwnedObject[] => owned.filter(({owner}) => owner.kind === 'other-release' || (owner.kind === 'controller' && owner.reference));
