import {standingReasons} from '../../../core/plan/reasons.ts';
import type {Plan, StopReason} from '../../../core/plan/types.ts';
import {fail, ok, type Problem, type Result} from '../../../core/problem/problem.ts';
import type {Context} from '../../command.ts';
import {checkConfirmation, type Confirmation, type Said} from './confirm.ts';

/** Returns an error if the plan needs an interactive confirmation but there is no terminal. */
export const noTerminal = ({canAsk, options}: Pick<Context, 'canAsk' | 'options'>, {dryRun, confirmation}: Pick<Said, 'dryRun' | 'confirmation'>, name: string): Problem | null => dryRun || confirmation !== null || canAsk || options.readOnly || options.from !== null
	? null
	: fail('no-terminal', 'Cannot prompt for confirmation without a terminal.', `Review the plan with --dry-run, then pass --confirm ${name} --digest DIGEST.`).problem;

/**
 * Returns the first error that prevents a plan from running, in this order: read-only session, missing or unsupported
 * Helm, confirmation mismatch, preflight blockers.
 * A stale plan is reported before blockers because the caller has not seen the new ones. A blocker's `label` is its
 * `--acknowledge` value.
 */
export const whyNotRun = ({unavailable, verdict}: Pick<Plan, 'unavailable' | 'verdict'>, standing: ReadonlyArray<StopReason & {readonly label: string}>, held: Result<null>): Problem | null => {
	if (unavailable !== null) {
		return fail('read-only', unavailable.message).problem;
	}

	const [first] = standing;
	if (first !== undefined && standing.every(({code}) => code === 'helm-missing' || code === 'helm-unsupported')) {
		return fail(first.code === 'helm-missing' ? 'helm-missing' : 'helm-unsupported', first.message).problem;
	}

	if (!held.ok) {
		return held.problem;
	}

	if (verdict === 'go') {
		return null;
	}

	const labels = [...new Set(standing.map(({label}) => label))];
	const liftable = standing.every(({acknowledge}) => acknowledge !== null);
	return fail('plan-stopped', `The plan is blocked: ${labels.join(', ')}. Nothing was run.`, liftable ? `To accept the risk and proceed, pass ${labels.map(label => `--acknowledge ${label}`).join(' ')}` : null).problem;
};

/** Returns the error that prevents a single-release plan from running, or null. */
export const whyNot = (plan: Plan, confirmation: Confirmation | null): Problem | null => whyNotRun(
	plan,
	standingReasons(plan).map(reason => ({...reason, label: reason.code})),
	confirmation === null ? ok(null) : checkConfirmation(confirmation, plan),
);
