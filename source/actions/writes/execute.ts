import type {BackupFile} from '../../audit/types.ts';
import type {ReleaseRecordWriter} from '../../release/storage/types.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import type {AsyncTask, TaskUpdate} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {
	backUpRelease,
	capturePriorDiagnosis,
	formatErrorDetails,
	recordActionStart,
	writeJournal,
} from '../execute/audit.ts';
import {revalidatePlan, type ConfirmedPlan} from '../execute/verify.ts';
import {createLateWriteError, summarizeWatch, watchForLateWrites} from '../execute/watch.ts';
import {pinRecords} from '../plan/build.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import {getUnacknowledgedBlockers, type Plan} from '../plan/types.ts';
import {
	findChangesDuringWrites,
	readWriteTargets,
	runWrites,
	verifyWriteTargets,
	type WriteRunResult,
	type WriteSource,
} from './apply.ts';
import {describeCompletedWrites, describeInterruptedWrites, findUnappliedWrites, type WriteOutcome} from './outcome.ts';

/** A confirmed plan, a function that rebuilds it, and the source of the record content to write. */
type WritesInput = ConfirmedPlan & {
	readonly source: WriteSource;
	/** Returns extra files to include in the backup. An error aborts the plan before the first write. */
	readonly beside?: (plan: Plan) => Promise<Result<readonly BackupFile[]>>;
};

const requirePlanWriter = (
	{writer, backend, readOnly}: Session,
	{verdict, reasons, unavailable}: Plan,
): Result<ReleaseRecordWriter> => {
	if (readOnly || backend === 'folder' || unavailable !== null || writer === null) {
		return fail(
			'read-only',
			unavailable?.message ?? 'Cannot apply the plan in read-only mode.',
			'Run again without --read-only and --from to apply the plan.',
		);
	}

	return verdict === 'go'
		? ok(writer)
		: fail(
				'plan-stopped',
				`The plan is blocked: ${getUnacknowledgedBlockers({reasons})
					.map(({code}) => code)
					.join(', ')}.`,
			);
};

/** If any writes completed before the error, lists them in the message and suggests the undo command. */
const addPartialWriteDetails = ({code, message, hint}: AppError, outcome: WriteOutcome): AppError =>
	outcome.written.length === 0
		? {code, message, hint}
		: {
				code: 'action-failed',
				message: [message, ...describeInterruptedWrites(outcome)].join('\n'),
				hint:
					outcome.backupId === null
						? hint
						: `Run \`helm-triage undo ${outcome.backupId}\` to revert the completed writes.`,
			};

/** Reads back the release records and the modified resources. */
async function* readStateAfterWrites(
	session: Session,
	outcome: WriteOutcome,
): AsyncGenerator<TaskUpdate<WriteOutcome>, WriteOutcome, void> {
	yield {kind: 'partial', value: {...outcome, phase: 'check'}};
	const {signal} = new AbortController();
	const after = yield* loadHistoryOrEmpty(session, outcome.plan.release, signal);
	const targets = await readWriteTargets(session, outcome.plan, signal);
	return {
		...outcome,
		phase: 'check',
		after: after.ok ? after.value : null,
		targetsAfter: targets.ok ? targets.value : null,
	};
}

/** If no write failed, the missing changes must have been overwritten by another client. */
const createWriteFailure = (
	{plan, ...outcome}: WriteOutcome,
	error: AppError | null,
	missing: readonly string[],
): AppError =>
	error === null
		? fail(
				'action-failed',
				`The API server accepted the writes, but another client has since overwritten them: ${missing.join(', ')}.`,
				`Check \`helm-triage history ${plan.release.namespace ?? plan.cluster.namespace}/${plan.release.name}\`.`,
			).problem
		: addPartialWriteDetails(error, {plan, ...outcome});

