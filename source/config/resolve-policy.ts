import type {PolicyValues} from '../helm/options.ts';
import {matchesGlob} from '../shared/glob.ts';
import {
	buildPolicy,
	policyDefaultsByOperation,
	policyFlagNames,
	settingsByOperation,
	type ConfiguredValue,
	type NamedPolicy,
	type Policy,
	type PolicyEntry,
	type PolicyFlags,
	type PolicyOperation,
	type PolicySetting,
	type PolicySettingName,
	type PolicyTree,
	type ReleasePolicies,
} from './policy.ts';

type PolicyInheritanceMap = ReadonlyMap<string, Pick<NamedPolicy, 'inherits'>>;

/**
 * Expands the selected policies with those they inherit, without duplicates, in increasing order of precedence. A
 * policy always overrides its parents, even if a parent was selected after it. Undefined names are skipped, and cycles
 * are cut at the first repeat.
 */
export const resolveInheritanceOrder = (
	selected: readonly string[],
	policiesByName: PolicyInheritanceMap,
): readonly string[] => {
	const order: string[] = [];
	const visited = new Set<string>();
	// Use an explicit stack, because a long inheritance chain could overflow the call stack.
	const stack = selected.toReversed().map(name => ({name, isDone: false}));
	for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
		const {name, isDone} = next;
		const policy = policiesByName.get(name);
		if (isDone) {
			order.push(name);
		} else if (policy !== undefined && !visited.has(name)) {
			visited.add(name);
			stack.push(
				{name, isDone: true},
				...policy.inherits.toReversed().map(parent => ({name: parent, isDone: false})),
			);
		}
	}

	return order;
};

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
const findPolicyEntry = (
	{context, namespace, name}: Omit<PolicyRelease, 'isOwned'>,
	{entries}: Pick<ReleasePolicies, 'entries'>,
): PolicyEntry | null =>
	entries.find(
		({match}) =>
			(match.context === null || (context !== null && matchesGlob(match.context, context))) &&
			matchesGlob(match.namespace, namespace) &&
			matchesGlob(match.name, name),
	) ?? null;

/** One source of settings in the config file: the defaults, a named policy or a `releases` entry. */
type PolicyLayer = {
	readonly kind: 'config' | 'policy' | 'entry';
	readonly name: string | null;
	readonly tree: PolicyTree;
};

/** Returns the layers in increasing order of precedence. Without an entry, only the defaults apply. */
export const getPolicyLayers = (
	entry: PolicyEntry | null,
	{defaults, named}: Pick<ReleasePolicies, 'defaults' | 'named'>,
): readonly PolicyLayer[] => [
	{kind: 'config', name: null, tree: defaults},
	...resolveInheritanceOrder(entry?.policies ?? [], named).map((name): PolicyLayer => ({
		kind: 'policy',
		name,
		tree: named.get(name)!.tree,
	})),
	...(entry === null ? [] : [{kind: 'entry' as const, name: String(entry.number), tree: entry.tree}]),
];

const emptySourceLocation = {name: null, file: null, line: null, key: null};

const operationSupportsSetting = (operation: PolicyOperation, name: PolicySettingName): boolean =>
	(settingsByOperation[operation] as readonly PolicySettingName[]).includes(name);

type LayerSetting<T> = {readonly layer: PolicyLayer; readonly written: ConfiguredValue<T>};

/** Operation-specific settings override release-wide ones. Within each of the two, the last layer wins. */
export const findSettingInLayers = <Name extends PolicySettingName>(
	layers: readonly PolicyLayer[],
	operation: PolicyOperation,
	name: Name,
): LayerSetting<PolicyValues[Name]> | null => {
	if (!operationSupportsSetting(operation, name)) {
		return null;
	}

	const findInSection = (section: keyof PolicyTree): LayerSetting<PolicyValues[Name]> | null => {
		const layer = layers.findLast(({tree}) => tree[section][name] !== null);
		return layer === undefined ? null : {layer, written: layer.tree[section][name]!};
	};

	return findInSection(operation) ?? findInSection('wide');
};

/**
 * Resolves the settings for one operation on one release, and records the source of each.
 * In increasing precedence: built-in defaults, the `release` section, the matching entry's named policies, the entry
 * itself, operation-specific sections, and flags. The config file is ignored for releases managed by another tool.
 */
export const resolvePolicy = (
	operation: PolicyOperation,
	release: PolicyRelease,
	policies: ReleasePolicies,
	flags: PolicyFlags,
): Policy => {
	const layers = release.isOwned ? [] : getPolicyLayers(findPolicyEntry(release, policies), policies);
	return buildPolicy(<Name extends PolicySettingName>(name: Name): PolicySetting<PolicyValues[Name]> => {
		const flagValue = operationSupportsSetting(operation, name) ? flags[name] : undefined;
		if (flagValue !== undefined) {
			return {value: flagValue, source: {...emptySourceLocation, kind: 'flag', name: policyFlagNames[name]}};
		}

		const found = findSettingInLayers(layers, operation, name);
		if (found === null) {
			return {
				value: policyDefaultsByOperation[operation][name],
				source: {...emptySourceLocation, kind: 'built-in'},
			};
		}

		const {value, line, key} = found.written;
		return {value, source: {kind: found.layer.kind, name: found.layer.name, file: policies.file, line, key}};
	});
};

/** Checks whether the config file has settings for this operation and release, regardless of who manages it. */
export const hasConfiguredSettings = (
	operation: PolicyOperation,
	release: Omit<PolicyRelease, 'isOwned'>,
	policies: ReleasePolicies,
): boolean => {
	const layers = getPolicyLayers(findPolicyEntry(release, policies), policies);
	return settingsByOperation[operation].some(name => findSettingInLayers(layers, operation, name) !== null);
};

/** Resolves the policy for every operation, without command-line flags. */
export const resolveAllPolicies = (
	release: PolicyRelease,
	policies: ReleasePolicies,
): Readonly<Record<PolicyOperation, Policy>> => ({
	rollback: resolvePolicy('rollback', release, policies, {}),
	uninstall: resolvePolicy('uninstall', release, policies, {}),
	upgrade: resolvePolicy('upgrade', release, policies, {}),
	install: resolvePolicy('install', release, policies, {}),
});
