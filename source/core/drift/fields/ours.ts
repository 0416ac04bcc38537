import type {FieldPath} from '../path.ts';
import type {ManagedFieldsEntry} from './types.ts';

/** Helm's field manager name for both `Apply` and `Update` (verified on Helm 3.22.0 and 4.3.1). */
export const helmManager = 'helm';

/**
 * Finds the field manager that applies the release. This is `helm` if present, otherwise the first manager that owns
 * the most stored fields (Argo CD, Flux or a tool that embeds Helm). Returns null if no stored field has an owner.
 *
 * `storedPaths` are the leaf paths of the stored document.
 */
export const findReleaseManager = (entries: readonly ManagedFieldsEntry[], storedPaths: readonly FieldPath[]): string | null => {
	const mainEntries = entries.filter(({subresource}) => subresource === null);
	if (mainEntries.some(({manager}) => manager === helmManager)) {
		return helmManager;
	}

	const ownedCounts = new Map<string, number>();
	for (const {manager, owns} of mainEntries) {
		ownedCounts.set(manager, (ownedCounts.get(manager) ?? 0) + storedPaths.filter(path => owns(path)).length);
	}

	const maxCount = Math.max(0, ...ownedCounts.values());
	return maxCount === 0 ? null : [...ownedCounts].find(([, count]) => count === maxCount)![0];
};
