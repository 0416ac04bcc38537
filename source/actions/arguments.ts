import type {FlagValues} from '../shared/flags.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {parseDuration} from '../shared/time.ts';
import type {Option, OptionRequest} from '../triage/types.ts';
import type {Action, ActionRequest} from './action.ts';
import {findAction} from './registry.ts';

const isFlag = (argument: string): boolean => argument.startsWith('--');

/** Reads flags as generated commands spell them: `--name` or `--name=value`. */
const readFlags = (argv: readonly string[]): FlagValues => {
	const list = (name: string): readonly string[] =>
		argv.flatMap(argument => (argument.startsWith(`--${name}=`) ? [argument.slice(name.length + 3)] : []));
	const text = (name: string): string | null => list(name).at(-1) ?? null;
	const yes = (name: string): boolean => argv.includes(`--${name}`);
	return {
		list,
		text,
		isSet: yes,
		number: name => parseDuration(text(name) ?? ''),
		given: name => yes(name) || text(name) !== null,
	};
};

const noFlags = readFlags([]);

/** Parses the answer to an action's prompt in the UI. */
export const parsePositionals = (action: Action, positionals: readonly string[]): Result<ActionRequest | null> =>
	action.parse({positionals, revision: null, flags: noFlags});

/** Parses the request for a group. Flags that apply only to a single release count as not given. */
export const parseGroupRequest = (action: Action, flags: FlagValues = noFlags): Result<ActionRequest> => {
	const source = (name: string): FlagValues =>
		action.group?.flags.some(flag => flag.name === name) === true ? flags : noFlags;
	const request = action.parse({
		positionals: [],
		revision: null,
		flags: {
			isSet: name => source(name).isSet(name),
			text: name => source(name).text(name),
			number: name => source(name).number(name),
			list: name => source(name).list(name),
			given: name => source(name).given(name),
		},
	});
	if (!request.ok) {
		return request;
	}

	return request.value === null
		? fail('usage', `group ${action.name} needs more flags.`, 'See `helm-triage help group`.')
		: ok(request.value);
};

/** Turns a triage option into the request that its command would make. Null if it plans nothing or reads a file. */
export const parseOptionRequest = ({action: name, arguments: argv}: OptionRequest): ActionRequest | null => {
	const action = findAction(name);
	const flags = readFlags(argv);
	if (action === null || action.flags.some(flag => flag.value === 'FILE' && flags.given(flag.name))) {
		return null;
	}

	const request = action.parse({positionals: argv.filter(argument => !isFlag(argument)), revision: null, flags});
	return request.ok ? request.value : null;
};

/** Returns null for a manual option, or one that lacks an input. A rollback or a blocked plan can be previewed. */
export const optionToActionRequest = ({id, command, request}: Option): ActionRequest | null =>
	request === undefined || (command === null && id !== 'rollback' && request.isBlocked !== true)
		? null
		: parseOptionRequest(request);
