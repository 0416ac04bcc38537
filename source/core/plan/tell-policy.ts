import {settingsByOperation, type Policy, type PolicySettingName, type PolicyOperation, type PolicySetting} from '../policy/policy.ts';
import {formatPolicySource} from '../policy/tell-source.ts';
import {formatDuration} from '../text/times.ts';
import type {Plan} from './types.ts';

/** Appends the source of the setting unless it is the built-in default. */
const appendSettingSource = (label: string, {source}: PolicySetting<unknown>): string => source.kind === 'built-in' ? label : `${label} (${formatPolicySource(source)})`;

/** Returns null for a setting that is off by default and was not configured. */
const formatBooleanSetting = (setting: PolicySetting<boolean>, on: string, off: string): string | null => setting.value || setting.source.kind !== 'built-in' ? appendSettingSource(setting.value ? on : off, setting) : null;

const settingFormatters: {readonly [Name in PolicySettingName]: (setting: Policy[Name]) => string | null} = {
	// Helm honors fractional seconds, which a duration in whole seconds would hide.
	timeout: setting => appendSettingSource(`timeout ${Number.isSafeInteger(setting.value) ? formatDuration(setting.value) : `${setting.value} s`}`, setting),
	wait: setting => appendSettingSource(`wait ${setting.value}`, setting),
	historyMax: setting => appendSettingSource(setting.value === 0 ? 'all revisions kept' : `${setting.value} revisions kept`, setting),
	waitForJobs: setting => formatBooleanSetting(setting, 'waits for Jobs', 'does not wait for Jobs'),
	noHooks: setting => formatBooleanSetting(setting, 'no hooks', 'hooks run'),
	// A rollback does not clean up after a wait timeout (verified on Helm 3.22.0 and 4.3.1).
	cleanupOnFail: setting => formatBooleanSetting(setting, 'new resources deleted if applying fails', 'new resources kept if applying fails'),
	forceConflicts: setting => formatBooleanSetting(setting, 'field conflicts forced', 'field conflicts not forced'),
	onFailure: setting => appendSettingSource(setting.value === 'rollback' ? 'rollback on failure' : 'no rollback on failure', setting),
};

/** Settings that always apply come before optional flags. */
const settingDisplayOrder: readonly PolicySettingName[] = ['timeout', 'wait', 'historyMax', 'waitForJobs', 'noHooks', 'cleanupOnFail', 'forceConflicts', 'onFailure'];

export const getPolicyOperation = ({action}: Pick<Plan, 'action'>): PolicyOperation => action === 'uninstall' ? 'uninstall' : 'rollback';

/** Summarizes a plan's Helm settings on one line, with the source of each non-default value. */
export const formatPlanPolicy = (policy: Policy, {method, action}: Pick<Plan, 'method' | 'action'>): string => [
	...settingDisplayOrder.filter(name => (settingsByOperation[getPolicyOperation({action})] as readonly PolicySettingName[]).includes(name)).map(name => (settingFormatters[name] as (setting: PolicySetting<unknown>) => string | null)(policy[name])),
	...method === null ? [] : [method === 'ssa' ? 'server-side apply' : 'client-side apply'],
].filter(label => label !== null).join(', ');
