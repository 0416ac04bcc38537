import type {HelmBinary} from '../helm/found.ts';
import {settingsByOperation, type Policy} from '../policy/policy.ts';
import {formatPolicySource} from '../policy/tell-source.ts';
import {describeZeroTimeout} from '../policy/zero-timeout.ts';
import {buildTimeoutFlag, buildWaitFlags} from './command.ts';

/** The flags that a policy adds to a suggested `helm upgrade` command. */
type UpgradePolicyFlags = {
	/** For the detected Helm version, or compatible with Helm 3 and 4 if Helm was not found. */
	readonly flags: readonly string[];
	/** The distinct sources of the settings. */
	readonly sources: readonly string[];
	/** Clauses that warn about unexpected Helm behavior, such as an implied wait or a zero timeout. */
	readonly notes: readonly string[];
};

/** Helm 4 deprecates `--atomic`. */
const getRollbackOnFailureFlag = (helm: HelmBinary | null): string => (helm?.major ?? 0) >= 4 ? '--rollback-on-failure' : '--atomic';

/**
 * Returns null if no upgrade setting is configured. Built-in defaults add no flags, so that a pipeline keeps its own.
 * Rolling back on failure silently enables waiting: `--wait` in Helm 3, and `watcher` instead of `hookOnly` in Helm 4
 * (verified on 3.22.0 and 4.3.1).
 */
export const buildUpgradePolicyFlags = (policy: Policy, helm: HelmBinary | null): UpgradePolicyFlags | null => {
	const configured = settingsByOperation.upgrade.filter(name => policy[name].source.kind !== 'built-in');
	if (configured.length === 0) {
		return null;
	}

	const isConfigured = (name: typeof configured[number]): boolean => configured.includes(name);
	const rollsBackOnFailure = policy.onFailure.value === 'rollback';
	const waits = isConfigured('wait') || (isConfigured('waitForJobs') && policy.waitForJobs.value);
	return {
		flags: [
			...isConfigured('timeout') ? [buildTimeoutFlag({timeout: policy.timeout.value})] : [],
			...waits ? buildWaitFlags(helm, {wait: policy.wait.value, waitForJobs: policy.waitForJobs.value}) : [],
			...isConfigured('noHooks') && policy.noHooks.value ? ['--no-hooks'] : [],
			...isConfigured('historyMax') ? [`--history-max=${policy.historyMax.value}`] : [],
			...rollsBackOnFailure ? [getRollbackOnFailureFlag(helm)] : [],
			...isConfigured('cleanupOnFail') && policy.cleanupOnFail.value ? ['--cleanup-on-fail'] : [],
		],
		sources: [...new Set(configured.map(name => formatPolicySource(policy[name].source)))],
		notes: [
			...rollsBackOnFailure && isConfigured('wait') && policy.wait.value === 'hookOnly'
				? [`${getRollbackOnFailureFlag(helm)} makes Helm wait (${(helm?.major ?? 3) >= 4 ? 'watcher' : '--wait'}) even though ${formatPolicySource(policy.wait.source)} sets hookOnly`]
				: [],
			...[describeZeroTimeout(policy, helm)].filter(note => note !== null),
		],
	};
};
