import {describeZeroTimeout, formatPolicySource} from '../../config/describe-policy.ts';
import {
	settingsByOperation,
	type Policy,
	type PolicyOperation,
	type PolicySetting,
	type PolicySettingName,
} from '../../config/policy.ts';
import {hasConfiguredSettings} from '../../config/resolve-policy.ts';
import {compact} from '../../shared/compact.ts';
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

/** In display order: settings that always apply come before optional flags. */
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

export const getPolicyOperation = ({action}: Pick<Plan, 'action'>): PolicyOperation =>
	action === 'uninstall' || action === 'upgrade' || action === 'install' ? action : 'rollback';

/** Summarizes a plan's Helm settings on one line, with the source of each non-default value. */
export const formatPlanPolicy = (policy: Policy, {method, action}: Pick<Plan, 'method' | 'action'>): string =>
	[
		...(Object.keys(settingFormatters) as PolicySettingName[])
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

/** Warns about settings that do not apply, that Helm silently ignores, or that behave unexpectedly. */
export function buildPolicyNotes(operation: PolicyOperation, facts: HelmContext): readonly string[] {
	const {wait, waitForJobs} = facts.policy;
	const zeroTimeout = describeZeroTimeout(facts.policy, facts.helm);
	const lacksWatcher = facts.helm?.major === 3 && wait.source.kind !== 'built-in' && wait.value === 'watcher';
	const ignoresJobs = waitForJobs.value && waitForJobs.source.kind !== 'flag' && wait.value === 'hookOnly';
	return compact([
		...describeSkippedPolicy(operation, facts),
		zeroTimeout !== null && `${capitalize(zeroTimeout)}.`,
		lacksWatcher &&
			`Helm 3 does not support the watcher wait strategy (${formatPolicySource(wait.source)}). ` +
				`Using --wait instead, which polls like Helm 4's legacy strategy.`,
		ignoresJobs &&
			`Helm will not wait for Jobs as requested by ${formatPolicySource(waitForJobs.source)}: ` +
				`${formatPolicySource(wait.source)} sets hookOnly, with which Helm silently ignores --wait-for-jobs.`,
	]);
}
