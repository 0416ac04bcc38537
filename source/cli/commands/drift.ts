import {yes} from '../../core/command/flags.ts';
import {isDrift} from '../../core/drift/is-drift.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {inspectDrift} from '../../use-cases/inspect-drift.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed, revisionFlag} from '../parse/release-named.ts';
import {driftJson} from './drift/json.ts';
import {driftText} from './drift/text.ts';

export const drift: Command = {
	name: 'drift',
	summary: 'Compare the stored manifest with live resources',
	usage: ['drift NAME', 'drift NAMESPACE/NAME@REVISION'],
	examples: ['drift payments/api', 'drift payments/api@3 --server'],
	notes: [
		'Shows each changed field and its field manager. Uses the deployed revision by default, or the latest if none is deployed. Never changes the cluster.',
		'Exits 3 if there is drift, otherwise 0. Insignificant differences and those matched by drift.ignore in the config file are only counted; --all lists them with reasons.',
	],
	flags: [
		revisionFlag,
		yes('server', 'Compare using a server-side dry run; requires patch permission'),
		yes('all', 'Include ignored differences and fields added by others'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = releaseNamed(context, drift, {revisions: true});
		return release.ok ? driftOf(release.value, context) : output.problem(release.problem);
	},
};

const driftOf = async (release: NamedRelease, {output, open, format, flags, signal}: Context): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(inspectDrift(session.value, {...release, server: flags.yes('server')}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {redactor} = session.value;

	if (format === 'json') {
		output.json(driftJson(result.value, {output, redactor}));
	} else {
		output.print(driftText(result.value, {output, redactor, all: flags.yes('all')}));
	}

	return result.value.objects.some(object => isDrift(object)) ? 3 : 0;
};
