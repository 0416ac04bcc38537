import {exitOf, type ExitCode, type Problem, type Result} from '../../core/problem/problem.ts';
import type {Redactor} from '../../core/redact/redactor.ts';
import {stripControl} from '../../core/text/sanitise.ts';
import {joinShown, words, type Shown} from '../../core/text/shown.ts';
import type {Steps} from '../../ports/step.ts';
import type {Host} from './host.ts';
import {createProgress} from './progress.ts';
import {printJson, type ShownJson} from './shown-json.ts';

/**
 * Writes all CLI output, and only prints `SafeText`. Data goes to standard output, everything else to standard error.
 */
export type Output = {
	/** Redacts text, keeping line breaks. */
	readonly text: (data: string) => Shown;
	/** Redacts text and collapses its whitespace to a single line. */
	readonly line: (data: string) => Shown;
	/**
	 * Sanitizes a resource, namespace or release name. A valid Kubernetes name is never redacted, even if it equals a
	 * Secret value.
	 */
	readonly name: (data: string) => Shown;
	/**
	 * Sanitizes a suggested command without redacting it. It contains only names and our flags, and redacting a name
	 * would change the command.
	 */
	readonly command: (data: string) => Shown;
	/** Writes to standard output, with a line break at the end. */
	readonly print: (text: Shown) => void;
	readonly json: (value: ShownJson) => void;
	/** Writes a notice to standard error, prefixed with `helm-triage: `. */
	readonly remark: (text: Shown) => void;
	/** Writes an error and its hint to standard error, and returns the matching exit code. */
	readonly problem: (problem: Problem) => ExitCode;
	/** Runs an operation to completion while showing its progress. */
	readonly drain: <T>(steps: Steps<T>) => Promise<Result<T>>;
	/** Whether standard output is a terminal. */
	readonly isTerminal: boolean;
	/** The terminal width, or null if standard output is not a terminal. */
	readonly columns: number | null;
	readonly colour: boolean;
	/** Redacts with the session's redactor from now on. */
	readonly redactWith: (redactor: Redactor) => void;
};

/**
 * Matches an RFC 1123 subdomain, the format of Kubernetes names. Tokens and connection strings are not expected to
 * match it.
 */
const isName = (text: string): boolean => text.length <= 253 && /^[0-9a-z](?:[\-.0-9a-z]*[0-9a-z])?$/v.test(text);

export const createOutput = (host: Host, redactor: Redactor, colour: boolean): Output => {
	const progress = createProgress(host);
	let current = redactor;
	const text = (data: string): Shown => current.text(data);
	const line = (data: string): Shown => text(data.replaceAll(/\s+/gv, ' ').trim());

	const remark = (message: Shown): void => {
		progress.clear();
		host.stderr.write(`${joinShown([words('helm-triage: '), message])}\n`);
	};

	const print = (shown: Shown): void => {
		progress.clear();
		host.stdout.write(shown.endsWith('\n') || shown === '' ? shown : `${shown}\n`);
	};

	return {
		text,
		line,
		name: data => isName(data) ? data as Shown : line(data),
		command: data => stripControl(data, 'mark') as Shown,
		print,
		json(value) {
			print(printJson(value));
		},
		remark,
		problem(problem) {
			remark(text(problem.message));

			if (problem.hint !== null) {
				host.stderr.write(`  ${text(problem.hint).replaceAll('\n', '\n  ')}\n`);
			}

			return exitOf(problem);
		},
		async drain(steps) {
			for (;;) {
				const step = await steps.next();

				if (step.done) {
					progress.clear();
					return step.value;
				}

				if (step.value.kind !== 'progress') {
					continue;
				}

				const {what, done, total} = step.value;
				progress.say(line(what), done, total);
			}
		},
		isTerminal: host.stdout.isTerminal,
		columns: host.stdout.columns(),
		colour,
		redactWith(next) {
			current = next;
		},
	};
};
