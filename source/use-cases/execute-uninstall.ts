import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import {uninstallEvaluator} from '../core/plan/uninstall/judge.ts';
import type {CancelUninstallPlan, UninstallOutcome, UninstallPlan} from '../core/plan/uninstall/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import {getPolicyFlags} from '../core/policy/policy.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {executeWrites} from './execute-writes.ts';
import {executeHelm} from './helm-run/execute-helm.ts';
import {planCancelUninstall, planUninstall} from './rehearse-uninstall.ts';
import {waitForResourceDeletion} from './uninstall/look-for-left.ts';
import {createPatchWriteSource} from './writes/write-source.ts';

/**
 * Runs a confirmed uninstall after checking that the plan is still current. Once Helm exits, waits up to a minute for
 * the resources to be deleted.
 */
export async function * executeUninstall(session: Session, {plan}: {readonly plan: UninstallPlan}, signal: AbortSignal): AsyncTask<UninstallOutcome> {
	const {release: {namespace, name}, keepHistory, policy} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	const flags = getPolicyFlags(policy);
	return yield * executeHelm(session, {
		plan,
		replan: replanSignal => planUninstall(session, {
			namespace,
			name,
			keepHistory,
			acknowledge,
			flags,
		}, replanSignal),
		evaluator: uninstallEvaluator,
		pollIntervalMs: 200,
		inspectResult: waitForResourceDeletion,
	}, signal);
}

/** Reverts an incomplete uninstall by editing the release record. */
export async function * executeCancelUninstall(session: Session, {plan}: {readonly plan: CancelUninstallPlan}, signal: AbortSignal): AsyncTask<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	return yield * executeWrites(session, {
		plan,
		replan: replanSignal => planCancelUninstall(session, {namespace, name, acknowledge}, replanSignal),
		source: createPatchWriteSource(session.maxDecodedBytes),
	}, signal);
}
