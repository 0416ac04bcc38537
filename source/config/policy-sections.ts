import {waitStrategies, type WaitStrategy} from '../helm/options.ts';
import {findGraphCycles, formatGraphCycle} from '../shared/graph.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {
	emptyPolicySection,
	type ConfiguredValue,
	type NamedPolicy,
	type PolicyEntry,
	type PolicyMatch,
	type PolicyOperation,
	type PolicySection,
	type PolicyTree,
	type ReleasePolicies,
} from './policy.ts';
import {
	createEnumReader,
	createListReader,
	createNonEmptyGlobReader,
	readConfigBoolean,
	readConfigCount,
	readConfigDuration,
	readConfigEntries,
	readConfigSection,
	readSingleLineString,
	type ConfigReader,
} from './read-values.ts';
import {findSettingInLayers, getPolicyLayers} from './resolve-policy.ts';
import {maxReportedConfigErrors, type ConfigField, type ConfigSource} from './source.ts';

/** Records the location of a value so that a plan can show where it was set. */
const withConfigLocation =
	<T>(read: ConfigReader<T>): ConfigReader<ConfiguredValue<T>> =>
	(field, source) => {
		const value = read(field, source);
		return value === null ? null : {value, line: source.lineAt(field.at), at: field.at, key: field.name};
	};

const readTimeoutSetting = withConfigLocation(readConfigDuration);
const readNoHooksSetting = withConfigLocation<boolean>((field, source) => {
	const runHooks = readConfigBoolean(field, source);
	return runHooks === null ? null : !runHooks;
});
const readWaitStrategySetting = withConfigLocation(createEnumReader(waitStrategies));
const readWaitForJobsSetting = withConfigLocation(readConfigBoolean);
const readCleanupSetting = withConfigLocation(readConfigBoolean);
const readOnFailureSetting = withConfigLocation(createEnumReader(['rollback', 'keep'] as const));

type WaitSettings = Pick<PolicySection, 'wait' | 'waitForJobs'>;

const readWaitSection: ConfigReader<WaitSettings> = (field, source) => {
	const values = readConfigSection(field, source, 'release.wait', {
		strategy: readWaitStrategySetting,
		jobs: readWaitForJobsSetting,
	});
	return values === null ? null : {wait: values.strategy, waitForJobs: values.jobs};
};

/** Helm has no `--wait-for-jobs` for an uninstall. */
const readUninstallWaitSection: ConfigReader<WaitSettings> = (field, source) => {
	const values = readConfigSection(field, source, 'release.uninstall.wait', {strategy: readWaitStrategySetting});
	return values === null ? null : {wait: values.strategy, waitForJobs: null};
};

const readHistorySection: ConfigReader<Pick<PolicySection, 'historyMax'>> = (field, source) => {
	const values = readConfigSection(field, source, 'release.history', {max: withConfigLocation(readConfigCount)});
	return values === null ? null : {historyMax: values.max};
};

const commonSettingReaders = {
	timeout: readTimeoutSetting,
	chart_hooks: readNoHooksSetting,
	wait: readWaitSection,
	history: readHistorySection,
};

type ParsedSettings = {
	readonly timeout: PolicySection['timeout'];
	readonly chart_hooks: PolicySection['noHooks'];
	readonly wait: WaitSettings | null;
	readonly history?: Pick<PolicySection, 'historyMax'> | null;
	readonly cleanup_on_failure?: PolicySection['cleanupOnFail'];
	readonly on_failure?: PolicySection['onFailure'];
	readonly crds?: ConfiguredValue<'create' | 'skip'> | null;
};

const toPolicySection = (values: ParsedSettings | null): PolicySection =>
	values === null
		? emptyPolicySection
		: {
				...emptyPolicySection,
				timeout: values.timeout,
				noHooks: values.chart_hooks,
				...values.wait,
				...values.history,
				cleanupOnFail: values.cleanup_on_failure ?? null,
				onFailure: values.on_failure ?? null,
				skipCrds: values.crds ? {...values.crds, value: values.crds.value === 'skip'} : null,
			};

const readRollbackSection: ConfigReader<PolicySection> = (field, source) =>
	toPolicySection(
		readConfigSection(field, source, 'release.rollback', {
			...commonSettingReaders,
			cleanup_on_failure: readCleanupSetting,
		}),
	);