/** The record of an upgrade that began between our last write and the check, if nothing else changed. */
const findNewUpgrade = ({plan, after}: WriteOutcome, pinned: WriteRunResult['pinned']): string | null => {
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
	{outcome: writeOutcome, pinned, problem: error}: WriteRunResult,
): AsyncGenerator<TaskUpdate<WriteOutcome>, Result<WriteOutcome>, void> {
	const {plan} = writeOutcome;
	const additional = await findChangesDuringWrites(session, writeOutcome, pinned);
	const checked = yield* readStateAfterWrites(session, {
		...writeOutcome,
		strangers: additional.ok ? additional.value.map(what => ({revision: null, what})) : [],
	});
	const missing = findUnappliedWrites(checked);
	if (error === null && missing.length === 0) {
		yield {kind: 'partial', value: checked};
		return ok(checked);
	}

	yield {kind: 'partial', value: {...checked, phase: 'done', facts: describeInterruptedWrites(checked)}};
	const failure = createWriteFailure(checked, error, missing);
	const details = [...formatErrorDetails(failure), ...checked.strangers.map(({what}) => what)];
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
	const concurrent = newUpgradeRecord === null ? checked.strangers : [];
	const {outcome: watched, late: lateWrites} = yield* watchForLateWrites(
		session,
		{...checked, strangers: concurrent},
		signal,
		newUpgradeRecord,
	);
	const facts = describeCompletedWrites(watched);
	// Replacing a stuck pod can let a waiting Helm finish, which is not a conflict.
	const conflicts = plan.rollouts === undefined ? [...concurrent, ...lateWrites] : [];
	const error =
		conflicts.length === 0 ? null : createLateWriteError(plan, 'The release records were updated', conflicts);
	const journaled = await writeJournal(session, plan, {
		step: null,
		result: error === null ? 'succeeded' : 'late write',
		reason: summarizeWatch(watched, session),
		details: error === null ? facts : [...formatErrorDetails(error), ...facts],
	});
	const outcome: WriteOutcome = {
		...watched,
		phase: 'done',
		facts: journaled.ok
			? facts
			: [...facts, `The outcome could not be added to the journal: ${journaled.problem.message}`],
	};
	if (error !== null) {
		yield {kind: 'partial', value: outcome};
		return {ok: false, problem: error};
	}

	return ok(outcome);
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
	const writerResult = requirePlanWriter(session, input.plan);
	if (!writerResult.ok) {
		return writerResult;
	}

	const priorDiagnosis = yield* capturePriorDiagnosis(session, input.plan, signal);
	const verifiedPlan = yield* revalidatePlan(input, signal);
	if (!verifiedPlan.ok) {
		return verifiedPlan;
	}

	// Use the rebuilt steps, because controllers may have updated resource status since the plan was confirmed.
	const plan: Plan = {...input.plan, steps: verifiedPlan.value.steps, objects: verifiedPlan.value.objects};
	const before = yield* loadHistoryOrEmpty(session, plan.release, signal);
	if (!before.ok) {
		return before;
	}

	const targets = await readWriteTargets(session, plan, signal);
	if (!targets.ok) {
		return targets;
	}

	const targetCheck = verifyWriteTargets(plan, targets.value);
	if (!targetCheck.ok) {
		return targetCheck;
	}

	const journaledPlan = await recordActionStart(session, plan);
	if (!journaledPlan.ok) {
		return journaledPlan;
	}

	const initialOutcome: WriteOutcome = {
		plan,
		phase: 'backup',
		priorFindings: priorDiagnosis?.findings ?? [],
		backup: null,
		backupId: null,
		written: [],
		before: before.value,
		targets: targets.value,
		after: null,
		targetsAfter: null,
		strangers: [],
		watch: null,
		facts: [],
	};
	yield {kind: 'partial', value: initialOutcome};
	const additional = (await input.beside?.(plan)) ?? ok([]);
	const saved = additional.ok
		? yield* backUpRelease(
				session,
				plan,
				{history: before.value, targets: targets.value, seen: priorDiagnosis, beside: additional.value},
				signal,
			)
		: additional;
	const backedUp = saved.ok
		? await writeJournal(session, plan, {step: 'backup', result: 'done', reason: saved.value.folder})
		: saved;
	if (!saved.ok || !backedUp.ok || signal.aborted) {
		const failure = backedUp.ok
			? fail('interrupted', 'Interrupted before the first write. Nothing was written.')
			: backedUp;
		await writeJournal(session, plan, {
			step: null,
			result: 'not run',
			reason: signal.aborted ? 'interrupted' : 'backup failed',
			details: formatErrorDetails(failure.problem),
		});
		return failure;
	}

	const writeResult = yield* runWrites(
		{session, writer: writerResult.value, source: input.source},
		{...initialOutcome, backup: saved.value.folder, backupId: saved.value.id},
	);
	const checked = yield* verifyWriteResults(session, writeResult);
	return checked.ok
		? yield* watchAndFinishWrites(session, checked.value, findNewUpgrade(checked.value, writeResult.pinned), signal)
		: checked;
}
