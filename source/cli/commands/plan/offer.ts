import {ok, type ExitCode, type AppError, type Result} from '../../../core/problem/problem.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import type {SafeText} from '../../../core/text/shown.ts';
import type {Session} from '../../../ports/session.ts';
import type {AsyncTask} from '../../../ports/step.ts';
import type {CommandContext} from '../../command.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import type {Confirmation, ConfirmationOptions} from './confirm.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/** Displays and confirms a plan for one release or a group. */
export type PlanPresenter<P> = {
	readonly text: (plan: P, context: RenderContext) => SafeText | Promise<SafeText>;
	readonly json: (plan: P, context: RenderContext) => SafeJson;
	/** Whether the plan has nothing to run. */
	readonly isEmpty: (plan: P) => boolean;
	/** Returns the error that prevents the plan from running, or null. */
	readonly whyNot: (plan: P, confirmation: Confirmation | null) => AppError | null;
	/** Prompts the user for confirmation. */
	readonly ask: (context: CommandContext, plan: P) => Promise<Result<null>>;
};

/** The steps that build a plan, and the flags that confirm it. */
type PlanReviewRequest<P> = Pick<ConfirmationOptions, 'confirmation' | 'dryRun'> & {readonly planning: AsyncTask<P>};

/** `outcome` is null if the plan was not run. */
type PlanWithOutcome<P> = {readonly plan: P; readonly outcome: SafeJson};

/** Prints the plan and its outcome if the output format is JSON. */
export const printPlanJson = <P>({json}: Pick<PlanPresenter<P>, 'json'>, {plan, outcome}: PlanWithOutcome<P>, {redactor}: Pick<Session, 'redactor'>, {format, output}: Pick<CommandContext, 'format' | 'output'>): void => {
	if (format === 'json') {
		output.json({plan: json(plan, {output, redactor}), outcome});
	}
};

/**
 * Builds, prints and confirms a plan. Returns the plan if it may run, or else an exit code. A dry run exits 3 if the
 * plan is blocked, otherwise 0.
 */
export const previewAndConfirmPlan = async <P extends {readonly verdict: 'go' | 'stop'}>(presenter: PlanPresenter<P>, context: CommandContext, session: Session, {planning, confirmation, dryRun}: PlanReviewRequest<P>): Promise<P | ExitCode> => {
	const {output, format} = context;
	const planned = await output.drain(planning);
	if (!planned.ok) {
		return output.problem(planned.problem);
	}

	const plan = planned.value;
	if (format !== 'json') {
		output.print(await presenter.text(plan, {output, redactor: session.redactor}));
	}

	if (dryRun || presenter.isEmpty(plan)) {
		printPlanJson(presenter, {plan, outcome: null}, session, context);
		return plan.verdict === 'go' ? 0 : 3;
	}

	const planError = presenter.whyNot(plan, confirmation);
	const confirmed = planError === null && confirmation === null ? await presenter.ask(context, plan) : ok(null);
	const error = confirmed.ok ? planError : confirmed.problem;
	if (error === null) {
		return plan;
	}

	printPlanJson(presenter, {plan, outcome: null}, session, context);
	return output.problem(error);
};
