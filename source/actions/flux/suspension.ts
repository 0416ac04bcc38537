/** Keeps Flux from interfering with a plan of direct writes: suspends the HelmRelease first and resumes it last. */
import {formatHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds} from '../../gitops/kustomization.ts';
import type {Session} from '../../session/types.ts';
import {checkRedeployment} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import {buildBasePlan, formatResumeNote, type PlanContext} from '../plan/build.ts';
import type {Plan, PlanBlocker} from '../plan/types.ts';
import {toPlanBlocker} from '../plan/blocker.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {readConfigsToBackUp} from './backup.ts';
import {checkRunningAttempt, isFluxBlocker} from '../preflight/flux.ts';
import {whileSuspended} from '../plan/flux-steps.ts';

type SuspensionInput = {readonly facts: Facts; readonly suspend: boolean; readonly acknowledge: readonly string[]};

/** Returns the plan unchanged if no HelmRelease was read, so that a Flux owner then still blocks it. */
export async function addSuspension<P extends Plan>(
	session: Session,
	plan: P,
	{facts, suspend, acknowledge}: SuspensionInput,
	signal: AbortSignal,
): Promise<P> {
	const flux = facts.gitops?.flux;
	const writes = plan.steps.filter(({patch}) => patch !== null);
	if (!flux || writes.length === 0) {
		return plan;
	}

	if (!suspend) {
		const message = `Flux manages this release. Add --suspend to suspend ${formatHelmRelease(flux.helmRelease)} until the plan is done.`;
		const explain = (reason: PlanBlocker): PlanBlocker => (isFluxBlocker(reason) ? {...reason, message} : reason);
		return {...plan, reasons: plan.reasons.map(reason => explain(reason))};
	}

	const wrapped = whileSuspended(flux.helmRelease, writes, 'resume');
	const steps = plan.steps
		// The writes of the resumed controller would count as late ones.
		.filter(({id}) => id !== 'watch')
		.flatMap(step => (step === writes[0] ? wrapped : writes.includes(step) ? [] : [step]));
	const [denied, configs] = await Promise.all([
		findWriteBlockers(session, {...plan, steps: wrapped.slice(-1)}, signal),
		readConfigsToBackUp(session, facts.history, signal),
	]);
	const reasons = [
		...plan.reasons.filter(reason => !isFluxBlocker(reason)),
		...[...checkRunningAttempt(facts, flux), ...denied].map(blocker => toPlanBlocker(blocker, acknowledge)),
	];
	const objects = [
		...plan.objects,
		...configs.filter(({address}) => plan.objects.every(object => object.address !== address)),
	];
	const context: PlanContext = {
		...session,
		protection: session.config.protection,
		history: facts.history,
		cluster: plan.cluster,
	};
	return {
		...plan,
		...buildBasePlan(plan.action, plan.release, context, {...plan, reasons, steps, objects}),
		rollouts: plan.rollouts ?? [],
		notes: plan.notes.filter(note => note !== formatResumeNote('flux')),
		warnings: [
			...(plan.warnings ?? []),
			...checkRedeployment(facts, flux),
			...checkSuspensionHolds(flux, flux.helmRelease.state !== 'suspended'),
		],
	};
}
