/** Adjusts advice for hooks that an upgrade would not run. */
import type {Hook} from '../../helm/types.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {isUninstallStatus} from '../../release/history/status.ts';
import {formatResource} from '../causes/cause.ts';
import {createEvidence} from '../causes/evidence.ts';
import {formatHookNames} from '../facts/hook-runs.ts';
import type {Cause} from '../causes/types.ts';
import type {Advice, Facts, Option} from '../types.ts';
import {addWarning, buildUninstallOption} from '../options/options.ts';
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

/** Only a specific fix, such as creating a ServiceAccount, is recommended. */
const recommendFix = (options: readonly Option[], avoid: readonly string[]): Advice => ({
	options,
	recommended: options.some(({id}) => id === 'fix') ? 'fix' : null,
	avoid,
});

const isCauseIn = ({resource}: Cause, {kind, name}: Hook): boolean => resource.kind === kind && resource.name === name;

function adviseOnDeleteHook(hook: Hook, {options, avoid}: Advice): Advice {
	const warning = `First find out what ${formatResource(hook)} protects or cleans up: it may refuse on purpose.`;
	const skipsHooks = ({request}: Option): boolean => request?.action === 'uninstall' && request.noHooks === true;
	return recommendFix(
		options
			.filter(({id}) => id !== 'upgrade')
			.map(option => (skipsHooks(option) ? addWarning(option, warning) : option)),
		avoid,
	);
}

function adviseOnInstallHooks(facts: Facts, cause: Cause, skipped: readonly Hook[], advice: Advice): Advice {
	const warning = `An upgrade does not run install hook ${formatHookNames(skipped)}.`;
	const failed = skipped.find(
		hook => isCauseIn(cause, hook) || (cause.rule === 'hook-failed' && hook.lastRun.phase === 'Failed'),
	);
	if (failed === undefined) {
		return {
			...advice,
			options: advice.options.map(option => (option.id === 'upgrade' ? addWarning(option, warning) : option)),
		};
	}

	const reinstall = buildUninstallOption(facts, {
		title: 'Uninstall, then install again',
		noHooks: false,
		effect: `Deletes the resources of the release, so that the next install runs the hook again. ${warning}`,
	});
	return recommendFix(
		[...advice.options.filter(({id}) => id !== 'upgrade' && id !== 'uninstall'), reinstall],
		[`Do not just upgrade: the release would be deployed without the hook's work. ${warning}`],
	);
}

export const adviseOnHooks = (facts: Facts, cause: Cause, advice: Advice): Advice => {
	const isUninstall = isUninstallStatus(getLastRevision(facts.history)?.status);
	const deleteHook = isUninstall ? listHooks(facts, /-delete$/u).find(hook => isCauseIn(cause, hook)) : undefined;
	if (deleteHook !== undefined) {
		return adviseOnDeleteHook(deleteHook, advice);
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
