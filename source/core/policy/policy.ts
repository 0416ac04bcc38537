/** The Helm operations that a policy can configure. The upgrade policy also shapes suggested commands. */
export type PolicyOperation = 'rollback' | 'uninstall' | 'upgrade';

/** Helm 4's wait strategies. Helm 3's `--wait` is equivalent to `legacy`. */
export const waitStrategies = ['watcher', 'hookOnly', 'legacy'] as const;

export type WaitStrategy = typeof waitStrategies[number];

/** The Helm settings that a user can configure. */
export type PolicyValues = {
	/** In seconds. Applies to each wait and each hook, not to the whole operation. */
	readonly timeout: number;
	readonly wait: WaitStrategy;
	readonly waitForJobs: boolean;
	readonly noHooks: boolean;
	/** The number of revisions to keep; 0 keeps all. */
	readonly historyMax: number;
	readonly cleanupOnFail: boolean;
	/** Whether server-side apply takes ownership of fields from other field managers. */
	readonly forceConflicts: boolean;
	/** What to do when an upgrade fails. */
	readonly onFailure: 'rollback' | 'keep';
};

export type PolicySettingName = keyof PolicyValues;

/** Based on the flags that each command accepts in Helm 3.22.0 and 4.3.1. */
export const settingsByOperation = {
	rollback: ['timeout', 'wait', 'waitForJobs', 'noHooks', 'historyMax', 'cleanupOnFail', 'forceConflicts'],
	uninstall: ['timeout', 'wait', 'noHooks'],
	upgrade: ['timeout', 'wait', 'waitForJobs', 'noHooks', 'historyMax', 'cleanupOnFail', 'onFailure'],
} as const satisfies Readonly<Record<PolicyOperation, readonly PolicySettingName[]>>;

/**
 * The source of a setting, in increasing order of precedence:
 * - `built-in`: the default
 * - `config`: the config file's `release` section
 * - `policy`: a named policy
 * - `entry`: the matching `releases` entry
 * - `flag`: the command line
 * Within the config file, an operation-specific setting overrides a release-wide one from any layer.
 */
export type PolicySource = {
	readonly kind: 'built-in' | 'config' | 'policy' | 'entry' | 'flag';
	/** The policy name, the 1-based entry number or the flag. Null for other sources. */
	readonly name: string | null;
	/** The file, 1-based line and full key (`release.rollback.timeout`). Null for defaults and flags. */
	readonly file: string | null;
	readonly line: number | null;
	readonly key: string | null;
};

export type PolicySetting<T> = {readonly value: T; readonly source: PolicySource};

/** The effective settings for one operation. Settings that it does not support keep their defaults and are unused. */
export type Policy = {readonly [Name in PolicySettingName]: PolicySetting<PolicyValues[Name]>};

/** The settings given on the command line. */
export type PolicyFlags = Partial<Omit<PolicyValues, 'onFailure'>>;

/**
 * The timeout is Helm's default, made explicit so that plans show it. All history is kept because `helm rollback`
 * prunes to ten revisions by default, which can delete the next rollback target (verified on 3.22.0 and 4.3.1).
 */
export const defaultPolicyValues: PolicyValues = {
	timeout: 300,
	wait: 'watcher',
	waitForJobs: false,
	noHooks: false,
	historyMax: 0,
	cleanupOnFail: false,
	forceConflicts: false,
	onFailure: 'keep',
};

/**
 * Uninstall does not wait by default: if the wait times out, Helm still deletes the release records and leaves the
 * resources behind (verified on Helm 3 and 4).
 */
export const policyDefaultsByOperation: Readonly<Record<PolicyOperation, PolicyValues>> = {
	rollback: defaultPolicyValues,
	uninstall: {...defaultPolicyValues, wait: 'hookOnly'},
	upgrade: defaultPolicyValues,
};

/** The flags have the same names in Helm and in this tool. */
export const policyFlagNames: Readonly<Record<Exclude<PolicySettingName, 'onFailure'>, string>> = {
	timeout: '--timeout',
	wait: '--wait',
	waitForJobs: '--wait-for-jobs',
	noHooks: '--no-hooks',
	historyMax: '--history-max',
	cleanupOnFail: '--cleanup-on-fail',
	forceConflicts: '--force-conflicts',
};

export const buildPolicy = (resolveSetting: <Name extends PolicySettingName>(name: Name) => PolicySetting<PolicyValues[Name]>): Policy => ({
	timeout: resolveSetting('timeout'),
	wait: resolveSetting('wait'),
	waitForJobs: resolveSetting('waitForJobs'),
	noHooks: resolveSetting('noHooks'),
	historyMax: resolveSetting('historyMax'),
	cleanupOnFail: resolveSetting('cleanupOnFail'),
	forceConflicts: resolveSetting('forceConflicts'),
	onFailure: resolveSetting('onFailure'),
});

export const getPolicyValues = (policy: Policy): PolicyValues => ({
	timeout: policy.timeout.value,
	wait: policy.wait.value,
	waitForJobs: policy.waitForJobs.value,
	noHooks: policy.noHooks.value,
	historyMax: policy.historyMax.value,
	cleanupOnFail: policy.cleanupOnFail.value,
	forceConflicts: policy.forceConflicts.value,
	onFailure: policy.onFailure.value,
});

/** Extracts the settings that came from flags, so that the same plan can be rebuilt. */
export const getPolicyFlags = (policy: Policy): PolicyFlags => Object.fromEntries(Object.entries(policy).filter(([, {source}]) => source.kind === 'flag').map(([name, {value}]) => [name, value]));