const readUninstallSection: ConfigReader<PolicySection> = (field, source) =>
	toPolicySection(
		readConfigSection(field, source, 'release.uninstall', {
			timeout: readTimeoutSetting,
			chart_hooks: readNoHooksSetting,
			wait: readUninstallWaitSection,
		}),
	);

const readUpgradeSection: ConfigReader<PolicySection> = (field, source) =>
	toPolicySection(
		readConfigSection(field, source, 'release.upgrade', {
			...commonSettingReaders,
			on_failure: readOnFailureSetting,
			cleanup_on_failure: readCleanupSetting,
		}),
	);

const readInstallSection: ConfigReader<PolicySection> = (field, source) =>
	toPolicySection(
		readConfigSection(field, source, 'release.install', {
			timeout: readTimeoutSetting,
			chart_hooks: readNoHooksSetting,
			wait: readWaitSection,
			crds: withConfigLocation(createEnumReader(['create', 'skip'] as const)),
			on_failure: withConfigLocation(createEnumReader(['uninstall', 'keep'] as const)),
		}),
	);

/** Shared by the `release` section, named policies and `releases` entries. */
const policyTreeReaders = {
	...commonSettingReaders,
	rollback: readRollbackSection,
	uninstall: readUninstallSection,
	upgrade: readUpgradeSection,
	install: readInstallSection,
} as const;

type ParsedPolicyTree = ParsedSettings & Readonly<Record<PolicyOperation, PolicySection | null>>;

const toPolicyTree = (values: ParsedPolicyTree): PolicyTree => ({
	wide: toPolicySection(values),
	rollback: values.rollback ?? emptyPolicySection,
	uninstall: values.uninstall ?? emptyPolicySection,
	upgrade: values.upgrade ?? emptyPolicySection,
	install: values.install ?? emptyPolicySection,
});

/** Reads the `release` section, which sets the defaults for all releases. */
export const readReleaseDefaults: ConfigReader<PolicyTree> = (field, source) => {
	const values = readConfigSection(field, source, 'release', policyTreeReaders);
	return values === null ? null : toPolicyTree(values);
};

/** A combination of settings that enables waiting for Jobs while the wait strategy is `hookOnly`. */
type WaitConflict = {
	readonly jobs: ConfiguredValue<boolean>;
	readonly wait: ConfiguredValue<WaitStrategy>;
	readonly operation: PolicyOperation;
	/** The affected `releases` entry, or null for releases that match no entry. */
	readonly entry: PolicyEntry | null;
};

/** Helm 3 and 4 silently ignore `--wait-for-jobs` without `--wait`. Each conflicting setting is reported once. */
const findWaitConflicts = (policies: ReleasePolicies): readonly WaitConflict[] => {
	const conflicts = new Map<number, WaitConflict>();
	for (const entry of [null, ...policies.entries]) {
		const layers = getPolicyLayers(entry, policies);
		// Installs count only if they are configured, so that files without that section stay valid.
		const hasInstall = layers.some(({tree}) => tree.install !== emptyPolicySection);
		for (const operation of ['rollback', 'upgrade', ...(hasInstall ? ['install' as const] : [])] as const) {
			const jobs = findSettingInLayers(layers, operation, 'waitForJobs')?.written ?? null;
			const wait = findSettingInLayers(layers, operation, 'wait')?.written ?? null;
			if (jobs?.value === true && wait?.value === 'hookOnly' && !conflicts.has(jobs.at)) {
				conflicts.set(jobs.at, {jobs, wait, operation, entry});
			}
		}
	}

	return conflicts.values().toArray();
};

type PolicyReference = {readonly name: string; readonly configNode: ConfigField};

/**
 * `inherited` is validated afterward, because a policy can inherit one defined later. `keys` includes the names of
 * invalid policies.
 */
export type ParsedPoliciesSection = {
	readonly named: ReadonlyMap<string, NamedPolicy>;
	readonly keys: ReadonlySet<string>;
	readonly inherited: ReadonlyMap<string, readonly PolicyReference[]>;
};

/** `chosen` lists the policies that the entries refer to. */
export type ParsedReleasesSection = {
	readonly entries: readonly PolicyEntry[];
	readonly chosen: readonly PolicyReference[];
};

export const emptyPoliciesSection: ParsedPoliciesSection = {named: new Map(), keys: new Set(), inherited: new Map()};
export const emptyReleasesSection: ParsedReleasesSection = {entries: [], chosen: []};

const policyNamePattern = /^[0-9A-Za-z][\w\-]{0,62}$/u;

