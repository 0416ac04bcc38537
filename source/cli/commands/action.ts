import type {Action, ActionRequest} from '../../actions/action.ts';
import {executeAction, getAction, planAction} from '../../actions/registry.ts';
import {unlockStrategies} from '../../actions/unlock/action.ts';
import type {Plan} from '../../core/plan/types.ts';
import {fail, ok, type ExitCode, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed} from '../parse/release-named.ts';
import {expectWords} from '../parse/words.ts';
import {followRun} from './helm-run/follow.ts';
import {outcomeJson} from './helm-run/json.ts';
import {factsText} from './helm-run/text.ts';
import {askConfirmation, readSaid, type Said} from './plan/confirm.ts';
import {planFlags} from './plan/flags.ts';
import {offerAs, printAs, type Offering} from './plan/offer.ts';
import {openToAct} from './plan/open-to-act.ts';
import {planJson} from './plan/plan-json.ts';
import {planText} from './plan/plan-text.ts';
import {whyNot} from './plan/why-not.ts';
import {showRepairs} from './repair/list.ts';
import {showBackups} from './undo/backups.ts';
import {showWays} from './unlock/ways.ts';

type Listing = {
	readonly show: (context: Context, release: NamedRelease) => Promise<ExitCode>;
	/** The argument that would select a plan. */
	readonly missing: string;
	readonly hint: string;
};

/** Read-only listings for the commands that can be called without selecting a plan. */
const listings: Readonly<Record<string, Listing>> = {
	unlock: {show: showWays, missing: '--to', hint: `Choose a strategy: --to ${unlockStrategies.join(', ')}.`},
	repair: {show: showRepairs, missing: '--fix', hint: '`helm-triage repair NAME` lists the available repairs.'},
	undo: {show: showBackups, missing: 'a backup', hint: '`helm-triage undo` lists the backups.'},
};

type Invocation = Said & {readonly release: NamedRelease; readonly request: ActionRequest | null};

const parseTarget = (action: Action, context: Context): Result<NamedRelease> => {
	const {target, maxPositionals = 0} = action;
	if (target !== 'none') {
		return releaseNamed(context, action, {words: maxPositionals + 1, revisions: target === 'revision'});
	}

	// Only the plan will name the release. Until then, hints show a placeholder.
	const checked = expectWords(context.words, 0, maxPositionals, action);
	return checked.ok ? ok({namespace: null, name: 'NAME', revision: null}) : checked;
};

const parseInvocation = (action: Action, context: Context): Result<Invocation> => {
	const release = parseTarget(action, context);
	if (!release.ok) {
		return release;
	}

	const positionals = context.words.slice(action.target === 'none' ? 0 : 1);
	const request = action.parse({positionals, revision: release.value.revision, flags: context.flags});
	if (!request.ok) {
		return request;
	}

	const options = readSaid(context);
	return options.ok ? ok({...options.value, release: release.value, request: request.value}) : options;
};

const showListing = async ({name, target}: Action, {release, confirmation, dryRun, acknowledge}: Invocation, context: Context): Promise<ExitCode> => {
	const listing = listings[name];
	const expectsPlan = confirmation !== null || dryRun || (target !== 'none' && acknowledge.length > 0);
	return listing === undefined || expectsPlan
		? context.output.problem(fail('usage', `Without ${listing?.missing ?? 'more arguments'} there is no plan to confirm.`, listing?.hint ?? `See \`helm-triage help ${name}\`.`).problem)
		: listing.show(context, release);
};

const planAndExecute = async (request: ActionRequest, invocation: Invocation, session: Session, context: Context): Promise<ExitCode> => {
	const {output, format, signal} = context;
	const {release: {namespace, name}, acknowledge} = invocation;
	const action = getAction(request.kind);
	const offering: Offering<Plan> = {
		text: (plan, options) => planText(plan, action.describePlan(plan).title, options),
		json: planJson,
		isEmpty: () => false,
		whyNot,
		ask: async (_, plan) => askConfirmation(context, plan, action.describePlan(plan).confirm),
	};
	const plan = await offerAs(offering, context, session, {...invocation, rehearsal: planAction(session, request, {namespace, name, acknowledge}, signal)});
	if (typeof plan === 'number') {
		return plan;
	}

	const {result, last} = await followRun(context, interruption => executeAction(session, request, plan, interruption));
	printAs(offering, {plan, outcome: last === null ? null : outcomeJson(last, output)}, session, context);
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format !== 'json') {
		output.print(factsText(result.value, output));
	}

	return 0;
};

/** Builds an action's command: parse, plan, confirm, execute and report. */
export const actionCommand = (action: Action): Command => ({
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
			: openToAct(context, parsed.value, release.name, async session => planAndExecute(request, parsed.value, session, context));
	},
});
