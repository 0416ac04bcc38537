import {listGroupActions} from '../../actions/registry.ts';
import {defineValueFlag, defineBooleanFlag, type Flag} from '../../core/command/flags.ts';
import {getRemainingMembers} from '../../core/group/group-plan.ts';
import type {GroupPlan} from '../../core/group/types.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {safeLiteral} from '../../core/text/shown.ts';
import type {Session} from '../../ports/session.ts';
import {executeGroup} from '../../use-cases/execute-group.ts';
import {planGroup} from '../../use-cases/rehearse-group.ts';
import type {Command, CommandContext} from '../command.ts';
import {promptForGroupConfirmation, findGroupPlanError} from './group/confirm.ts';
import {runGroupWithProgress} from './group/follow.ts';
import {serializeGroupPlan, serializeGroupOutcome} from './group/json.ts';
import {formatGroupPlan, formatGroupOutcome} from './group/text.ts';
import {parseGroupArguments, type GroupArguments} from './group/words.ts';
import {planFlags} from './plan/flags.ts';
import {previewAndConfirmPlan, printPlanJson, type PlanPresenter} from './plan/offer.ts';
import {withActionSession} from './plan/open-to-act.ts';

/** These extend or override the flags of a single-release action. */
const groupFlags: readonly Flag[] = [
	defineBooleanFlag('with-dependents', 'Include dependent releases, according to dependencies in the config file'),
	defineValueFlag('confirm PHRASE', 'text', 'Confirm with the phrase from the plan, such as \'3 releases in shop\'; requires --digest'),
	defineValueFlag('acknowledge NAME:CODE', 'list', 'Override one blocker for one release (repeatable)'),
];

export const createGroupCommand = (): Command => ({
	name: 'group',
	summary: 'Roll back or uninstall releases in dependency order',
	usage: listGroupActions().map(({name, target}) => `group ${name} NAME${target === 'revision' ? '[@REVISION]' : ''}…`),
	examples: ['group rollback shop/api shop/web@4 --dry-run'],
	notes: [
		'The order comes from `dependencies` in the config file, or else from the command line. A rollback starts with dependencies, an uninstall with dependents. Each release gets the same preflight checks as `rollback` or `uninstall`, and one blocked release blocks the group. To confirm, type the phrase shown in the plan, such as `3 releases in shop`.',
		'Releases run one at a time, each with its own backup, journal entries and verification. If a release fails or has changed since planning, the releases that must follow it are blocked; the others continue.',
		'Ctrl-C asks whether to stop after the current release, which is never left half done. Run the same command again to resume: it keeps the original target revisions and skips completed releases.',
		'In a script, get the digest and confirmation phrase with `--dry-run -o json`, then pass `--confirm \'3 releases in shop\' --digest DIGEST`. Without a terminal, an interrupt stops the group after the current release.',
	],
	flags: [
		...groupFlags,
		...planFlags.filter(({name}) => groupFlags.every(groupFlag => groupFlag.name !== name)),
		...listGroupActions().flatMap(({group}) => group.flags).filter(({name}, index, all) => all.findIndex(flag => flag.name === name) === index),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const parsed = parseGroupArguments(context);
		return parsed.ok ? planAndRunGroup(parsed.value, context) : context.output.problem(parsed.problem);
	},
});

const groupPresenter: PlanPresenter<GroupPlan> = {text: formatGroupPlan, json: serializeGroupPlan, isEmpty: plan => getRemainingMembers(plan).length === 0, whyNot: findGroupPlanError, ask: promptForGroupConfirmation};

const planAndRunGroup = async ({confirmation, dryRun, acknowledge, ...input}: GroupArguments, context: CommandContext): Promise<ExitCode> => withActionSession(context, {dryRun, confirmation}, 'PHRASE', async session => {
	const acknowledgments = acknowledge.map(({namespace, name, code}) => ({release: `${namespace ?? session.location.namespace}/${name}`, code}));
	const plan = await previewAndConfirmPlan(groupPresenter, context, session, {confirmation, dryRun, planning: planGroup(session, {...input, acknowledge: acknowledgments}, context.signal)});
	return typeof plan === 'number' ? plan : runGroupPlan(context, session, plan);
});

const runGroupPlan = async (context: CommandContext, session: Session, plan: GroupPlan): Promise<ExitCode> => {
	const {output, format} = context;
	const {result, last} = await runGroupWithProgress(context, stopSignal => executeGroup(session, {plan}, stopSignal));
	const outcome = result.ok ? result.value : last;
	printPlanJson(groupPresenter, {plan, outcome: outcome === null ? null : serializeGroupOutcome(outcome, output)}, session, context);
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format !== 'json') {
		output.print(safeLiteral('\n'));
		output.print(formatGroupOutcome(result.value, output));
	}

	return 0;
};
