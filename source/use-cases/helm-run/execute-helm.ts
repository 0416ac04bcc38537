import {quoteCommand} from '../../core/command/command.ts';
import type {HelmResultEvaluator} from '../../core/plan/helm-judge.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import {getUnacknowledgedBlockers} from '../../core/plan/reasons.ts';
import type {Plan} from '../../core/plan/types.ts';
import {fail, ok, type AppError, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {verifyPlanIsCurrent} from '../acting/verify.ts';
import {createLateWriteError, summarizeWatch, watchForLateWrites} from '../acting/watch-records.ts';
import {formatErrorDetails, writeJournal} from '../acting/write-journal.ts';
import {readStateAfterHelm} from './check.ts';
import type {HelmExecution, HelmInvocation} from './moves.ts';
import {prepareHelmRun} from './prepare.ts';
import {runAndMonitorHelm} from './run.ts';

/** The result is safe to journal because Helm's arguments never contain tokens. */
const formatPlannedHelmCommand = ({steps}: Plan): string | null => {
	const command = steps.find(({id}) => id === 'run')?.command ?? null;
	return command === null ? null : quoteCommand(command);
};

const requireHelmInvocation = ({helm, backend, readOnly}: Session, {verdict, reasons, unavailable, steps}: Plan): Result<HelmInvocation> => {
	if (readOnly || backend === 'folder' || unavailable !== null) {
		return fail('read-only', unavailable?.message ?? 'Cannot apply the plan in read-only mode.', 'Run again without --read-only and --from to apply the plan.');
	}

	if (verdict === 'stop') {
		const blockers = getUnacknowledgedBlockers({reasons});
		return fail('plan-stopped', `The plan is blocked: ${blockers.map(({code}) => code).join(', ')}.`, blockers.every(({acknowledge}) => acknowledge !== null) ? `To accept the risks and continue, add: ${blockers.map(({acknowledge}) => `--acknowledge ${acknowledge!}`).join(' ')}` : null);
	}

	const command = steps.find(({id}) => id === 'run')?.command ?? null;
	return helm === null || command === null
		? fail('helm-missing', 'Cannot apply the plan: no Helm binary was found.')
		: ok({helm, arguments_: command.slice(1)});
};

const createHelmRunError = <P extends Plan>(outcome: HelmOutcome<P>, {describeFailure, failureHint: getFailureHint}: HelmResultEvaluator<P>, interrupted: boolean): AppError => ({
	code: interrupted ? 'interrupted' : 'action-failed',
	message: interrupted ? `You interrupted Helm. ${describeFailure(outcome)}` : describeFailure(outcome),
	hint: getFailureHint(outcome),
});

/**
 * Applies a plan by running Helm. Verifies that the plan is current, backs up the release records, verifies again, runs
 * Helm and checks the result. After clearing a lock, watches the records for a minute.
 * Aborting cancels the plan before Helm starts, interrupts a running Helm (leaving the release partially changed), or
 * skips the watch.
 * Errors: `moved` (nothing was run), `read-only`, `plan-stopped`, `helm-missing`, `state-unwritable`, `interrupted`,
 * `action-failed` and read errors.
 * @yields Progress and partial outcomes. The last one before an error has the history before and after the run.
 */
export async function * executeHelm<P extends Plan>(session: Session, execution: HelmExecution<P>, signal: AbortSignal): AsyncTask<HelmOutcome<P>> {
	const {plan, evaluator} = execution;
	const invocation = requireHelmInvocation(session, plan);
	if (!invocation.ok) {
		return invocation;
	}

	const prepared = yield * prepareHelmRun(session, execution, signal);
	if (!prepared.ok) {
		return prepared;
	}

	const verified = signal.aborted ? fail('interrupted', 'Interrupted before Helm was started. Nothing was run.') : await verifyPlanIsCurrent(session, plan, signal);
	const started = verified.ok ? await writeJournal(session, plan, {step: 'run', result: 'started', reason: formatPlannedHelmCommand(plan)}) : verified;
	if (!started.ok) {
		await writeJournal(session, plan, {step: null, result: 'not run', reason: started.problem.code, details: formatErrorDetails(started.problem)});
		return started;
	}

	const runResult = yield * runAndMonitorHelm(session, execution, prepared.value, {...invocation.value, signal});
	if (!runResult.ok) {
		await writeJournal(session, plan, {step: null, result: 'not run', reason: runResult.problem.code, details: formatErrorDetails(runResult.problem)});
		return runResult;
	}

	const {exitCode, outputFile} = runResult.value;
	await writeJournal(session, plan, {step: 'run', result: exitCode === null ? `ended by ${runResult.value.signal ?? 'a signal'}` : `exit ${exitCode}`, reason: outputFile});
	const interrupted = signal.aborted;
	const checked = yield * readStateAfterHelm(session, execution, runResult.value, signal);
	const hasSucceeded = exitCode === 0 && evaluator.hasSucceeded(checked);
	await writeJournal(session, plan, {step: 'check', result: hasSucceeded ? 'done' : 'failed', reason: checked.after === null ? 'the release records could not be read' : `latest revision: ${checked.after.believed.last ?? 'none'}`});
	if (!hasSucceeded) {
		const facts = evaluator.describeFailure(checked).split('\n');
		yield {kind: 'partial', value: {...checked, phase: 'done', facts}};
		const error = createHelmRunError(checked, evaluator, interrupted);
		await writeJournal(session, plan, {step: null, result: interrupted ? 'interrupted' : 'failed', reason: session.redactor.text(facts[0]!), details: formatErrorDetails(error)});
		return {ok: false, problem: error};
	}

	yield {kind: 'partial', value: checked};
	const activeClientWrites = evaluator.alive(checked);
	const {outcome: watched, late: lateWrites} = activeClientWrites.length > 0 ? {outcome: checked, late: activeClientWrites} : yield * watchForLateWrites(session, checked, signal);
	const facts = evaluator.describeSuccess(watched);
	const error = lateWrites.length === 0 ? null : createLateWriteError(plan, evaluator.wasDone(plan), lateWrites);
	const journaled = await writeJournal(session, plan, {
		step: null,
		result: error === null ? 'succeeded' : 'late write',
		reason: summarizeWatch(watched, session),
		details: error === null ? facts : [...formatErrorDetails(error), ...facts],
	});
	const outcome: HelmOutcome<P> = {...watched, phase: 'done', facts: journaled.ok ? facts : [...facts, `The outcome could not be added to the journal: ${journaled.problem.message}`]};
	if (error !== null) {
		yield {kind: 'partial', value: outcome};
		return {ok: false, problem: error};
	}

	return ok(outcome);
}
