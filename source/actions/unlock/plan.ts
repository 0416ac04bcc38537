import type {UnlockStrategy} from '../../helm/command.ts';
import {findRecordToRemove, getLastRevision, isMarkedDeployed} from '../../release/history/revisions.ts';
import {isPending, parseDescription} from '../../release/history/status.ts';
import type {History, Lock, Revision} from '../../release/history/types.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import type {ExternalOwner} from '../../triage/owners.ts';
import {
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildResumeNotes,
	createCheckStep,
	createHistoryBackupStep,
	watchStep,
} from '../plan/build.ts';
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
} from '../plan/writes.ts';

/** The inputs to an unlock plan. */
export type UnlockFacts = WritePlanContext & {
	readonly lock: Lock | null;
	/** The reason given with `--client-dead` to assert that the Helm client holding the lock has exited. */
	readonly clientDead: string | null;
	readonly owners: readonly ExternalOwner[];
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

const formatRevisionLabel = ({revision, record}: Revision): string =>
	revision === null ? record.object.name : `revision ${revision}`;

const unlockEffects: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record =>
		`Helm treats ${formatRevisionLabel(record)} as failed and allows upgrades again; live resources do not change`,
	deployed: record =>
		`Helm treats ${formatRevisionLabel(record)} as the current revision; live resources do not change`,
	aside: record => `Helm continues without ${formatRevisionLabel(record)}; live resources do not change`,
};

const unlockTitles: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record => `mark ${formatRevisionLabel(record)} failed (payload and label)`,
	deployed: record => `mark ${formatRevisionLabel(record)} deployed (payload and label)`,
	aside: record => `delete the release record of ${formatRevisionLabel(record)}`,
};

const buildSupersedeSteps = (history: History, record: Revision): readonly PlanStep[] =>
	findRevisionsToSupersede(history, record).map(old =>
		createWriteStep(buildStatusPatch(old, 'superseded', old.record.decoded?.release?.description ?? null), {
			title: `mark ${formatRevisionLabel(old)} superseded (payload and label)`,
			effect: `${formatRevisionLabel(record)} becomes the only deployed revision`,
		}),
	);

/**
 * Marks the new revision deployed before superseding the old one, so that a deployed revision always exists. An
 * interrupted unlock resumes with the remaining writes.
 */
const buildUnlockWrites = (history: History, record: Revision, strategy: UnlockStrategy): readonly PlanStep[] => {
	if (strategy === 'deployed' && isUnlockInterrupted(history, record)) {
		return buildSupersedeSteps(history, record);
	}

	const first = createWriteStep(
		strategy === 'aside' ? buildRecordDeletion(record) : buildUnlockPatch(record, strategy),
		{title: unlockTitles[strategy](record), effect: unlockEffects[strategy](record)},
	);
	return strategy === 'deployed' ? [first, ...buildSupersedeSteps(history, record)] : [first];
};

const unlockCheckTitles: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record => `check that ${formatRevisionLabel(record)} is failed and the release is unlocked`,
	deployed: record => `check that only ${formatRevisionLabel(record)} is deployed`,
	aside: record => `check that ${formatRevisionLabel(record)} is deleted and its number is free`,
};

/** Unlocks without running Helm: back up, write, verify, then watch for a late write by the original client. */
const buildUnlockSteps = (history: History, record: Revision, strategy: UnlockStrategy): readonly PlanStep[] => [
	createHistoryBackupStep(history),
	...buildUnlockWrites(history, record, strategy),
	createCheckStep(unlockCheckTitles[strategy](record), 'all writes have completed'),
	watchStep,
];

const checkReleaseLocked = ({strategy, history}: UnlockFacts, record: Revision | null): readonly Blocker[] => {
	if (record === null) {
		return [{code: 'no-lock', message: `${history.release.name} has no release record to unlock.`, object: null}];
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

/**
 * A Helm client that is still running would overwrite the unlock when it finishes. With `final-write-lost`, the
 * evidence shows that the client has exited.
 */
const checkClientExited = ({lock, clientDead}: UnlockFacts): readonly Blocker[] =>
	lock?.verdict === 'final-write-lost' ? [] : checkActiveLock({lock, clientDead});

const checkUnlockStrategy = ({against: objection}: UnlockFacts): readonly Blocker[] =>
	objection === null ? [] : [{code: 'way-not-fit', message: objection, object: null}];

/** Returns the blockers in display order. */
const findUnlockBlockers = (
	facts: UnlockFacts,
	record: Revision | null,
	steps: readonly PlanStep[],
): readonly Blocker[] => [
	...checkReleaseLocked(facts, record),
	...checkClientExited(facts),
	...checkManagedByOtherTool(facts),
	...checkUnlockStrategy(facts),
	...checkRecordSizes(steps, facts.history.revisions),
];

/** A plan that unlocks a release by editing its records without running Helm. */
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

const buildUnlockNotes = ({history, strategy, ...facts}: UnlockFacts): readonly string[] => [
	...buildClientDeadNotes(facts),
	...(strategy === 'failed' ? describeLeftoverFields(history) : []),
	...(strategy === 'failed' && history.helmView.deployed === null
		? ['No revision is deployed: the next upgrade starts from the failed one.']
		: []),
	...buildResumeNotes(facts.owners),
	...buildClusterIdentityNotes(facts),
];

/** Builds an unlock plan that lists every release record field to be written. */
export const buildUnlockPlan = (facts: UnlockFacts): UnlockPlan => {
	const {history, strategy} = facts;
	const record = findRecordToUnlock(history, strategy);
	const steps = record === null ? [] : buildUnlockSteps(history, record, strategy);
	return buildWritePlan('unlock', facts, {
		from: record?.revision ?? null,
		steps,
		blockers: findUnlockBlockers(facts, record, steps),
		notes: buildUnlockNotes(facts),
	});
};
