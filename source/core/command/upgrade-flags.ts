import type {HelmFound} from '../helm/found.ts';
import {settingsOf, type Policy} from '../policy/policy.ts';
import {tellSource} from '../policy/tell-source.ts';
import {zeroTimeout} from '../policy/zero-timeout.ts';
import {timeoutFlag, waitFlags} from './command.ts';

/** The flags that a policy adds to a suggested `helm upgrade` command. */
type UpgradeShape = {
	/** For the detected Helm version, or compatible with Helm 3 and 4 if Helm was not found. */
	readonly flags: readonly string[];
	/** The distinct sources of the settings. */
	readonly sources: readonly string[];
	/** Clauses that warn about unexpected Helm behavior, such as an implied wait or a zero timeout. */
	readonly notes: readonly string[];
};

/** Helm 4 deprecates `--atomic`. */
const onFailure = (helm: HelmFound | null): string => (helm?.major ?? 0) >= 4 ? '--rollback-on-failure' : '--atomic';

/**
 * Returns null if no upgrade setting is configured. Built-in defaults add no flags, so that a pipeline keeps its own.
 * Rolling back on failure silently enables waiting: `--wait` in Helm 3, and `watcher` instead of `hookOnly` in Helm 4
 * (verified on 3.22.0 and 4.3.1).
 */
export const upgradeShape = (policy: Policy, helm: HelmFound | null): UpgradeShape | null => {
	const said = settingsOf.upgrade.filter(name => policy[name].source.kind !== 'built-in');
	if (said.length === 0) {
		return null;
	}

	const isSaid = (name: typeof said[number]): boolean => said.includes(name);
	const recovers = policy.onFailure.value === 'rollback';
	const waits = isSaid('wait') || (isSaid('waitForJobs') && policy.waitForJobs.value);
	return {
		flags: [
			...isSaid('timeout') ? [timeoutFlag({timeout: policy.timeout.value})] : [],
			...waits ? waitFlags(helm, {wait: policy.wait.value, waitForJobs: policy.waitForJobs.value}) : [],
			...isSaid('noHooks') && policy.noHooks.value ? ['--no-hooks'] : [],
			...isSaid('historyMax') ? [`--history-max=${policy.historyMax.value}`] : [],
			...recovers ? [onFailure(helm)] : [],
			...isSaid('cleanupOnFail') && policy.cleanupOnFail.value ? ['--cleanup-on-fail'] : [],
		],
		sources: [...new Set(said.map(name => tellSource(policy[name].source)))],
		notes: [
			...recovers && isSaid('wait') && policy.wait.value === 'hookOnly'
				? [`${onFailure(helm)} makes Helm wait (${(helm?.major ?? 3) >= 4 ? 'watcher' : '--wait'}) even though ${tellSource(policy.wait.source)} sets hookOnly`]
				: [],
			...[zeroTimeout(policy, helm)].filter(words => words !== null),
		],
	};
};
