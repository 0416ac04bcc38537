import {acknowledgedCodes} from '../core/plan/reasons.ts';
import {uninstallJudge} from '../core/plan/uninstall/judge.ts';
import type {BringBackPlan, UninstallOutcome, UninstallPlan} from '../core/plan/uninstall/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import {flagsOf} from '../core/policy/policy.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {executeWrites} from './execute-writes.ts';
import {executeHelm} from './helm-run/execute-helm.ts';
import {rehearseBringBack, rehearseUninstall} from './rehearse-uninstall.ts';
import {lookForLeft} from './uninstall/look-for-left.ts';
import {plannedChanges} from './writes/write-source.ts';

/**
 * Runs a confirmed uninstall after checking that the plan is still current. Once Helm exits, waits up to a minute for
 * the resources to be deleted.
 */
export async function * executeUninstall(session: Session, {plan}: {readonly plan: UninstallPlan}, signal: AbortSignal): Steps<UninstallOutcome> {
	const {release: {namespace, name}, keepHistory, policy} = plan;
	const acknowledge = acknowledgedCodes(plan);
	const flags = flagsOf(policy);
	return yield * executeHelm(session, {
		plan,
		again: again => rehearseUninstall(session, {
			namespace,
			name,
			keepHistory,
			acknowledge,
			flags,
		}, again),
		judge: uninstallJudge,
		glance: 200,
		look: lookForLeft,
	}, signal);
}

/** Reverts an incomplete uninstall by editing the release record. */
export async function * executeBringBack(session: Session, {plan}: {readonly plan: BringBackPlan}, signal: AbortSignal): Steps<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = acknowledgedCodes(plan);
	return yield * executeWrites(session, {
		plan,
		again: again => rehearseBringBack(session, {namespace, name, acknowledge}, again),
		source: plannedChanges(session.maxDecodedBytes),
	}, signal);
}
