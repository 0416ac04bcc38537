/** Adjusts advice for hooks that an upgrade would not run. */
import type {Hook} from '../../helm/types.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {isUninstallStatus} from '../../release/history/status.ts';
import {buildInspection, formatResource} from '../causes/cause.ts';
import {createEvidence} from '../causes/evidence.ts';
import {formatHookNames} from '../facts/hook-runs.ts';
import {getWorkloads} from '../facts/workloads.ts';
import type {Cause} from '../causes/types.ts';
import type {Advice, Facts, Option} from '../types.ts';
import {buildKubectlCommand, buildUninstallOption} from '../options/options.ts';
import {offerUpgradeWithoutWait, listHooks, getPostEvent, listBlockedHooks} from '../detect/hooks/blocked-hooks.ts';

/** After a failed install, an upgrade succeeds without the install hooks that failed or never ran. */
function listSkippedHooks(facts: Facts): readonly Hook[] {
	const isFailedInstall = getRevisionsVisibleToHelm(facts.history).every(
		({revision, status}) => revision === 1 && status === 'failed',
	);
	return (isFailedInstall ? listHooks(facts, /-install$/u) : []).filter(
		({events, lastRun}) => lastRun.phase !== 'Succeeded' && !events.some(event => event.endsWith('-upgrade')),
	);
}

function offerHookLog(facts: Facts, hook: Hook, effect: string): Option | null {
	const workload = getWorkloads(facts).find(({kind, name}) => kind === hook.kind && name === hook.name);
	if (workload === undefined) {
		return null;
	}

	const target = `${hook.kind.toLowerCase()}/${hook.name}`;
	const hasLog = workload.health.pods.some(({started}) => started);
	return buildInspection(
		`Read the ${hasLog ? 'log' : 'events'} of ${formatResource(hook)}`,
		buildKubectlCommand(
			facts,
			hasLog ? ['logs', target, '--all-containers'] : ['describe', target],
			workload.namespace,
		),
		effect,
	);
}

/** A specific fix, such as creating a ServiceAccount, says more than the log. */
function recommendFix(log: Option | null, {options, avoid}: Advice): Advice {
	const fix = options.find(({id}) => id === 'fix') ?? log;
	return {options: [...new Set([...(fix === null ? [] : [fix]), ...options])], recommended: fix?.id ?? null, avoid};
}

const isCauseIn = ({resource}: Cause, {kind, name}: Hook): boolean => resource.kind === kind && resource.name === name;

function adviseOnDeleteHook(facts: Facts, hook: Hook, {options, avoid}: Advice): Advice {
	const log = offerHookLog(
		facts,
		hook,
		getLastRevision(facts.history)?.status === 'uninstalled'
			? 'The release is uninstalled, so Helm will not run the hook again. Finish its cleanup by hand.'
			: 'A delete hook may refuse on purpose. Resolve what it reports, then uninstall again.',
	);
	return recommendFix(log, {
		options: options.filter(({id}) => id !== 'upgrade'),
		recommended: null,
		avoid: ['Do not use --no-hooks before you know what the hook protects or cleans up.', ...avoid],
	});
}

function adviseOnInstallHooks(facts: Facts, cause: Cause, skipped: readonly Hook[], advice: Advice): Advice {
	const warning = `An upgrade does not run install hook ${formatHookNames(skipped)}.`;
	const failed = skipped.find(
		hook => isCauseIn(cause, hook) || (cause.rule === 'hook-failed' && hook.lastRun.phase === 'Failed'),
	);
	if (failed === undefined) {
		return {
			...advice,
			options: advice.options.map(option =>
				option.id === 'upgrade' ? {...option, effect: `${option.effect} ${warning}`} : option,
			),
		};
	}

	const reinstall = buildUninstallOption(facts, {
		title: 'Uninstall, then install again',
		noHooks: false,
		effect: 'Deletes the resources of the release. The next install runs the hook again.',
	});
	const log = offerHookLog(
		facts,
		failed,
		'Fix the cause. Then install again, or add the upgrade event to the hook and upgrade.',
	);
	return recommendFix(log, {
		options: [...advice.options.filter(({id}) => id !== 'upgrade' && id !== 'uninstall'), reinstall],
		recommended: null,
		avoid: [`Do not just upgrade: the release would be deployed without the hook's work. ${warning}`],
	});
}

export const adviseOnHooks = (facts: Facts, cause: Cause, advice: Advice): Advice => {
	const isUninstall = isUninstallStatus(getLastRevision(facts.history)?.status);
	const deleteHook = isUninstall ? listHooks(facts, /-delete$/u).find(hook => isCauseIn(cause, hook)) : undefined;
	if (deleteHook !== undefined) {
		return adviseOnDeleteHook(facts, deleteHook, advice);
	}

	const skipped = listSkippedHooks(facts);
	const adjusted = skipped.length === 0 ? advice : adviseOnInstallHooks(facts, cause, skipped, advice);
	const blocked = cause.error?.isApplication && cause.changes?.length === 0 ? listBlockedHooks(facts) : [];
	if (blocked.length === 0) {
		return adjusted;
	}

	const names = formatHookNames(blocked);
	const withoutWait = {
		...offerUpgradeWithoutWait(facts, 'Helps only if the pods need the work of the hook.'),
		title: `Upgrade without waiting, because ${getPostEvent(facts)} hook ${names} has not run`,
	};
	return {
		...adjusted,
		options: [
			...adjusted.options,
			...(blocked.some(({events}) => events.includes('post-upgrade')) ? [withoutWait] : []),
		],
		evidence: [
			createEvidence(
				`${getPostEvent(facts)} hook ${names} has not run: --wait runs it only after the pods are ready`,
			),
		],
	};
};