const hasAnySetting = (tree: PolicyTree): boolean =>
	Object.values(tree).some(section => Object.values(section).some(setting => setting !== null));

const readPolicyReferences: ConfigReader<readonly PolicyReference[]> = (field, source) => {
	const found = createListReader<PolicyReference>((item, current) => {
		const name = readSingleLineString(item, current);
		return name === null ? null : {name, configNode: item};
	})(field, source);
	const seen = new Set<string>();
	return (
		found?.filter(({name, configNode: {at, name: location}}) => {
			const isDuplicate = seen.has(name);
			seen.add(name);
			if (isDuplicate) {
				source.fault(at, `${location} is a duplicate of ${JSON.stringify(name)}`);
			}

			return !isDuplicate;
		}) ?? null
	);
};

type ParsedNamedPolicy = {readonly policy: NamedPolicy; readonly used: readonly PolicyReference[]};

const createNamedPolicyReader =
	(name: string): ConfigReader<ParsedNamedPolicy> =>
	(field, source) => {
		const previous = source.count();
		const found = readConfigSection(field, source, 'policies.NAME', {
			inherits: readPolicyReferences,
			...policyTreeReaders,
		});
		if (found === null) {
			return null;
		}

		const [tree, used] = [toPolicyTree(found), found.inherits ?? []];
		return used.length === 0 && !hasAnySetting(tree) && source.count() === previous
			? source.fault(field.at, `${field.name} is empty: add settings, or list other policies under inherits`)
			: {policy: {name, inherits: used.map(item => item.name), tree}, used};
	};

export const readPoliciesSection: ConfigReader<ParsedPoliciesSection> = (field, source) => {
	const found: ParsedNamedPolicy[] = [];
	const entries = readConfigEntries(field, source) ?? [];
	for (const {key, keyAt, value} of entries) {
		if (!policyNamePattern.test(key)) {
			source.fault(
				keyAt,
				`${field.name} has the key ${JSON.stringify(key)}; policy names may only contain letters, digits, - and _`,
			);
			continue;
		}

		const policy = createNamedPolicyReader(key)(value, source);
		if (policy !== null) {
			found.push(policy);
		}
	}

	return {
		named: new Map(found.map(({policy}) => [policy.name, policy])),
		keys: new Set(entries.map(({key}) => key)),
		inherited: new Map(found.map(({policy, used}) => [policy.name, used])),
	};
};

const matchAllReleases: PolicyMatch = {context: null, namespace: null, name: null};

const readPolicyMatch: ConfigReader<PolicyMatch> = (field, source) => {
	const previous = source.count();
	const found = readConfigSection(field, source, 'releases[].match', {
		context: createNonEmptyGlobReader('context'),
		namespace: createNonEmptyGlobReader('namespace'),
		name: createNonEmptyGlobReader('name'),
	});
	return found !== null && Object.values(found).every(pattern => pattern === null) && source.count() === previous
		? source.fault(
				field.at,
				`${field.name} is empty: set context, namespace or name; put settings for all releases under release`,
			)
		: found;
};

type ParsedPolicyEntry = {readonly entry: Omit<PolicyEntry, 'number'>; readonly used: readonly PolicyReference[]};

const readPolicyEntry: ConfigReader<ParsedPolicyEntry> = (field, source) => {
	const previous = source.count();
	const found = readConfigSection(field, source, 'releases[]', {
		match: readPolicyMatch,
		policies: readPolicyReferences,
		...policyTreeReaders,
	});
	if (found === null) {
		return null;
	}

	const [tree, used] = [toPolicyTree(found), found.policies ?? []];
	const isValid = source.count() === previous;
	if (isValid && found.match === null) {
		source.fault(field.at, `${field.name} has no match: add one with a context, namespace or name`);
	}

	if (isValid && used.length === 0 && !hasAnySetting(tree)) {
		source.fault(field.at, `${field.name} has no effect: add policies or settings`);
	}

	return {
		entry: {
			line: source.lineAt(field.at),
			match: found.match ?? matchAllReleases,
			policies: used.map(({name}) => name),
			tree,
		},
		used,
	};
};

/**
 * Returns null for a pattern that matches everything. `*` does not for contexts, since a connection may have no
 * context.
 */
const normalizeMatchPattern = (part: keyof PolicyMatch, pattern: PolicyMatch[keyof PolicyMatch]): string | null =>
	pattern === null || (part !== 'context' && /^\*+$/u.test(pattern.text)) ? null : pattern.text;

