/** Makes a rollback hold under Flux: suspends the HelmRelease first, and says what to change in Git. */
import {formatHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds, describeKustomization} from '../../gitops/kustomization.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag} from '../../shared/flags.ts';
import {triage} from '../../triage/evaluate.ts';
import {buildTriageCommand, describeGitChange, listSpecChanges} from '../../triage/queries.ts';
import {sealPlan} from '../plan/build.ts';
import type {RollbackPlan} from '../plan/types.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {checkRunningAttempt, explainFluxBlocker, replaceFluxBlocker} from '../preflight/flux.ts';
import {createFluxStep} from '../plan/flux-steps.ts';
import type {SuspensionInput} from './suspension.ts';

export const suspendFlag = defineBooleanFlag('suspend', "suspend the release's Flux HelmRelease first");

/** Returns the plan unchanged if no HelmRelease was read, so that a Flux owner then still blocks it. */
export async function addFluxSteps(
	session: Session,
	plan: RollbackPlan,
	{facts, suspend, acknowledge}: SuspensionInput,
	signal: AbortSignal,
): Promise<RollbackPlan> {
	const flux = facts.gitops?.flux;
	if (!flux) {
		return plan;
	}

	const {helmRelease} = flux;
	const subject = formatHelmRelease(helmRelease);
	const isSuspended = helmRelease.state === 'suspended';
	if (!suspend && !isSuspended) {
		const message = `Flux manages this release, and ${subject} would undo the rollback.`;
		return explainFluxBlocker(plan, message);
	}

	const added = isSuspended ? [] : [createFluxStep(helmRelease, 'suspend')];
	// Flux must not react to the other writes.
	const steps = plan.steps.flatMap(step => (step.id === 'backup' ? [step, ...added] : [step]));
	const warnings = [
		...checkSuspensionHolds(flux, true),
		describeGitChange(flux, listSpecChanges(facts, flux, plan.to, triage(facts).findings[0]?.changes)),
	];
	const resume = buildTriageCommand({...facts, clientDead: null}, {action: 'flux', operation: 'resume'}).command;
	const followUp = [
		`${subject} is suspended.`,
		...warnings,
		...describeKustomization(flux),
		`Then resume it${resume === null ? '.' : `: ${resume}`}`,
	];
	const rejected = await findWriteBlockers(session, {...plan, steps: added}, signal);
	const reasons = replaceFluxBlocker(plan, [...checkRunningAttempt(facts, flux), ...rejected], acknowledge);
	return sealPlan({...plan, reasons, steps, followUp, warnings: [...(plan.warnings ?? []), ...warnings]});
}
