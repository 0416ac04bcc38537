import type {Action} from '../../actions/action.ts';
import {parseGroupRequest} from '../../actions/arguments.ts';
import {planGroup, type GroupInput, type GroupMemberRequest} from '../../actions/group/collect.ts';
import {executeGroup} from '../../actions/group/execute.ts';
import type {GroupPlan} from '../../actions/group/types.ts';
import {listGroupActions} from '../../actions/registry.ts';
import {defineBooleanFlag, defineValueFlag, type Flag} from '../../shared/flags.ts';
import {fail} from '../../shared/result.ts';
import {parseConfirmationOptions, planFlags, type ConfirmationOptions} from '../actions/confirm.ts';
import {planAndRun} from '../actions/run.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {parseReleaseArgument} from '../parse/arguments.ts';

/** A parsed `--acknowledge [NAMESPACE/]NAME:CODE` value. */
type ReleaseAcknowledgment = {readonly namespace: string | null; readonly name: string; readonly code: string};

type GroupArguments = Omit<GroupInput & ConfirmationOptions, 'acknowledge'> & {
	readonly acknowledge: readonly ReleaseAcknowledgment[];
};

const parseGroupReleases = (
	positionals: readonly string[],
	action: Action,
	namespace: string | null,
): readonly GroupMemberRequest[] =>
	positionals.map(argument => {
		const parsed = unwrap(parseReleaseArgument(argument, {namespace, revisions: true}));
		if (action.target !== 'revision' && parsed.revision !== null) {
			throw new CommandError(
				'usage',
				`"${argument}" names a revision, but ${action.name} applies to the whole release.`,
				'Use NAME or NAMESPACE/NAME.',
			);
		}

		return {namespace: parsed.namespace, name: parsed.name, to: parsed.revision};
	});

/** Parses `--acknowledge NAME:CODE`. Errors: `usage` if a part is missing. */
const parseGroupAcknowledgments = ({flags, options}: CommandContext): readonly ReleaseAcknowledgment[] =>
	flags.list('acknowledge').map(value => {
		const colon = value.lastIndexOf(':');
		const code = value.slice(colon + 1);
		const release = unwrap(
			colon === -1
				? fail('usage', `--acknowledge "${value}" does not name a release.`, `Use NAMESPACE/NAME:${code}.`)
				: parseReleaseArgument(value.slice(0, colon), {namespace: options.namespace, revisions: false}),
		);
		return {namespace: release.namespace, name: release.name, code};
	});

/** Validates the arguments of `group` before the cluster is contacted. Errors: `usage`. */
const parseGroupArguments = (context: CommandContext): GroupArguments => {
	const {positionals, flags, options} = context;
	const [name, ...names] = positionals;
	const actions = listGroupActions();
	const action = actions.find(candidate => candidate.name === name);
	if (action === undefined) {
		throw new CommandError(
			'usage',
			name === undefined
				? 'group requires an action and at least one release.'
				: `Unknown group action "${name}".`,
			`Use ${actions.map(candidate => `\`group ${candidate.name} NAME…\``).join(' or ')}.`,
		);
	}

	if (names.length === 0) {
		throw new CommandError(
			'usage',
			`Specify the releases to be ${action.group.verb.past}.`,
			`Use \`group ${name} NAME…\`.`,
		);
	}

	for (const other of actions) {
		const unsupported = other.group.flags.find(
			flag => flags.given(flag.name) && action.group.flags.every(supported => supported.name !== flag.name),
		);
		if (unsupported !== undefined) {
			throw new CommandError(
				'usage',
				`--${unsupported.name} applies to ${other.name}, not to ${name}.`,
				'Remove the flag.',
			);
		}
	}

	const releases = parseGroupReleases(names, action, options.namespace);
	const request = unwrap(parseGroupRequest(action, flags));
	const acknowledgments = parseGroupAcknowledgments(context);
	const confirmation = parseConfirmationOptions(
		context,
		acknowledgments.map(({code}) => code),
	);
	return {
		...confirmation,
		request,
		releases,
		withDependents: flags.isSet('with-dependents'),
		chosen: new Map(),
		acknowledge: acknowledgments,
	};
};

/** These extend or override the flags of a single-release action. */
const groupFlags: readonly Flag[] = [
	defineBooleanFlag('with-dependents', 'Include dependent releases, according to dependencies in the config file'),
	defineValueFlag(
		'confirm PHRASE',
		'text',
		"Confirm with the phrase from the plan, such as '3 releases in shop'; requires --digest",
	),
	defineValueFlag('acknowledge NAME:CODE', 'list', 'Override one blocker for one release (repeatable)'),
];

export const createGroupCommand = (): Command => ({
	name: 'group',
	summary: 'Roll back, upgrade or uninstall in dependency order',
	usage: listGroupActions().map(
		({name, target}) => `group ${name} NAME${target === 'revision' ? '[@REVISION]' : ''}…`,
	),
	examples: ['group rollback shop/api shop/web@4 --dry-run'],
	notes: [
		'The order comes from `dependencies` in the config file, or else from the command line. ' +
			'A rollback or upgrade starts with dependencies, an uninstall with dependents. ' +
			'Each release gets the same preflight checks as it would alone, and one blocked release ' +
			'blocks the group. To confirm, type the phrase shown in the plan, such as `3 releases in shop`.',
		'Releases run one at a time, each with its own backup, journal entries and verification. ' +
			'If a release fails or has changed since planning, the releases that must follow it are blocked; ' +
			'the others continue.',
		'Ctrl-C asks whether to stop after the current release, which is never left half done. ' +
			'Run the same command again to resume: it keeps the original target revisions and skips completed ' +
			'releases.',
		"In a script, get the digest and confirmation phrase with `--dry-run -o json`, then pass `--confirm '3 " +
			"releases in shop' --digest DIGEST`. Without a terminal, an interrupt stops the group after the " +
			'current release.',
	],
	flags: [
		...groupFlags,
		...planFlags.filter(({name}) => groupFlags.every(groupFlag => groupFlag.name !== name)),
		...listGroupActions()
			.flatMap(({group}) => group.flags)
			.filter(({name}, index, all) => all.findIndex(flag => flag.name === name) === index),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const input = parseGroupArguments(context);
		return planAndRun(context, {
			...input,
			action: input.request.kind,
			confirmHint: 'PHRASE',
			plan(session) {
				const acknowledge = input.acknowledge.map(({namespace, name, code}) => ({
					release: `${namespace ?? session.location.namespace}/${name}`,
					code,
				}));
				return planGroup(session, {...input, acknowledge}, context.signal);
			},
			execute: (session, plan: GroupPlan, signal) => executeGroup(session, {plan}, signal),
		});
	},
});
