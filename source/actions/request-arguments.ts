/** Spells a request as the arguments of its command, wherever it came from: the command line, the UI or a group. */
import {policyFlagNames, type PolicyFlags} from '../config/policy.ts';
import type {Action, ActionRequest} from './action.ts';
import type {Plan} from './plan/types.ts';

type FlagValue = string | number | boolean;

export type RequestArguments = {
	readonly positionals: readonly string[];
	/** A flag that takes no value has `true`. */
	readonly flags: ReadonlyArray<readonly [name: string, value: FlagValue]>;
};

/** The option that each action takes as positional arguments. */
const positionalOptions: Readonly<Record<string, string>> = {
	rollback: 'to',
	adopt: 'objects',
	restart: 'targets',
	'delete-pod': 'targets',
	flux: 'operation',
	undo: 'backup',
};

/** Every other option is spelled like its flag: `keepPods` is `--keep-pods`. */
const irregularFlagNames: Readonly<Record<string, string>> = {
	valueFiles: 'values',
	force: 'force-conflicts',
	strategy: 'to',
	limit: 'keep',
	objects: 'object',
};

const toFlagName = (option: string): string =>
	irregularFlagNames[option] ?? option.replaceAll(/[A-Z]/gu, letter => `-${letter.toLowerCase()}`);

const listValues = (option: unknown): readonly FlagValue[] =>
	[option].flat().filter(value => typeof value === 'string' || typeof value === 'number' || value === true);

/** `false` is kept, because it overrides the config file. */
const listPolicyFlags = (policy: PolicyFlags = {}): RequestArguments['flags'] =>
	Object.entries(policy).map(([setting, value]) => [
		policyFlagNames[setting as keyof PolicyFlags].slice(2),
		['timeout', 'readinessTimeout'].includes(setting) ? `${value}s` : value,
	]);

/** A rollback gets the target that its plan chose. */
export function listRequestArguments(action: Action, request: ActionRequest, {to}: Pick<Plan, 'to'>): RequestArguments {
	const options: Readonly<Record<string, unknown>> = {
		...request,
		// A repair nests its options.
		...(request['choice'] as ActionRequest | undefined),
		...(action.name === 'rollback' && {to}),
		letGo: request['direction'] === 'let-go',
	};
	const positional = positionalOptions[action.name] ?? '';
	const flags = Object.entries(options)
		.filter(([option]) => option !== positional)
		.flatMap(([option, value]) => listValues(value).map(item => [toFlagName(option), item] as const));
	return {
		positionals: listValues(options[positional]).map(String),
		flags: [...flags, ...listPolicyFlags(request['flags'] as PolicyFlags | undefined)].filter(([name]) =>
			action.flags.some(flag => flag.name === name),
		),
	};
}
