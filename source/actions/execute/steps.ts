/** The runner of every plan. It executes the steps in the order in which the plan shows them. */
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import type {Session} from '../../session/types.ts';
import {isMapping, type JsonValue} from '../../shared/json.ts';
import {type TaskUpdate, neverAborted} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {formatHelmCommand} from '../plan/commands.ts';
import {summarizePlannedChange} from '../plan/format.ts';
import type {PlanStep} from '../plan/types.ts';
import {changesOnlyManagers, toNewResource} from '../plan/writes.ts';
import {writeJournal, writeWithJournal} from './audit.ts';
import type {BaseOutcome} from './helm-outcome.ts';
import {attemptPodStep, describeSkippedPodStep} from './pods.ts';
import {startHelm, type HelmInvocation, type HelmProgress, type RunningHelm} from './running-helm.ts';
import {verifyPlanIsCurrent} from './verify.ts';
import {waitForPrerequisite} from './wait.ts';
import {applyPlannedWrite, type ExpectedWriteState, type WriteSource} from './write.ts';

type StepInputs = Pick<ExpectedWriteState, 'targets'> & {
	/** Needed by a plan that writes release records. */
	readonly source?: WriteSource;
	/** Needed by a plan that runs Helm. */
	readonly invocation?: HelmInvocation;
};

export type StepResults<O extends BaseOutcome = BaseOutcome> = Pick<ExpectedWriteState, 'pinned'> & {
	readonly outcome: O;
	/** Why the run stopped at a write, or Helm could not be started. */
	readonly problem: AppError | null;
	/** Each resource as the API server returned it from the last write of its values, by address. */
	readonly responses: ExpectedWriteState['targets'];
	/** One sentence for each step that waits for Helm's changes. */
	readonly podSteps: ReadonlyArray<{readonly isDone: boolean; readonly message: string}>;
};

function formatPatchForJournal({patch, title}: PlanStep & {readonly patch: PlannedPatch}, {redactor}: Session): string {
	const changes = patch.changes.map(change => summarizePlannedChange(change, redactor));
	return patch.operation === 'patch' && changes.length > 0 ? changes.join('; ') : title;
}

/** Puts a deleted resource back if its successor is rejected, and adds the result to the error. */
async function restoreDeleted(
	session: Session,
	{plan}: BaseOutcome,
	{object, helmMethod}: ObjectPatch,
	{saved, problem}: {readonly saved: JsonValue | undefined; readonly problem: AppError},
): Promise<AppError> {
	if (helmMethod === undefined || problem.code === 'moved' || !isMapping(saved) || session.objects === null) {
		return problem;
	}

	const {create} = session.objects;
	const restored = await writeWithJournal(session, plan, {object, reason: 'restore from the backup'}, async () =>
		create(toNewResource(saved), helmMethod),
	);
	const {kind, name} = getLiveObjectName(saved);
	return restored.ok
		? {...problem, message: `${problem.message}\n${kind}/${name} was restored from the backup.`}
		: problem;
}

/**
 * Verifies the cluster and the release records before each step, and stops at the first failure. Steps that follow
 * Helm run while it waits, because it waits for the very pods that they replace. Aborting interrupts only Helm:
 * a write that was already sent cannot be canceled, and a half-applied plan is worse than a completed one.
 */
export async function* runSteps<O extends BaseOutcome>(
	session: Session,
	start: O,
	{targets, source, invocation}: StepInputs,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<O>, StepResults<O>, void> {
	const {plan} = start;
	const podSteps: Array<StepResults['podSteps'][number]> = [];
	let outcome: O = invocation === undefined ? {...start, phase: 'write'} : start;
	let state: ExpectedWriteState = {pinned: plan.records, targets};
	let helm: RunningHelm | null = null;
	const responses = new Map<string, JsonValue>();

	async function* follow<T>(events: AsyncGenerator<HelmProgress, T, void>): AsyncGenerator<TaskUpdate<O>, T, void> {
		for (;;) {
			const event = await events.next();
			if (event.done === true) {
				return event.value;
			}

			outcome = {...outcome, ...event.value};
			yield {kind: 'partial', value: outcome};
		}
	}

	async function runWrite(step: PlanStep, patch: PlannedPatch): Promise<Result<unknown>> {
		const entry = {object: patch.object, reason: formatPatchForJournal({...step, patch}, session)};
		const written = await writeWithJournal(session, plan, entry, async () =>
			applyPlannedWrite(session, {...step, patch}, outcome, {...state, source}),
		);
		if (!written.ok) {
			const failure = {saved: targets.get(patch.object), problem: written.problem};
			return patch.subject === 'object'
				? {ok: false, problem: await restoreDeleted(session, outcome, patch, failure)}
				: written;
		}

		state = written.value;
		if (!changesOnlyManagers(patch)) {
			responses.set(patch.object, state.targets.get(patch.object) ?? null);
		}

		outcome = {...outcome, written: [...outcome.written, step.title]};
		return waitForPrerequisite(session, step);
	}

	async function announceHelm({command}: PlanStep): Promise<Result<unknown>> {
		// Helm's arguments never contain tokens, so they are safe to journal.
		return signal.aborted
			? fail('interrupted', 'Interrupted before Helm started.')
			: writeJournal(session, plan, {step: 'run', result: 'started', reason: formatHelmCommand(plan, command!)});
	}

	async function* runPodStep(
		running: RunningHelm,
		title: string,
		patch: ObjectPatch,
	): AsyncGenerator<TaskUpdate<O>, void, void> {
		const result = yield* follow(running.runWhenDue(async () => attemptPodStep(session, plan, patch, signal)));
		if (result?.ok !== true) {
			podSteps.push({isDone: false, message: describeSkippedPodStep(patch, result?.problem ?? null)});
			return;
		}

		podSteps.push({isDone: true, message: result.value.message});
		outcome = result.value.isWritten ? {...outcome, written: [...outcome.written, title]} : outcome;
	}

	const finish = (result: Result<unknown>): StepResults<O> => ({
		outcome,
		pinned: state.pinned,
		problem: result.ok ? null : result.problem,
		responses,
		podSteps,
	});

	for (const step of plan.steps.filter(({id}) => id === 'write' || id === 'run')) {
		if (helm !== null) {
			yield* runPodStep(helm, step.title, step.patch as ObjectPatch);
			continue;
		}

		yield {kind: 'partial', value: outcome};
		const verified = await verifyPlanIsCurrent(session, {...plan, records: state.pinned}, neverAborted);
		if (!verified.ok) {
			return finish(verified);
		}

		const result = await (step.patch === null ? announceHelm(step) : runWrite(step, step.patch));
		if (!result.ok) {
			return finish(result);
		}

		if (step.patch === null) {
			outcome = {...outcome, phase: 'run'};
			yield {kind: 'partial', value: outcome};
			helm = await startHelm(session, plan, invocation!, signal);
		}
	}

	return finish(helm === null ? ok(null) : yield* follow(helm.waitForExit()));
}
