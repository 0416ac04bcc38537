import {explainSteps, type ExplainedLog} from '../core/explain/explain-log.ts';
import {secretsOfErrors} from '../core/explain/log-secrets.ts';
import {fail, ok, type Problem, type Result} from '../core/problem/problem.ts';
import {hasGzipMagic} from '../core/record/gzip-header.ts';
import {textOfInput} from '../core/record/input-text.ts';
import type {Steps} from '../ports/step.ts';
import type {LocalSession} from './decode-file.ts';

/** Large enough for a full night of CI runner output. */
export const logLimit = 64 * 1024 * 1024;

/** How long to parse before yielding to the event loop. */
const slice = 8;

const part = 256 * 1024;

const cutIt = (call: string): string => `Pass only the end of the log: \`tail -n 100000 FILE | helm-triage ${call}\`.`;

/** `path` is a log file or `-`. `call` is the subcommand that error hints suggest for reading standard input. */
type LogInput = {readonly path: string; readonly call?: string};

const plain = 'explain -';

const hintOf = ({code, message}: Problem, call: string): string | null => {
	if (code === 'not-found') {
		return 'Check the path; a dash (-) reads standard input.';
	}

	return code === 'usage' ? 'Specify one file, or a dash (-) for standard input.' : (message.includes('larger than') ? cutIt(call) : null);
};

const asLogProblem = (problem: Problem, call: string): Problem => ({...problem, hint: hintOf(problem, call)});

const textOf = (bytes: Uint8Array, name: string, {path, call = plain}: LogInput): Result<string> => {
	const text = textOfInput(bytes);
	if (text !== null) {
		return ok(text);
	}

	const isPacked = hasGzipMagic(bytes);
	return fail('input-unreadable', `${name} is ${isPacked ? 'compressed' : 'binary'}, not a log.`, isPacked ? `Decompress it first: \`gunzip -c ${path === '-' ? 'FILE' : path} | helm-triage ${call}\`.` : 'Provide the text output of Helm, a CI runner, Terraform, Argo CD or Flux.');
};

const breathe = async (): Promise<void> => new Promise(resolve => {
	setImmediate(resolve);
});

/**
 * Registers secrets from the entire log before any of it is printed. An error can quote a value that only another line
 * identifies as secret.
 * @yields The number of characters scanned.
 */
async function * learnSecrets({redactor}: LocalSession, text: string, signal: AbortSignal): AsyncGenerator<number, void, void> {
	for (let at = 0; at < text.length && !signal.aborted; at += part) {
		const log = text.slice(at, at + part);
		redactor.learnJson({log});
		for (const secret of secretsOfErrors(log)) {
			redactor.learn(secret);
		}

		await breathe();
		yield at;
	}
}

/**
 * Explains a log file (`-` for standard input) without contacting a cluster.
 * Errors: `not-found`, `usage` for a directory, `interrupted`, and `input-unreadable` for a binary, compressed,
 * oversized or inaccessible file.
 */
export async function * explainLogFile(session: LocalSession, input: LogInput, signal: AbortSignal): Steps<ExplainedLog> {
	const {path, call = plain} = input;
	const name = path === '-' ? 'standard input' : path;
	yield {kind: 'progress', what: `reading ${name}`, done: 0, total: null};
	const read = await session.files.readInput(path, logLimit, signal);
	if (!read.ok) {
		return {ok: false, problem: asLogProblem(read.problem, call)};
	}

	const text = textOf(read.value, path === '-' ? 'Standard input' : path, input);
	if (!text.ok) {
		return text;
	}

	const steps = explainSteps(text.value);
	for (let began = performance.now(); ;) {
		const step = steps.next();
		if (step.done === true) {
			for await (const at of learnSecrets(session, step.value.findings.length === 0 ? '' : text.value, signal)) {
				yield {kind: 'progress', what: `scanning ${name} for secrets`, done: at, total: text.value.length};
			}

			return signal.aborted ? fail('interrupted', `Interrupted while analyzing ${name}.`) : ok(step.value);
		}

		if (performance.now() - began < slice) {
			continue;
		}

		yield {kind: 'progress', what: `analyzing line ${step.value} of ${name}`, done: 0, total: null};
		await breathe();
		if (signal.aborted) {
			return fail('interrupted', `Interrupted while analyzing ${name}.`);
		}

		began = performance.now();
	}
}