const toMatchKey = (parts: ReadonlyArray<string | null>): string => JSON.stringify(parts);

/**
 * Lists the keys of matches that would shadow this one, where each field is either identical or matches everything.
 * Other overlapping globs are not detected.
 */
const listShadowingMatchKeys = ({context, namespace, name}: PolicyMatch): readonly string[] => {
	const current = {
		context: normalizeMatchPattern('context', context),
		namespace: normalizeMatchPattern('namespace', namespace),
		name: normalizeMatchPattern('name', name),
	};
	const contexts = current.context === null ? [null] : [current.context, '*', null];
	return contexts.flatMap(item =>
		[current.namespace, null].flatMap(namespaceGlob =>
			[current.name, null].map(nameGlob => toMatchKey([item, namespaceGlob, nameGlob])),
		),
	);
};

/** Reads the `releases` section, in which the first matching entry wins. */
export const readReleasesSection: ConfigReader<ParsedReleasesSection> = (field, source) => {
	const found =
		createListReader<ParsedPolicyEntry & {readonly configNode: ConfigField}>((item, current) => {
			const parsed = readPolicyEntry(item, current);
			return parsed === null ? null : {...parsed, configNode: item};
		})(field, source) ?? [];
	const isValid = source.count() === 0;
	const previous = new Map<string, {readonly configNode: ConfigField; readonly line: number}>();
	for (const {
		entry: {match: patterns, line},
		configNode: location,
	} of found) {
		const shadowingEntry = listShadowingMatchKeys(patterns)
			.map(key => previous.get(key))
			.find(other => other !== undefined);
		if (shadowingEntry !== undefined && isValid) {
			source.fault(
				location.at,
				`${location.name} never applies: ${shadowingEntry.configNode.name} on line ` +
					`${shadowingEntry.line} matches all of its releases, and the first match wins`,
			);
		}

		const current = toMatchKey([
			normalizeMatchPattern('context', patterns.context),
			normalizeMatchPattern('namespace', patterns.namespace),
			normalizeMatchPattern('name', patterns.name),
		]);
		previous.set(current, previous.get(current) ?? {configNode: location, line});
	}

	return {
		entries: found.map(({entry: parsed}, index) => ({...parsed, number: index + 1})),
		chosen: found.flatMap(({used}) => used),
	};
};

const reportUnknownPolicy = (
	{name, configNode: field}: PolicyReference,
	known: readonly string[],
	source: ConfigSource,
): void => {
	const suggestion = source.count() < maxReportedConfigErrors ? suggestClosestMatch(name, known) : null;
	const hint =
		suggestion === null
			? known.length === 0
				? 'Define it under policies'
				: `Available policies: ${known.slice(0, 10).join(', ')}`
			: `Did you mean ${suggestion}?`;
	source.fault(field.at, `${field.name} refers to the unknown policy ${JSON.stringify(name)}. ${hint}`);
};

/** Reports undefined policies and inheritance cycles. */
export const validatePolicyReferences = (
	{named, keys, inherited}: ParsedPoliciesSection,
	{chosen}: ParsedReleasesSection,
	source: ConfigSource,
): void => {
	const known = [...keys];
	for (const used of [...inherited.values().toArray().flat(), ...chosen]) {
		if (!keys.has(used.name)) {
			reportUnknownPolicy(used, known, source);
		}
	}

	for (const cycle of findGraphCycles(new Map(named.entries().map(([name, {inherits}]) => [name, inherits])))) {
		const [child, parent] = cycle.slice(-2) as [string, string];
		const {at} = inherited.get(child)!.find(({name}) => name === parent)!.configNode;
		source.fault(at, `policy inheritance cycle: ${formatGraphCycle(cycle, 'inherits')}`);
	}
};

/** Reports settings that enable waiting for Jobs while waiting is disabled. */
export const validateWaitSettings = (policies: ReleasePolicies, source: ConfigSource): void => {
	for (const {jobs, wait, operation, entry: matchingEntry} of findWaitConflicts(policies)) {
		source.fault(
			jobs.at,
			`${jobs.key} requires the wait strategy watcher or legacy, but ${wait.key} on line ${wait.line} ` +
				`sets hookOnly for ${operation}s` +
				(matchingEntry === null ? '' : ` matching releases[${matchingEntry.number - 1}]`),
		);
	}
};
