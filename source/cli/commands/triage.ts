import {diagnoseRelease} from '../../actions/diagnose.ts';
import {explainLogFile} from '../../explain/collect.ts';
import type {LocalSession} from '../../session/decode-file.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {ok, type ExitCode, type Result} from '../../shared/result.ts';
import type {LogFacts, Triage} from '../../triage/types.ts';
import {triageAndWatchLock} from '../../triage/watch.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatTriage, serializeTriage} from '../output/findings.ts';
import {formatTriageSummary} from '../output/triage-summary.ts';
import {resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';
import {showReleasePart} from './show.ts';

export const triage: Command = {
	name: 'triage',
	summary: 'Diagnose a release and recommend what to do',
	usage: ['triage NAME', 'triage NAMESPACE/NAME'],
	examples: ['triage api -n payments', 'triage payments/api --log deploy.log'],
	notes: [
		'Never changes the cluster. Suggested commands include the context and namespace, ready to paste. ' +
			'Exits 3 if the release needs attention.',
		'With --log it also diagnoses failures that leave no release record: ' +
			'ownership conflicts, a name in use, rejected flags or the wrong namespace.',
	],
	flags: [
		defineValueFlag('log FILE', 'text', 'Helm or CI output to use as further evidence; - is standard input'),
		defineBooleanFlag('full', 'Show every finding with all of its evidence and options'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, triage, {revisions: 'ignore'});
		return release.ok ? runTriage(release.value, context) : output.problem(release.problem);
	},
};

/** Reads the `--log` file from the local disk, whatever the backend, and redacts it with the session's redactor. */
export const readTriageLog = async (
	session: Session,
	files: LocalSession | null,
	{flags, output, signal}: CommandContext,
): Promise<Result<LogFacts | null>> => {
	const path = flags.text('log');
	if (path === null || files === null) {
		return ok(null);
	}

	const result = await output.drain(
		explainLogFile({...files, redactor: session.redactor}, {path, call: 'triage NAME --log -'}, signal),
	);
	return result.ok ? ok({name: path === '-' ? 'standard input' : path, faults: result.value.findings}) : result;
};

const runTriage = async ({namespace, name}: ReleaseArgument, context: CommandContext): Promise<ExitCode> => {
	const {flags, output, open, openLocal, format, signal} = context;
	// Open the local session first, because output uses the redactor of the session opened last.
	const files = flags.given('log') ? await openLocal() : null;
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const log = await readTriageLog(session.value, files, context);

	if (!log.ok) {
		return output.problem(log.problem);
	}

	const result = await output.drain(
		triageAndWatchLock(
			session.value,
			{namespace, name, live: true, log: log.value, watchFor: session.value.watchFor ?? 0},
			signal,
			diagnoseRelease,
		),
	);

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const diagnosis: Triage = result.value.triage;
	const notes = session.value.config.runbook;

	if (format === 'json') {
		output.json(serializeTriage(diagnosis, output, notes));
	} else {
		output.print((flags.isSet('full') ? formatTriage : formatTriageSummary)(diagnosis, output, notes));
	}

	return diagnosis.findings.some(({severity}) => severity !== 'info') ? 3 : 0;
};

export const status: Command = {
	name: 'status',
	summary: 'Show the status of a release or of one revision',
	usage: ['status NAME', 'status NAME@REVISION'],
	examples: ['status api -n payments', 'status api --revision 3 -o yaml'],
	notes: [
		'Without a revision this is the same as `triage`, and exits 3 if the release needs attention. ' +
			'With a revision it is the same as `show NAME@REVISION metadata`.',
	],
	flags: [revisionFlag, ...triage.flags],
	outputs: triage.outputs,
	async run(context) {
		const release = resolveReleaseArgument(context, status, {revisions: true});
		if (!release.ok) {
			return context.output.problem(release.problem);
		}

		if (release.value.revision === null) {
			return triage.run(context);
		}

		return context.flags.given('log')
			? context.output.problem({
					code: 'usage',
					message: '--log applies to the whole release.',
					hint: 'Remove the revision or --log.',
				})
			: showReleasePart({release: release.value, part: 'metadata', reveal: false, all: false}, context);
	},
};
