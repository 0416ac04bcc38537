import {defaultPolicyValues, type PolicyValues} from '../helm/options.ts';
import type {Glob} from '../shared/glob.ts';

/** The Helm operations that a policy can configure. */
export type PolicyOperation = 'rollback' | 'uninstall' | 'upgrade' | 'install';

export type PolicySettingName = keyof PolicyValues;

const applySettings = ['timeout', 'wait', 'readinessTimeout', 'waitForJobs', 'noHooks'] as const;

/** Based on the flags that each command accepts in Helm 3.22.0 and 4.3.1. */
export const settingsByOperation = {
	rollback: [...applySettings, 'historyMax', 'cleanupOnFail', 'forceConflicts'],
	uninstall: ['timeout', 'wait', 'noHooks'],
	upgrade: [...applySettings, 'historyMax', 'cleanupOnFail', 'forceConflicts', 'onFailure'],
	install: [...applySettings, 'forceConflicts', 'onFailure', 'skipCrds'],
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
export type PolicyFlags = Partial<PolicyValues>;

/**
 * Uninstall does not wait by default: if the wait times out, Helm still deletes the release records and leaves the
 * resources behind (verified on Helm 3 and 4).
 */
export const policyDefaultsByOperation: Readonly<Record<PolicyOperation, PolicyValues>> = {
	rollback: defaultPolicyValues,
	uninstall: {...defaultPolicyValues, wait: 'hookOnly'},
	upgrade: defaultPolicyValues,
	install: defaultPolicyValues,
};

/** Apart from `--on-failure`, the flags have the same names in Helm and in this tool. */
export const policyFlagNames: Readonly<Record<PolicySettingName, string>> = {
	timeout: '--timeout',
	wait: '--wait',
	readinessTimeout: '--readiness-timeout',
	waitForJobs: '--wait-for-jobs',
	noHooks: '--no-hooks',
	historyMax: '--history-max',
	cleanupOnFail: '--cleanup-on-fail',
	forceConflicts: '--force-conflicts',
	onFailure: '--on-failure',
	skipCrds: '--skip-crds',
};

const mapSettings = (getValue: (name: PolicySettingName) => unknown): unknown =>
	Object.fromEntries(Object.keys(policyFlagNames).map(name => [name, getValue(name as PolicySettingName)]));

export const buildPolicy = (
	resolveSetting: <Name extends PolicySettingName>(name: Name) => PolicySetting<PolicyValues[Name]>,
): Policy => mapSettings(resolveSetting) as Policy;

export const getPolicyValues = (policy: Policy): PolicyValues =>
	mapSettings(name => policy[name].value) as PolicyValues;

/** Extracts the settings that came from flags, so that the same plan can be rebuilt. */
export const getPolicyFlags = (policy: Policy): PolicyFlags =>
	Object.fromEntries(
		Object.entries(policy)
			.filter(([, {source}]) => source.kind === 'flag')
			.map(([name, {value}]) => [name, value]),
	);

/** A value from the config file, with its location. */
export type ConfiguredValue<T> = {
	readonly value: T;
	/** The 1-based line number. */
	readonly line: number;
	/** The offset in the file, for error messages. */
	readonly at: number;
	/** The full key, such as `policies.careful.wait.jobs`. */
	readonly key: string;
};

/**
 * Null means unset, which differs from 0 or `false`. `forceConflicts` is always null, because it must be chosen for
 * each plan.
 */
export type PolicySection = {readonly [Name in PolicySettingName]: ConfiguredValue<PolicyValues[Name]> | null};

/** Release-wide settings (`wide`) and the overrides for each operation. */
export type PolicyTree = Readonly<Record<'wide' | PolicyOperation, PolicySection>>;

/** A reusable policy that other policies can inherit and `releases` entries can select. */
export type NamedPolicy = {
	readonly name: string;
	/** Parent policies, in increasing order of precedence. */
	readonly inherits: readonly string[];
	readonly tree: PolicyTree;
};

/** Selects the releases that an entry applies to. Null matches anything. */
export type PolicyMatch = {readonly context: Glob | null; readonly namespace: Glob | null; readonly name: Glob | null};

/** One entry of the config file's `releases` list. */
export type PolicyEntry = {
	/** The 1-based position in the list. */
	readonly number: number;
	/** The 1-based line where the entry starts. */
	readonly line: number;
	readonly match: PolicyMatch;
	/** The selected named policies. Later ones override earlier ones. */
	readonly policies: readonly string[];
	readonly tree: PolicyTree;
};

/**
 * All Helm settings in a config file, after validation: every referenced policy exists and inheritance has no cycles.
 */
export type ReleasePolicies = {
	/** The path as the user gave it, or null without a config file. */
	readonly file: string | null;
	readonly defaults: PolicyTree;
	readonly named: ReadonlyMap<string, NamedPolicy>;
	/** In file order. The first entry that matches a release wins. */
	readonly entries: readonly PolicyEntry[];
};

export const emptyPolicySection = mapSettings(() => null) as PolicySection;

const emptyPolicyTree: PolicyTree = {
	wide: emptyPolicySection,
	rollback: emptyPolicySection,
	uninstall: emptyPolicySection,
	upgrade: emptyPolicySection,
	install: emptyPolicySection,
};

export const emptyReleasePolicies: ReleasePolicies = {
	file: null,
	defaults: emptyPolicyTree,
	named: new Map(),
	entries: [],
};
