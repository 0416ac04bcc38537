import {describeZeroTimeout, formatPolicySource} from '../../config/describe-policy.ts';
import {
	settingsByOperation,
	type Policy,
	type PolicyOperation,
	type PolicySetting,
	type PolicySettingName,
} from '../../config/policy.ts';
import {hasConfiguredSettings} from '../../config/resolve-policy.ts';
import type {HelmBinary} from '../../helm/types.ts';
import {capitalize, joinWithAnd} from '../../shared/format.ts';
import {formatDuration} from '../../shared/time.ts';
import {toolDisplayNames} from '../../triage/owners.ts';
import type {HelmContext} from './context.ts';
import type {Plan} from './types.ts';

/** Appends the source of the setting unless it is the built-in default. */
const appendSettingSource = (label: string, {source}: PolicySetting<unknown>): string =>
	source.kind === 'built-in' ? label : `${label} (${formatPolicySource(source)})`;

/** Returns null for a setting that is off by default and was not configured. */
const formatBooleanSetting = (setting: PolicySetting<boolean>, on: string, off: string): string | null =>
	setting.value || setting.source.kind !== 'built-in' ? appendSettingSource(setting.value ? on : off, setting) : null;

const waitLabels: Readonly<Record<Policy['wait']['value'], string>> = {
	watcher: 'waits until ready',
	legacy: 'polls until ready',
	hookOnly: 'waits only for hooks',
	ordered: 'waits for each batch',
};

const settingFormatters: {readonly [Name in PolicySettingName]: (setting: Policy[Name]) => string | null} = {
	// Helm honors fractional seconds, which a duration in whole seconds would hide.
	timeout: setting =>
		appendSettingSource(
			`timeout ${Number.isSafeInteger(setting.value) ? formatDuration(setting.value) : `${setting.value} s`}`,
			setting,
		),
	wait: setting => appendSettingSource(waitLabels[setting.value], setting),
	readinessTimeout: setting => appendSettingSource(`readiness timeout ${formatDuration(setting.value)}`, setting),
	historyMax: setting =>
		appendSettingSource(setting.value === 0 ? 'all revisions kept' : `${setting.value} revisions kept`, setting),
	waitForJobs: setting => formatBooleanSetting(setting, 'waits for Jobs', 'does not wait for Jobs'),
	noHooks: setting => formatBooleanSetting(setting, 'no hooks', 'hooks run'),
	// A rollback does not clean up after a wait timeout (verified on Helm 3.22.0 and 4.3.1).
	cleanupOnFail: setting =>
		formatBooleanSetting(
			setting,
			'new resources deleted if applying fails',
			'new resources kept if applying fails',
		),
	forceConflicts: setting => formatBooleanSetting(setting, 'field conflicts forced', 'field conflicts not forced'),
	onFailure: setting => appendSettingSource(`${setting.value} on failure`, setting),
	skipCrds: setting => formatBooleanSetting(setting, 'CRDs skipped', 'CRDs created'),
};

/** Settings that always apply come before optional flags. */
const settingDisplayOrder: readonly PolicySettingName[] = [
	'timeout',
	'wait',
	'readinessTimeout',
	'historyMax',
	'waitForJobs',
	'noHooks',
	'cleanupOnFail',
	'forceConflicts',
	'onFailure',
	'skipCrds',
];

export const getPolicyOperation = ({action}: Pick<Plan, 'action'>): PolicyOperation =>
	action === 'uninstall' || action === 'upgrade' || action === 'install' ? action : 'rollback';

/** Summarizes a plan's Helm settings on one line, with the source of each non-default value. */
export const formatPlanPolicy = (policy: Policy, {method, action}: Pick<Plan, 'method' | 'action'>): string =>
	[
		...settingDisplayOrder
			.filter(name => name !== 'readinessTimeout' || policy.wait.value === 'ordered')
			.filter(name =>
				(settingsByOperation[getPolicyOperation({action})] as readonly PolicySettingName[]).includes(name),
			)
			.map(name => (settingFormatters[name] as (setting: PolicySetting<unknown>) => string | null)(policy[name])),
		...(method === null ? [] : [method === 'ssa' ? 'server-side apply' : 'client-side apply']),
	]
		.filter(label => label !== null)
		.join(', ');

/** Policies do not apply to releases managed by a tool such as Flux, which has its own Helm settings. */
const describeSkippedPolicy = (
	operation: PolicyOperation,
	{release, cluster, owners, policies}: HelmContext,
): readonly string[] => {
	if (owners.length === 0 || !hasConfiguredSettings(operation, {...cluster, name: release.name}, policies)) {
		return [];
	}

	const names = [...new Set(owners.map(({tool}) => toolDisplayNames[tool]))];
	const ownershipEvidence = owners.map(({mark, where}) => `${mark} in ${where}`);
	return [
		`The policy in ${policies.file ?? 'the config file'} does not apply: ` +
			`${joinWithAnd(names)} manages this release (${joinWithAnd(ownershipEvidence)}) with its own Helm ` +
			'settings. Only built-in defaults and flags are used.',
	];
};

const isExplicitSetting = ({source}: PolicySetting<unknown>): boolean => source.kind !== 'built-in';

/** Wait strategies were added in Helm 4. Helm 3 always polls, like Helm 4's `legacy` strategy. */
const describeHelm3WaitFallback = ({wait}: Policy, helm: HelmBinary | null): readonly string[] =>
	helm?.major === 3 && isExplicitSetting(wait) && wait.value === 'watcher'
		? [
				`Helm 3 does not support the watcher wait strategy (${formatPolicySource(wait.source)}). ` +
					`Using --wait instead, which polls like Helm 4's legacy strategy.`,
			]
		: [];

const describeIgnoredWaitForJobs = ({wait, waitForJobs}: Policy): readonly string[] =>
	waitForJobs.value && waitForJobs.source.kind !== 'flag' && wait.value === 'hookOnly'
		? [
				`Helm will not wait for Jobs as requested by ${formatPolicySource(waitForJobs.source)}: ` +
					`${formatPolicySource(wait.source)} sets hookOnly, with which Helm silently ignores ` +
					'--wait-for-jobs.',
			]
		: [];

const toOptionalSentence = (clause: string | null): readonly string[] =>
	clause === null ? [] : [`${capitalize(clause)}.`];

/** Warns about settings that do not apply, that Helm silently ignores, or that behave unexpectedly. */
export const buildPolicyNotes = (operation: PolicyOperation, facts: HelmContext): readonly string[] => [
	...describeSkippedPolicy(operation, facts),
	...toOptionalSentence(describeZeroTimeout(facts.policy, facts.helm)),
	...describeHelm3WaitFallback(facts.policy, facts.helm),
	...describeIgnoredWaitForJobs(facts.policy),
];
