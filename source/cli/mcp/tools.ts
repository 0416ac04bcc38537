/** Derives MCP tools from commands. Commands and flags that are not allowed here never reach a client. */
import {z} from 'zod';
import {isActionCommand, type Command, type Flag} from '../command.ts';
import {getCommandFlags} from '../usage.ts';

const readOnlyCommands = new Set([
	'list',
	'triage',
	'scan',
	'changes',
	'explain',
	'runbook',
	'history',
	'diff',
	'drift',
	'sequence',
	'show',
	'values',
	'report',
	'logs',
	'events',
]);

/** None of these names a file, program, chart source or other cluster, reveals secrets or confirms a plan. */
const allowedFlags = new Set([
	...'namespace all-namespaces output revision all full max'.split(' '),
	...'check deployed failed pending logs kube-version since around server reverse'.split(' '),
	...'set set-string unset values-from no-hooks force-conflicts keep-history bring-back with-dependents'.split(' '),
	...'pod container previous tail warnings'.split(' '),
	...'to fix record believe object finalizer in-place keep let-go'.split(' '),
]);

/** Added to every call of a command that has them. */
const forcedFlags = new Set(['dry-run', 'redacted']);

const maxLogLength = 1_000_000;

/** Charts pass values to `tpl`, where a template could print a secret in an encoding that redaction does not know. */
const templateSyntaxPattern = /\{|\\(?![,.])/u;

const argumentSchema = z
	.string()
	.max(1000)
	.refine(text => !templateSyntaxPattern.test(text), 'Braces and escape sequences are not accepted');

const argumentListSchema = z.array(argumentSchema).max(50);

export type ToolInput = {
	readonly arguments?: readonly string[];
	readonly log?: string;
	readonly offset?: number;
	readonly [flag: string]: boolean | number | string | readonly string[] | undefined;
};

export type Tool = {
	readonly name: string;
	readonly description: string;
	readonly inputSchema: z.ZodObject;
	readonly command: Command;
};

const listToolFlags = (command: Command): readonly Flag[] =>
	getCommandFlags(command).filter(({name}) => allowedFlags.has(name));

const createFlagSchema = ({kind, choices}: Flag): z.ZodType => {
	if (kind === 'yes') {
		return z.boolean();
	}

	if (kind === 'choice') {
		return z.enum(choices);
	}

	return kind === 'list' ? argumentListSchema : z.union([argumentSchema, z.number()]);
};

const createInputSchema = (command: Command): z.ZodObject => {
	const usage = command.usage.filter(line => !/FILE|PATH/u.test(line)).join('; ');
	const log = z.string().max(maxLogLength).describe('The text of Helm or CI output');
	return z.strictObject({
		...(command.name === 'explain'
			? {log}
			: {
					arguments: argumentListSchema
						.optional()
						.describe(`The positional arguments after the command name in: ${usage}`),
				}),
		...(command.flags.some(({name}) => name === 'log') && {log: log.optional()}),
		...Object.fromEntries(
			listToolFlags(command).map(flag => [flag.name, createFlagSchema(flag).optional().describe(flag.summary)]),
		),
		offset: z.int().min(0).optional().describe('Where to continue a truncated answer'),
	});
};

/** `undo` is left out because its argument names a local folder. */
export const listTools = (commands: readonly Command[]): readonly Tool[] =>
	commands
		.filter(command => readOnlyCommands.has(command.name) || (isActionCommand(command) && command.name !== 'undo'))
		.map(command => ({
			name: isActionCommand(command) ? `preview-${command.name}` : command.name,
			description: isActionCommand(command)
				? `Preview a plan without running it: ${command.summary}`
				: command.summary,
			inputSchema: createInputSchema(command),
			command,
		}));

/** Values are attached with `=` and positional arguments follow `--`, so no input can be read as a flag. */
export const buildToolArguments = (command: Command, input: ToolInput): readonly string[] => [
	...command.flags.filter(({name}) => forcedFlags.has(name)).map(({name}) => `--${name}`),
	...listToolFlags(command).flatMap(({name}) => [input[name] ?? []].flat().map(value => `--${name}=${value}`)),
	...(input.log === undefined ? [] : [command.name === 'explain' ? '-' : '--log=-']),
	'--',
	...(input.arguments ?? []),
];
