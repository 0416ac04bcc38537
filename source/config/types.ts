import {formatCount} from '../shared/format.ts';
import {findReachable, reverseGraph} from '../shared/graph.ts';
import {emptyIgnoreRules, type IgnoreRules} from './ignore-rules.ts';
import {emptyReleasePolicies, type ReleasePolicies} from './policy.ts';
import {defaultProtection, type ProtectionConfig} from './protected.ts';

/** A team's addition to a runbook rule, from the config file. */
export type TeamNote = {
	/** May span several lines. */
	readonly note: string | null;
	readonly links: readonly string[];
	/** Single-line shell commands, ready to paste. */
	readonly commands: readonly string[];
};

/** Notes keyed by rule ID. */
export type TeamNotes = ReadonlyMap<string, TeamNote>;

/** Example: `note, 2 links`. */
export const summarizeTeamNote = ({note, links, commands}: TeamNote): string =>
	[
		...(note === null ? [] : ['note']),
		...(links.length === 0 ? [] : [formatCount(links.length, 'link')]),
		...(commands.length === 0 ? [] : [formatCount(commands.length, 'command')]),
	].join(', ');

export const getTeamNoteLines = ({note, links, commands}: TeamNote): readonly string[] => [
	...(note?.split('\n') ?? []),
	...links,
	...commands,
];

/** Maps each `NAMESPACE/NAME` to the releases it depends on, as set in the config file. Contains no cycles. */
export type Dependencies = ReadonlyMap<string, readonly string[]>;

export const noDependencies: Dependencies = new Map();

/** Includes indirect dependencies, so that a release outside a group still affects the order of its members. */
export const findTransitiveDependencies = (release: string, dependencies: Dependencies): ReadonlySet<string> =>
	findReachable(dependencies, [release]);

export const findTransitiveDependents = (release: string, dependencies: Dependencies): ReadonlySet<string> =>
	findReachable(reverseGraph(dependencies), [release]);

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
