import {quoteCommand} from '../../core/command/command.ts';
import type {HelmJudge} from '../../core/plan/helm-judge.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import {standingReasons} from '../../core/plan/reasons.ts';
import type {Plan} from '../../core/plan/types.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {verify} from '../acting/verify.ts';
import {lateWriteProblem, summarizeWatch, watch} from '../acting/watch-records.ts';
import {problemDetails, writeJournal} from '../acting/write-journal.ts';
import {check} from './check.ts';
import type {HelmAct, Runnable} from './moves.ts';
import {prepare} from './prepare.ts';
import {run} from './run.ts';

/** The result is safe to journal because Helm's arguments never contain tokens. */
const commandOf = ({steps}: Plan): string | null => {
	const command = steps.find(({id}) => id === 'run')?.command ?? null;
	return command === null ? null : quoteCommand(command);
};

const runnable = ({helm, world, readOnly}: Session, {verdict, reasons, unavailable, steps}: Plan): Result<Runnable> => {
	if (readOnly || world === 'folder' || unavailable !== null) {
		return fail('read-only', unavailable?.message ?? 'Cannot apply the plan in read-only mode.', 'Run again without --read-only and --from to apply the plan.');
	}

	if (verdict === 'stop') {
		const open = standingReasons({reasons});
		return fail('plan-stopped', `The plan is blocked: ${open.map(({code}) => code).join(', ')}.`, open.every(({acknowledge}) => acknowledge !== null) ? `To accept the risks and continue, add: ${open.map(({acknowledge}) => `--acknowledge ${acknowledge!}`).join(' ')}` : null);
	}

	const command = steps.find(({id}) => id === 'run')?.command ?? null;
	return helm === null || command === null
		? fail('helm-missing', 'Cannot apply the plan: no Helm binary was found.')
		: ok({helm, arguments_: command.slice(1)});
};

const problemOf = <P extends Plan>(outcome: HelmOutcome<P>, {badEnd, afterBadEnd}: HelmJudge<P>, interrupted: boolean): Problem => ({
	code: interrupted ? 'interrupted' : 'action-failed',
	message: interrupted ? `You interrupted Helm. ${badEnd(outcome)}` : badEnd(outcome),
	hint: afterBadEnd(outcome),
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
export async function * executeHelm<P extends Plan>(session: Session, act: HelmAct<P>, signal: AbortSignal): Steps<HelmOutcome<P>> {
	const {plan, judge} = act;
	const able = runnable(session, plan);
	if (!able.ok) {
		return able;
	}

	const prepared = yield * prepare(session, act, signal);
	if (!prepared.ok) {
		return prepared;
	}

	const held = signal.aborted ? fail('interrupted', 'Interrupted before Helm was started. Nothing was run.') : await verify(session, plan, signal);
	const begun = held.ok ? await writeJournal(session, plan, {step: 'run', result: 'started', reason: commandOf(plan)}) : held;
	if (!begun.ok) {
		await writeJournal(session, plan, {step: null, result: 'not run', reason: begun.problem.code, details: problemDetails(begun.problem)});
		return begun;
	}

	const ran = yield * run(session, act, prepared.value, {...able.value, signal});
	if (!ran.ok) {
		await writeJournal(session, plan, {step: null, result: 'not run', reason: ran.problem.code, details: problemDetails(ran.problem)});
		return ran;
	}

	const {exitCode, outputFile} = ran.value;
	await writeJournal(session, plan, {step: 'run', result: exitCode === null ? `ended by ${ran.value.signal ?? 'a signal'}` : `exit ${exitCode}`, reason: outputFile});
	const interrupted = signal.aborted;
	const checked = yield * check(session, act, ran.value, signal);
	const good = exitCode === 0 && judge.hasSucceeded(checked);
	await writeJournal(session, plan, {step: 'check', result: good ? 'done' : 'failed', reason: checked.after === null ? 'the release records could not be read' : `latest revision: ${checked.after.believed.last ?? 'none'}`});
	if (!good) {
		const facts = judge.badEnd(checked).split('\n');
		yield {kind: 'partial', value: {...checked, phase: 'done', facts}};
		const problem = problemOf(checked, judge, interrupted);
		await writeJournal(session, plan, {step: null, result: interrupted ? 'interrupted' : 'failed', reason: session.redactor.text(facts[0]!), details: problemDetails(problem)});
		return {ok: false, problem};
	}

	yield {kind: 'partial', value: checked};
	const alive = judge.alive(checked);
	const {outcome: watched, late} = alive.length > 0 ? {outcome: checked, late: alive} : yield * watch(session, checked, signal);
	const facts = judge.goodEnd(watched);
	const problem = late.length === 0 ? null : lateWriteProblem(plan, judge.wasDone(plan), late);
	const noted = await writeJournal(session, plan, {
		step: null,
		result: problem === null ? 'succeeded' : 'late write',
		reason: summarizeWatch(watched, session),
		details: problem === null ? facts : [...problemDetails(problem), ...facts],
	});
	const outcome: HelmOutcome<P> = {...watched, phase: 'done', facts: noted.ok ? facts : [...facts, `The outcome could not be added to the journal: ${noted.problem.message}`]};
	if (problem !== null) {
		yield {kind: 'partial', value: outcome};
		return {ok: false, problem};
	}

	return ok(outcome);
}
