/** The steps that every action shares, whether it runs Helm or writes to the API itself. */
import {notConfirmed} from '../../audit/entries.ts';
import type {BackupFile} from '../../audit/types.ts';
import {triage} from '../../triage/evaluate.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import {forwardProgress, type AsyncTask, type ProgressStep} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {formatUtcTime} from '../../shared/time.ts';
import {collectReleaseFacts} from '../../triage/pipeline.ts';
import type {Facts, Triage} from '../../triage/types.ts';
import {describeLostValues, listResourceBackups} from '../plan/backup.ts';
import {pinRecords} from '../plan/build.ts';
import {toSavedDiagnosis} from '../plan/saved-plan.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import {getUnacknowledgedBlockers, type Plan} from '../plan/types.ts';
import {captureSymptoms} from '../recovery/evaluate.ts';
import {rememberDiagnosis} from '../recovery/remember.ts';
import {readWriteTargets} from './write.ts';
import {backUpRelease, formatErrorDetails, recordActionStart, writeJournal} from './audit.ts';
import {compareWithPlan, describeComparison, summarizeDifferences, type PlanComparison} from './compare.ts';
import type {BaseOutcome} from './helm-outcome.ts';
import {failStalePlan, revalidatePlan, type ConfirmedPlan} from './verify.ts';
import {summarizeWatch} from './watch.ts';

type RunSteps<T> = AsyncGenerator<ProgressStep, Result<T>, void>;

/** A confirmed plan that is still current, with the state that it is about to change. */
type VerifiedRun = {
	readonly rebuilt: Plan;
	readonly history: History;
	readonly targets: ReadonlyMap<string, JsonValue>;
	/** Null if triage failed, which must not block the action. */
	readonly diagnosis: {readonly facts: Facts; readonly triage: Triage} | null;
};

/** Errors: `read-only`, `plan-stopped`. */
export const checkPlanCanRun = (
	{backend, readOnly}: Session,
	plan: Pick<Plan, 'unavailable' | 'reasons'>,
): Result<null> => {
	if (readOnly || backend === 'folder' || plan.unavailable !== null) {
		return fail(
			'read-only',
			plan.unavailable?.message ?? 'Cannot apply the plan in read-only mode.',
			'Run again without --read-only and --from to apply the plan.',
		);
	}

	const blockers = getUnacknowledgedBlockers(plan);
	const flags = blockers.map(({code}) => `--acknowledge ${code}`).join(' ');
	return blockers.length === 0
		? ok(null)
		: fail(
				'plan-stopped',
				`The plan is blocked: ${blockers.map(({code}) => code).join(', ')}.`,
				blockers.every(({acknowledge}) => acknowledge !== null)
					? `To accept the risks and continue, add: ${flags}`
					: null,
			);
};

/** Plans again and reads the state to back up. Errors: `moved`, `plan-stopped`, `read-only` and read errors. */
export async function* verifyRun(
	session: Session,
	confirmed: ConfirmedPlan,
	signal: AbortSignal,
): RunSteps<VerifiedRun> {
	const {plan} = confirmed;
	const allowed = checkPlanCanRun(session, plan);
	if (!allowed.ok) {
		return allowed;
	}

	const {namespace, name} = plan.release;
	const read = yield* forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal));
	const diagnosis = read.ok ? {facts: read.value.facts, triage: triage(read.value.facts)} : null;
	const rebuilt = yield* revalidatePlan(session, confirmed);
	if (!rebuilt.ok) {
		return rebuilt;
	}

	const history = yield* loadHistoryOrEmpty(session, plan.release, signal);
	if (!history.ok) {
		return history;
	}

	const changes = diffPinnedRecords(plan.records, pinRecords(history.value));
	const targets = changes.length > 0 ? failStalePlan(changes) : await readWriteTargets(session, plan, signal);
	return targets.ok
		? ok({rebuilt: rebuilt.value, history: history.value, targets: targets.value, diagnosis})
		: targets;
}

export const createInitialOutcome = <P extends Plan>(plan: P, {history, diagnosis}: VerifiedRun): BaseOutcome<P> => ({
	plan,
	phase: 'backup',
	symptoms: diagnosis === null ? {findings: [], survivedSeconds: {}, podUids: []} : captureSymptoms(diagnosis),
	backup: null,
	backupId: null,
	before: history,
	after: null,
	concurrentWrites: [],
	watch: null,
	facts: [],
	written: [],
});

