import {notConfirmed} from '../../audit/entries.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {type AsyncTask, type TaskUpdate, neverAborted} from '../../shared/progress.ts';
import {fail, type AppError} from '../../shared/result.ts';
import {describeLostValues} from '../plan/backup.ts';
import type {Plan} from '../plan/types.ts';
import {formatErrorDetails, writeJournal} from './audit.ts';
import {
	findConcurrentlyCompletedOperations,
	findConcurrentStatusChanges,
	findWritesDuringHelm,
} from './concurrent-writes.ts';
import {compareWithPlan, describeDifferences} from './compare.ts';
import {describeSteps, describeUnconfirmedRun, type HelmOutcome, type HelmResultEvaluator} from './helm-outcome.ts';
import {abandonRun, createInitialOutcome, finishRun, startRun, verifyRun} from './lifecycle.ts';
import type {HelmInvocation} from './running-helm.ts';
import {runSteps, type StepResults} from './steps.ts';
import {type ConfirmedPlan} from './verify.ts';
import {createLateWriteError, watchForLateWrites} from './watch.ts';
import {verifyWriteTargets} from './write.ts';

/** One phase of a Helm run. Yields progress and partial outcomes, and returns `T`. */
export type HelmRunSteps<P extends Plan, T> = AsyncGenerator<TaskUpdate<HelmOutcome<P>>, T, void>;

/** A confirmed plan that runs Helm, with functions to rebuild it and to evaluate the result. */
type HelmExecution<P extends Plan> = ConfirmedPlan<P> &
	Omit<HelmInvocation, 'helm'> & {
		readonly evaluator: HelmResultEvaluator<P>;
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
	const loaded = yield* loadHistoryOrEmpty(session, before.release, neverAborted);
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

/** Lists the steps that were done, and the resources that a failure has left missing or unchanged. */
async function describeUnfinishedPlan(
	session: Session,
	outcome: HelmOutcome,
	hasRunHelm: boolean,
): Promise<readonly string[]> {
	const {plan} = outcome;
	// An uninstall reports its remaining resources itself.
	const differences = plan.action === 'uninstall' ? [] : await compareWithPlan(session, plan);
	const recreated = new Set(plan.objects.filter(({change}) => change === 'recreate').map(({address}) => address));
	const deleted = differences.filter(({address, state}) => state === 'missing' && recreated.has(address));
	const others = differences.filter(difference => difference.state !== 'unread' && !deleted.includes(difference));
	return [
		...describeSteps(outcome, hasRunHelm),
		...deleted.map(({address}) => `${address} was deleted and has not been created again.`),
		...(hasRunHelm && others.length > 0 ? [`Not as planned: ${describeDifferences(others)}.`] : []),
	];
}

/** Checks the result after Helm has exited, and closes the journal entry. */
async function* concludeRun<P extends Plan>(
	session: Session,
	execution: HelmExecution<P>,
	{outcome, podSteps}: StepResults<HelmOutcome<P>>,
	signal: AbortSignal,
): AsyncTask<HelmOutcome<P>> {
	const {plan, evaluator} = execution;
	const {exitCode} = outcome;
	const interrupted = signal.aborted;
	const podFacts = podSteps.map(({message}) => message);
	const checked = yield* readStateAfterHelm(session, execution, outcome, signal);
	// A read that fails says nothing about the release, so Helm's own result stands.
	const isUnconfirmed = exitCode === 0 && (checked.after === null || evaluator.isUnconfirmed?.(checked) === true);
	const hasHelmSucceeded = isUnconfirmed || (exitCode === 0 && evaluator.hasSucceeded(checked));
	const hasSucceeded = hasHelmSucceeded && podSteps.every(({isDone}) => isDone);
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
		const facts = [
			...failure.split('\n'),
			...(await describeUnfinishedPlan(session, checked, true)),
			...podFacts,
			...describeLostValues(plan, checked.backupId),
		];
		yield {kind: 'partial', value: {...checked, phase: 'done', facts}};
		const error: AppError = {
			code: interrupted ? 'interrupted' : 'action-failed',
			message: `${interrupted ? 'You interrupted Helm. ' : ''}${facts.join('\n')}`,
			summary: failure,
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
		const facts = [...describeUnconfirmedRun(checked), ...podFacts];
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
	const facts = [...evaluator.describeSuccess(watched), ...podFacts];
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
	const {rebuilt, targets} = verified.value;
	// The steps after Helm check their targets when they are due.
	const earlySteps = rebuilt.steps.slice(
		0,
		rebuilt.steps.findIndex(({id}) => id === 'run'),
	);
	const unchanged = verifyWriteTargets({steps: earlySteps}, targets);
	const prepared = unchanged.ok ? yield* startRun(session, initial, verified.value, signal) : unchanged;
	if (!prepared.ok) {
		return prepared;
	}

	const invocation = {helm, inputs: execution.inputs, pollIntervalMs: execution.pollIntervalMs};
	const results = yield* runSteps(session, prepared.value, {targets, invocation}, signal);
	const {outcome, problem} = results;
	if (problem === null) {
		await writeJournal(session, plan, {
			step: 'run',
			result: formatExitForJournal(outcome),
			reason: outcome.outputFile,
		});
		return yield* concludeRun(session, execution, results, signal);
	}

	if (outcome.written.length === 0) {
		return abandonRun(session, plan, problem);
	}

	const cause = `Helm was not run. ${problem.message}`;
	const facts = [cause, ...(await describeUnfinishedPlan(session, outcome, false))];
	return abandonRun(session, plan, {
		code: 'action-failed',
		message: facts.join('\n'),
		summary: cause,
		hint: 'The completed steps stay in effect. Run the same command again to finish, or run triage.',
	});
}
