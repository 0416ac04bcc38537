import {getGroupSupport} from '../../../actions/registry.ts';
import {getRemainingMembers} from '../../../core/group/group-plan.ts';
import type {GroupPlan} from '../../../core/group/types.ts';
import {matchesDigest, minDigestLength} from '../../../core/plan/digest.ts';
import {getUnacknowledgedBlockers} from '../../../core/plan/reasons.ts';
import {fail, ok, type AppError, type Result} from '../../../core/problem/problem.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {CommandContext} from '../../command.ts';
import {checkConfirmedContext, type Confirmation} from '../plan/confirm.ts';
import {runConfirmationPrompts} from '../plan/type-to-confirm.ts';
import {findPlanError} from '../plan/why-not.ts';

/**
 * Verifies the confirmation flags against the current plan. Errors: `usage` (wrong phrase or context), `moved` (digest
 * mismatch).
 */
const checkGroupConfirmation = ({name, digest, context}: Confirmation, plan: GroupPlan): Result<null> => {
	if (!matchesDigest(digest, plan.digest)) {
		return fail('moved', `The plan has changed since it was confirmed: its digest is now ${plan.digest.slice(0, minDigestLength)}, for ${plan.confirm}.`, 'The cluster, release records, resources or arguments differ. Review the new plan with --dry-run. Nothing was run.');
	}

	return name === plan.confirm
		? checkConfirmedContext(context, plan.context, plan.where)
		: fail('usage', `--confirm is "${name}", but the plan is for ${plan.confirm}.`, `Pass --confirm '${plan.confirm}' to proceed. Nothing was run.`);
};

/** Returns the error that prevents the group from running, or null. */
export const findGroupPlanError = (plan: GroupPlan, confirmation: Confirmation | null): AppError | null => findPlanError(
	plan,
	getRemainingMembers(plan).flatMap(({release, reasons}) => getUnacknowledgedBlockers({reasons}).map(reason => ({...reason, label: `${release}:${reason.code}`}))),
	confirmation === null ? ok(null) : checkGroupConfirmation(confirmation, plan),
);

/**
 * Prompts for the context name if a release is protected, for each paused GitOps owner, and for the confirmation
 * phrase. Errors: `declined` on a mismatch.
 */
export const promptForGroupConfirmation = async (context: Pick<CommandContext, 'ask' | 'output' | 'signal'>, plan: GroupPlan): Promise<Result<null>> => {
	const [verb, ...particle] = getGroupSupport(plan.action).verb.base.split(' ');
	const mismatchMessage = 'The confirmation does not match.';
	return runConfirmationPrompts(context, {where: plan.where, activity: context.output.line([verb, 'them', ...particle].join(' '))}, [
		...plan.context === null ? [] : [{what: safeLiteral('the name of the context'), text: plan.context, inputError: mismatchMessage}],
		...plan.owners.map(text => ({what: safeLiteral('the name of the owner that you paused'), text, inputError: mismatchMessage})),
		{what: context.output.text(plan.confirm), text: plan.confirm, inputError: mismatchMessage},
	]);
};
