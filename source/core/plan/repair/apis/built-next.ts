import {getDeployedRevision, getLastRevision} from '../../../ledger/believed.ts';
import type {History, Revision} from '../../../ledger/types.ts';
import {getRollbackTarget} from '../../../runbook/rollback-target.ts';

/**
 * Returns the distinct revisions whose manifests Helm's next operation loads: the latest, the deployed one and the
 * target of a pending rollback.
 */
export const listRevisionsHelmLoads = (history: History): readonly Revision[] => {
	const last = getLastRevision(history);
	const target = last?.status === 'pending-rollback' ? getRollbackTarget(last) : null;
	const found = [last, getDeployedRevision(history), history.revisions.find(({revision}) => revision === target && target !== null) ?? null];
	return [...new Set(found.filter(revision => revision !== null))];
};
