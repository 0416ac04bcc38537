import {getUnacknowledgedBlockers} from '../../../core/plan/reasons.ts';
import type {Plan, PlanBlocker} from '../../../core/plan/types.ts';
import {fail, ok, type AppError, type Result} from '../../../core/problem/problem.ts';
import type {CommandContext} from '../../command.ts';
import {checkConfirmation, type Confirmation, type ConfirmationOptions} from './confirm.ts';

/** Returns an error if the plan needs an interactive confirmation but there is no terminal. */
export const findMissingTerminalError = ({canAsk, options}: Pick<CommandContext, 'canAsk' | 'options'>, {dryRun, confirmation}: Pick<ConfirmationOptions, 'dryRun' | 'confirmation'>, name: string): AppError | null => dryRun || confirmation !== null || canAsk || options.readOnly || options.from !== null
	? null
	: fail('no-terminal', 'Cannot prompt for confirmation without a terminal.', `Review the plan with --dry-run, then pass --confirm ${name} --digest DIGEST.`).problem;

/**
 * Returns the first error that prevents a plan from running, in this order: read-only session, missing or unsupported
 * Helm, confirmation mismatch, preflight blockers.
 * A stale plan is reported before blockers because the caller has not seen the new ones. A blocker's `label` is its
 * `--acknowledge` value.
 */
export const findPlanError = ({unavailable, verdict}: Pick<Plan, 'unavailable' | 'verdict'>, blockers: ReadonlyArray<PlanBlocker & {readonly label: string}>, confirmationCheck: Result<null>): AppError | null => {
	if (unavailable !== null) {
		return fail('read-only', unavailable.message).problem;
	}

	const [first] = blockers;
	if (first !== undefined && blockers.every(({code}) => code === 'helm-missing' || code === 'helm-unsupported')) {
		return fail(first.code === 'helm-missing' ? 'helm-missing' : 'helm-unsupported', first.message).problem;
	}

	if (!confirmationCheck.ok) {
		return confirmationCheck.problem;
	}

	if (verdict === 'go') {
		return null;
	}

	const labels = [...new Set(blockers.map(({label}) => label))];
	const canAcknowledge = blockers.every(({acknowledge}) => acknowledge !== null);
	return fail('plan-stopped', `The plan is blocked: ${labels.join(', ')}. Nothing was run.`, canAcknowledge ? `To accept the risk and proceed, pass ${labels.map(label => `--acknowledge ${label}`).join(' ')}` : null).problem;
};

/** Returns the error that prevents a single-release plan from running, or null. */
export const findReleasePlanError = (plan: Plan, confirmation: Confirmation | null): AppError | null => findPlanError(
	plan,
	getUnacknowledgedBlockers(plan).map(reason => ({...reason, label: reason.code})),
	confirmation === null ? ok(null) : checkConfirmation(confirmation, plan),
);
