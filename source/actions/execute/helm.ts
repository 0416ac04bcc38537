import {notConfirmed} from '../../audit/entries.ts';
import type {HelmExit, HelmInputs, HelmRunner} from '../../helm/types.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import type {AsyncTask, TaskUpdate} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {describeLostValues} from '../plan/backup.ts';
import {formatHelmCommand} from '../plan/commands.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import type {Plan} from '../plan/types.ts';
import {createPodStepRunner, hasControllers, readPodProgress, type PodStepRunner} from './pods.ts';
import {formatErrorDetails, writeJournal} from './audit.ts';
import {
	findConcurrentlyCompletedOperations,
	findConcurrentStatusChanges,
	findWritesBeforeHelm,
	findWritesDuringHelm,
} from './concurrent-writes.ts';
import {describeUnconfirmedRun, type HelmOutcome, type HelmResultEvaluator} from './helm-outcome.ts';
import {abandonRun, createInitialOutcome, finishRun, startRun, verifyRun} from './lifecycle.ts';
import {prepareForHelm} from './prepare.ts';
import {readCurrentRecordStates, type ConfirmedPlan} from './verify.ts';
import {createLateWriteError, watchForLateWrites} from './watch.ts';

/** One phase of a Helm run. Yields progress and partial outcomes, and returns `T`. */
export type HelmRunSteps<P extends Plan, T> = AsyncGenerator<TaskUpdate<HelmOutcome<P>>, T, void>;

/** A confirmed plan that runs Helm, with functions to rebuild it and to evaluate the result. */
type HelmExecution<P extends Plan> = ConfirmedPlan<P> & {
	readonly evaluator: HelmResultEvaluator<P>;
	readonly inputs?: HelmInputs;
	/**
	 * Interval for polling for Helm's first write, in milliseconds. It must be short for an uninstall, which can delete
	 * the records within a second.
	 */
	readonly pollIntervalMs?: number;
	/**
	 * An optional check of live resources after Helm exits. The signal cancels waiting but not reading, so that
	 * remaining resources are always reported.
	 */
	readonly inspectResult?: (
		session: Session,
		checked: HelmOutcome<P>,
		signal: AbortSignal,
	) => HelmRunSteps<P, HelmOutcome<P>>;
};

/** Reloads the history after Helm exits, even on failure, and separates Helm's revision from concurrent writes. */
async function* readStateAfterHelm<P extends Plan>(
	session: Session,
	{evaluator, inspectResult: postCheck}: HelmExecution<P>,
	runOutcome: HelmOutcome<P>,
	waitSignal: AbortSignal,
): HelmRunSteps<P, HelmOutcome<P>> {
	const outcome: HelmOutcome<P> = {...runOutcome, phase: 'check'};
	yield {kind: 'partial', value: outcome};
	const {plan, before} = outcome;
	// Ignore the caller's signal: if the interruption left the release pending, the user needs to see that.
	const {signal} = new AbortController();
	const loaded = yield* loadHistoryOrEmpty(session, before.release, signal);
	if (!loaded.ok) {
		return outcome;
	}

	const after = loaded.value;
	const own = evaluator.findRevision?.(outcome, after) ?? null;
	const revision = own?.revision ?? null;
	const concurrentWrites = [
		...findWritesDuringHelm(plan, after, own),
		...findConcurrentStatusChanges(before, after, plan.action),
		...findConcurrentlyCompletedOperations(plan, before, after),
	];
	// The decoded records override what was inferred from labels while Helm ran.
	const attributed = new Set([own?.revision, ...concurrentWrites.map(write => write.revision)]);
	const checked: HelmOutcome<P> = {
		...outcome,
		after,
		revision,
		concurrentWrites: [
			...outcome.concurrentWrites.filter(write => !attributed.has(write.revision)),
			...concurrentWrites,
		],
	};
	return postCheck === undefined ? checked : yield* postCheck(session, checked, waitSignal);
}

const maxHelmOutputLines = 200;

type HelmInvocation = {
	readonly helm: HelmRunner;
	readonly arguments_: readonly string[];
	readonly signal: AbortSignal;
	readonly podSteps: PodStepRunner;
};

