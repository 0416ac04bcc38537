import {diffPlans} from '../../core/plan/moved.ts';
import {getUnacknowledgedBlockers} from '../../core/plan/reasons.ts';
import {isRollbackPlan, type Plan, type PlanBlocker} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {forwardProgress, type ProgressStep} from '../progress.ts';
import {failStalePlan} from './verify.ts';

/** The plan that the user confirmed. `again` rebuilds it from the current cluster state. */
export type ConfirmedPlan = {readonly plan: Plan; readonly replan: (signal: AbortSignal) => AsyncTask<Plan>};

const getBlockedPlanText = (plan: Plan): {readonly subject: string; readonly hint: string} => isRollbackPlan(plan)
	? {subject: 'The rollback', hint: 'Nothing was run. Plan the action again and review the new plan.'}
	: {subject: 'The plan', hint: 'Nothing was written. Review the new plan.'};

/** Adds the resource's name if the message does not already include it. */
const formatBlockerWithResource = ({code, message, object}: PlanBlocker): string => `${code}: ${object === null || message.includes(object) ? '' : `${object}: `}${message}`;

/**
 * Rebuilds the plan from the current cluster state, verifies that it matches the confirmed plan, and returns the new
 * one.
 * Errors: `moved`, `plan-stopped`, and planning errors.
 */
export async function * revalidatePlan({plan, replan: rebuildPlan}: ConfirmedPlan, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<Plan>, void> {
	const fresh = yield * forwardProgress(rebuildPlan(signal));
	if (!fresh.ok) {
		return fresh;
	}

	if (fresh.value.digest !== plan.digest) {
		const changes = diffPlans(plan, fresh.value);
		return failStalePlan(changes.length > 0 ? changes : ['the plan now has different steps.']);
	}

	const blockers = getUnacknowledgedBlockers(fresh.value);
	const {subject, hint} = getBlockedPlanText(plan);
	return blockers.length === 0 ? ok(fresh.value) : fail('plan-stopped', `${subject} is now blocked: ${blockers.map(blocker => formatBlockerWithResource(blocker)).join(' ')}`, hint);
}
