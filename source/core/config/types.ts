import {noRules, type IgnoreRules} from '../drift/ignore/ignore-fold.ts';
import {noDependencies, type Dependencies} from '../group/dependencies.ts';
import {builtInProtection, type Protection} from '../plan/protected.ts';
import {noPolicies, type ReleasePolicies} from '../policy/types.ts';
import type {TeamNotes} from '../runbook/team-note.ts';

export type Config = {
	/** The path as the user gave it, or null without a config file. */
	readonly file: string | null;
	/** Rules for ignoring drift in live resources. */
	readonly ignore: IgnoreRules;
	/** The team's notes on runbook rules. */
	readonly runbook: TeamNotes;
	/** Contexts and namespaces that require an extra confirmation before any change. */
	readonly protection: Protection;
	/** Default and per-release Helm settings, combined by `resolvePolicy`. */
	readonly policies: ReleasePolicies;
	/** Dependencies between releases, which determine the order of group actions. */
	readonly dependencies: Dependencies;
};

export const noConfig: Config = {
	file: null,
	ignore: noRules,
	runbook: new Map(),
	protection: builtInProtection,
	policies: noPolicies,
	dependencies: noDependencies,
};

/** Line and column are 1-based. The column counts UTF-16 code units. */
export type ConfigFault = {readonly line: number; readonly column: number; readonly message: string};
