import {movedPlan} from '../../core/plan/moved.ts';
import {standingReasons} from '../../core/plan/reasons.ts';
import {isRollback, type Plan, type StopReason} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Steps} from '../../ports/step.ts';
import {inside, type Progress} from '../progress.ts';
import {moved} from './verify.ts';

/** The plan that the user confirmed. `again` rebuilds it from the current cluster state. */
export type Confirmed = {readonly plan: Plan; readonly again: (signal: AbortSignal) => Steps<Plan>};

const stoppedNow = (plan: Plan): {readonly subject: string; readonly hint: string} => isRollback(plan)
	? {subject: 'The rollback', hint: 'Nothing was run. Plan the action again and review the new plan.'}
	: {subject: 'The plan', hint: 'Nothing was written. Review the new plan.'};

/** Adds the resource's name if the message does not already include it. */
const inWords = ({code, message, object}: StopReason): string => `${code}: ${object === null || message.includes(object) ? '' : `${object}: `}${message}`;

/**
 * Rebuilds the plan from the current cluster state, verifies that it matches the confirmed plan, and returns the new
 * one.
 * Errors: `moved`, `plan-stopped`, and planning errors.
 */
export async function * holdToPlan({plan, again}: Confirmed, signal: AbortSignal): AsyncGenerator<Progress, Result<Plan>, void> {
	const fresh = yield * inside(again(signal));
	if (!fresh.ok) {
		return fresh;
	}

	if (fresh.value.digest !== plan.digest) {
		const changes = movedPlan(plan, fresh.value);
		return moved(changes.length > 0 ? changes : ['the plan now has different steps.']);
	}

	const standing = standingReasons(fresh.value);
	const {subject, hint} = stoppedNow(plan);
	return standing.length === 0 ? ok(fresh.value) : fail('plan-stopped', `${subject} is now blocked: ${standing.map(reason => inWords(reason)).join(' ')}`, hint);
}
