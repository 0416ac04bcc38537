import {defineValueFlag} from '../../core/command/flags.ts';
import {ok, type ExitCode, type Result} from '../../core/problem/problem.ts';
import type {LogFacts, Triage} from '../../core/runbook/types.ts';
import type {Session} from '../../ports/session.ts';
import type {LocalSession} from '../../use-cases/decode-file.ts';
import {explainLogFile} from '../../use-cases/explain-log.ts';
import {triageAndWatchLock} from '../../use-cases/triage-watched.ts';
import type {Command, CommandContext} from '../command.ts';
import type {ReleaseArgument} from '../parse/release-name.ts';
import {resolveReleaseArgument} from '../parse/release-named.ts';
import {serializeTriage} from './triage/json.ts';
import {formatTriage} from './triage/text.ts';

export const triage: Command = {
	name: 'triage',
	summary: 'Diagnose a release and recommend what to do',
	usage: ['triage NAME', 'triage NAMESPACE/NAME'],
	examples: ['triage api -n payments', 'triage payments/api --log deploy.log'],
	notes: [
		'Never changes the cluster. Suggested commands include the context and namespace, ready to paste. Exits 3 if the release needs attention.',
		'With --log it also diagnoses failures that leave no release record: ownership conflicts, a name in use, rejected flags or the wrong namespace.',
	],
	flags: [defineValueFlag('log FILE', 'text', 'Helm or CI output to use as further evidence; - is standard input')],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, triage, {revisions: 'ignore'});
		return release.ok ? runTriage(release.value, context) : output.problem(release.problem);
	},
};

/** Reads the `--log` file from the local disk, whatever the backend, and redacts it with the session's redactor. */
const readTriageLog = async (session: Session, files: LocalSession | null, {flags, output, signal}: CommandContext): Promise<Result<LogFacts | null>> => {
	const path = flags.text('log');
	if (path === null || files === null) {
		return ok(null);
	}

	const result = await output.drain(explainLogFile({...files, redactor: session.redactor}, {path, call: 'triage NAME --log -'}, signal));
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

	const result = await output.drain(triageAndWatchLock(session.value, {
		namespace, name, live: true, log: log.value, watchFor: session.value.watchFor ?? 0,
	}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const diagnosis: Triage = result.value.triage;
	const notes = session.value.config.runbook;

	if (format === 'json') {
		output.json(serializeTriage(diagnosis, output, notes));
	} else {
		output.print(formatTriage(diagnosis, output, notes));
	}

	return diagnosis.findings.some(({severity}) => severity !== 'info') ? 3 : 0;
};
