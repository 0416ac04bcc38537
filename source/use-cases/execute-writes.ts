import {movedRecords} from '../core/plan/moved.ts';
import {pinRecords} from '../core/plan/plan-frame.ts';
import {standingReasons} from '../core/plan/reasons.ts';
import type {Plan} from '../core/plan/types.ts';
import {missingWrites, writesDone, writesStopped} from '../core/plan/writes/ending.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import {fail, ok, type Problem, type Result} from '../core/problem/problem.ts';
import type {BackupFile} from '../ports/file-system.ts';
import type {LedgerWriter} from '../ports/ledger-writer.ts';
import type {Session} from '../ports/session.ts';
import type {Step, Steps} from '../ports/step.ts';
import {declare} from './acting/declare.ts';
import {holdToPlan, type Confirmed} from './acting/hold-to-plan.ts';
import {saveRecords} from './acting/save-records.ts';
import {lateWriteProblem, summarizeWatch, watch} from './acting/watch-records.ts';
import {problemDetails, writeJournal} from './acting/write-journal.ts';
import {loadHistoryOrNone} from './load-history.ts';
import {seeBefore} from './report/see-before.ts';
import {holdTargets, readTargets} from './writes/read-targets.ts';
import {movedBeside, runWrites, type Written} from './writes/run-writes.ts';
import type {WriteSource} from './writes/write-source.ts';

/** A confirmed plan, a function that rebuilds it, and the source of the record content to write. */
type WritesInput = Confirmed & {
	readonly source: WriteSource;
	/** Returns extra files to include in the backup. An error aborts the plan before the first write. */
	readonly beside?: (plan: Plan) => Promise<Result<readonly BackupFile[]>>;
};

const runnable = ({writer, world, readOnly}: Session, {verdict, reasons, unavailable}: Plan): Result<LedgerWriter> => {
	if (readOnly || world === 'folder' || unavailable !== null || writer === null) {
		return fail('read-only', unavailable?.message ?? 'Cannot apply the plan in read-only mode.', 'Run again without --read-only and --from to apply the plan.');
	}

	return verdict === 'go' ? ok(writer) : fail('plan-stopped', `The plan is blocked: ${standingReasons({reasons}).map(({code}) => code).join(', ')}.`);
};

/** If any writes completed before the error, lists them in the message and suggests the undo command. */
const stoppedBy = ({code, message, hint}: Problem, outcome: WriteOutcome): Problem => outcome.written.length === 0
	? {code, message, hint}
	: {code: 'action-failed', message: [message, ...writesStopped(outcome)].join('\n'), hint: outcome.backupId === null ? hint : `Run \`helm-triage undo ${outcome.backupId}\` to revert the completed writes.`};

/** Reads back the release records and the modified resources. */
async function * check(session: Session, outcome: WriteOutcome): AsyncGenerator<Step<WriteOutcome>, WriteOutcome, void> {
	yield {kind: 'partial', value: {...outcome, phase: 'check'}};
	const {signal} = new AbortController();
	const after = yield * loadHistoryOrNone(session, outcome.plan.release, signal);
	const targets = await readTargets(session, outcome.plan, signal);
	return {
		...outcome,
		phase: 'check',
		after: after.ok ? after.value : null,
		targetsAfter: targets.ok ? targets.value : null,
	};
}

/** If no write failed, the missing changes must have been overwritten by another client. */
const endedBadly = ({plan, ...outcome}: WriteOutcome, problem: Problem | null, missing: readonly string[]): Problem => problem === null
	? fail('action-failed', `The API server accepted the writes, but another client has since overwritten them: ${missing.join(', ')}.`, `Check \`helm-triage history ${plan.release.namespace ?? plan.cluster.namespace}/${plan.release.name}\`.`).problem
	: stoppedBy(problem, {plan, ...outcome});

/** The record of an upgrade that began between our last write and the check, if nothing else changed. */
const findNewUpgrade = ({plan, after}: WriteOutcome, pinned: Written['pinned']): string | null => {
	const newest = after?.revisions[0];
	if (after === null || plan.action !== 'unlock' || newest?.status !== 'pending-upgrade' || (newest.revision ?? 0) <= (plan.from ?? 0)) {
		return null;
	}

	// A deletion leaves no resourceVersion to compare with.
	const {name, resourceVersion} = newest.record.object;
	const isLater = pinned.length === plan.records.length && pinned.every(record => Number(record.resourceVersion) < Number(resourceVersion));
	return isLater && movedRecords(pinned, pinRecords(after).filter(record => record.name !== name)).length === 0 ? name : null;
};

