import {listGroupActions} from '../../actions/registry.ts';
import {valued, yes, type Flag} from '../../core/command/flags.ts';
import {leftIn} from '../../core/group/group-plan.ts';
import type {GroupPlan} from '../../core/group/types.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {words} from '../../core/text/shown.ts';
import type {Session} from '../../ports/session.ts';
import {executeGroup} from '../../use-cases/execute-group.ts';
import {rehearseGroup} from '../../use-cases/rehearse-group.ts';
import type {Command, Context} from '../command.ts';
import {askForGroup, whyNotGroup} from './group/confirm.ts';
import {followGroup} from './group/follow.ts';
import {groupJson, groupOutcomeJson} from './group/json.ts';
import {groupText, outcomeText} from './group/text.ts';
import {readGroup, type AskedGroup} from './group/words.ts';
import {planFlags} from './plan/flags.ts';
import {offerAs, printAs, type Offering} from './plan/offer.ts';
import {openToAct} from './plan/open-to-act.ts';

/** These extend or override the flags of a single-release action. */
const ownFlags: readonly Flag[] = [
	yes('with-dependents', 'Include dependent releases, according to dependencies in the config file'),
	valued('confirm PHRASE', 'text', 'Confirm with the phrase from the plan, such as \'3 releases in shop\'; requires --digest'),
	valued('acknowledge NAME:CODE', 'list', 'Override one blocker for one release (repeatable)'),
];

export const groupCommand = (): Command => ({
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
		...ownFlags,
		...planFlags.filter(({name}) => ownFlags.every(own => own.name !== name)),
		...listGroupActions().flatMap(({group}) => group.flags).filter(({name}, index, all) => all.findIndex(flag => flag.name === name) === index),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const asked = readGroup(context);
		return asked.ok ? act(asked.value, context) : context.output.problem(asked.problem);
	},
});

const ofGroup: Offering<GroupPlan> = {text: groupText, json: groupJson, isEmpty: plan => leftIn(plan).length === 0, whyNot: whyNotGroup, ask: askForGroup};

const act = async ({confirmation, dryRun, acknowledge, ...input}: AskedGroup, context: Context): Promise<ExitCode> => openToAct(context, {dryRun, confirmation}, 'PHRASE', async session => {
	const accepted = acknowledge.map(({namespace, name, code}) => ({release: `${namespace ?? session.place.namespace}/${name}`, code}));
	const plan = await offerAs(ofGroup, context, session, {confirmation, dryRun, rehearsal: rehearseGroup(session, {...input, acknowledge: accepted}, context.signal)});
	return typeof plan === 'number' ? plan : run(context, session, plan);
});

const run = async (context: Context, session: Session, plan: GroupPlan): Promise<ExitCode> => {
	const {output, format} = context;
	const {result, last} = await followGroup(context, stop => executeGroup(session, {plan}, stop));
	const outcome = result.ok ? result.value : last;
	printAs(ofGroup, {plan, outcome: outcome === null ? null : groupOutcomeJson(outcome, output)}, session, context);
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format !== 'json') {
		output.print(words('\n'));
		output.print(outcomeText(result.value, output));
	}

	return 0;
};
