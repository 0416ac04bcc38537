import {getDeployedRevision, getLastRevision, getRollbackTarget} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {Revision} from '../../release/history/types.ts';
import {filterUnfinishedHooks, findStartedHooks, formatHookNames} from '../detect/hooks/hook-runs.ts';
import {buildLockEvidence, getLockConfidence} from '../detect/locks/evidence.ts';
import {assessRollbackRisk, offerMarkDeployed} from '../detect/locks/pending-revision.ts';
import {createRecordEvidence, formatRevisionAge} from '../detect/evidence.ts';
import {buildMarkFailedOption, buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, OptionId, Rule} from '../types.ts';

type RollbackRetry = {
	/** The target revision, or null if there is no usable one. */
	readonly to: number | null;
	/** Why a retry is likely to fail, or null if no reason was found. */
	readonly against: string | null;
};

/** Counts the pending rollbacks that no later revision has resolved. */
const countPendingRollbacks = ({history}: Facts): number =>
	history.revisions.filter(({status, scar}) => status === 'pending-rollback' && scar === null).length;

/** A retry is risky if a rollback hook started, an API was removed, or the rollback has already stalled twice. */
const assessRollbackRetry = (facts: Facts, pending: Revision): RollbackRetry => {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	if (to === null) {
		return {to, against: null};
	}

	const hooks = findStartedHooks(facts.history, pending, ['pre-rollback', 'post-rollback']);
	if (hooks.length > 0) {
		return {
			to,
			against:
				`${formatHookNames(hooks)} may have ` +
				`run${filterUnfinishedHooks(hooks).length === 0 ? '' : ', with no recorded completion'}: ` +
				'check the logs and fix the hook first, or the rollback will fail again.',
		};
	}

	const {risk, warning} = assessRollbackRisk(facts, pending, to);
	const attempts = countPendingRollbacks(facts);
	return risk === 'high'
		? {to, against: warning}
		: {to, against: attempts > 1 ? `${attempts} rollbacks are pending: the cause has not been fixed.` : null};
};

const buildPendingRollbackOptions = (
	facts: Facts,
	pending: Revision,
): {readonly options: readonly Option[]; readonly best: OptionId} => {
	const {to, against: retryWarning} = assessRollbackRetry(facts, pending);
	const deployed = getDeployedRevision(facts.history)?.revision ?? null;
	const best =
		facts.lock?.verdict === 'final-write-lost'
			? 'complete'
			: to === null || retryWarning !== null
				? 'mark-failed'
				: 'rollback';
	const all = [
		...(to === null
			? []
			: [
					buildRollbackOption(facts, {
						to,
						risk: retryWarning === null ? 'medium' : 'high',
						warning:
							retryWarning ??
							'If either manifest uses a removed API, the rollback stays pending again. Preflight checks for that.',
					}),
				]),
		buildMarkFailedOption(facts, pending.revision, deployed),
		...offerMarkDeployed(facts, pending, deployed),
	];
	return {options: [...all.filter(({id}) => id === best), ...all.filter(({id}) => id !== best)], best};
};

const formatPendingRollbackTitle = (facts: Facts, pending: Revision): string => {
	const target = getRollbackTarget(pending);
	const operation = `Rollback${target === null ? '' : ` to revision ${target}`}`;
	const age = facts.clientDead === null ? formatRevisionAge(pending, facts) : null;
	switch (facts.lock?.verdict) {
		case 'cannot-tell': {
			return `${operation} is pending: it was interrupted or is still running.`;
		}

		case 'final-write-lost': {
			return `${operation} finished, but its status is still pending.`;
		}

		default: {
			return `${operation} did not finish${age === null ? '' : `: pending for ${age}`}.`;
		}
	}
};

const evaluatePendingRollback = (facts: Facts): Finding | null => {
	const {lock, history} = facts;
	const pending = getLastRevision(history);
	if (lock === null || pending?.status !== 'pending-rollback' || lock.verdict === 'held' || lock.verdict === 'none') {
		return null;
	}

	const {options, best} = buildPendingRollbackOptions(facts, pending);
	const attempts = countPendingRollbacks(facts);
	return {
		row: 'pending-rollback',
		severity: 'critical',
		confidence: getLockConfidence(lock, facts),
		title: formatPendingRollbackTitle(facts, pending),
		meaning: `Helm rejects every upgrade of ${history.release.name}. Another rollback will also stay pending until the cause is fixed.`,
		evidence: [
			...buildLockEvidence(facts, lock, pending),
			...(attempts > 1
				? [createRecordEvidence(null, `${attempts} rollbacks are pending: the cause has not been fixed`)]
				: []),
		],
		options,
		recommended: lock.verdict === 'cannot-tell' ? null : best,
		avoid: [
			'Do not retry the rollback before fixing the cause: each attempt adds another pending revision.',
			'Do not run helm rollback without a revision: it picks the previous one, which you were rolling back from.',
			'Do not delete the pending records: Helm would lose track of what was applied.',
		],
	};
};

export const pendingRollbackRule: Rule = {
	id: 'pending-rollback',
	title: 'Rollback stuck pending',
	severity: 'critical',
	page: {
		meaning:
			'Helm creates the rollback revision before it builds any manifest, and does not clean it up. ' +
			'It stays pending-rollback if a manifest uses a removed API, a rollback hook fails, or the client ' +
			'is stopped (helm rollback does not handle signals).',
		impact: 'Upgrades are rejected. The cluster runs the previous state or a partly applied target.',
		evidence:
			'Check whether every API in the latest and target manifests is still served, whether a rollback ' +
			'hook failed, how much of the target is applied, and which images are in use.',
		safe:
			'Fix the cause, then roll back to the same revision again. ' +
			'If a hook started or an API was removed, mark the revision failed and upgrade. ' +
			'If the live resources match the target, mark the revision deployed.',
		dangerous:
			'Retrying without fixing the cause. Running helm rollback without a revision, which picks the ' +
			'previous one. Deleting several release Secrets.',
		sources: [
			'helm/helm issue 12516',
			'kubermatic/kubermatic issue 13301',
			'pkg/action/rollback.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluatePendingRollback,
};
