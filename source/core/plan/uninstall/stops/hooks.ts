import {hookWords} from '../../hooks.ts';
import {inTheWay, type HookRun} from '../../stops/hook-objects.ts';
import type {Stop} from '../../stops/stop.ts';
import {takenLast, type UninstallFacts} from '../facts.ts';
import {hookMethod, keptHooks, runningHooks} from '../hooks.ts';

/**
 * Reports a hook at which the previous uninstall got stuck and which is likely to fail again.
 * Helm stores a hook as `Running` before creating it and writes nothing when it fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const hookFailedBefore = (facts: UninstallFacts): readonly Stop[] => takenLast(facts)?.status === 'uninstalling'
	? runningHooks(facts).filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed').map(({event, hook}) => ({
		code: 'hook-failed-before',
		message: `The previous uninstall stopped at hook ${hookWords(event, hook)}, which will run again. If it fails, nothing is deleted and the release stays uninstalling. --no-hooks skips hooks, including any backup or cleanup they perform.`,
		object: `${hook.kind}/${hook.name}`,
	}))
	: [];

/** Reports leftover hook resources that no delete policy removes before the hook runs. */
export const hookObjects = (facts: UninstallFacts): readonly Stop[] => {
	const run: HookRun = {
		method: hookMethod(facts),
		leaves: event => event === 'pre-delete' ? 'nothing is deleted, and the release stays uninstalling' : 'all resources are already deleted, and Helm exits with an error',
	};
	return keptHooks(facts).flatMap(kept => {
		const live = facts.live.get(kept.object.address);
		return live?.known === true ? inTheWay(kept, run, {live, tried: facts.triedHooks.get(kept.object.address) ?? null}) : [];
	});
};
