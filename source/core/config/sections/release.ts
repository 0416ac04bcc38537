import {waitStrategies} from '../../policy/policy.ts';
import {emptyPolicySection, type PolicySection, type PolicyTree, type ConfiguredValue} from '../../policy/types.ts';
import {createEnumReader, readConfigCount, readConfigDuration, readConfigBoolean} from '../read-values.ts';
import {readConfigSection, type ConfigReader} from '../read.ts';

/** Records the location of a value so that a plan can show where it was set. */
const withConfigLocation = <T>(read: ConfigReader<T>): ConfigReader<ConfiguredValue<T>> => (field, source) => {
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
	const values = readConfigSection(field, source, 'release.wait', {strategy: readWaitStrategySetting, jobs: readWaitForJobsSetting});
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

const commonSettingReaders = {timeout: readTimeoutSetting, chart_hooks: readNoHooksSetting, wait: readWaitSection, history: readHistorySection};

type ParsedSettings = {
	readonly timeout: PolicySection['timeout'];
	readonly chart_hooks: PolicySection['noHooks'];
	readonly wait: WaitSettings | null;
	readonly history?: Pick<PolicySection, 'historyMax'> | null;
	readonly cleanup_on_failure?: PolicySection['cleanupOnFail'];
	readonly on_failure?: PolicySection['onFailure'];
};

const toPolicySection = (values: ParsedSettings | null): PolicySection => values === null
	? emptyPolicySection
	: {
		...emptyPolicySection,
		timeout: values.timeout,
		noHooks: values.chart_hooks,
		...values.wait,
		...values.history,
		cleanupOnFail: values.cleanup_on_failure ?? null,
		onFailure: values.on_failure ?? null,
	};

const readRollbackSection: ConfigReader<PolicySection> = (field, source) => toPolicySection(readConfigSection(field, source, 'release.rollback', {...commonSettingReaders, cleanup_on_failure: readCleanupSetting}));

const readUninstallSection: ConfigReader<PolicySection> = (field, source) => toPolicySection(readConfigSection(field, source, 'release.uninstall', {timeout: readTimeoutSetting, chart_hooks: readNoHooksSetting, wait: readUninstallWaitSection}));

const readUpgradeSection: ConfigReader<PolicySection> = (field, source) => toPolicySection(readConfigSection(field, source, 'release.upgrade', {...commonSettingReaders, on_failure: readOnFailureSetting, cleanup_on_failure: readCleanupSetting}));

/** Shared by the `release` section, named policies and `releases` entries. */
export const policyTreeReaders = {
	...commonSettingReaders, rollback: readRollbackSection, uninstall: readUninstallSection, upgrade: readUpgradeSection,
} as const;

type ParsedPolicyTree = ParsedSettings & {readonly rollback: PolicySection | null; readonly uninstall: PolicySection | null; readonly upgrade: PolicySection | null};

export const toPolicyTree = (values: ParsedPolicyTree): PolicyTree => ({
	wide: toPolicySection(values),
	rollback: values.rollback ?? emptyPolicySection,
	uninstall: values.uninstall ?? emptyPolicySection,
	upgrade: values.upgrade ?? emptyPolicySection,
});

/** Reads the `release` section, which sets the defaults for all releases. */
export const readReleaseDefaults: ConfigReader<PolicyTree> = (field, source) => {
	const values = readConfigSection(field, source, 'release', policyTreeReaders);
	return values === null ? null : toPolicyTree(values);
};
