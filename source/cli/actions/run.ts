import type {ActionOutcome} from '../../actions/action.ts';
import type {GroupOutcome, GroupPlan} from '../../actions/group/types.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {summarizePlan} from '../../actions/view/summary.ts';
import type {Session} from '../../session/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, type ExitCode} from '../../shared/result.ts';
import {unwrap} from '../command-error.ts';
import type {CommandContext} from '../command.ts';
import {confirmPlan, type ConfirmationOptions} from './confirm.ts';
import {serializeRun} from './json.ts';
import {formatPlanText} from './plan-text.ts';
import {runWithProgress} from './progress.ts';
import {listUnrecoveredReleases} from './require-recovery.ts';

type PlanRun<P> = Pick<ConfirmationOptions, 'confirmation' | 'dryRun'> & {
	readonly action: string;
	/** The `--confirm` value to suggest before there is a plan. */
	readonly confirmHint: string;
	readonly plan: (session: Session) => AsyncTask<P>;
	readonly execute: (session: Session, plan: P, signal: AbortSignal) => AsyncTask<ActionOutcome | GroupOutcome>;
};

/** Plans, prints, confirms and runs an action or a group. A dry run exits 3 if the plan is blocked. */
export async function planAndRun<P extends Plan | GroupPlan>(
	context: CommandContext,
	run: PlanRun<P>,
): Promise<ExitCode> {
	const {output, format, flags, options, canAsk} = context;
	const {action, dryRun, confirmation} = run;
	const session = unwrap(
		dryRun || confirmation !== null || canAsk || options.readOnly || options.from !== null
			? await context.open()
			: fail(
					'no-terminal',
					'Cannot prompt for confirmation without a terminal.',
					`Review the plan with --dry-run, then pass --confirm ${run.confirmHint} --digest DIGEST.`,
				),
	);
	const plan = await output.finish(run.plan(session));
	const summary = summarizePlan(plan, action);
	const renderContext = {output, redactor: session.redactor};
	if (format !== 'json') {
		output.print(formatPlanText(plan, action, renderContext, {isFull: flags.isSet('full'), isDryRun: dryRun}));
	}

	const confirmed = dryRun || summary.isEmpty ? null : await confirmPlan(context, summary, confirmation);
	const {result, last} = confirmed?.ok
		? await runWithProgress(context, signal => run.execute(session, plan, signal))
		: {result: confirmed, last: null};
	if (format === 'json') {
		output.json(serializeRun(plan, last, renderContext));
	}

	if (result?.ok === false) {
		return output.problem(result.problem);
	}

	const unrecovered =
		flags.isSet('require-recovery') && !dryRun ? listUnrecoveredReleases(plan, result?.value ?? null) : [];
	if (unrecovered.length > 0) {
		output.remark(output.line(`--require-recovery: recovery was not observed for ${joinWithAnd(unrecovered)}.`));
		return 3;
	}

	return plan.verdict === 'go' ? 0 : 3;
}
