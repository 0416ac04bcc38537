import {emptyIgnoreRules, type IgnoreRules} from '../drift/ignore/ignore-fold.ts';
import {noDependencies, type Dependencies} from '../group/dependencies.ts';
import {defaultProtection, type ProtectionConfig} from '../plan/protected.ts';
import {emptyReleasePolicies, type ReleasePolicies} from '../policy/types.ts';
import type {TeamNotes} from '../runbook/team-note.ts';

export type Config = {
	/** The path as the user gave it, or null without a config file. */
	readonly file: string | null;
	/** Rules for ignoring drift in live resources. */
	readonly ignore: IgnoreRules;
	/** The team's notes on runbook rules. */
	readonly runbook: TeamNotes;
	/** Contexts and namespaces that require an extra confirmation before any change. */
	readonly protection: ProtectionConfig;
	/** Default and per-release Helm settings, combined by `resolvePolicy`. */
	readonly policies: ReleasePolicies;
	/** Dependencies between releases, which determine the order of group actions. */
	readonly dependencies: Dependencies;
};

export const defaultConfig: Config = {
	file: null,
	ignore: emptyIgnoreRules,
	runbook: new Map(),
	protection: defaultProtection,
	policies: emptyReleasePolicies,
	dependencies: noDependencies,
};

/** Line and column are 1-based. The column counts UTF-16 code units. */
export type ConfigError = {readonly line: number; readonly column: number; readonly message: string};
