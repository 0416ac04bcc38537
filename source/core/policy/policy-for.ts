import {matchesGlob} from '../text/glob.ts';
import {inOrder} from './inherit.ts';
import {builtInOf, flagNames, mapPolicy, settingsOf, type Policy, type PolicyFlags, type PolicyName, type PolicyOperation, type PolicySource, type PolicyValues, type Setting} from './policy.ts';
import type {PolicyEntry, PolicyTree, ReleasePolicies, Written} from './types.ts';

export type PolicyRelease = {
	/** Null for in-cluster connections, which match no context pattern. */
	readonly context: string | null;
	readonly namespace: string;
	readonly name: string;
	/**
	 * True if a tool such as Flux, Argo CD or Terraform manages the release, in which case config file settings do not
	 * apply.
	 */
	readonly isOwned: boolean;
};

/** Returns the first `releases` entry that matches, or null. */
const entryFor = ({context, namespace, name}: Omit<PolicyRelease, 'isOwned'>, {entries}: Pick<ReleasePolicies, 'entries'>): PolicyEntry | null => entries.find(({match}) => (match.context === null || (context !== null && matchesGlob(match.context, context)))
	&& matchesGlob(match.namespace, namespace)
	&& matchesGlob(match.name, name)) ?? null;

/** One source of settings in the config file: the defaults, a named policy or a `releases` entry. */
type Layer = {readonly kind: 'config' | 'policy' | 'entry'; readonly name: string | null; readonly tree: PolicyTree};

/** Returns the layers in increasing order of precedence. Without an entry, only the defaults apply. */
export const layersOf = (entry: PolicyEntry | null, {defaults, named}: Pick<ReleasePolicies, 'defaults' | 'named'>): readonly Layer[] => [
	{kind: 'config', name: null, tree: defaults},
	...inOrder(entry?.policies ?? [], named).map((name): Layer => ({kind: 'policy', name, tree: named.get(name)!.tree})),
	...entry === null ? [] : [{kind: 'entry' as const, name: String(entry.number), tree: entry.tree}],
];

const nowhere = {name: null, file: null, line: null, key: null};

const has = (operation: PolicyOperation, name: PolicyName): boolean => (settingsOf[operation] as readonly PolicyName[]).includes(name);

type Found<T> = {readonly layer: Layer; readonly written: Written<T>};

/** Operation-specific settings override release-wide ones. Within each of the two, the last layer wins. */
export const foundIn = <Name extends PolicyName>(layers: readonly Layer[], operation: PolicyOperation, name: Name): Found<PolicyValues[Name]> | null => {
	if (!has(operation, name)) {
		return null;
	}

	const inSection = (section: keyof PolicyTree): Found<PolicyValues[Name]> | null => {
		for (const layer of layers.toReversed()) {
			const written = layer.tree[section][name];
			if (written !== null) {
				return {layer, written};
			}
		}

		return null;
	};

	return inSection(operation) ?? inSection('wide');
};

/**
 * Resolves the settings for one operation on one release, and records the source of each.
 * In increasing precedence: built-in defaults, the `release` section, the matching entry's named policies, the entry
 * itself, operation-specific sections, and flags. The config file is ignored for releases managed by another tool.
 */
export const policyFor = (operation: PolicyOperation, release: PolicyRelease, policies: ReleasePolicies, flags: PolicyFlags): Policy => {
	const layers = release.isOwned ? [] : layersOf(entryFor(release, policies), policies);
	return mapPolicy(<Name extends PolicyName>(name: Name): Setting<PolicyValues[Name]> => {
		const given = name === 'onFailure' || !has(operation, name) ? undefined : (flags as Partial<PolicyValues>)[name];
		if (given !== undefined) {
			return {value: given, source: {...nowhere, kind: 'flag', name: flagNames[name as keyof typeof flagNames]}};
		}

		const found = foundIn(layers, operation, name);
		if (found === null) {
			return {value: builtInOf[operation][name], source: {...nowhere, kind: 'built-in'}};
		}

		const {layer, written} = found;
		const source: PolicySource = {
			kind: layer.kind, name: layer.name, file: policies.file, line: written.line, key: written.key,
		};
		return {value: written.value, source};
	});
};

/** Checks whether the config file has settings for this operation and release, regardless of who manages it. */
export const settlesAny = (operation: PolicyOperation, release: Omit<PolicyRelease, 'isOwned'>, policies: ReleasePolicies): boolean => {
	const layers = layersOf(entryFor(release, policies), policies);
	return settingsOf[operation].some(name => foundIn(layers, operation, name) !== null);
};

/** Resolves the policy for every operation, without command-line flags. */
export const policiesFor = (release: PolicyRelease, policies: ReleasePolicies): Readonly<Record<PolicyOperation, Policy>> => ({
	rollback: policyFor('rollback', release, policies, {}),
	uninstall: policyFor('uninstall', release, policies, {}),
	upgrade: policyFor('upgrade', release, policies, {}),
});
