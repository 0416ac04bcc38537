/** Runs the writes that a plan makes before Helm starts: suspending Flux, CRDs, adoptions and deletions. */
import {getUid} from '../../kubernetes/fields.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {Session} from '../../session/types.ts';
import {isJsonEqual, type JsonValue} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import {readWriteTargets, verifyWriteTargets, writeResource} from './write.ts';
import {stripVolatileFields} from '../plan/writes.ts';
import {waitForPrerequisite} from './wait.ts';
import {writeWithJournal} from './audit.ts';
import {failStalePlan, verifyPlanIsCurrent} from './verify.ts';

const readTarget = async (session: Session, step: PlanStep, signal: AbortSignal): Promise<Result<JsonValue>> => {
	const targets = await readWriteTargets(session, {steps: [step]}, signal);
	return targets.ok ? ok(targets.value.get(step.patch!.object) ?? null) : targets;
};

/** A deletion tolerates status updates since the backup, which has `saved`. */
async function runStep(session: Session, plan: Plan, step: PlanStep, saved: JsonValue): Promise<Result<unknown>> {
	const patch = step.patch as ObjectPatch;
	const live = await readTarget(session, step, new AbortController().signal);
	if (!live.ok) {
		return live;
	}

	const isUnchanged =
		getUid(live.value) === patch.target.uid &&
		isJsonEqual(stripVolatileFields(live.value), stripVolatileFields(saved));
	const deletable = isUnchanged ? ok(null) : failStalePlan([`${patch.object} was modified.`]);
	const current =
		patch.operation === 'delete'
			? deletable
			: verifyWriteTargets({steps: [step]}, new Map([[patch.object, live.value]]));
	return current.ok
		? writeWithJournal(session, plan, {object: patch.object, reason: step.title}, async () =>
				writeResource(session, patch, live.value),
			)
		: current;
}

/** Verifies that the plan is current, before and after these writes. Flux may write until it is suspended. */
export async function prepareForHelm(
	session: Session,
	plan: Plan,
	targets: ReadonlyMap<string, JsonValue>,
	signal: AbortSignal,
): Promise<Result<null>> {
	const steps = plan.steps
		.slice(
			0,
			plan.steps.findIndex(({id}) => id === 'run'),
		)
		.filter(({patch}) => patch?.subject === 'object')
		// Flux must not react to a deletion.
		.toSorted((a, b) => Number(a.patch?.operation === 'delete') - Number(b.patch?.operation === 'delete'));
	const completed: string[] = [];
	let result: Result<unknown> = await verifyPlanIsCurrent(session, plan, signal);
	for (const step of steps) {
		const patch = step.patch as ObjectPatch;
		result = result.ok ? await runStep(session, plan, step, targets.get(patch.object) ?? null) : result;
		if (result.ok) {
			completed.push(step.title);
			result = await waitForPrerequisite(session, step);
			result = result.ok ? await verifyPlanIsCurrent(session, plan, signal) : result;
		}
	}

	if (result.ok || completed.length === 0) {
		return result.ok ? ok(null) : result;
	}

	return fail(
		'action-failed',
		`Helm was not run. ${result.problem.message}\nCompleted steps: ${completed.join('; ')}.`,
		'These steps stay in effect. Run the same command again to finish, or run triage.',
	);
}
