import type {EvaluatedLock} from '../../../release/history/lock.ts';
import {
	findRevisionSupersededByPending,
	getDeployedRevision,
	getLastRevision,
} from '../../../release/history/revisions.ts';
import {recommendRevision} from '../../../release/history/rollback-target.ts';
import type {Revision} from '../../../release/history/types.ts';
import {predictDamage} from '../../options/consequences.ts';
import {
	buildMarkDeployedOption,
	buildMarkFailedOption,
	buildRollbackOption,
	buildUninstallOption,
	implicitTargetWarning,
	offerLastGoodRevision,
} from '../../options/options.ts';
import {formatOperation, toDecodedRevision} from '../../revisions.ts';
import type {Evidence, Facts, Option, OptionId} from '../../types.ts';
import {formatNames, formatResource, reportState, type ReleaseCauseInput} from '../../causes/cause.ts';
import {createEvidence, createRecordEvidence, formatRevisionAge} from '../../causes/evidence.ts';
import {filterUnfinishedHooks, findStartedHooks, formatHookNames, getPendingOperation} from '../../facts/hook-runs.ts';
import {listLiveResources} from '../../facts/workloads.ts';
import type {Detector} from '../../causes/types.ts';
import {buildLockEvidence, getLockConfidence} from './evidence.ts';
import {assessRollbackRisk, offerMarkDeployed} from './pending-revision.ts';

/** What differs between an abandoned install, upgrade and rollback. */
type LockAdvice = Pick<ReleaseCauseInput, 'rule' | 'meaning'> & {
	readonly evidence?: readonly Evidence[];
	readonly fixes: ReadonlyArray<Option | null>;
	readonly best: OptionId;
	readonly avoid: ReadonlyArray<string | null>;
};

const recordEditWarnings = [
	'Do not delete the latest release record: Helm would lose track of what was applied.',
	'Do not change only the status label: Helm reads the lock from the record body.',
];

function offerStatusChanges(facts: Facts, pending: Revision): readonly Option[] {
	const deployed = getDeployedRevision(facts.history)?.revision ?? null;
	return [buildMarkFailedOption(facts, pending.revision, deployed), ...offerMarkDeployed(facts, pending, deployed)];
}

function adviseOnUpgrade(facts: Facts, pending: Revision): LockAdvice {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const rollback = to === null ? null : buildRollbackOption(facts, {to, ...assessRollbackRisk(facts, pending, to)});
	return {
		rule: 'stale-upgrade-lock',
		meaning: `Helm rejects every upgrade of ${facts.release.name} until this lock is cleared.`,
		fixes: [rollback, ...offerStatusChanges(facts, pending)],
		best: rollback?.risk === 'low' ? 'rollback' : 'mark-failed',
		avoid: [
			...recordEditWarnings,
			implicitTargetWarning,
			'Do not roll back if the Helm client may still be running: both operations succeed and leave two deployed revisions.',
		],
	};
}

function adviseOnFinishedUpgrade(facts: Facts, pending: Revision): LockAdvice {
	const {revision} = pending;
	const deployed = getDeployedRevision(facts.history)?.revision ?? null;
	const previous = findRevisionSupersededByPending(facts.history, pending) === null ? deployed : null;
	return {
		rule: 'final-write-lost',
		meaning: `Revision ${revision} is running. Helm rejects every upgrade of ${facts.release.name} until the status is updated.`,
		fixes: [
			buildMarkDeployedOption(facts, {revision, previous, needs: null}),
			buildMarkFailedOption(facts, revision, deployed),
			offerLastGoodRevision(facts, 'This reverts an upgrade that was fully applied.', 'high'),
		],
		best: 'complete',
		avoid: [
			`Do not roll back to clear the lock: it reverts revision ${revision}, which is working.`,
			...recordEditWarnings,
		],
	};
}

