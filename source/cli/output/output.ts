import {getErrorExitCode, type ExitCode, type AppError, type Result} from '../../core/problem/problem.ts';
import type {Redactor} from '../../core/redact/redactor.ts';
import {stripControlCharacters} from '../../core/text/sanitise.ts';
import {joinSafeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import type {AsyncTask} from '../../ports/step.ts';
import type {Host} from './host.ts';
import {createProgressLine} from './progress.ts';
import {stringifySafeJson, type SafeJson} from './shown-json.ts';

/**
 * Writes all CLI output, and only prints `SafeText`. Data goes to standard output, everything else to standard error.
 */
export type Output = {
	/** Redacts text, keeping line breaks. */
	readonly text: (data: string) => SafeText;
	/** Redacts text and collapses its whitespace to a single line. */
	readonly line: (data: string) => SafeText;
	/**
	 * Sanitizes a resource, namespace or release name. A valid Kubernetes name is never redacted, even if it equals a
	 * Secret value.
	 */
	readonly name: (data: string) => SafeText;
	/**
	 * Sanitizes a suggested command without redacting it. It contains only names and our flags, and redacting a name
	 * would change the command.
	 */
	readonly command: (data: string) => SafeText;
	/** Writes to standard output, with a line break at the end. */
	readonly print: (text: SafeText) => void;
	readonly json: (value: SafeJson) => void;
	/** Writes a notice to standard error, prefixed with `helm-triage: `. */
	readonly remark: (text: SafeText) => void;
	/** Writes an error and its hint to standard error, and returns the matching exit code. */
	readonly problem: (error: AppError) => ExitCode;
	/** Runs an operation to completion while showing its progress. */
	readonly drain: <T>(steps: AsyncTask<T>) => Promise<Result<T>>;
	/** Whether standard output is a terminal. */
	readonly isTerminal: boolean;
	/** The terminal width, or null if standard output is not a terminal. */
	readonly columns: number | null;
	readonly color: boolean;
	/** Redacts with the session's redactor from now on. */
	readonly redactWith: (redactor: Redactor) => void;
};

/**
 * Matches an RFC 1123 subdomain, the format of Kubernetes names. Tokens and connection strings are not expected to
 * match it.
 */
const isKubernetesName = (text: string): boolean => text.length <= 253 && /^[0-9a-z](?:[\-.0-9a-z]*[0-9a-z])?$/v.test(text);

export const createOutput = (host: Host, redactor: Redactor, color: boolean): Output => {
	const progress = createProgressLine(host);
	let activeRedactor = redactor;
	const text = (data: string): SafeText => activeRedactor.text(data);
	const line = (data: string): SafeText => text(data.replaceAll(/\s+/gv, ' ').trim());

	const printNotice = (message: SafeText): void => {
		progress.clear();
		host.stderr.write(`${joinSafeText([safeLiteral('helm-triage: '), message])}\n`);
	};

	const print = (safeText: SafeText): void => {
		progress.clear();
		host.stdout.write(safeText.endsWith('\n') || safeText === '' ? safeText : `${safeText}\n`);
	};

	return {
		text,
		line,
		name: data => isKubernetesName(data) ? data as SafeText : line(data),
		command: data => stripControlCharacters(data, 'mark') as SafeText,
		print,
		json(value) {
			print(stringifySafeJson(value));
		},
		remark: printNotice,
		problem(error) {
			printNotice(text(error.message));

			if (error.hint !== null) {
				host.stderr.write(`  ${text(error.hint).replaceAll('\n', '\n  ')}\n`);
			}

			return getErrorExitCode(error);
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
				progress.report(line(what), done, total);
			}
		},
		isTerminal: host.stdout.isTerminal,
		columns: host.stdout.columns(),
		color,
		redactWith(next) {
			activeRedactor = next;
		},
	};
};
