/** Commands that only MCP clients get. People have kubectl and the terminal UI for logs and events. */
import {LogReader} from '../../health/logs/reader.ts';
import {listReleaseContainers, listReleaseEvents, type ReleaseContainer} from '../../health/release-pods.ts';
import {defineBooleanFlag, defineValueFlag, type FlagValues} from '../../shared/flags.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {resolveReleaseArgument} from '../parse/arguments.ts';

const defaultLimit = 100;
const maxLimit = 1000;
const maxLogBytes = 256 * 1024;
const maxContainers = 5;

function readLimit(flags: FlagValues, name: string): number {
	const text = flags.text(name) ?? String(defaultLimit);
	if (!/^[1-9]\d*$/u.test(text) || Number(text) > maxLimit) {
		throw new CommandError('usage', `Invalid value "${text}" for ${name}.`, `Use a number from 1 to ${maxLimit}.`);
	}

	return Number(text);
}

function printLines({output}: CommandContext, lines: readonly string[], notChecked: readonly string[]): number {
	for (const line of [...lines, ...new Set(notChecked.map(what => `Not checked: ${what}`))]) {
		output.print(output.text(line));
	}

	return 0;
}

const formatContainer = ({pod, container, owner, state, restarts}: ReleaseContainer): string =>
	`${pod}/${container} (${owner}, ${state}, restarts: ${restarts})`;

/** Without a filter, replicas and sidecars are left out. */
function selectContainers(all: readonly ReleaseContainer[], flags: FlagValues): readonly ReleaseContainer[] {
	const [pod, container] = [flags.text('pod'), flags.text('container')];
	const matching = all.filter(
		item => (pod ?? item.pod) === item.pod && (container ?? item.container) === item.container,
	);
	if (matching.length === 0 && all.length > 0) {
		throw new CommandError(
			'not-found',
			'No container of the release matches.',
			'Omit pod and container to list them.',
		);
	}

	const selected =
		pod === null ? Array.from(Map.groupBy(matching, ({owner}) => owner).values(), ([first]) => first!) : matching;
	return selected.slice(0, maxContainers);
}

async function readContainer(
	reader: LogReader,
	item: ReleaseContainer,
	{flags, signal}: CommandContext,
): Promise<{readonly lines: readonly string[]; readonly notChecked: readonly string[]}> {
	const {namespace, pod, container} = item;
	const query = {namespace, pod, container, timestamps: true, lines: readLimit(flags, 'tail'), bytes: maxLogBytes};
	// The node may have removed the run that failed.
	const runs = flags.given('previous') ? [flags.isSet('previous')] : item.previous ? [true, false] : [false];
	for (const previous of runs) {
		const log = await reader.read({...query, previous}, signal);
		if (!log.ok) {
			return {lines: [], notChecked: [`logs of ${pod}/${container}: ${log.problem.message}`]};
		}

		const {lines, unreadSecrets} = log.value;
		if (lines !== null && lines.length > 0) {
			return {
				lines: [`== ${formatContainer(item)}, ${previous ? 'previous' : 'latest'} run`, ...lines],
				notChecked: unreadSecrets.map(({what}) => what),
			};
		}
	}

	return {lines: [`== ${formatContainer(item)}: no logs`], notChecked: []};
}

const logsCommand: Command = {
	name: 'logs',
	summary: `Show the end of the redacted logs of a release: the least healthy container of up to ${maxContainers} workloads and hooks`,
	usage: ['logs NAME', 'logs NAMESPACE/NAME'],
	notes: [],
	flags: [
		defineValueFlag('pod NAME', 'text', 'Only the containers of this pod of the release'),
		defineValueFlag('container NAME', 'text', 'Only containers with this name'),
		defineBooleanFlag('previous', 'The run before the last restart (default for a crashed container)'),
		defineValueFlag('tail N', 'text', `Lines per container (default ${defaultLimit}, at most ${maxLimit})`),
	],
	outputs: ['text'],
	async run(context) {
		const {namespace, name} = unwrap(resolveReleaseArgument(context, logsCommand, {revisions: false}));
		const session = unwrap(await context.open());
		const {items, notChecked} = await context.output.finish(
			listReleaseContainers(session, {namespace, name}, context.signal),
		);
		const selected = selectContainers(items, context.flags);
		const reader = new LogReader(session);
		const logs = await Promise.all(selected.map(async item => readContainer(reader, item, context)));
		const others = items.filter(item => !selected.includes(item));
		return printLines(
			context,
			[
				...(items.length === 0 ? [`No pods of ${name} were found.`] : []),
				...logs.flatMap(({lines}) => lines),
				...(others.length === 0 ? [] : [`== ${others.length} not shown; select them with pod or container`]),
				...others.slice(0, defaultLimit).map(item => formatContainer(item)),
			],
			[...notChecked, ...logs.flatMap(log => log.notChecked)],
		);
	},
};

const eventsCommand: Command = {
	name: 'events',
	summary: "List the redacted events of a release's resources, hooks and pods, newest first",
	usage: ['events NAME', 'events NAMESPACE/NAME'],
	notes: [],
	flags: [
		defineBooleanFlag('warnings', 'Only events of type Warning'),
		defineValueFlag('max N', 'text', `Maximum number of events (default ${defaultLimit}, at most ${maxLimit})`),
	],
	outputs: ['text'],
	async run(context) {
		const {namespace, name} = unwrap(resolveReleaseArgument(context, eventsCommand, {revisions: false}));
		const max = readLimit(context.flags, 'max');
		const {items, notChecked} = await context.output.finish(
			listReleaseEvents(unwrap(await context.open()), {namespace, name}, context.signal),
		);
		const events = items.filter(({isWarning}) => isWarning || !context.flags.isSet('warnings'));
		const lines = events
			.slice(0, max)
			.map(
				({time, isWarning, reason, about, message, count}) =>
					`${time ?? '-'} ${isWarning ? 'Warning' : 'Normal'} ${reason} ${about.kind}/${about.name}: ${message}${count > 1 ? ` (${count} times)` : ''}`,
			);
		return printLines(context, [`Showing ${lines.length} of ${events.length} events.`, ...lines], notChecked);
	},
};

export const inspectCommands = [logsCommand, eventsCommand];
