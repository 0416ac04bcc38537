import type {FlagValues} from '../shared/flags.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {parseDuration} from '../shared/time.ts';
import {getCommandName, listArguments, type OptionRequest} from '../triage/request.ts';
import type {Option} from '../triage/types.ts';
import type {Action, ActionRequest} from './action.ts';
import {findAction} from './registry.ts';

const readFlags = (flags: ReturnType<typeof listArguments>['flags']): FlagValues => {
	const list = (name: string): readonly string[] =>
		flags.filter(([flag]) => flag === name).map(([, value]) => String(value));
	const text = (name: string): string | null => list(name).at(-1) ?? null;
	const given = (name: string): boolean => text(name) !== null;
	return {
		list,
		text,
		given,
		isSet: name => given(name) && text(name) !== 'false',
		number: name => parseDuration(text(name) ?? ''),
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

/** Turns a triage option into the request that its command would make. Null if it plans nothing. */
export const parseOptionRequest = (option: OptionRequest): ActionRequest | null => {
	const {positionals, flags} = listArguments(option);
	const request = findAction(getCommandName(option))?.parse({positionals, revision: null, flags: readFlags(flags)});
	return request?.ok === true ? request.value : null;
};

/** Returns null for a manual option, or one that lacks an input. A rollback or a blocked plan can be previewed. */
export const optionToActionRequest = ({id, command, request}: Option): ActionRequest | null =>
	request === undefined || (command === null && id !== 'rollback' && request.isBlocked !== true)
		? null
		: parseOptionRequest(request);
