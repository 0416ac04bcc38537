import {findSettingInLayers, getPolicyLayers} from './policy-for.ts';
import type {WaitStrategy} from './policy.ts';
import type {PolicyEntry, ReleasePolicies, ConfiguredValue} from './types.ts';

/** A combination of settings that enables waiting for Jobs while the wait strategy is `hookOnly`. */
type WaitConflict = {
	readonly jobs: ConfiguredValue<boolean>;
	readonly wait: ConfiguredValue<WaitStrategy>;
	readonly operation: 'rollback' | 'upgrade';
	/** The affected `releases` entry, or null for releases that match no entry. */
	readonly entry: PolicyEntry | null;
};

/** Helm 3 and 4 silently ignore `--wait-for-jobs` without `--wait`. Each conflicting setting is reported once. */
export const findWaitConflicts = (policies: ReleasePolicies): readonly WaitConflict[] => {
	const conflicts = new Map<number, WaitConflict>();
	for (const entry of [null, ...policies.entries]) {
		const layers = getPolicyLayers(entry, policies);
		for (const operation of ['rollback', 'upgrade'] as const) {
			const jobs = findSettingInLayers(layers, operation, 'waitForJobs')?.written ?? null;
			const wait = findSettingInLayers(layers, operation, 'wait')?.written ?? null;
			if (jobs?.value === true && wait?.value === 'hookOnly' && !conflicts.has(jobs.at)) {
				conflicts.set(jobs.at, {
					jobs, wait, operation, entry,
				});
			}
		}
	}

	return conflicts.values().toArray();
};
