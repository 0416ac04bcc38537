import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {type AsyncTask, type TaskUpdate, neverAborted} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {pinRecords} from '../plan/build.ts';
import {formatReleaseArgument, quoteTriageCommand} from '../plan/commands.ts';
import {resumesFlux} from '../plan/flux-steps.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import type {Plan, PlanTarget} from '../plan/types.ts';
import {formatErrorDetails, writeJournal} from './audit.ts';
import {createInitialOutcome, finishRun, startRun, verifyRun, type ExtraBackupFiles} from './lifecycle.ts';
import {runSteps, type StepResults} from './steps.ts';
import type {ConfirmedPlan, Replan} from './verify.ts';
import {createLateWriteError, watchForLateWrites} from './watch.ts';
import {
	canUndo,
	describeCompletedWrites,
	describeInterruptedWrites,
	findUnappliedWrites,
	listCompletedSteps,
	type WriteOutcome,
} from './write-outcome.ts';
import {
	createPatchWriteSource,
	findChangesDuringWrites,
	readWriteTargets,
	verifyWriteTargets,
	type WriteSource,
} from './write.ts';

/** A confirmed plan, a function that rebuilds it, and the source of the record content to write. */
type WritesInput = ConfirmedPlan & {
	/** Defaults to patching the existing records. */
	readonly source?: WriteSource;
	/** An error aborts the plan before the first write. */
	readonly beside?: ExtraBackupFiles;
};

/** If any writes completed before the error, lists them in the message and suggests the undo command. */
const addPartialWriteDetails = ({code, message, hint}: AppError, outcome: WriteOutcome): AppError =>
	outcome.written.length === 0
		? {code, message, hint}
		: {
				code: 'action-failed',
				message: [message, ...describeInterruptedWrites(outcome)].join('\n'),
				hint: resumesFlux(outcome.plan)
					? 'The HelmRelease stays suspended. Run the same command again to finish, or resume it with the flux action.'
					: outcome.backupId === null || !canUndo(listCompletedSteps(outcome))
						? 'The completed steps stay in effect. Run triage, then plan the action again if it is still needed.'
						: `Run ${quoteTriageCommand(outcome.plan, `undo ${outcome.backupId}`)} to revert the completed writes.`,
			};

/** Reads back the release records and the modified resources. */
async function* readStateAfterWrites(
	session: Session,
	outcome: WriteOutcome,
): AsyncGenerator<TaskUpdate<WriteOutcome>, WriteOutcome, void> {
	yield {kind: 'partial', value: {...outcome, phase: 'check'}};
	const after = yield* loadHistoryOrEmpty(session, outcome.plan.release, neverAborted);
	const targets = await readWriteTargets(session, outcome.plan, neverAborted);
	return {
		...outcome,
		phase: 'check',
		after: after.ok ? after.value : null,
		targetsAfter: targets.ok ? targets.value : null,
	};
}

/** The record of an upgrade that began between our last write and the check, if nothing else changed. */
const findNewUpgrade = ({plan, after}: WriteOutcome, pinned: StepResults['pinned']): string | null => {
	const newest = after?.revisions[0];
	if (
		after === null ||
		plan.action !== 'unlock' ||
		newest?.status !== 'pending-upgrade' ||
		(newest.revision ?? 0) <= (plan.from ?? 0)
	) {
		return null;
	}

	// A deletion leaves no resourceVersion to compare with.
	const {name, resourceVersion} = newest.record.object;
	const isLater =
		pinned.length === plan.records.length &&
		pinned.every(record => Number(record.resourceVersion) < Number(resourceVersion));
	return isLater &&
		diffPinnedRecords(
			pinned,
			pinRecords(after).filter(record => record.name !== name),
		).length === 0
		? name
		: null;
};

