import {getGroupSupport} from '../../../actions/registry.ts';
import {leftIn} from '../../../core/group/group-plan.ts';
import type {GroupPlan} from '../../../core/group/types.ts';
import {matchesDigest, shortestDigest} from '../../../core/plan/digest.ts';
import {standingReasons} from '../../../core/plan/reasons.ts';
import {fail, ok, type Problem, type Result} from '../../../core/problem/problem.ts';
import {words} from '../../../core/text/shown.ts';
import type {Context} from '../../command.ts';
import {checkContext, type Confirmation} from '../plan/confirm.ts';
import {typeToConfirm} from '../plan/type-to-confirm.ts';
import {whyNotRun} from '../plan/why-not.ts';

/**
 * Verifies the confirmation flags against the current plan. Errors: `usage` (wrong phrase or context), `moved` (digest
 * mismatch).
 */
const checkConfirmation = ({name, digest, context}: Confirmation, plan: GroupPlan): Result<null> => {
	if (!matchesDigest(digest, plan.digest)) {
		return fail('moved', `The plan has changed since it was confirmed: its digest is now ${plan.digest.slice(0, shortestDigest)}, for ${plan.confirm}.`, 'The cluster, release records, resources or arguments differ. Review the new plan with --dry-run. Nothing was run.');
	}

	return name === plan.confirm
		? checkContext(context, plan.context, plan.where)
		: fail('usage', `--confirm is "${name}", but the plan is for ${plan.confirm}.`, `Pass --confirm '${plan.confirm}' to proceed. Nothing was run.`);
};

/** Returns the error that prevents the group from running, or null. */
export const whyNotGroup = (plan: GroupPlan, confirmation: Confirmation | null): Problem | null => whyNotRun(
	plan,
	leftIn(plan).flatMap(({release, reasons}) => standingReasons({reasons}).map(reason => ({...reason, label: `${release}:${reason.code}`}))),
	confirmation === null ? ok(null) : checkConfirmation(confirmation, plan),
);

/**
 * Prompts for the context name if a release is protected, for each paused GitOps owner, and for the confirmation
 * phrase. Errors: `declined` on a mismatch.
 */
export const askForGroup = async (context: Pick<Context, 'ask' | 'output' | 'signal'>, plan: GroupPlan): Promise<Result<null>> => {
	const [verb, ...particle] = getGroupSupport(plan.action).verb.base.split(' ');
	const wrong = 'The confirmation does not match.';
	return typeToConfirm(context, {where: plan.where, deed: context.output.line([verb, 'them', ...particle].join(' '))}, [
		...plan.context === null ? [] : [{what: words('the name of the context'), text: plan.context, wrong}],
		...plan.owners.map(text => ({what: words('the name of the owner that you paused'), text, wrong})),
		{what: context.output.text(plan.confirm), text: plan.confirm, wrong},
	]);
};
