import {buildTimeoutFlag, buildWaitFlags} from '../helm/command.ts';
import {helmTimeoutPattern} from '../helm/options.ts';
import type {HelmBinary} from '../helm/types.ts';
import {compact} from '../shared/compact.ts';
import {formatGoDuration} from '../shared/time.ts';
import {settingsByOperation, type Policy, type PolicySource} from './policy.ts';

/** Handles both POSIX and Windows paths. */
const getBaseName = (file: string): string => file.split(/[/\\]/u).at(-1) ?? file;

/** Returns a short location such as `config.yaml:12`. */
const formatConfigLocation = (file: string, line: number): string => `${getBaseName(file)}:${line}`;

/**
 * Examples: `config.yaml:12 release.timeout`, `policy careful, config.yaml:20`, `entry 2, config.yaml:31`, `flag
 * --timeout`, `built-in`.
 */
export const formatPolicySource = ({kind, name, file, line, key}: PolicySource): string => {
	const location = file === null || line === null ? null : formatConfigLocation(file, line);
	switch (kind) {
		case 'built-in': {
			return 'built-in';
		}

		case 'flag': {
			return `flag ${name ?? ''}`;
		}

		case 'config': {
			return [location, key].filter(part => part !== null).join(' ');
		}

		default: {
			return [`${kind} ${name ?? ''}`, location].filter(part => part !== null).join(', ');
		}
	}
};

const legacyZeroTimeoutBehavior = 'times out immediately on resources and waits indefinitely for hooks';

/**
 * Returns a clause that explains a zero timeout, or null for any other timeout.
 * Helm 3 and Helm 4's `legacy` strategy fail a resource wait immediately but wait indefinitely for hooks. Otherwise
 * Helm 4 uses 30 seconds (verified on 3.22.0 and 4.3.1).
 */
export const describeZeroTimeout = ({timeout, wait}: Policy, helm: HelmBinary | null): string | null => {
	if (timeout.value !== 0) {
		return null;
	}

	const helm3Behavior = `Helm 3 ${legacyZeroTimeoutBehavior}`;
	const helm4Behavior =
		wait.value === 'legacy'
			? `Helm 4 with --wait=legacy ${legacyZeroTimeoutBehavior}`
			: 'Helm 4 uses 30s instead, for each wait and each hook';
	const behavior =
		helm === null ? `${helm3Behavior}; ${helm4Behavior}` : helm.major >= 4 ? helm4Behavior : helm3Behavior;
	return `the timeout is zero (${formatPolicySource(timeout.source)}): ${behavior}`;
};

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
const getRollbackOnFailureFlag = (helm: HelmBinary | null): string =>
	(helm?.major ?? 0) >= 4 ? '--rollback-on-failure' : '--atomic';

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

	const isConfigured = (name: (typeof configured)[number]): boolean => configured.includes(name);
	const rollsBackOnFailure = policy.onFailure.value === 'rollback';
	const waits = isConfigured('wait') || (isConfigured('waitForJobs') && policy.waitForJobs.value);
	const overridesWait = rollsBackOnFailure && isConfigured('wait') && policy.wait.value === 'hookOnly';
	return {
		flags: compact([
			isConfigured('timeout') && buildTimeoutFlag({timeout: policy.timeout.value}),
			...(waits ? buildWaitFlags(helm, {wait: policy.wait.value, waitForJobs: policy.waitForJobs.value}) : []),
			isConfigured('noHooks') && policy.noHooks.value && '--no-hooks',
			isConfigured('historyMax') && `--history-max=${policy.historyMax.value}`,
			rollsBackOnFailure && getRollbackOnFailureFlag(helm),
			isConfigured('cleanupOnFail') && policy.cleanupOnFail.value && '--cleanup-on-fail',
		]),
		sources: [...new Set(configured.map(name => formatPolicySource(policy[name].source)))],
		notes: compact([
			overridesWait &&
				`${getRollbackOnFailureFlag(helm)} makes Helm wait ` +
					`(${(helm?.major ?? 3) >= 4 ? 'watcher' : '--wait'}) even though ` +
					`${formatPolicySource(policy.wait.source)} sets hookOnly`,
			describeZeroTimeout(policy, helm),
		]),
	};
};

/** Matches a `net/http` request timeout, which is unrelated to Helm's `--timeout`. */
const httpTimeoutPattern = /client\.timeout/iu;

/** Names the responsible setting if Helm's output shows that a wait or hook timed out. Otherwise returns null. */
export const describeExpiredTimeout = ({timeout}: Pick<Policy, 'timeout'>, helmOutput: string): string | null => {
	if (!helmTimeoutPattern.test(helmOutput) || httpTimeoutPattern.test(helmOutput)) {
		return null;
	}

	const {value, source} = timeout;
	const setting =
		source.kind === 'built-in'
			? `The default timeout of ${formatGoDuration(value)}`
			: `The timeout of ${formatGoDuration(value)} from ${formatPolicySource(source)}`;
	return `${setting} expired; it applies to each wait and each hook.`;
};
