import type {FieldPath} from '../path.ts';
import type {ManagedEntry} from './types.ts';

/** Helm's field manager name for both `Apply` and `Update` (verified on Helm 3.22.0 and 4.3.1). */
export const helmManager = 'helm';

/**
 * Finds the field manager that applies the release. This is `helm` if present, otherwise the first manager that owns
 * the most stored fields (Argo CD, Flux or a tool that embeds Helm). Returns null if no stored field has an owner.
 *
 * `storedPaths` are the leaf paths of the stored document.
 */
export const oursOf = (entries: readonly ManagedEntry[], storedPaths: readonly FieldPath[]): string | null => {
	const own = entries.filter(({subresource}) => subresource === null);
	if (own.some(({manager}) => manager === helmManager)) {
		return helmManager;
	}

	const held = new Map<string, number>();
	for (const {manager, owns} of own) {
		held.set(manager, (held.get(manager) ?? 0) + storedPaths.filter(path => owns(path)).length);
	}

	const most = Math.max(0, ...held.values());
	return most === 0 ? null : [...held].find(([, count]) => count === most)![0];
};