/**
 * Runs Helm and polls the release records until its first write appears. Any other change up to that point is a
 * concurrent write. After that, runs the plan's pod steps and counts ready pods. Aborting interrupts Helm.
 * @yields The partial outcome after each line of output.
 */
async function* runAndMonitorHelm<P extends Plan>(
	session: Session,
	{pollIntervalMs = 1000, inputs}: HelmExecution<P>,
	start: HelmOutcome<P>,
	{helm, arguments_, signal, podSteps}: HelmInvocation,
): HelmRunSteps<P, Result<HelmOutcome<P>>> {
	let outcome: HelmOutcome<P> = {...start, phase: 'run'};
	yield {kind: 'partial', value: outcome};
	const helmEnded = new AbortController();
	let firstWriteSeen = false;
	const hasRollouts = (await hasControllers(session)) && (start.plan.rollouts ?? []).length > 0;
	const poll = async (): Promise<Partial<HelmOutcome<P>>> => {
		if (firstWriteSeen) {
			await podSteps.advance(signal);
			return {pods: await readPodProgress(session, start.plan, signal)};
		}

		const records = await readCurrentRecordStates(session, start.plan, helmEnded.signal);
		firstWriteSeen = records.ok && diffPinnedRecords(start.plan.records, records.value).length > 0;
		return records.ok && firstWriteSeen ? {concurrentWrites: findWritesBeforeHelm(start.plan, records.value)} : {};
	};

	const run = helm.run(arguments_, signal, inputs);
	let nextLine = run.next();
	let tick: Promise<void> | null = null;
	try {
		for (;;) {
			if (!firstWriteSeen || hasRollouts || podSteps.isWaiting()) {
				tick ??= session.clock.sleep(pollIntervalMs, helmEnded.signal);
			}

			const event = await Promise.race([nextLine, tick ?? nextLine]);
			if (event === undefined) {
				tick = null;
				outcome = {...outcome, ...(await poll())};
			} else if (event.done) {
				return event.value.ok ? ok(applyExit(outcome, event.value.value)) : event.value;
			} else {
				nextLine = run.next();
				const {lines, total} = outcome.output;
				outcome = {
					...outcome,
					output: {lines: [...lines, event.value].slice(-maxHelmOutputLines), total: total + 1},
				};
			}

			yield {kind: 'partial', value: outcome};
		}
	} finally {
		helmEnded.abort();
	}
}

const applyExit = <P extends Plan>(
	outcome: HelmOutcome<P>,
	{exitCode, signal, outputFile}: HelmExit,
): HelmOutcome<P> => ({...outcome, exitCode, signal, outputFile});

const formatExitForJournal = ({exitCode, signal}: HelmOutcome): string =>
	exitCode === null ? `ended by ${signal ?? 'a signal'}` : `exit ${exitCode}`;

const helmNotStarted = {
	output: {lines: [], total: 0},
	outputFile: null,
	exitCode: null,
	signal: null,
	revision: null,
	left: null,
};

