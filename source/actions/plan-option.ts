/** Plans an option of triage with the action that its command would run. */
import {formatResourceAddress} from '../manifest/address.ts';
import type {Session} from '../session/types.ts';
import {drainSteps} from '../shared/progress.ts';
import type {AppError} from '../shared/result.ts';
import type {OptionPlan, PreflightBlocker} from '../triage/queries.ts';
import type {Option} from '../triage/types.ts';
import {parseOptionRequest} from './arguments.ts';
import {getBlockerKind} from './plan/blocker.ts';
import type {DiagnosedSession} from './plan/facts.ts';
import {getUnacknowledgedBlockers, type Plan, type PlanBlocker, type RollbackPlan} from './plan/types.ts';
import {planAction} from './registry.ts';

function classifyBlocker(
	blocker: PlanBlocker,
	{id}: Option,
	{consequences = []}: Plan,
): PreflightBlocker['kind'] | 'inconclusive' {
	const {code, object, subcode} = blocker;
	const affected = consequences.find(({resource}) => formatResourceAddress(resource) === object)?.resource;
	// A fix applies the latest revision again on purpose. An edit of a ConfigMap is shown in the plan and backed up.
	const isRoutine =
		(id === 'fix' && ['same-manifest', 'target-not-completed'].includes(code)) ||
		(code === 'loses-values' && affected?.kind === 'ConfigMap') ||
		// Adoption is offered without a release only after its install has failed.
		(id === 'adopt' && code === 'release-missing') ||
		subcode === 'recreation';
	return isRoutine ? 'routine' : getBlockerKind(blocker);
}

function describePlan(
	session: DiagnosedSession,
	option: Option,
	plan: Plan & Partial<Pick<RollbackPlan, 'skippedDryRuns'>>,
): OptionPlan {
	const {backend, diagnosed} = session;
	const blockers = getUnacknowledgedBlockers(plan).map(blocker => ({
		...blocker,
		kind: classifyBlocker(blocker, option, plan),
		canAcknowledge: blocker.acknowledge !== null,
	}));
	const gap =
		blockers.find(({kind}) => kind === 'inconclusive')?.message ??
		(backend === 'cluster' ? plan.skippedDryRuns?.[0] : null);
	return {
		risk: plan.risk!,
		blockers: blockers.flatMap(({kind, ...blocker}) => (kind === 'inconclusive' ? [] : [{...blocker, kind}])),
		unchecked: backend === 'folder' ? 'dry runs need a cluster' : (gap ?? null),
		goesBeyondHelm:
			plan.action === 'rollback' &&
			(plan.steps.some(({id}) => id === 'write') ||
				plan.policy?.wait.value !== diagnosed.facts.policies.rollback.wait.value),
	};
}

/** A command that is rejected, as when the chart does not render, is blocked. Any other error leaves it unchecked. */
function describeError({backend}: Session, {code, message}: AppError): OptionPlan {
	const isRejected = backend === 'cluster' && ['usage', 'plan-stopped', 'not-found'].includes(code);
	return {
		blockers: isRejected ? [{code: 'refused', object: null, message, kind: 'failure', canAcknowledge: false}] : [],
		unchecked: isRejected || backend === 'demo' ? null : message,
		goesBeyondHelm: false,
	};
}

/** Returns null for an option that only reads. */
export async function planOption(
	session: DiagnosedSession,
	option: Option,
	signal: AbortSignal,
): Promise<OptionPlan | null> {
	const request = parseOptionRequest(option.request!);
	if (request === null) {
		return null;
	}

	const {namespace, name} = session.diagnosed.history.release;
	// Triage says itself how to pause a GitOps owner.
	const target = {namespace, name, acknowledge: ['owned-elsewhere']};
	const plan = await drainSteps(planAction(session, request, target, signal));
	return plan.ok ? describePlan(session, option, plan.value) : describeError(session, plan.problem);
}
