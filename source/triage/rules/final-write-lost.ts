import {
	findRevisionSupersededByPending,
	getDeployedRevision,
	getLastRevision,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {buildLockEvidence, getLockConfidence} from '../detect/locks/evidence.ts';
import {buildMarkDeployedOption, buildMarkFailedOption, buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateFinalWriteLost = (facts: Facts): Finding | null => {
	const {lock, history} = facts;
	const pending = getLastRevision(history);
	if (lock?.verdict !== 'final-write-lost' || pending?.status !== 'pending-upgrade') {
		return null;
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const deployed = getDeployedRevision(history)?.revision ?? null;
	return {
		row: 'final-write-lost',
		severity: 'critical',
		confidence: getLockConfidence(lock, facts),
		title: `Upgrade to revision ${pending.revision} finished, but its status is still pending.`,
		meaning: `Revision ${pending.revision} is running. Helm rejects every upgrade of ${history.release.name} until the status is updated.`,
		evidence: buildLockEvidence(facts, lock, pending),
		options: [
			buildMarkDeployedOption(facts, {
				revision: pending.revision,
				previous: findRevisionSupersededByPending(history, pending) === null ? deployed : null,
				needs: null,
			}),
			buildMarkFailedOption(facts, pending.revision, deployed),
			...(to === null
				? []
				: [
						buildRollbackOption(facts, {
							to,
							risk: 'high',
							warning: 'This reverts an upgrade that was fully applied.',
						}),
					]),
		],
		recommended: 'complete',
		avoid: [
			`Do not roll back to clear the lock: it reverts revision ${pending.revision}, which is working.`,
			'Do not delete the latest release record: Helm would lose track of what was applied.',
			'Do not change only the status label: Helm reads the lock from the record body.',
		],
	};
};

export const finalWriteLostRule: Rule = {
	id: 'final-write-lost',
	title: 'Finished, but still pending',
	severity: 'critical',
	page: {
		meaning:
			'The upgrade applied everything, its resources are ready and its hooks finished, but Helm could ' +
			'not mark the revision deployed. A token expired, the API server was unreachable, or the client ' +
			'can create release records but not update them.',
		impact: 'Helm rejects every further upgrade, although the new revision is running correctly.',
		evidence:
			'Check that every resource matches the pending manifest and is ready. ' +
			'Check the post-upgrade hook Jobs in the cluster, because Helm records their completion only with ' +
			'its next write. Compare with the previous revision, and see whether it was superseded after the ' +
			'upgrade began.',
		safe:
			'Back up the records, mark the pending revision deployed, then mark the previous one superseded, in ' +
			'both body and label. Alternatively, mark it failed and upgrade. ' +
			'Neither status change affects live resources.',
		dangerous:
			'Rolling back, which reverts a working release. Marking the revision deployed if a post-upgrade hook never ran.',
		sources: [
			'rancher/rancher issue 53134',
			'helm/helm issues 4558 and 9843',
			'reproduced on Helm 3.22.0 and 4.3.1 with a client that cannot update Secrets',
		],
	},
	evaluate: evaluateFinalWriteLost,
};