/** Checks the result after Helm has exited, and closes the journal entry. */
async function* concludeRun<P extends Plan>(
	session: Session,
	execution: HelmExecution<P>,
	{outcome, podSteps}: {readonly outcome: HelmOutcome<P>; readonly podSteps: PodStepRunner},
	signal: AbortSignal,
): AsyncTask<HelmOutcome<P>> {
	const {plan, evaluator} = execution;
	const {exitCode} = outcome;
	const interrupted = signal.aborted;
	const checked = yield* readStateAfterHelm(session, execution, outcome, signal);
	// A read that fails says nothing about the release, so Helm's own result stands.
	const isUnconfirmed = exitCode === 0 && (checked.after === null || evaluator.isUnconfirmed?.(checked) === true);
	const hasHelmSucceeded = isUnconfirmed || (exitCode === 0 && evaluator.hasSucceeded(checked));
	const hasSucceeded = hasHelmSucceeded && podSteps.hasSucceeded();
	await writeJournal(session, plan, {
		step: 'check',
		result: hasSucceeded ? (isUnconfirmed ? notConfirmed : 'done') : 'failed',
		reason:
			checked.after === null
				? 'the release records could not be read'
				: `latest revision: ${checked.after.helmView.last ?? 'none'}`,
	});
	if (!hasSucceeded) {
		const failure = hasHelmSucceeded
			? `${evaluator.wasDone(checked)}, but some pods were not replaced.`
			: evaluator.describeFailure(checked);
		const facts = [...failure.split('\n'), ...podSteps.describe(), ...describeLostValues(plan, checked.backupId)];
		yield {kind: 'partial', value: {...checked, phase: 'done', facts}};
		const error: AppError = {
			code: interrupted ? 'interrupted' : 'action-failed',
			message: `${interrupted ? 'You interrupted Helm. ' : ''}${facts.join('\n')}`,
			hint: hasHelmSucceeded
				? 'Replace them with the delete-pod or restart action.'
				: evaluator.failureHint(checked),
		};
		await writeJournal(session, plan, {
			step: null,
			result: interrupted ? 'interrupted' : 'failed',
			reason: session.redactor.text(facts[0]!),
			details: formatErrorDetails(error),
		});
		return {ok: false, problem: error};
	}

	yield {kind: 'partial', value: checked};
	if (isUnconfirmed) {
		const facts = [...describeUnconfirmedRun(checked), ...podSteps.describe()];
		return yield* finishRun(session, {...checked, facts, isUnconfirmed}, null);
	}

	const activeClientWrites = [
		...findConcurrentStatusChanges(checked.before, checked.after!, plan.action),
		...checked.concurrentWrites.filter(({isOverwritten}) => isOverwritten && evaluator.failsOnOverwrite),
	];
	const {outcome: watched, late: lateWrites} =
		activeClientWrites.length > 0
			? {outcome: checked, late: activeClientWrites}
			: yield* watchForLateWrites(session, checked, signal);
	const facts = [...evaluator.describeSuccess(watched), ...podSteps.describe()];
	const error = lateWrites.length === 0 ? null : createLateWriteError(plan, evaluator.wasDone(checked), lateWrites);
	return yield* finishRun(session, {...watched, facts}, error);
}

/**
 * Applies a plan by running Helm. Verifies that the plan is current, backs up the release records, verifies again, runs
 * Helm and checks the result. After clearing a lock, watches the records for a minute.
 * Aborting cancels the plan before Helm starts, interrupts a running Helm (leaving the release partially changed), or
 * skips the watch.
 * Errors: `moved` (nothing was run), `read-only`, `plan-stopped`, `helm-missing`, `state-unwritable`, `interrupted`,
 * `action-failed` and read errors.
 * @yields Progress and partial outcomes. The last one before an error has the history before and after the run.
 */
export async function* executeHelm<P extends Plan>(
	session: Session,
	execution: HelmExecution<P>,
	signal: AbortSignal,
): AsyncTask<HelmOutcome<P>> {
	const {plan} = execution;
	const verified = yield* verifyRun(session, execution, signal);
	if (!verified.ok) {
		return verified;
	}

	const {helm} = session;
	const command = plan.steps.find(({id}) => id === 'run')?.command ?? null;
	if (helm === null || command === null) {
		return fail('helm-missing', 'Cannot apply the plan: no Helm binary was found.');
	}

	const initial: HelmOutcome<P> = {...createInitialOutcome(plan, verified.value), ...helmNotStarted};
	const prepared = yield* startRun(session, initial, verified.value, signal);
	if (!prepared.ok) {
		return prepared;
	}

	const current = await prepareForHelm(session, plan, verified.value.targets, signal);
	// Helm's arguments never contain tokens, so they are safe to journal.
	const started = current.ok
		? await writeJournal(session, plan, {step: 'run', result: 'started', reason: formatHelmCommand(plan, command)})
		: current;
	const podSteps = createPodStepRunner(session, plan);
	const invocation = {helm, arguments_: command.slice(1), signal, podSteps};
	const runResult = started.ok ? yield* runAndMonitorHelm(session, execution, prepared.value, invocation) : started;
	if (!runResult.ok) {
		return abandonRun(session, plan, runResult.problem);
	}

	const {exitCode, outputFile} = runResult.value;
	if (exitCode === 0) {
		await podSteps.finish(signal);
	}

	await writeJournal(session, plan, {step: 'run', result: formatExitForJournal(runResult.value), reason: outputFile});
	return yield* concludeRun(session, execution, {outcome: runResult.value, podSteps}, signal);
}
