import type {Action} from '../../../actions/action.ts';
import {parseGroupRequest} from '../../../actions/arguments.ts';
import {listGroupActions} from '../../../actions/registry.ts';
import {acknowledgeable} from '../../../core/plan/stops/stop.ts';
import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import type {GroupRequest} from '../../../use-cases/group/locate.ts';
import type {GroupInput} from '../../../use-cases/rehearse-group.ts';
import type {Context} from '../../command.ts';
import {parseRelease, type NamedRelease} from '../../parse/release-name.ts';
import {readConfirmation, type Confirmation} from '../plan/confirm.ts';

/** A parsed `--acknowledge [NAMESPACE/]NAME:CODE` value. */
type Accepted = {readonly namespace: string | null; readonly name: string; readonly code: string};

export type AskedGroup = Omit<GroupInput, 'acknowledge'> & {
	readonly acknowledge: readonly Accepted[];
	readonly confirmation: Confirmation | null;
	readonly dryRun: boolean;
};

const readReleases = (words: readonly string[], action: Action, namespace: string | null): Result<readonly GroupRequest[]> => {
	const requests: GroupRequest[] = [];
	for (const word of words) {
		const read = parseRelease(word, {namespace, revisions: true});
		if (!read.ok) {
			return read;
		}

		if (action.target !== 'revision' && read.value.revision !== null) {
			return fail('usage', `"${word}" names a revision, but ${action.name} applies to the whole release.`, 'Use NAME or NAMESPACE/NAME.');
		}

		requests.push({namespace: read.value.namespace, name: read.value.name, to: read.value.revision});
	}

	return ok(requests);
};

/** Parses `--acknowledge NAME:CODE`. Errors: `usage` if a part is missing or the blocker cannot be acknowledged. */
const readAccepted = ({flags, options}: Pick<Context, 'flags' | 'options'>): Result<readonly Accepted[]> => {
	const accepted: Accepted[] = [];
	const liftable: readonly string[] = [...acknowledgeable];
	for (const given of flags.list('acknowledge')) {
		const colon = given.lastIndexOf(':');
		const code = given.slice(colon + 1);
		const release: Result<NamedRelease> = colon === -1
			? fail('usage', `--acknowledge "${given}" does not name a release.`, `Use NAMESPACE/NAME:${code}.`)
			: parseRelease(given.slice(0, colon), {namespace: options.namespace, revisions: false});
		if (!release.ok) {
			return release;
		}

		if (!liftable.includes(code)) {
			return fail('usage', `"${code}" is not a blocker that can be acknowledged.`, `Valid codes: ${liftable.toSorted().join(', ')}.`);
		}

		accepted.push({namespace: release.value.namespace, name: release.value.name, code});
	}

	return ok(accepted);
};

/** Validates the arguments of `group` before the cluster is contacted. Errors: `usage`. */
export const readGroup = (context: Context): Result<AskedGroup> => {
	const {words, flags, options} = context;
	const [name, ...names] = words;
	const actions = listGroupActions();
	const action = actions.find(candidate => candidate.name === name);
	if (action === undefined) {
		return fail('usage', name === undefined ? 'group requires an action and at least one release.' : `Unknown group action "${name}".`, `Use ${actions.map(candidate => `\`group ${candidate.name} NAME…\``).join(' or ')}.`);
	}

	if (names.length === 0) {
		return fail('usage', `Specify the releases to be ${action.group.verb.past}.`, `Use \`group ${name} NAME…\`.`);
	}

	for (const other of actions) {
		const unsupported = other.group.flags.find(flag => flags.given(flag.name) && action.group.flags.every(own => own.name !== flag.name));
		if (unsupported !== undefined) {
			return fail('usage', `--${unsupported.name} applies to ${other.name}, not to ${name}.`, 'Remove the flag.');
		}
	}

	const releases = readReleases(names, action, options.namespace);
	if (!releases.ok) {
		return releases;
	}

	const request = parseGroupRequest(action, flags);
	if (!request.ok) {
		return request;
	}

	const accepted = readAccepted(context);
	if (!accepted.ok) {
		return accepted;
	}

	const confirmation = readConfirmation(context);
	return confirmation.ok
		? ok({
			request: request.value,
			releases: releases.value,
			withDependents: flags.yes('with-dependents'),
			chosen: new Map(),
			acknowledge: accepted.value,
			confirmation: confirmation.value,
			dryRun: flags.yes('dry-run'),
		})
		: confirmation;
};
