import {defineBooleanFlag} from '../../core/command/flags.ts';
import {hasDrifted} from '../../core/drift/is-drift.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {inspectDrift} from '../../use-cases/inspect-drift.ts';
import type {Command, CommandContext} from '../command.ts';
import type {ReleaseArgument} from '../parse/release-name.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/release-named.ts';
import {serializeDriftReport} from './drift/json.ts';
import {formatDriftOutput} from './drift/text.ts';

export const driftCommand: Command = {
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
		defineBooleanFlag('server', 'Compare using a server-side dry run; requires patch permission'),
		defineBooleanFlag('all', 'Include ignored differences and fields added by others'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, driftCommand, {revisions: true});
		return release.ok ? runDrift(release.value, context) : output.problem(release.problem);
	},
};

const runDrift = async (release: ReleaseArgument, {output, open, format, flags, signal}: CommandContext): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(inspectDrift(session.value, {...release, server: flags.isSet('server')}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {redactor} = session.value;

	if (format === 'json') {
		output.json(serializeDriftReport(result.value, {output, redactor}));
	} else {
		output.print(formatDriftOutput(result.value, {output, redactor, all: flags.isSet('all')}));
	}

	return result.value.objects.some(object => hasDrifted(object)) ? 3 : 0;
};
