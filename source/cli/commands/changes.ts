import {formatPhrases} from '../../diff/revision-changes.ts';
import {formatOutcome, listFleetChanges, type FleetChanges} from '../../report/changes.ts';
import {formatEvent} from '../../report/timeline.ts';
import {formatReleaseName} from '../../scan/shared-reads.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import {formatCount} from '../../shared/format.ts';
import {safeLiteral, splitSafeLines, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {formatUtcTime} from '../../shared/time.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {serializeEvent} from '../output/evidence.ts';
import {formatSection, joinBlocks} from '../output/layout.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {createTableCell, formatTerminalTable} from '../output/table.ts';
import {checkArgumentCount, parseReleaseArgument} from '../parse/arguments.ts';

const defaultWindowSeconds = 3600;

async function readChanges({positionals, flags, options, open, output, signal}: CommandContext): Promise<FleetChanges> {
	checkArgumentCount(positionals, 0, 0, changesCommand);
	const since = flags.number('since') ?? defaultWindowSeconds;
	if (since <= 0) {
		throw new CommandError('usage', '--since must be greater than zero.', 'Pass a duration such as 30m or 24h.');
	}

	const name = flags.text('around');
	const around =
		name === null ? null : unwrap(parseReleaseArgument(name, {namespace: options.namespace, revisions: false}));
	const session = unwrap(await open());
	const {location} = session;
	const namespace = location.allNamespaces || name !== null ? null : location.namespace;
	return output.finish(listFleetChanges(session, {namespace, since, around}, signal));
}

function formatChanges({from, to, anchor, revisions, events}: FleetChanges, output: Output): SafeText {
	const wrap = (text: string): readonly SafeText[] =>
		output.columns === null ? [output.line(text)] : wrapText(output.line(text), output.columns - 2);
	const heading = wrap(
		`${formatCount(revisions.length, 'revision')} from ${formatUtcTime(from)} to ${formatUtcTime(to)}` +
			(anchor === null ? '.' : `, when ${anchor}.`),
	);
	const others = formatSection(
		'Other changes to the release and what it uses',
		events.map(
			event => `${event.time === null ? 'Time unknown' : formatUtcTime(event.time)}  ${formatEvent(event)}`,
		),
		output,
	);
	if (revisions.length === 0) {
		return joinBlocks([...heading, safeLiteral('Use --since for a longer window.')], others);
	}

	const table = formatTerminalTable(
		[
			{title: 'TIME', cell: ({time}) => formatUtcTime(time)},
			{title: 'RELEASE', cell: item => createTableCell(output.line(formatReleaseName(item)), 'strong')},
			{title: 'REV', cell: ({revision}) => revision ?? safeLiteral('?')},
			{
				title: 'OUTCOME',
				cell: ({outcome}) =>
					createTableCell(
						output.line(formatOutcome(outcome)),
						outcome === 'succeeded' ? 'plain' : 'attention',
					),
			},
			{title: 'WRITER', minWidth: 8, cell: ({writer}) => output.line(writer ?? 'unknown')},
		],
		revisions,
		output,
	);
	const [header, ...rows] = splitSafeLines(table);
	const body = revisions.flatMap(({changes}, index) => [
		rows[index]!,
		...indentLines(wrap(formatPhrases(changes) || 'no changes')),
	]);
	return joinBlocks(heading, [header!, ...body], others);
}

function serializeChanges(
	{from, to, anchor, revisions, events, notChecked}: FleetChanges,
	output: Output,
): Record<string, SafeJson> {
	return {
		format: safeLiteral('helm-triage/changes/v1'),
		from: formatUtcTime(from),
		to: formatUtcTime(to),
		anchor: output.text(anchor),
		revisions: revisions.map(item =>
			toSafeJson(
				{...item, time: formatUtcTime(item.time), changes: item.changes.map(({text}) => text)},
				output.text,
			),
		),
		events: events.map(event => serializeEvent(event, output)),
		notChecked: notChecked.map(message => output.text(message)),
	};
}

export const changesCommand: Command = {
	name: 'changes',
	summary: 'List recent revisions of all releases and what they changed',
	usage: ['changes', 'changes --around NAME'],
	examples: ['changes --since 24h', 'changes --around payments/api'],
	notes: [
		'Covers all namespaces unless you pass -n. With --around, -n only says where that release is.',
		'--around also lists what changed that release outside Helm, such as manual edits.',
	],
	flags: [
		defineValueFlag('since DURATION', 'duration', 'Length of the time window (default 1h)'),
		defineValueFlag('around NAME', 'text', 'End the window when this release broke, instead of now'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {format, output} = context;
		const result = await readChanges(context);
		if (format === 'json') {
			output.json(serializeChanges(result, output));
		} else {
			output.print(formatChanges(result, output));
			for (const message of result.notChecked) {
				output.remark(output.line(message));
			}
		}

		return 0;
	},
};