/** Checks that every write took effect, detects concurrent writes, and records any failure in the journal. */
async function * settle(session: Session, {outcome: wrote, pinned, problem}: Written): AsyncGenerator<Step<WriteOutcome>, Result<WriteOutcome>, void> {
	const {plan} = wrote;
	const beside = await movedBeside(session, wrote, pinned);
	const checked = yield * check(session, {...wrote, strangers: beside.ok ? beside.value.map(what => ({revision: null, what})) : []});
	const missing = missingWrites(checked);
	if (problem === null && missing.length === 0) {
		yield {kind: 'partial', value: checked};
		return ok(checked);
	}

	yield {kind: 'partial', value: {...checked, phase: 'done', facts: writesStopped(checked)}};
	const failure = endedBadly(checked, problem, missing);
	const details = [...problemDetails(failure), ...checked.strangers.map(({what}) => what)];
	await writeJournal(session, plan, {step: null, result: 'failed', reason: problem?.code ?? `changes missing after write: ${missing.join(', ')}`, details});
	return {ok: false, problem: failure};
}

/** Watches for late writes by the client that held the lock, then records the final outcome in the journal. */
async function * watchAndEnd(session: Session, checked: WriteOutcome, deploying: string | null, signal: AbortSignal): AsyncGenerator<Step<WriteOutcome>, Result<WriteOutcome>, void> {
	const {plan} = checked;
	const concurrent = deploying === null ? checked.strangers : [];
	const {outcome: watched, late} = yield * watch(session, {...checked, strangers: concurrent}, signal, deploying);
	const facts = writesDone(watched);
	const conflicts = [...concurrent, ...late];
	const problem = conflicts.length === 0 ? null : lateWriteProblem(plan, 'The release records were updated', conflicts);
	const noted = await writeJournal(session, plan, {
		step: null,
		result: problem === null ? 'succeeded' : 'late write',
		reason: summarizeWatch(watched, session),
		details: problem === null ? facts : [...problemDetails(problem), ...facts],
	});
	const outcome: WriteOutcome = {...watched, phase: 'done', facts: noted.ok ? facts : [...facts, `The outcome could not be added to the journal: ${noted.problem.message}`]};
	if (problem !== null) {
		yield {kind: 'partial', value: outcome};
		return {ok: false, problem};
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
export async function * executeWrites(session: Session, input: WritesInput, signal: AbortSignal): Steps<WriteOutcome> {
	const able = runnable(session, input.plan);
	if (!able.ok) {
		return able;
	}

	const seen = yield * seeBefore(session, input.plan, signal);
	const held = yield * holdToPlan(input, signal);
	if (!held.ok) {
		return held;
	}

	// Use the rebuilt steps, because controllers may have updated resource status since the plan was confirmed.
	const plan: Plan = {...input.plan, steps: held.value.steps, objects: held.value.objects};
	const before = yield * loadHistoryOrNone(session, plan.release, signal);
	if (!before.ok) {
		return before;
	}

	const targets = await readTargets(session, plan, signal);
	if (!targets.ok) {
		return targets;
	}

	const still = holdTargets(plan, targets.value);
	if (!still.ok) {
		return still;
	}

	const declared = await declare(session, plan);
	if (!declared.ok) {
		return declared;
	}

	const begun: WriteOutcome = {
		plan,
		phase: 'backup',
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
	yield {kind: 'partial', value: begun};
	const beside = await input.beside?.(plan) ?? ok([]);
	const saved = beside.ok ? yield * saveRecords(session, plan, {history: before.value, targets: targets.value, seen, beside: beside.value}, signal) : beside;
	const backedUp = saved.ok ? await writeJournal(session, plan, {step: 'backup', result: 'done', reason: saved.value.folder}) : saved;
	if (!saved.ok || !backedUp.ok || signal.aborted) {
		const failure = backedUp.ok ? fail('interrupted', 'Interrupted before the first write. Nothing was written.') : backedUp;
		await writeJournal(session, plan, {step: null, result: 'not run', reason: signal.aborted ? 'interrupted' : 'backup failed', details: problemDetails(failure.problem)});
		return failure;
	}

	const writing = yield * runWrites({session, writer: able.value, source: input.source}, {...begun, backup: saved.value.folder, backupId: saved.value.id});
	const checked = yield * settle(session, writing);
	return checked.ok ? yield * watchAndEnd(session, checked.value, findNewUpgrade(checked.value, writing.pinned), signal) : checked;
}
