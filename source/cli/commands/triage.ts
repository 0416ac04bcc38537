import {valued} from '../../core/command/flags.ts';
import {ok, type ExitCode, type Result} from '../../core/problem/problem.ts';
import type {LogFacts, Triage} from '../../core/runbook/types.ts';
import type {Session} from '../../ports/session.ts';
import type {LocalSession} from '../../use-cases/decode-file.ts';
import {explainLogFile} from '../../use-cases/explain-log.ts';
import {triageWatched} from '../../use-cases/triage-watched.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed} from '../parse/release-named.ts';
import {triageJson} from './triage/json.ts';
import {triageText} from './triage/text.ts';

export const triage: Command = {
	name: 'triage',
	summary: 'Diagnose a release and recommend what to do',
	usage: ['triage NAME', 'triage NAMESPACE/NAME'],
	examples: ['triage api -n payments', 'triage payments/api --log deploy.log'],
	notes: [
		'Never changes the cluster. Suggested commands include the context and namespace, ready to paste. Exits 3 if the release needs attention.',
		'With --log it also diagnoses failures that leave no release record: ownership conflicts, a name in use, rejected flags or the wrong namespace.',
	],
	flags: [valued('log FILE', 'text', 'Helm or CI output to use as further evidence; - is standard input')],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = releaseNamed(context, triage, {revisions: 'ignore'});
		return release.ok ? triageOne(release.value, context) : output.problem(release.problem);
	},
};

/** Reads the `--log` file from the local disk, whatever the backend, and redacts it with the session's redactor. */
const readLog = async (session: Session, files: LocalSession | null, {flags, output, signal}: Context): Promise<Result<LogFacts | null>> => {
	const path = flags.text('log');
	if (path === null || files === null) {
		return ok(null);
	}

	const read = await output.drain(explainLogFile({...files, redactor: session.redactor}, {path, call: 'triage NAME --log -'}, signal));
	return read.ok ? ok({name: path === '-' ? 'standard input' : path, faults: read.value.findings}) : read;
};

const triageOne = async ({namespace, name}: NamedRelease, context: Context): Promise<ExitCode> => {
	const {flags, output, open, openLocal, format, signal} = context;
	// Open the local session first, because output uses the redactor of the session opened last.
	const files = flags.given('log') ? await openLocal() : null;
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const log = await readLog(session.value, files, context);

	if (!log.ok) {
		return output.problem(log.problem);
	}

	const result = await output.drain(triageWatched(session.value, {
		namespace, name, live: true, log: log.value, watchFor: session.value.watchFor ?? 0,
	}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const judged: Triage = result.value.triage;
	const notes = session.value.config.runbook;

	if (format === 'json') {
		output.json(triageJson(judged, output, notes));
	} else {
		output.print(triageText(judged, output, notes));
	}

	return judged.findings.some(({severity}) => severity !== 'info') ? 3 : 0;
};
