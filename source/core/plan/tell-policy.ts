import {settingsOf, type Policy, type PolicyName, type PolicyOperation, type Setting} from '../policy/policy.ts';
import {tellSource} from '../policy/tell-source.ts';
import {duration} from '../text/times.ts';
import type {Plan} from './types.ts';

/** Appends the source of the setting unless it is the built-in default. */
const said = (words: string, {source}: Setting<unknown>): string => source.kind === 'built-in' ? words : `${words} (${tellSource(source)})`;

/** Returns null for a setting that is off by default and was not configured. */
const told = (setting: Setting<boolean>, on: string, off: string): string | null => setting.value || setting.source.kind !== 'built-in' ? said(setting.value ? on : off, setting) : null;

const wordsOf: {readonly [Name in PolicyName]: (setting: Policy[Name]) => string | null} = {
	// Helm honors fractional seconds, which a duration in whole seconds would hide.
	timeout: setting => said(`timeout ${Number.isSafeInteger(setting.value) ? duration(setting.value) : `${setting.value} s`}`, setting),
	wait: setting => said(`wait ${setting.value}`, setting),
	historyMax: setting => said(setting.value === 0 ? 'all revisions kept' : `${setting.value} revisions kept`, setting),
	waitForJobs: setting => told(setting, 'waits for Jobs', 'does not wait for Jobs'),
	noHooks: setting => told(setting, 'no hooks', 'hooks run'),
	// A rollback does not clean up after a wait timeout (verified on Helm 3.22.0 and 4.3.1).
	cleanupOnFail: setting => told(setting, 'new resources deleted if applying fails', 'new resources kept if applying fails'),
	forceConflicts: setting => told(setting, 'field conflicts forced', 'field conflicts not forced'),
	onFailure: setting => said(setting.value === 'rollback' ? 'rollback on failure' : 'no rollback on failure', setting),
};

/** Settings that always apply come before optional flags. */
const order: readonly PolicyName[] = ['timeout', 'wait', 'historyMax', 'waitForJobs', 'noHooks', 'cleanupOnFail', 'forceConflicts', 'onFailure'];

export const operationOf = ({action}: Pick<Plan, 'action'>): PolicyOperation => action === 'uninstall' ? 'uninstall' : 'rollback';

/** Summarizes a plan's Helm settings on one line, with the source of each non-default value. */
export const tellPolicy = (policy: Policy, {method, action}: Pick<Plan, 'method' | 'action'>): string => [
	...order.filter(name => (settingsOf[operationOf({action})] as readonly PolicyName[]).includes(name)).map(name => (wordsOf[name] as (setting: Setting<unknown>) => string | null)(policy[name])),
	...method === null ? [] : [method === 'ssa' ? 'server-side apply' : 'client-side apply'],
].filter(words => words !== null).join(', ');