/** Closes the journal entry of an action that stopped before its main step, and returns the error. */
export const abandonRun = async (session: Session, plan: Plan, problem: AppError): Promise<Result<never>> => {
	await writeJournal(session, plan, {
		step: null,
		result: problem.code === 'action-failed' ? 'failed' : 'not run',
		reason: problem.code,
		details: formatErrorDetails(problem),
	});
	return {ok: false, problem};
};

export type ExtraBackupFiles = (plan: Plan) => Promise<Result<readonly BackupFile[]>>;

/** Journals the action and backs up the release. Errors: `moved`, `state-unwritable`, `interrupted` and read errors. */
export async function* startRun<T extends BaseOutcome>(
	session: Session,
	outcome: T,
	{beside, diagnosis, history, targets, rebuilt}: VerifiedRun & {readonly beside?: ExtraBackupFiles | undefined},
	signal: AbortSignal,
): AsyncTask<T> {
	const {plan} = outcome;
	if (diagnosis !== null) {
		await rememberDiagnosis(session, diagnosis.facts, diagnosis.triage);
	}

	const started = await recordActionStart(session, plan);
	if (!started.ok) {
		return started;
	}

	yield {kind: 'partial', value: outcome};
	const seen = diagnosis && toSavedDiagnosis(diagnosis.triage, formatUtcTime(session.clock.now()));
	const extra = (await beside?.(plan)) ?? ok([]);
	// The rebuilt plan has the latest state, but a read that failed must not leave a resource out.
	const resources = new Map([...listResourceBackups(plan), ...listResourceBackups(rebuilt), ...targets]);
	const saved = extra.ok
		? yield* backUpRelease(session, plan, {history, targets: resources, seen, beside: extra.value}, signal)
		: extra;
	if (!saved.ok) {
		return abandonRun(session, plan, saved.problem);
	}

	const {folder, id} = saved.value;
	const journaled = await writeJournal(session, plan, {step: 'backup', result: 'done', reason: folder});
	const ready = signal.aborted
		? fail('interrupted', 'Interrupted before the first change. Nothing was run.')
		: journaled;
	return ready.ok ? ok({...outcome, backup: folder, backupId: id}) : abandonRun(session, plan, ready.problem);
}

async function compareResult(session: Session, outcome: BaseOutcome): Promise<PlanComparison> {
	const isUnread = outcome.after === null || ('targetsAfter' in outcome && outcome.targetsAfter === null);
	// Flux has yet to create what the plan deleted, so those resources are compared after the wait for it.
	const differences = outcome.plan.action === 'flux' ? [] : await compareWithPlan(session, outcome.plan);
	const address = `Release ${outcome.plan.release.name}`;
	if (isUnread) {
		return summarizeDifferences([...differences, {address, state: 'unread', fields: []}]);
	}

	// A template that uses lookup can change resources that the plan lists as unchanged.
	const {expectedManifest = null} = outcome.plan;
	const isAsPreviewed =
		expectedManifest === null ||
		getLastRevision(outcome.after)?.record.decoded?.release?.manifest === expectedManifest;
	return summarizeDifferences(
		isAsPreviewed ? differences : [...differences, {address, state: 'differs', fields: ['manifest']}],
	);
}

/** Journals a completed action. `conflict` is the error for writes that another client made meanwhile. */
export async function* finishRun<T extends BaseOutcome>(
	session: Session,
	completed: T,
	conflict: AppError | null,
): AsyncTask<T> {
	const {plan} = completed;
	const facts = [...completed.facts, ...describeLostValues(plan, completed.backupId)];
	const comparison = await compareResult(session, completed);
	const details = comparison.status === 'as-planned' ? facts : [describeComparison(comparison), ...facts];
	const journaled = await writeJournal(session, plan, {
		step: null,
		result: conflict === null ? (completed.isUnconfirmed === true ? notConfirmed : 'succeeded') : 'late write',
		reason: summarizeWatch(completed, session),
		details: conflict === null ? details : [...formatErrorDetails(conflict), ...details],
	});
	const outcome: T = {
		...completed,
		phase: 'done',
		...(conflict === null && {comparison}),
		facts: journaled.ok
			? facts
			: [...facts, `The outcome could not be added to the journal: ${journaled.problem.message}`],
	};
	if (conflict !== null) {
		yield {kind: 'partial', value: outcome};
		return {ok: false, problem: conflict};
	}

	return ok(outcome);
}
