import type {ExitCode} from '../../core/problem/problem.ts';
import {reportRelease} from '../../use-cases/report/report-release.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed} from '../parse/release-named.ts';
import {reportJson} from './report/json.ts';
import {reportMarkdown} from './report/markdown.ts';

/** Exits 0 whenever the release can be read, even if it is unhealthy. */
export const report: Command = {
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
		const release = releaseNamed(context, report, {revisions: 'ignore'});
		return release.ok ? reportOne(release.value, context) : output.problem(release.problem);
	},
};

const reportOne = async ({namespace, name}: NamedRelease, {output, open, format, signal}: Context): Promise<ExitCode> => {
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(reportRelease(session.value, {namespace, name}, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format === 'json') {
		output.json(reportJson(result.value, output));
	} else {
		output.print(reportMarkdown(result.value, output));
	}

	return 0;
};