/** Checks that every write took effect, detects concurrent writes, and records any failure in the journal. */
async function* verifyWriteResults(
	session: Session,
	{outcome: writeOutcome, pinned, responses, problem: error}: StepResults<WriteOutcome>,
): AsyncGenerator<TaskUpdate<WriteOutcome>, Result<WriteOutcome>, void> {
	const {plan} = writeOutcome;
	const additional = await findChangesDuringWrites(session, writeOutcome, pinned);
	const checked = yield* readStateAfterWrites(session, {
		...writeOutcome,
		concurrentWrites: additional.ok ? additional.value.map(what => ({revision: null, what})) : [],
	});
	const missing = findUnappliedWrites(checked, responses);
	if (error === null && missing.length === 0) {
		yield {kind: 'partial', value: checked};
		return ok(checked);
	}

	yield {kind: 'partial', value: {...checked, phase: 'done', facts: describeInterruptedWrites(checked)}};
	// If no write failed, another client must have overwritten the missing changes.
	const failure: AppError =
		error === null
			? {
					code: 'action-failed',
					message: `The API server accepted the writes, but another client has since overwritten them: ${missing.join(', ')}.`,
					hint: `Check ${quoteTriageCommand(plan, `history ${formatReleaseArgument(plan)}`)}.`,
				}
			: addPartialWriteDetails(error, checked);
	const details = [...formatErrorDetails(failure), ...checked.concurrentWrites.map(({what}) => what)];
	await writeJournal(session, plan, {
		step: null,
		result: 'failed',
		reason: error?.code ?? `changes missing after write: ${missing.join(', ')}`,
		details,
	});
	return {ok: false, problem: failure};
}

/** Watches for late writes by the client that held the lock, then records the final outcome in the journal. */
async function* watchAndFinishWrites(
	session: Session,
	checked: WriteOutcome,
	newUpgradeRecord: string | null,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<WriteOutcome>, Result<WriteOutcome>, void> {
	const {plan} = checked;
	const concurrent = newUpgradeRecord === null ? checked.concurrentWrites : [];
	const {outcome: watched, late: lateWrites} = yield* watchForLateWrites(
		session,
		{...checked, concurrentWrites: concurrent},
		signal,
		newUpgradeRecord,
	);
	const facts = describeCompletedWrites(watched);
	// Replacing a stuck pod can let a waiting Helm finish, which is not a conflict.
	const conflicts = plan.rollouts === undefined ? [...concurrent, ...lateWrites] : [];
	const error =
		conflicts.length === 0 ? null : createLateWriteError(plan, 'The release records were updated', conflicts);
	return yield* finishRun(session, {...watched, facts}, error);
}

/**
 * Applies a plan through the Kubernetes API, without Helm. Verifies that the plan is current, backs up the release
 * records and target resources, applies the writes in order and checks the result. After clearing a lock, watches the
 * records for a minute.
 * Aborting before the first write cancels the plan. After that, it only skips the watch.
 * Errors: `moved` (nothing was written), `read-only`, `plan-stopped`, `state-unwritable`, `interrupted`,
 * `action-failed` (partially applied) and API errors.
 * @yields Progress and partial outcomes.
 */
export async function* executeWrites(
	session: Session,
	input: WritesInput,
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const verified = yield* verifyRun(session, input, signal);
	if (!verified.ok) {
		return verified;
	}

	const {writer, maxDecodedBytes} = session;
	if (writer === null) {
		return fail('read-only', 'Cannot apply the plan in read-only mode.');
	}

	const {source = createPatchWriteSource(maxDecodedBytes), beside} = input;
	const {rebuilt, targets} = verified.value;
	// Use the rebuilt steps, because controllers may have updated resource status since the plan was confirmed.
	const plan: Plan = {...input.plan, steps: rebuilt.steps, objects: rebuilt.objects};
	const initial: WriteOutcome = {...createInitialOutcome(plan, verified.value), targets, targetsAfter: null};
	const unchanged = verifyWriteTargets(plan, targets);
	const started = unchanged.ok ? yield* startRun(session, initial, {...verified.value, beside}, signal) : unchanged;
	if (!started.ok) {
		return started;
	}

	const writeResult = yield* runSteps(session, started.value, {targets, source}, signal);
	const checked = yield* verifyWriteResults(session, writeResult);
	return checked.ok
		? yield* watchAndFinishWrites(session, checked.value, findNewUpgrade(checked.value, writeResult.pinned), signal)
		: checked;
}

/** Builds `Action.execute` for an action whose plan consists of patches and deletions. */
export const createWriteExecutor =
	<Request>(planAgain: (session: Session, input: Request & PlanTarget, signal: AbortSignal) => AsyncTask<Plan>) =>
	(session: Session, input: Request & {readonly plan: Plan}, signal: AbortSignal): AsyncTask<WriteOutcome> => {
		const replan: Replan = (current, target) => planAgain(current, {...input, ...target}, signal);
		return executeWrites(session, {plan: input.plan, replan}, signal);
	};
