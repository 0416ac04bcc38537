import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome} from '../../../core/group/types.ts';
import type {AppError} from '../../../core/problem/problem.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {serializeActionOutcome} from '../helm-run/json.ts';
import {serializePlan, serializeBlocker} from '../plan/plan-json.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const sanitizeOptionalText = (text: string | null, output: Output): SafeJson => text === null ? null : output.text(text);

const serializeGroupMember = ({reference, after, named, from, to, skip, reasons, plan}: GroupMember, renderContext: RenderContext): SafeJson => {
	const {output} = renderContext;
	return {
		release: serializeReleaseReference(reference, output),
		after: after.map(output.text),
		named,
		from,
		to,
		skip: sanitizeOptionalText(skip, output),
		reasons: reasons.map(reason => serializeBlocker(reason, output)),
		plan: plan === null ? null : serializePlan(plan, renderContext),
	};
};

/**
 * The documented JSON format of a group plan. `releases` is in execution order; a skipped release has a `skip` reason
 * and a null `plan`. `confirm` and `confirmContext` are the values that confirm the plan.
 */
export const serializeGroupPlan = ({action, members, digest, verdict, confirm, context, owners, notes, unavailable, resumes}: GroupPlan, renderContext: RenderContext): SafeJson => {
	const {output} = renderContext;
	return {
		action: output.name(action),
		digest: output.name(digest),
		verdict: safeLiteral(verdict),
		confirm: output.text(confirm),
		confirmContext: context === null ? null : output.command(context),
		confirmOwners: owners.map(output.text),
		unavailable: unavailable === null ? null : serializeBlocker(unavailable, output),
		resumes: resumes === null ? null : output.name(resumes),
		notes: notes.map(output.text),
		releases: members.map(member => serializeGroupMember(member, renderContext)),
	};
};

const serializeMemberError = ({code, message, hint}: AppError, output: Output): SafeJson => ({code: safeLiteral(code), message: output.text(message), hint: sanitizeOptionalText(hint, output)});

const serializeMemberOutcome = ({state, why, problem, outcome}: MemberOutcome, {reference}: GroupMember, output: Output): SafeJson => ({
	release: serializeReleaseReference(reference, output),
	state: safeLiteral(state),
	why: sanitizeOptionalText(why, output),
	problem: problem === null ? null : serializeMemberError(problem, output),
	outcome: outcome === null ? null : serializeActionOutcome(outcome, output),
});

/** The result for each release, and whether the user stopped the group. */
export const serializeGroupOutcome = ({plan, members, stopping}: GroupOutcome, output: Output): SafeJson => ({
	stopped: stopping,
	releases: members.map((member, index) => serializeMemberOutcome(member, plan.members[index]!, output)),
});