function adviseOnInstall(facts: Facts, pending: Revision): LockAdvice {
	const uninstall = buildUninstallOption(facts, {
		title: 'Uninstall, then install',
		noHooks: false,
		effect: "Deletes the release's resources and record. The next install starts from scratch.",
	});
	const losses = predictDamage(facts, uninstall).filter(({impact}) => impact === 'data-loss');
	const atRisk = losses.map(({resource}) => formatResource(resource));
	return {
		rule: 'first-install-stuck',
		meaning: `Helm cannot install or upgrade ${facts.release.name} until this lock is cleared.`,
		evidence: listLiveResources(facts)
			.filter(resource => resource.state !== 'unknown' && atRisk.includes(formatResource(resource)))
			.map(resource =>
				createEvidence(`${formatResource(resource)} exists: an uninstall would delete it and its contents`),
			),
		fixes: [
			...offerStatusChanges(facts, pending),
			buildRollbackOption(facts, {
				to: pending.revision!,
				warning:
					'This reapplies the same manifest, including resources that the install did not reach. Install hooks do not run.',
			}),
			toDecodedRevision(pending) !== null && atRisk.length === 0 ? uninstall : null,
		],
		best: 'mark-failed',
		avoid: [
			atRisk.length === 0
				? null
				: `Do not uninstall: it would delete ${formatNames(atRisk)}, including all contents.`,
			'Do not run helm install again: the name stays in use. Once the lock is cleared, use helm upgrade --install.',
			'Do not delete the namespace: that also deletes other releases and PVCs in it.',
			'Do not delete only the release record: the resources already created would be orphaned.',
		],
	};
}

function warnAboutRetry(facts: Facts, pending: Revision, to: number): string | null {
	const hooks = findStartedHooks(facts.history, pending, ['pre-rollback', 'post-rollback']);
	const completion = filterUnfinishedHooks(hooks).length === 0 ? '' : ', with no recorded completion';
	return hooks.length === 0
		? assessRollbackRisk(facts, pending, to).warning
		: `${formatHookNames(hooks)} may have run${completion}: ` +
				'check the logs and fix the hook first, or the rollback will fail again.';
}

function adviseOnRollback(facts: Facts, pending: Revision): LockAdvice {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const attempts = facts.history.revisions.filter(
		({status, abandoned}) => status === 'pending-rollback' && abandoned === null,
	);
	const repeated = attempts.length > 1 ? `${attempts.length} rollbacks are pending` : null;
	const warning = to === null ? null : (warnAboutRetry(facts, pending, to) ?? (repeated && `${repeated}.`));
	const retry = offerLastGoodRevision(facts, warning, warning === null ? 'medium' : 'high');
	const best = retry === null || warning !== null ? 'mark-failed' : 'rollback';
	return {
		rule: 'pending-rollback',
		meaning: `Helm rejects every upgrade of ${facts.release.name} until this lock is cleared.`,
		evidence: repeated === null ? [] : [createRecordEvidence(null, repeated)],
		fixes: [retry, ...offerStatusChanges(facts, pending)],
		best: facts.lock?.verdict === 'final-write-lost' ? 'complete' : best,
		avoid: [
			best === 'rollback'
				? 'Do not repeat the rollback if it stays pending again: each attempt adds another pending revision.'
				: 'Do not retry the rollback before fixing the cause: each attempt adds another pending revision.',
			'Do not run helm rollback without a revision: it picks the previous one, which you were rolling back from.',
			'Do not delete the pending records: Helm would lose track of what was applied.',
		],
	};
}

function describeOutcome(facts: Facts, {verdict, byClient}: EvaluatedLock, pending: Revision): string {
	if (verdict === 'final-write-lost') {
		return 'finished, but its status is still pending';
	}

	if (verdict === 'cannot-tell') {
		return `is pending: ${byClient === 'stale' ? 'cannot determine whether it finished' : 'it was interrupted or is still running'}`;
	}

	const age = facts.clientDead === null ? formatRevisionAge(pending, facts) : null;
	return (
		(pending.status === 'pending-rollback' ? 'did not finish' : 'was interrupted') +
		(age === null ? '' : `: pending for ${age}`)
	);
}

/** Reports a pending revision whose Helm client has stopped, or may have. */
export const detectAbandonedOperation: Detector = facts => {
	const {lock, history} = facts;
	const pending = getLastRevision(history);
	if (lock === null || pending === null || lock.verdict === 'held') {
		return [];
	}

	const advisers: Readonly<Record<string, typeof adviseOnUpgrade>> = {
		install: adviseOnInstall,
		rollback: adviseOnRollback,
		upgrade: lock.verdict === 'final-write-lost' ? adviseOnFinishedUpgrade : adviseOnUpgrade,
	};
	const {best, fixes, evidence = [], ...advice} = advisers[getPendingOperation(pending)]!(facts, pending);
	return reportState(facts, {
		...advice,
		confidence: getLockConfidence(lock, facts),
		summary: `${formatOperation(pending)} ${describeOutcome(facts, lock, pending)}`,
		evidence: [...buildLockEvidence(facts, lock, pending), ...evidence],
		fixes: fixes.toSorted((a, b) => Number(b?.id === best) - Number(a?.id === best)),
		recommended: lock.verdict === 'cannot-tell' ? null : best,
	});
};
