import {getDeployedRevision, getLastRevision} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {Revision} from '../../release/history/types.ts';
import {buildLockEvidence, getLockConfidence, isLiveStateInconclusive} from '../detect/locks/evidence.ts';
import {assessRollbackRisk, offerMarkDeployed} from '../detect/locks/pending-revision.ts';
import {formatRevisionAge} from '../detect/evidence.ts';
import {buildMarkFailedOption, buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, OptionId, Rule} from '../types.ts';

const buildStaleLockOptions = (
	facts: Facts,
	pending: Revision,
): {readonly options: readonly Option[]; readonly best: OptionId} => {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const deployed = getDeployedRevision(facts.history)?.revision ?? null;
	const assessment = to === null ? null : assessRollbackRisk(facts, pending, to);
	const best = assessment === null || assessment.risk === 'high' ? 'mark-failed' : 'rollback';
	const all = [
		...(to === null || assessment === null ? [] : [buildRollbackOption(facts, {to, ...assessment})]),
		buildMarkFailedOption(facts, pending.revision, deployed),
		...offerMarkDeployed(facts, pending, deployed),
	];
	return {options: [...all.filter(({id}) => id === best), ...all.filter(({id}) => id !== best)], best};
};

const formatStaleLockTitle = (facts: Facts, pending: Revision): string => {
	if (facts.lock?.verdict === 'cannot-tell') {
		return isLiveStateInconclusive(facts.lock)
			? `Upgrade to revision ${pending.revision} is pending: cannot determine whether it finished.`
			: `Upgrade to revision ${pending.revision} is pending: it was interrupted or is still running.`;
	}

	const age = facts.clientDead === null ? formatRevisionAge(pending, facts) : null;
	return `Upgrade to revision ${pending.revision} was interrupted${age === null ? '' : `: pending for ${age}`}.`;
};

const evaluateStaleUpgradeLock = (facts: Facts): Finding | null => {
	const {lock, history} = facts;
	const pending = getLastRevision(history);
	if (
		lock === null ||
		pending?.status !== 'pending-upgrade' ||
		(lock.verdict !== 'stale' && lock.verdict !== 'cannot-tell')
	) {
		return null;
	}

	const {options, best} = buildStaleLockOptions(facts, pending);
	return {
		row: 'stale-upgrade-lock',
		severity: 'critical',
		confidence: getLockConfidence(lock, facts),
		title: formatStaleLockTitle(facts, pending),
		meaning: `Helm rejects every upgrade of ${history.release.name} until this lock is cleared.`,
		evidence: buildLockEvidence(facts, lock, pending),
		options,
		recommended: lock.verdict === 'cannot-tell' ? null : best,
		avoid: [
			'Do not delete the latest release record: Helm would lose track of what was applied.',
			'Do not change only the status label: Helm reads the lock from the record body.',
			'Do not run helm rollback without a revision: it picks the previous one, even if that failed.',
			'Do not roll back if the Helm client may still be running: both operations succeed and leave two deployed revisions.',
		],
	};
};

export const staleUpgradeLockRule: Rule = {
	id: 'stale-upgrade-lock',
	title: 'Upgrade interrupted',
	severity: 'critical',
	page: {
		meaning:
			'Helm marks a revision pending-upgrade before it applies anything and updates the status at the ' +
			'end. The revision stays pending if the client is killed, loses its connection or its token ' +
			'expires.',
		impact:
			'Every further upgrade fails with "another operation (install/upgrade/rollback) is in progress". ' +
			'Helm checks only the latest revision, regardless of its age. ' +
			'The cluster may run the old revision, the new one or a mix.',
		evidence:
			"Check the record's age in server time and Helm's last write to the record, hooks and resources. " +
			'Look for CI runner or controller pods from that time, and watch for activity with --watch-for ' +
			'20s. Check the hook Jobs, how much of the manifest is applied, and which images are in use. ' +
			'A waiting client writes nothing, so only a terminated pod or your own confirmation proves that it ' +
			'has stopped.',
		safe:
			'Once the client has stopped, roll back to the last successful revision by number, with ' +
			'--history-max=0. A rollback ignores the lock. ' +
			'If a hook ran, a PVC would be deleted or an API was removed, mark the revision failed instead, which ' +
			'leaves live resources unchanged. If the new revision is fully applied and ready, mark it deployed.',
		dangerous:
			'Rolling back while the client is running, which leaves two deployed revisions. ' +
			'Deleting the latest release Secret, which makes Helm lose track of what was applied. ' +
			'Changing only the status label, which has no effect.',
		sources: [
			'helm/helm issues 7476, 8987, 4558 and 11863',
			'helm/helm pull request 7322, which introduced the lock',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateStaleUpgradeLock,
};
