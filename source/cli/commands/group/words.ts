import type {Action} from '../../../actions/action.ts';
import {parseGroupRequest} from '../../../actions/arguments.ts';
import {listGroupActions} from '../../../actions/registry.ts';
import {acknowledgeableBlockerCodes} from '../../../core/plan/stops/stop.ts';
import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import type {GroupMemberRequest} from '../../../use-cases/group/locate.ts';
import type {GroupInput} from '../../../use-cases/rehearse-group.ts';
import type {CommandContext} from '../../command.ts';
import {parseReleaseArgument, type ReleaseArgument} from '../../parse/release-name.ts';
import {parseConfirmation, type Confirmation} from '../plan/confirm.ts';

/** A parsed `--acknowledge [NAMESPACE/]NAME:CODE` value. */
type ReleaseAcknowledgment = {readonly namespace: string | null; readonly name: string; readonly code: string};

export type GroupArguments = Omit<GroupInput, 'acknowledge'> & {
	readonly acknowledge: readonly ReleaseAcknowledgment[];
	readonly confirmation: Confirmation | null;
	readonly dryRun: boolean;
};

const parseGroupReleases = (positionals: readonly string[], action: Action, namespace: string | null): Result<readonly GroupMemberRequest[]> => {
	const requests: GroupMemberRequest[] = [];
	for (const argument of positionals) {
		const parsed = parseReleaseArgument(argument, {namespace, revisions: true});
		if (!parsed.ok) {
			return parsed;
		}

		if (action.target !== 'revision' && parsed.value.revision !== null) {
			return fail('usage', `"${argument}" names a revision, but ${action.name} applies to the whole release.`, 'Use NAME or NAMESPACE/NAME.');
		}

		requests.push({namespace: parsed.value.namespace, name: parsed.value.name, to: parsed.value.revision});
	}

	return ok(requests);
};

/** Parses `--acknowledge NAME:CODE`. Errors: `usage` if a part is missing or the blocker cannot be acknowledged. */
const parseGroupAcknowledgments = ({flags, options}: Pick<CommandContext, 'flags' | 'options'>): Result<readonly ReleaseAcknowledgment[]> => {
	const acknowledgments: ReleaseAcknowledgment[] = [];
	const validCodes: readonly string[] = [...acknowledgeableBlockerCodes];
	for (const value of flags.list('acknowledge')) {
		const colon = value.lastIndexOf(':');
		const code = value.slice(colon + 1);
		const release: Result<ReleaseArgument> = colon === -1
			? fail('usage', `--acknowledge "${value}" does not name a release.`, `Use NAMESPACE/NAME:${code}.`)
			: parseReleaseArgument(value.slice(0, colon), {namespace: options.namespace, revisions: false});
		if (!release.ok) {
			return release;
		}

		if (!validCodes.includes(code)) {
			return fail('usage', `"${code}" is not a blocker that can be acknowledged.`, `Valid codes: ${validCodes.toSorted().join(', ')}.`);
		}

		acknowledgments.push({namespace: release.value.namespace, name: release.value.name, code});
	}

	return ok(acknowledgments);
};

/** Validates the arguments of `group` before the cluster is contacted. Errors: `usage`. */
export const parseGroupArguments = (context: CommandContext): Result<GroupArguments> => {
	const {positionals, flags, options} = context;
	const [name, ...names] = positionals;
	const actions = listGroupActions();
	const action = actions.find(candidate => candidate.name === name);
	if (action === undefined) {
		return fail('usage', name === undefined ? 'group requires an action and at least one release.' : `Unknown group action "${name}".`, `Use ${actions.map(candidate => `\`group ${candidate.name} NAME…\``).join(' or ')}.`);
	}

	if (names.length === 0) {
		return fail('usage', `Specify the releases to be ${action.group.verb.past}.`, `Use \`group ${name} NAME…\`.`);
	}

	for (const other of actions) {
		const unsupported = other.group.flags.find(flag => flags.given(flag.name) && action.group.flags.every(supported => supported.name !== flag.name));
		if (unsupported !== undefined) {
			return fail('usage', `--${unsupported.name} applies to ${other.name}, not to ${name}.`, 'Remove the flag.');
		}
	}

	const releases = parseGroupReleases(names, action, options.namespace);
	if (!releases.ok) {
		return releases;
	}

	const request = parseGroupRequest(action, flags);
	if (!request.ok) {
		return request;
	}

	const acknowledgments = parseGroupAcknowledgments(context);
	if (!acknowledgments.ok) {
		return acknowledgments;
	}

	const confirmation = parseConfirmation(context);
	return confirmation.ok
		? ok({
			request: request.value,
			releases: releases.value,
			withDependents: flags.isSet('with-dependents'),
			chosen: new Map(),
			acknowledge: acknowledgments.value,
			confirmation: confirmation.value,
			dryRun: flags.isSet('dry-run'),
		})
		: confirmation;
};
