import type {Glob} from '../text/glob.ts';
import type {PolicySettingName, PolicyValues} from './policy.ts';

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
export type PolicyTree = {
	readonly wide: PolicySection;
	readonly rollback: PolicySection;
	readonly uninstall: PolicySection;
	readonly upgrade: PolicySection;
};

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

export const emptyPolicySection: PolicySection = {
	timeout: null,
	wait: null,
	waitForJobs: null,
	noHooks: null,
	historyMax: null,
	cleanupOnFail: null,
	forceConflicts: null,
	onFailure: null,
};

export const emptyPolicyTree: PolicyTree = {
	wide: emptyPolicySection, rollback: emptyPolicySection, uninstall: emptyPolicySection, upgrade: emptyPolicySection,
};

export const emptyReleasePolicies: ReleasePolicies = {
	file: null,
	defaults: emptyPolicyTree,
	named: new Map(),
	entries: [],
};
