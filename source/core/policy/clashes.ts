import {foundIn, layersOf} from './policy-for.ts';
import type {WaitStrategy} from './policy.ts';
import type {PolicyEntry, ReleasePolicies, Written} from './types.ts';

/** A combination of settings that enables waiting for Jobs while the wait strategy is `hookOnly`. */
type Clash = {
	readonly jobs: Written<boolean>;
	readonly wait: Written<WaitStrategy>;
	readonly operation: 'rollback' | 'upgrade';
	/** The affected `releases` entry, or null for releases that match no entry. */
	readonly entry: PolicyEntry | null;
};

/** Helm 3 and 4 silently ignore `--wait-for-jobs` without `--wait`. Each conflicting setting is reported once. */
export const clashes = (policies: ReleasePolicies): readonly Clash[] => {
	const found = new Map<number, Clash>();
	for (const entry of [null, ...policies.entries]) {
		const layers = layersOf(entry, policies);
		for (const operation of ['rollback', 'upgrade'] as const) {
			const jobs = foundIn(layers, operation, 'waitForJobs')?.written ?? null;
			const wait = foundIn(layers, operation, 'wait')?.written ?? null;
			if (jobs?.value === true && wait?.value === 'hookOnly' && !found.has(jobs.at)) {
				found.set(jobs.at, {
					jobs, wait, operation, entry,
				});
			}
		}
	}

	return found.values().toArray();
};
