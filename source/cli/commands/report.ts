import type {ExitCode} from '../../core/problem/problem.ts';
import {createReleaseReport} from '../../use-cases/report/report-release.ts';
import type {Command, CommandContext} from '../command.ts';
import type {ReleaseArgument} from '../parse/release-name.ts';
import {resolveReleaseArgument} from '../parse/release-named.ts';
import {serializeReport} from './report/json.ts';
import {formatReportMarkdown} from './report/markdown.ts';

/** Exits 0 whenever the release can be read, even if it is unhealthy. */
export const reportCommand: Command = {
	name: 'report',
	summary: 'Write an incident report for a release',
	examples: ['report payments/api > incident.md'],
	usage: ['report NAME', 'report NAMESPACE/NAME'],
	notes: [
		'Prints Markdown, or JSON with -o json. Times are in UTC and secrets are redacted.',
		'Combines the current diagnosis with the actions in this machine\'s journal. The findings from before each action come from its backup.',
	],
	flags: [],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, reportCommand, {revisions: 'ignore'});
		return release.ok ? runReport(release.value, context) : output.problem(release.problem);
	},
};

const runReport = async ({namespace, name}: ReleaseArgument, {output, open, format, signal}: CommandContext): Promise<ExitCode> => {
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(createReleaseReport(session.value, {namespace, name}, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format === 'json') {
		output.json(serializeReport(result.value, output));
	} else {
		output.print(formatReportMarkdown(result.value, output));
	}

	return 0;
};
