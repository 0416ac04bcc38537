import {planAction} from '../../actions/registry.ts';
import {formatPlanDiffs, type FormattedPlan} from '../../core/plan/tell-objects.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {forwardProgress} from '../../use-cases/progress.ts';
import type {EffectSignatures} from '../state/effect.ts';

/**
 * Plans an action and formats its field changes. Values are redacted here because the screen does not know their field
 * paths.
 */
export async function * loadFormattedPlan(session: Session, {actionRequest, release, acknowledge}: Omit<EffectSignatures['planAction']['input'], 'clientDead'>, signal: AbortSignal): AsyncTask<FormattedPlan> {
	const result = yield * forwardProgress(planAction(session, actionRequest, {...release, acknowledge}, signal));
	if (!result.ok) {
		return result;
	}

	const formattedPlan = formatPlanDiffs(result.value, session.redactor);
	return signal.aborted ? fail('interrupted', 'Planning was interrupted.') : ok(formattedPlan);
}
