import type {UnlockStrategy} from '../../helm/command.ts';
import {findRecordToRemove, getLastRevision, isMarkedDeployed} from '../../release/history/revisions.ts';
import {isPending, parseDescription} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatRecordLabel} from '../../shared/format.ts';
import {
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildResumeNotes,
	createCheckStep,
	createHistoryBackupStep,
	watchStep,
} from '../plan/build.ts';
import type {HelmContext} from '../plan/context.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../preflight/environment.ts';
import {
	buildRecordDeletion,
	buildStatusPatch,
	buildWritePlan,
	checkRecordSizes,
	createWriteStep,
	type WritePlanContext,
	createSupersedeStep,
} from '../plan/writes.ts';

export type UnlockFacts = WritePlanContext &
	Pick<HelmContext, 'lock' | 'clientDead' | 'owners'> & {
		readonly strategy: UnlockStrategy;
		/** Why the diagnosis advises against this strategy, or null if it does not. */
		readonly against: string | null;
	};

/**
 * Returns the record to edit or delete. This is the pending record, although the `aside` strategy can also select an
 * undecodable one.
 */
export const findRecordToUnlock = (history: History, strategy: UnlockStrategy): Revision | null =>
	strategy === 'aside' ? findRecordToRemove(history) : getLastRevision(history);

/**
 * A completed rollback keeps its description, which before Helm 4.3 is the only record of its target. Other
 * descriptions are replaced because they would still suggest an operation in progress.
 */
const getUnlockedDescription = ({status, description}: Revision, strategy: 'failed' | 'deployed'): string | null => {
	if (strategy === 'failed') {
		return `Marked failed by helm-triage, was ${status ?? 'without a status'}`;
	}

	return parseDescription(description).kind === 'rollback-to'
		? description
		: `Completed by helm-triage, was ${status ?? 'without a status'}`;
};

export const buildUnlockPatch = (revision: Revision, strategy: 'failed' | 'deployed'): RecordPatch =>
	buildStatusPatch(revision, strategy, getUnlockedDescription(revision, strategy));

/** Returns the other deployed revisions, which Helm would mark superseded at the end of an upgrade. */
export const findRevisionsToSupersede = (history: History, completed: Revision): readonly Revision[] =>
	history.revisions.filter(
		revision => revision !== completed && revision.record.decoded?.ok === true && isMarkedDeployed(revision),
	);

/**
 * Detects an unlock that was interrupted after marking the latest revision deployed but before superseding the previous
 * one.
 */
const isUnlockInterrupted = (history: History, record: Revision): boolean =>
	record.status === 'deployed' &&
	record.revision === history.helmView.last &&
	record.writer === 'helm-triage' &&
	findRevisionsToSupersede(history, record).length > 0;

const formatRevisionLabel = ({revision, record}: Revision): string => formatRecordLabel(revision, record.object.name);

const describeUnlock = (revision: string): Record<UnlockStrategy, Record<'title' | 'effect' | 'check', string>> => ({
	failed: {
		title: `mark ${revision} failed (payload and label)`,
		effect: `Helm treats ${revision} as failed and allows upgrades again; live resources do not change`,
		check: `check that ${revision} is failed and the release is unlocked`,
	},
	deployed: {
		title: `mark ${revision} deployed (payload and label)`,
		effect: `Helm treats ${revision} as the current revision; live resources do not change`,
		check: `check that only ${revision} is deployed`,
	},
	aside: {
		title: `delete the release record of ${revision}`,
		effect: `Helm continues without ${revision}; live resources do not change`,
		check: `check that ${revision} is deleted and its number is free`,
	},
});

/**
 * Marks the new revision deployed before superseding the old one, so that a deployed revision always exists. An
 * interrupted unlock resumes with the remaining writes.
 */
function buildUnlockSteps(history: History, record: Revision, strategy: UnlockStrategy): readonly PlanStep[] {
	const {check, ...description} = describeUnlock(formatRevisionLabel(record))[strategy];
	const patch = strategy === 'aside' ? buildRecordDeletion(record) : buildUnlockPatch(record, strategy);
	const superseded = strategy === 'deployed' ? findRevisionsToSupersede(history, record) : [];
	const effect = `${formatRevisionLabel(record)} becomes the only deployed revision`;
	const isMarked = strategy === 'deployed' && isUnlockInterrupted(history, record);
	return compact([
		createHistoryBackupStep(history),
		!isMarked && createWriteStep(patch, description),
		...superseded.map(old => createSupersedeStep(old, formatRevisionLabel(old), effect)),
		createCheckStep(check, 'all writes have completed'),
		watchStep,
	]);
}

const checkReleaseLocked = ({strategy, history}: UnlockFacts, record: Revision | null): readonly Blocker[] => {
	if (record === null) {
		return [{code: 'no-lock', message: `${history.release.name} has no release record to unlock.`}];
	}

	return strategy === 'aside' ||
		isPending(record.status) ||
		(strategy === 'deployed' && isUnlockInterrupted(history, record))
		? []
		: [
				{
					code: 'no-lock',
					message:
						`The release is not locked: revision ${record.revision}, the latest that Helm can read, is ` +
						`${record.status ?? 'missing a status'}.`,
					object: record.record.object.name,
				},
			];
};

export type UnlockPlan = Plan & {readonly action: 'unlock'};

/**
 * After the latest revision is marked failed, the next upgrade diffs against the deployed one. On Helm 3.22.0, an
 * annotation added only by the interrupted revision stayed on the pods; 4.3.1 removed it with server-side apply.
 */
const describeLeftoverFields = ({helmView, revisions}: UnlockFacts['history']): readonly string[] => {
	const base = revisions.find(({revision}) => revision === helmView.deployed);
	return base === undefined || base.applyMethod === 'ssa'
		? []
		: [
				`The next upgrade compares against revision ${base.revision}. ` +
					`With client-side apply (Helm 3), fields added only by revision ${helmView.last} stay on live ` +
					'resources. Check for drift afterward.',
			];
};

const buildUnlockNotes = (facts: UnlockFacts): readonly string[] => {
	const {history, strategy} = facts;
	return compact([
		...buildClientDeadNotes(facts),
		...(strategy === 'failed' ? describeLeftoverFields(history) : []),
		strategy === 'failed' &&
			history.helmView.deployed === null &&
			'No revision is deployed: the next upgrade starts from the failed one.',
		...buildResumeNotes(facts.owners),
		...buildClusterIdentityNotes(facts),
	]);
};

export const buildUnlockPlan = (facts: UnlockFacts): UnlockPlan => {
	const {history, strategy, lock, against} = facts;
	const record = findRecordToUnlock(history, strategy);
	const steps = record === null ? [] : buildUnlockSteps(history, record, strategy);
	return buildWritePlan('unlock', facts, {
		from: record?.revision ?? null,
		steps,
		blockers: compact([
			...checkReleaseLocked(facts, record),
			// A running client would overwrite the unlock. With `final-write-lost`, the evidence shows that it has exited.
			...(lock?.verdict === 'final-write-lost' ? [] : checkActiveLock(facts)),
			...checkManagedByOtherTool(facts),
			against !== null && {code: 'way-not-fit', message: against},
			...checkRecordSizes(steps, history.revisions),
		]),
		notes: buildUnlockNotes(facts),
	});
};
