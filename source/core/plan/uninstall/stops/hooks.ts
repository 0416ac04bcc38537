import {formatHookLabel} from '../../hooks.ts';
import {checkExistingHookResource, type HookExecution} from '../../stops/hook-objects.ts';
import type {Blocker} from '../../stops/stop.ts';
import {getRevisionToUninstall, type UninstallFacts} from '../facts.ts';
import {getUninstallHookMethod, listRetainedUninstallHooks, listUninstallHooks} from '../hooks.ts';

/**
 * Reports a hook at which the previous uninstall got stuck and which is likely to fail again.
 * Helm stores a hook as `Running` before creating it and writes nothing when it fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const checkFailedUninstallHooks = (facts: UninstallFacts): readonly Blocker[] => getRevisionToUninstall(facts)?.status === 'uninstalling'
	? listUninstallHooks(facts).filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed').map(({event, hook}) => ({
		code: 'hook-failed-before',
		message: `The previous uninstall stopped at hook ${formatHookLabel(event, hook)}, which will run again. If it fails, nothing is deleted and the release stays uninstalling. --no-hooks skips hooks, including any backup or cleanup they perform.`,
		object: `${hook.kind}/${hook.name}`,
	}))
	: [];

/** Reports leftover hook resources that no delete policy removes before the hook runs. */
export const checkLeftoverUninstallHooks = (facts: UninstallFacts): readonly Blocker[] => {
	const execution: HookExecution = {
		method: getUninstallHookMethod(facts),
		leaves: event => event === 'pre-delete' ? 'nothing is deleted, and the release stays uninstalling' : 'all resources are already deleted, and Helm exits with an error',
	};
	return listRetainedUninstallHooks(facts).flatMap(retained => {
		const live = facts.live.get(retained.object.address);
		return live?.known === true ? checkExistingHookResource(retained, execution, {live, dryRunResult: facts.hookDryRuns.get(retained.object.address) ?? null}) : [];
	});
};
