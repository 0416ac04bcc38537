/** Makes a rollback hold under Flux: suspends the HelmRelease first, and says what to change in Git. */
import {formatHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds, describeKustomization} from '../../gitops/kustomization.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag} from '../../shared/flags.ts';
import {triage} from '../../triage/evaluate.ts';
import {buildTriageCommand, describeGitChange, listSpecChanges} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import {buildBasePlan, formatResumeNote, type PlanContext} from '../plan/build.ts';
import type {RollbackPlan} from '../plan/types.ts';
import {toPlanBlocker} from '../plan/blocker.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {checkRunningAttempt, isFluxBlocker} from '../preflight/flux.ts';
import {createFluxStep} from '../plan/flux-steps.ts';

export const suspendFlag = defineBooleanFlag('suspend', "suspend the release's Flux HelmRelease first");

type FluxRollbackInput = {
	readonly plan: RollbackPlan;
	readonly context: PlanContext & {readonly acknowledge: readonly string[]};
	readonly facts: Facts;
	readonly suspend: boolean;
};

/** Returns the plan unchanged if no HelmRelease was read, so that a Flux owner then still blocks it. */
export async function addFluxSteps(
	session: Session,
	{plan, context, facts, suspend}: FluxRollbackInput,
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
		const message = `Flux manages this release and would undo the rollback. Add --suspend to suspend ${subject} first.`;
		return {...plan, reasons: plan.reasons.map(reason => (isFluxBlocker(reason) ? {...reason, message} : reason))};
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
	const reasons = [
		...plan.reasons.filter(reason => !isFluxBlocker(reason)),
		...[...checkRunningAttempt(facts, flux), ...rejected].map(blocker =>
			toPlanBlocker(blocker, context.acknowledge),
		),
	];
	return {
		...plan,
		...buildBasePlan('rollback', plan.release, context, {...plan, reasons, steps}),
		steps,
		followUp,
		notes: plan.notes.filter(note => note !== formatResumeNote('flux')),
		warnings: [...(plan.warnings ?? []), ...warnings],
	};
}
