/** Keeps Flux from interfering with a plan of direct writes: suspends the HelmRelease first and resumes it last. */
import {formatHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds} from '../../gitops/kustomization.ts';
import type {Session} from '../../session/types.ts';
import {checkRedeployment} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import {nameConfigBackups, sealPlan} from '../plan/build.ts';
import type {Plan} from '../plan/types.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {readConfigsToBackUp} from './backup.ts';
import {checkRunningAttempt, explainFluxBlocker, replaceFluxBlocker} from '../preflight/flux.ts';
import {whileSuspended} from '../plan/flux-steps.ts';

export type SuspensionInput = {
	readonly facts: Facts;
	readonly suspend: boolean;
	readonly acknowledge: readonly string[];
};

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
		const message = `Flux manages this release, and ${formatHelmRelease(flux.helmRelease)} could interfere with the plan.`;
		return explainFluxBlocker(plan, message);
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
	const reasons = replaceFluxBlocker(plan, [...checkRunningAttempt(facts, flux), ...denied], acknowledge);
	const objects = [
		...plan.objects,
		...configs.filter(({address}) => plan.objects.every(object => object.address !== address)),
	];
	return sealPlan({
		...plan,
		reasons,
		objects,
		steps: nameConfigBackups({...plan, steps, objects}),
		rollouts: plan.rollouts ?? [],
		warnings: [
			...(plan.warnings ?? []),
			...checkRedeployment(facts, flux),
			...checkSuspensionHolds(flux, flux.helmRelease.state !== 'suspended'),
		],
	});
}
