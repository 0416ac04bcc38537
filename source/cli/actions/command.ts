import type {Action, ActionRequest} from '../../actions/action.ts';
import {executeAction} from '../../actions/recheck.ts';
import {planAction} from '../../actions/registry.ts';
import {unlockStrategies} from '../../actions/unlock/action.ts';
import {fail, type ExitCode} from '../../shared/result.ts';
import {unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {checkArgumentCount, resolveReleaseArgument, type ReleaseArgument} from '../parse/arguments.ts';
import {parseConfirmationOptions, planFlags, type ConfirmationOptions} from './confirm.ts';
import {showBackups, showRepairs, showUnlockOptions} from './listings.ts';
import {planAndRun} from './run.ts';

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

const parseTarget = (action: Action, context: CommandContext): ReleaseArgument => {
	const {target, maxPositionals = 0} = action;
	if (target !== 'none') {
		return unwrap(
			resolveReleaseArgument(context, action, {
				maxPositionals: maxPositionals + 1,
				revisions: target === 'revision',
			}),
		);
	}

	// Only the plan will name the release. Until then, hints show a placeholder.
	checkArgumentCount(context.positionals, 0, maxPositionals, action);
	return {namespace: null, name: 'NAME', revision: null};
};

const parseInvocation = (action: Action, context: CommandContext): ActionInvocation => {
	const release = parseTarget(action, context);
	const positionals = context.positionals.slice(action.target === 'none' ? 0 : 1);
	const request = unwrap(action.parse({positionals, revision: release.revision, flags: context.flags}));
	const options = parseConfirmationOptions(context);
	return {...options, release, request};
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
		const {request, release, acknowledge} = parsed;
		const target = {namespace: release.namespace, name: release.name, acknowledge};
		return request === null
			? showListing(action, parsed, context)
			: planAndRun(context, {
					...parsed,
					action: request.kind,
					confirmHint: release.name,
					plan: session => planAction(session, request, target, context.signal),
					execute: (session, plan, signal) => executeAction(session, request, plan, signal),
				});
	},
});
