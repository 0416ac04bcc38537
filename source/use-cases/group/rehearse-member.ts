import type {ActionRequest} from '../../actions/action.ts';
import {getAction, getGroupSupport, planAction} from '../../actions/registry.ts';
import {getRollbackSkipReason, getUninstallSkipReason, getPreviousRollbackTarget} from '../../core/group/already.ts';
import type {PreviousGroupRun} from '../../core/group/past-run.ts';
import type {GroupMember} from '../../core/group/types.ts';
import type {PlanBlocker} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {forwardProgress, type ProgressStep} from '../progress.ts';
import type {ResolvedGroupMember} from './locate.ts';

type MemberPlanInput = {
	readonly request: ActionRequest;
	/** Blocker codes that the user acknowledged for this release. */
	readonly acknowledge: readonly string[];
	/** All releases of the group. */
	readonly groupMembers: readonly string[];
	readonly past: PreviousGroupRun | null;
};

type MemberPlanResult = Pick<GroupMember, 'from' | 'to' | 'skip' | 'plan' | 'reasons'>;

const createSkippedMember = (from: number | null, to: number | null, skip: string): MemberPlanResult => ({
	from,
	to,
	skip,
	plan: null,
	reasons: [],
});

const createMissingTargetBlocker = (message: string): PlanBlocker => ({
	code: 'target-missing',
	message,
	object: null,
	acknowledge: null,
	acknowledged: false,
});

const prefixProgressWithRelease = (release: string, progress: ProgressStep): ProgressStep => ({...progress, what: `${release}: ${progress.what}`});

/**
 * Plans one release of a group, or returns the reason to skip it. A release with no recommended revision gets a blocker
 * rather than an error, so that it is reported together with the other releases.
 */
export async function * planGroupMember(session: Session, member: ResolvedGroupMember, input: MemberPlanInput, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<MemberPlanResult>, void> {
	const {release, history, missing, namespace, name} = member;
	const {request, acknowledge, groupMembers: groupReleases} = input;
	const group = getGroupSupport(request.kind);
	const hasRevision = getAction(request.kind).target === 'revision';
	const previousRun = input.past?.members.get(release) ?? null;
	if (history === null || group.removesRelease) {
		const uninstallSkipReason = previousRun === null ? null : getUninstallSkipReason(history, previousRun, input.past!.began);
		if (uninstallSkipReason !== null) {
			return ok(createSkippedMember(previousRun!.from, null, uninstallSkipReason));
		}
	}

	if (history === null) {
		return missing!;
	}

	// The history cannot show that such an action is done, so a resumed group relies on the journal.
	if (!hasRevision && !group.removesRelease && previousRun?.ended === 'succeeded') {
		return ok(createSkippedMember(previousRun.from, null, `it was ${group.verb.past} by the run that began at ${input.past!.began}`));
	}

	const to = hasRevision ? member.to ?? (previousRun === null ? null : getPreviousRollbackTarget(history, previousRun)) : null;
	const rollbackSkipReason = to === null ? null : getRollbackSkipReason(history, to);
	if (rollbackSkipReason !== null) {
		return ok(createSkippedMember(history.believed.last, to, rollbackSkipReason));
	}

	const steps = forwardProgress(planAction(session, group.forMember(request, {to, groupMembers: groupReleases}), {namespace, name, acknowledge}, signal));
	for (;;) {
		const step = await steps.next();
		if (!step.done) {
			yield prefixProgressWithRelease(release, step.value);
			continue;
		}

		if (step.value.ok) {
			const plan = step.value.value;
			return ok({
				from: plan.from,
				to: plan.to,
				skip: null,
				plan,
				reasons: plan.reasons,
			});
		}

		const {problem: error} = step.value;
		return error.code === 'plan-stopped'
			? ok({
				from: history.believed.last,
				to,
				skip: null,
				plan: null,
				reasons: [createMissingTargetBlocker([error.message, error.hint].filter(text => text !== null).join(' '))],
			})
			: step.value;
	}
}
