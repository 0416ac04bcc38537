import {rollbackTarget} from '../../runbook/rollback-target.ts';
import {revisionOf} from '../facts.ts';
import {hookWords, rollbackHooks} from '../hooks.ts';
import type {FindStops} from './stop.ts';

/**
 * Reports a hook at which the previous rollback to this target got stuck. It is likely to fail again and lock the
 * release.
 * Helm stores a rollback hook as `Running` before creating it and writes nothing when it fails (verified on Helm 3.22.0
 * and 4.3.1), so only the latest record shows this.
 */
export const hookFailedBefore: FindStops = ({history, to, policy}) => {
	const last = revisionOf(history, history.believed.last);
	if (last?.status !== 'pending-rollback' || rollbackTarget(last) !== to || policy.noHooks.value) {
		return [];
	}

	return rollbackHooks(last.record.decoded?.release ?? null).filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed').map(({event, hook}) => ({
		code: 'hook-failed-before' as const,
		message: `The previous rollback to revision ${to} stopped at hook ${hookWords(event, hook)}, which will run again. If it fails, the release stays pending-rollback. Use --no-hooks to skip hooks.`,
		object: `${hook.kind}/${hook.name}`,
	}));
};
