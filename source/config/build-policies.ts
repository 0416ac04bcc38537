/** Maps the Helm settings of the config file to policies. Each keeps its location, so that a plan can show it. */
import {
	emptyPolicySection,
	type ConfiguredValue,
	type PolicySection,
	type PolicyTree,
	type ReleasePolicies,
} from './policy.ts';
import type {ConfigFile} from './schema.ts';
import type {ConfigPath, ConfigSource} from './source.ts';

type Tree = NonNullable<ConfigFile['release']>;

/** The settings of any operation. */
type Settings = Omit<NonNullable<Tree['upgrade']>, 'on_failure'> & {
	readonly on_failure?: 'rollback' | 'uninstall' | 'keep' | undefined;
	readonly crds?: 'create' | 'skip' | undefined;
};

function buildSection(settings: Settings | undefined, path: ConfigPath, source: ConfigSource): PolicySection {
	if (settings === undefined) {
		return emptyPolicySection;
	}

	const locate = <T>(value: T | undefined, ...keys: readonly string[]): ConfiguredValue<T> | null => {
		if (value === undefined) {
			return null;
		}

		const {at, name} = source.locate([...path, ...keys]);
		return {value, line: source.lineAt(at), at, key: name};
	};

	const {timeout, chart_hooks: runsHooks, wait, history, crds} = settings;
	return {
		...emptyPolicySection,
		timeout: locate(timeout, 'timeout'),
		noHooks: locate(runsHooks === undefined ? undefined : !runsHooks, 'chart_hooks'),
		wait: locate(wait?.strategy, 'wait', 'strategy'),
		waitForJobs: locate(wait?.jobs, 'wait', 'jobs'),
		historyMax: locate(history?.max, 'history', 'max'),
		cleanupOnFail: locate(settings.cleanup_on_failure, 'cleanup_on_failure'),
		onFailure: locate(settings.on_failure, 'on_failure'),
		skipCrds: locate(crds === undefined ? undefined : crds === 'skip', 'crds'),
	};
}

const buildTree = (tree: Tree | undefined, path: ConfigPath, source: ConfigSource): PolicyTree => ({
	wide: buildSection(tree, path, source),
	rollback: buildSection(tree?.rollback, [...path, 'rollback'], source),
	uninstall: buildSection(tree?.uninstall, [...path, 'uninstall'], source),
	upgrade: buildSection(tree?.upgrade, [...path, 'upgrade'], source),
	install: buildSection(tree?.install, [...path, 'install'], source),
});

export const buildReleasePolicies = (
	file: string,
	{release, policies = {}, releases = []}: ConfigFile,
	source: ConfigSource,
): ReleasePolicies => ({
	file,
	defaults: buildTree(release, ['release'], source),
	named: new Map(
		Object.entries(policies).map(([name, policy]) => [
			name,
			{name, inherits: policy.inherits ?? [], tree: buildTree(policy, ['policies', name], source)},
		]),
	),
	entries: releases.map((entry, index) => {
		const {context = null, namespace = null, name = null} = entry.match ?? {};
		return {
			number: index + 1,
			line: source.lineAt(source.locate(['releases', index]).at),
			match: {context, namespace, name},
			policies: entry.policies ?? [],
			tree: buildTree(entry, ['releases', index], source),
		};
	}),
});
