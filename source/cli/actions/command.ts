import type {Action, ActionRequest} from '../../actions/action.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {executeAction, getAction, planAction} from '../../actions/registry.ts';
import {unlockStrategies} from '../../actions/unlock/action.ts';
import type {Session} from '../../session/types.ts';
import {fail, ok, type ExitCode, type Result} from '../../shared/result.ts';
import type {Command, CommandContext} from '../command.ts';
import {checkArgumentCount, resolveReleaseArgument, type ReleaseArgument} from '../parse/arguments.ts';
import {
	findReleasePlanError,
	parseConfirmationOptions,
	planFlags,
	previewAndConfirmPlan,
	printPlanJson,
	promptForConfirmation,
	withActionSession,
	type ConfirmationOptions,
	type PlanPresenter,
} from './confirm.ts';
import {showBackups, showRepairs, showUnlockOptions} from './listings.ts';
import {formatPlanOutput, serializePlan} from './plan-output.ts';
import {formatActionSummary, runActionWithProgress, serializeActionOutcome} from './progress.ts';

type ActionListing = {
	readonly show: (context: CommandContext, release: ReleaseArgument) => Promise<ExitCode>;
	/** The argument that would select a plan. */
	readonly missing: string;
	readonly hint: string;
};

/** Read-only listings for the commands that can be called without selecting a plan. */
const actionListings: Readonly<Record<string, ActionListing>> = {
	unlock: {show: showUnlockOptions, missing: '--to', hint: `Choose a strategy: --to ${unlockStrategies.join(', ')}.`},
	repair: {show: showRepairs, missing: '--fix', hint: '`helm-triage repair NAME` lists the available repairs.'},
	undo: {show: showBackups, missing: 'a backup', hint: '`helm-triage undo` lists the backups.'},
};

type ActionInvocation = ConfirmationOptions & {
	readonly release: ReleaseArgument;
	readonly request: ActionRequest | null;
};

const parseTarget = (action: Action, context: CommandContext): Result<ReleaseArgument> => {
	const {target, maxPositionals = 0} = action;
	if (target !== 'none') {
		return resolveReleaseArgument(context, action, {
			maxPositionals: maxPositionals + 1,
			revisions: target === 'revision',
		});
	}

	// Only the plan will name the release. Until then, hints show a placeholder.
	const checked = checkArgumentCount(context.positionals, 0, maxPositionals, action);
	return checked.ok ? ok({namespace: null, name: 'NAME', revision: null}) : checked;
};

const parseInvocation = (action: Action, context: CommandContext): Result<ActionInvocation> => {
	const release = parseTarget(action, context);
	if (!release.ok) {
		return release;
	}

	const positionals = context.positionals.slice(action.target === 'none' ? 0 : 1);
	const request = action.parse({positionals, revision: release.value.revision, flags: context.flags});
	if (!request.ok) {
		return request;
	}

	const options = parseConfirmationOptions(context);
	return options.ok ? ok({...options.value, release: release.value, request: request.value}) : options;
};

const showListing = async (
	{name, target}: Action,
	{release, confirmation, dryRun, acknowledge}: ActionInvocation,
	context: CommandContext,
): Promise<ExitCode> => {
	const listing = actionListings[name];
	const expectsPlan = confirmation !== null || dryRun || (target !== 'none' && acknowledge.length > 0);
	return listing === undefined || expectsPlan
		? context.output.problem(
				fail(
					'usage',
					`Without ${listing?.missing ?? 'more arguments'} there is no plan to confirm.`,
					listing?.hint ?? `See \`helm-triage help ${name}\`.`,
				).problem,
			)
		: listing.show(context, release);
};

const planAndExecute = async (
	request: ActionRequest,
	invocation: ActionInvocation,
	session: Session,
	context: CommandContext,
): Promise<ExitCode> => {
	const {output, format, signal} = context;
	const {
		release: {namespace, name},
		acknowledge,
	} = invocation;
	const action = getAction(request.kind);
	const presenter: PlanPresenter<Plan> = {
		text: (plan, options) => formatPlanOutput(plan, action.describePlan(plan).title, options),
		json: serializePlan,
		isEmpty: () => false,
		whyNot: findReleasePlanError,
		ask: async (_, plan) => promptForConfirmation(context, plan, action.describePlan(plan).confirm),
	};
	const plan = await previewAndConfirmPlan(presenter, context, session, {
		...invocation,
		planning: planAction(session, request, {namespace, name, acknowledge}, signal),
	});
	if (typeof plan === 'number') {
		return plan;
	}

	const {result, last} = await runActionWithProgress(context, interruption =>
		executeAction(session, request, plan, interruption),
	);
	printPlanJson(
		presenter,
		{plan, outcome: last === null ? null : serializeActionOutcome(last, output)},
		session,
		context,
	);
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format !== 'json') {
		output.print(formatActionSummary(result.value, output));
	}

	return 0;
};

/** Builds an action's command: parse, plan, confirm, execute and report. */
export const createActionCommand = (action: Action): Command => ({
	name: action.name,
	summary: action.summary,
	usage: action.usage,
	examples: action.examples ?? [],
	notes: action.notes,
	flags: [...action.flags, ...planFlags],
	outputs: ['text', 'json'],
	async run(context) {
		const parsed = parseInvocation(action, context);
		if (!parsed.ok) {
			return context.output.problem(parsed.problem);
		}

		const {request, release} = parsed.value;
		return request === null
			? showListing(action, parsed.value, context)
			: withActionSession(context, parsed.value, release.name, async session =>
					planAndExecute(request, parsed.value, session, context),
				);
	},
});
