import {getRollbackTarget} from '../../runbook/rollback-target.ts';
import {findStoredRevision} from '../facts.ts';
import {formatHookLabel, listRollbackHooks} from '../hooks.ts';
import type {RollbackCheck} from './stop.ts';

/**
 * Reports a hook at which the previous rollback to this target got stuck. It is likely to fail again and lock the
 * release.
 * Helm stores a rollback hook as `Running` before creating it and writes nothing when it fails (verified on Helm 3.22.0
 * and 4.3.1), so only the latest record shows this.
 */
export const checkFailedRollbackHooks: RollbackCheck = ({history, to, policy}) => {
	const last = findStoredRevision(history, history.believed.last);
	if (last?.status !== 'pending-rollback' || getRollbackTarget(last) !== to || policy.noHooks.value) {
		return [];
	}

	return listRollbackHooks(last.record.decoded?.release ?? null).filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed').map(({event, hook}) => ({
		code: 'hook-failed-before' as const,
		message: `The previous rollback to revision ${to} stopped at hook ${formatHookLabel(event, hook)}, which will run again. If it fails, the release stays pending-rollback. Use --no-hooks to skip hooks.`,
		object: `${hook.kind}/${hook.name}`,
	}));
};
