import {findSerializedSecretData} from '../redact/dumped-objects.ts';
import {readArchive, type Archive} from '../release/input/archive.ts';
import {hasGzipMagic} from '../release/record/gzip.ts';
import type {LocalSession} from '../session/decode-file.ts';
import {createProgressStep, type AsyncTask} from '../shared/progress.ts';
import {decodeTextFile} from '../shared/read-input.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';
import {explainLogIncrementally} from './explain-log.ts';
import {explainRemainder, type ExplainedLog} from './line-errors.ts';

/**
 * A Secret validation error prints the value after the field name, unless the API server gives one of its standard
 * reasons instead.
 */
const rejectedSecretValuePattern =
	/\bSecret(?:\.v1)? "[^"]{1,253}" is invalid: (?:data|stringData)[^\s:]{0,300}: (?:Invalid value: )?(?!Forbidden|Too long|Required value|Not found|field is immutable)(?<value>[^\n]{8,2000})/gu;

const stripRejectionReason = (value: string): string =>
	value.replace(/: (?:field is immutable|json: [^\n]*)$/u, '').replaceAll(/^"|"$/gu, '');

/**
 * Finds Secret values leaked by resource dumps and validation errors, so that they can be redacted throughout the log.
 */
const findSecretsInErrors = (log: string): readonly string[] => [
	...findSerializedSecretData(log).map(({secret}) => secret),
	...log.matchAll(rejectedSecretValuePattern).map(({groups}) => stripRejectionReason(groups!['value']!)),
];

/** Large enough for a full night of CI runner output. */
export const maxExplainLogBytes = 64 * 1024 * 1024;

/** How long to parse before yielding to the event loop. */
const logParseSliceMs = 8;

const secretScanChunkLength = 256 * 1024;

const formatOversizedLogHint = (command: string): string =>
	`Pass only the end of the log: \`tail -n 100000 FILE | helm-triage ${command}\`.`;

/** `path` is a log file or `-`. `call` is the subcommand that error hints suggest for reading standard input. */
type LogInput = {readonly path: string; readonly call?: string};

const defaultExplainCommand = 'explain -';

const getLogReadHint = ({code, isTooLarge}: AppError, command: string): string | null => {
	if (code === 'not-found') {
		return 'Check the path; a dash (-) reads standard input.';
	}

	return code === 'usage'
		? 'Specify one file, or a dash (-) for standard input.'
		: isTooLarge
			? formatOversizedLogHint(command)
			: null;
};

/** GitHub's log archive has one file for each job, and the same lines again in a folder with one file for each step. */
function joinArchivedLogs({entries}: Archive): string | null {
	const logs = entries.filter(({name}) => /\.(?:txt|log)$/iu.test(name));
	const jobs = logs.filter(({name}) => !name.includes('/'));
	const texts = (jobs.length > 0 ? jobs : logs)
		.toSorted((a, b) => a.name.localeCompare(b.name, 'en', {numeric: true}))
		.flatMap(({bytes}) => decodeTextFile(bytes)?.replace(/\n?$/u, '\n') ?? []);
	return texts.length === 0 ? null : texts.join('');
}

const decodeLogText = (
	bytes: Uint8Array,
	name: string,
	{path, call: command = defaultExplainCommand}: LogInput,
): Result<string> => {
	const archive = readArchive(bytes, maxExplainLogBytes);
	if (archive !== null && archive.error !== null) {
		const reason = archive.error === 'too-big' ? 'too large' : 'damaged';
		return fail('input-unreadable', `${name} is an archive that is ${reason}.`, 'Unpack it, and pass one log.');
	}

	const text = archive === null ? decodeTextFile(bytes) : joinArchivedLogs(archive);
	if (text !== null) {
		return ok(text);
	}

	const isCompressed = hasGzipMagic(bytes);
	return fail(
		'input-unreadable',
		`${name} is ${isCompressed ? 'compressed' : 'binary'}, not a log.`,
		isCompressed
			? `Decompress it first: \`gunzip -c ${path === '-' ? 'FILE' : path} | helm-triage ${command}\`.`
			: 'Provide the text output of Helm, a CI runner, Terraform, Argo CD or Flux.',
	);
};

const yieldToEventLoop = async (): Promise<void> =>
	new Promise(resolve => {
		setImmediate(resolve);
	});

/**
 * Registers secrets from the entire log before any of it is printed. An error can quote a value that only another line
 * identifies as secret.
 * @yields The number of characters scanned.
 */
async function* registerLogSecrets(
	{redactor}: LocalSession,
	text: string,
	signal: AbortSignal,
): AsyncGenerator<number, void, void> {
	for (let offset = 0; offset < text.length && !signal.aborted; offset += secretScanChunkLength) {
		const log = text.slice(offset, offset + secretScanChunkLength);
		redactor.learnJson({log});
		for (const secret of findSecretsInErrors(log)) {
			redactor.learn(secret);
		}

		await yieldToEventLoop();
		yield offset;
	}
}

/**
 * Explains a log file (`-` for standard input) without contacting a cluster.
 * Errors: `not-found`, `usage` for a directory, `interrupted`, and `input-unreadable` for a binary, compressed,
 * oversized or inaccessible file.
 */
export async function* explainLogFile(
	session: LocalSession,
	input: LogInput,
	signal: AbortSignal,
): AsyncTask<ExplainedLog> {
	const {path, call: command = defaultExplainCommand} = input;
	const name = path === '-' ? 'standard input' : path;
	yield createProgressStep(`reading ${name}`);
	const read = await session.files.readInput(path, maxExplainLogBytes, signal);
	if (!read.ok) {
		return {ok: false, problem: {...read.problem, hint: getLogReadHint(read.problem, command)}};
	}

	const text = decodeLogText(read.value, path === '-' ? 'Standard input' : path, input);
	if (!text.ok) {
		return text;
	}

	const steps = explainLogIncrementally(text.value);
	for (let sliceStart = performance.now(); ;) {
		const step = steps.next();
		if (step.done === true) {
			const explained = {...step.value, ...explainRemainder(text.value, step.value.findings)};
			const quotesLog = explained.findings.length > 0 || explained.otherErrors.length > 0;
			for await (const offset of registerLogSecrets(session, quotesLog ? text.value : '', signal)) {
				yield {kind: 'progress', what: `scanning ${name} for secrets`, done: offset, total: text.value.length};
			}

			return signal.aborted ? fail('interrupted', `Interrupted while analyzing ${name}.`) : ok(explained);
		}

		if (performance.now() - sliceStart < logParseSliceMs) {
			continue;
		}

		yield createProgressStep(`analyzing line ${step.value} of ${name}`);
		await yieldToEventLoop();
		if (signal.aborted) {
			return fail('interrupted', `Interrupted while analyzing ${name}.`);
		}

		sliceStart = performance.now();
	}
}
