import {ok, type ExitCode, type Problem, type Result} from '../../../core/problem/problem.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import type {Shown} from '../../../core/text/shown.ts';
import type {Session} from '../../../ports/session.ts';
import type {Steps} from '../../../ports/step.ts';
import type {Context} from '../../command.ts';
import type {Output} from '../../output/output.ts';
import type {ShownJson} from '../../output/shown-json.ts';
import type {Confirmation, Said} from './confirm.ts';

type How = {readonly output: Output; readonly redactor: Redactor};

/** Displays and confirms a plan for one release or a group. */
export type Offering<P> = {
	readonly text: (plan: P, how: How) => Shown | Promise<Shown>;
	readonly json: (plan: P, how: How) => ShownJson;
	/** Whether the plan has nothing to run. */
	readonly isEmpty: (plan: P) => boolean;
	/** Returns the error that prevents the plan from running, or null. */
	readonly whyNot: (plan: P, confirmation: Confirmation | null) => Problem | null;
	/** Prompts the user for confirmation. */
	readonly ask: (context: Context, plan: P) => Promise<Result<null>>;
};

/** The steps that build a plan, and the flags that confirm it. */
type Offered<P> = Pick<Said, 'confirmation' | 'dryRun'> & {readonly rehearsal: Steps<P>};

/** `outcome` is null if the plan was not run. */
type Printed<P> = {readonly plan: P; readonly outcome: ShownJson};

/** Prints the plan and its outcome if the output format is JSON. */
export const printAs = <P>({json}: Pick<Offering<P>, 'json'>, {plan, outcome}: Printed<P>, {redactor}: Pick<Session, 'redactor'>, {format, output}: Pick<Context, 'format' | 'output'>): void => {
	if (format === 'json') {
		output.json({plan: json(plan, {output, redactor}), outcome});
	}
};

/**
 * Builds, prints and confirms a plan. Returns the plan if it may run, or else an exit code. A dry run exits 3 if the
 * plan is blocked, otherwise 0.
 */
export const offerAs = async <P extends {readonly verdict: 'go' | 'stop'}>(offering: Offering<P>, context: Context, session: Session, {rehearsal, confirmation, dryRun}: Offered<P>): Promise<P | ExitCode> => {
	const {output, format} = context;
	const rehearsed = await output.drain(rehearsal);
	if (!rehearsed.ok) {
		return output.problem(rehearsed.problem);
	}

	const plan = rehearsed.value;
	if (format !== 'json') {
		output.print(await offering.text(plan, {output, redactor: session.redactor}));
	}

	if (dryRun || offering.isEmpty(plan)) {
		printAs(offering, {plan, outcome: null}, session, context);
		return plan.verdict === 'go' ? 0 : 3;
	}

	const refused = offering.whyNot(plan, confirmation);
	const confirmed = refused === null && confirmation === null ? await offering.ask(context, plan) : ok(null);
	const problem = confirmed.ok ? refused : confirmed.problem;
	if (problem === null) {
		return plan;
	}

	printAs(offering, {plan, outcome: null}, session, context);
	return output.problem(problem);
};
