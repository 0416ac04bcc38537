import type {RollbackOutcome} from '../core/plan/outcome.ts';
import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import {rollbackEvaluator} from '../core/plan/rollback-judge.ts';
import type {RollbackPlan} from '../core/plan/types.ts';
import {getPolicyFlags} from '../core/policy/policy.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {executeHelm} from './helm-run/execute-helm.ts';
import {planRollback} from './rehearse-rollback.ts';

type RollbackExecution = {readonly plan: RollbackPlan};

/**
 * Runs a confirmed rollback. To detect a stale plan, it first plans again with the same target, acknowledgements and
 * flags.
 */
export async function * executeRollback(session: Session, {plan}: RollbackExecution, signal: AbortSignal): AsyncTask<RollbackOutcome> {
	const {release: {namespace, name}, to, policy} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	const flags = getPolicyFlags(policy);
	return yield * executeHelm(session, {
		plan,
		replan: replanSignal => planRollback(session, {
			namespace,
			name,
			to,
			acknowledge,
			flags,
		}, replanSignal),
		evaluator: rollbackEvaluator,
		pollIntervalMs: 1000,
		inspectResult: null,
	}, signal);
}
