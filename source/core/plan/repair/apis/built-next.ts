import {deployedRevision, lastRevision} from '../../../ledger/believed.ts';
import type {History, Revision} from '../../../ledger/types.ts';
import {rollbackTarget} from '../../../runbook/rollback-target.ts';

/**
 * Returns the distinct revisions whose manifests Helm's next operation loads: the latest, the deployed one and the
 * target of a pending rollback.
 */
export const builtNext = (history: History): readonly Revision[] => {
	const last = lastRevision(history);
	const target = last?.status === 'pending-rollback' ? rollbackTarget(last) : null;
	const found = [last, deployedRevision(history), history.revisions.find(({revision}) => revision === target && target !== null) ?? null];
	return [...new Set(found.filter(revision => revision !== null))];
};
