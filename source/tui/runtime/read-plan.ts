import {planAction} from '../../actions/registry.ts';
import {toldPlan, type ToldPlan} from '../../core/plan/tell-objects.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {inside} from '../../use-cases/progress.ts';
import type {Uses} from '../state/effect.ts';

/**
 * Plans an action and formats its field changes. Values are redacted here because the screen does not know their field
 * paths.
 */
export async function * readPlan(session: Session, {goal, release, acknowledge}: Omit<Uses['rehearse']['input'], 'clientDead'>, signal: AbortSignal): Steps<ToldPlan> {
	const rehearsed = yield * inside(planAction(session, goal, {...release, acknowledge}, signal));
	if (!rehearsed.ok) {
		return rehearsed;
	}

	const told = toldPlan(rehearsed.value, session.redactor);
	return signal.aborted ? fail('interrupted', 'Planning was interrupted.') : ok(told);
}
