import type {Redactor} from '../../redact/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import {drainSteps, type AsyncTask} from '../../shared/progress.ts';
import {getErrorExitCode, type AppError, type ExitCode, type Result} from '../../shared/result.ts';
import {
	escapeControlCharacters,
	joinSafeText,
	safeLiteral,
	stripControlCharacters,
	type SafeText,
} from '../../shared/safe-text.ts';
import {takeLeadingColumns} from '../../shared/text-layout.ts';
import {unwrap} from '../command-error.ts';
import type {Host} from './host.ts';

/** A JSON value in which every string and key is either redacted or one of our own literals. */
export type SafeJson = null | boolean | number | SafeText | readonly SafeJson[] | {readonly [key: string]: SafeJson};

/**
 * Redacts every string and key of a JSON value before escaping could hide a secret. Keys that become identical get a
 * numeric suffix, so that no entry is lost.
 */
export const toSafeJson = (value: JsonValue, redact: (data: string) => SafeText): SafeJson => {
	if (typeof value === 'string') {
		return redact(value);
	}

	if (typeof value !== 'object' || value === null) {
		return value;
	}

	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => toSafeJson(item, redact));
	}

	const redacted: Record<string, SafeJson> = Object.create(null) as Record<string, SafeJson>;

	for (const [key, item] of Object.entries(value)) {
		const base = redact(key);
		let name: string = base;

		for (let count = 2; Object.hasOwn(redacted, name); count++) {
			name = `${base}~${count}`;
		}

		redacted[name] = toSafeJson(item, redact);
	}

	return redacted;
};

/** Indents by two spaces and writes terminal control characters as JSON escapes. */
export const stringifySafeJson = (value: SafeJson): SafeText =>
	escapeControlCharacters(JSON.stringify(value, null, 2)) as SafeText;

/** A progress line on standard error. */
type ProgressLine = {
	/** Updates the progress. Nothing is drawn for the first half second. */
	readonly report: (label: SafeText, done: number, total: number | null) => void;
	/** Erases the line. Call this before writing other output, and when finished. */
	readonly clear: () => void;
};

/** Avoids flicker for operations that finish quickly. */
const progressDelayMs = 500;

const eraseLineSequence = '\r\u{1B}[2K';

/** Prints nothing unless standard error is a terminal, so that logs stay clean. */
const createProgressLine = (host: Host): ProgressLine => {
	let isDelayed = true;
	let isDrawn = false;
	let latest: SafeText | null = null;
	let cancel: (() => void) | null = null;

	const draw = (): void => {
		if (latest === null) {
			return;
		}

		const maxWidth = Math.max(1, (host.stderr.columns() ?? 80) - 1);
		host.stderr.write(`${eraseLineSequence}${takeLeadingColumns(latest, maxWidth)}`);
		isDrawn = true;
	};

	return {
		report(label, done, total) {
			if (!host.stderr.isTerminal) {
				return;
			}

			latest =
				total === null ? label : joinSafeText([label, `${done} of ${total}` as SafeText], safeLiteral(' '));
			cancel ??= host.after(progressDelayMs, () => {
				isDelayed = false;
				draw();
			});

			if (!isDelayed) {
				draw();
			}
		},
		clear() {
			cancel?.();
			cancel = null;
			isDelayed = true;
			latest = null;

			if (!isDrawn) {
				return;
			}

			host.stderr.write(eraseLineSequence);
			isDrawn = false;
		},
	};
};

/** Null passes through, as it stands for an unknown value in JSON. */
type Sanitizer = <T extends string | null>(data: T) => T extends string ? SafeText : null;

const allowNull = (sanitize: (data: string) => SafeText): Sanitizer =>
	(data => (data === null ? null : sanitize(data))) as Sanitizer;

/**
 * Writes all CLI output, and only prints `SafeText`. Data goes to standard output, everything else to standard error.
 */
export type Output = {
	/** Redacts text, keeping line breaks. */
	readonly text: Sanitizer;
	/** Redacts text and collapses its whitespace to a single line. */
	readonly line: Sanitizer;
	/**
	 * Sanitizes a resource, namespace or release name. A valid Kubernetes name is never redacted, even if it equals a
	 * Secret value.
	 */
	readonly name: Sanitizer;
	/**
	 * Sanitizes a suggested command without redacting it. It contains only names and our flags, and redacting a name
	 * would change the command.
	 */
	readonly command: Sanitizer;
	/** Writes to standard output, with a line break at the end. */
	readonly print: (text: SafeText) => void;
	readonly json: (value: SafeJson) => void;
	/** Writes a notice to standard error, prefixed with `helm-triage: `. */
	readonly remark: (text: SafeText) => void;
	/** Writes an error and its hint to standard error, and returns the matching exit code. */
	readonly problem: (error: AppError) => ExitCode;
	/** Runs an operation to completion while showing its progress. */
	readonly drain: <T>(steps: AsyncTask<T>) => Promise<Result<T>>;
	/** Like `drain`, but ends the command if the operation fails. */
	readonly finish: <T>(steps: AsyncTask<T>) => Promise<T>;
	/** Whether standard output is a terminal. */
	readonly isTerminal: boolean;
	/** The terminal width, or null if standard output is not a terminal. */
	readonly columns: number | null;
	readonly color: boolean;
	/** Redacts with the session's redactor from now on. */
	readonly redactWith: (redactor: Redactor) => void;
};

/** For output that redacts values by their field path. */
export type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/**
 * Matches an RFC 1123 subdomain, the format of Kubernetes names. Tokens and connection strings are not expected to
 * match it.
 */
const isKubernetesName = (text: string): boolean =>
	text.length <= 253 && /^[0-9a-z](?:[-.0-9a-z]*[0-9a-z])?$/u.test(text);

export const createOutput = (host: Host, redactor: Redactor, color: boolean): Output => {
	const progress = createProgressLine(host);
	let activeRedactor = redactor;
	const text = (data: string): SafeText => activeRedactor.text(data);
	const line = (data: string): SafeText => text(data.replaceAll(/\s+/gu, ' ').trim());

	const printNotice = (message: SafeText): void => {
		progress.clear();
		host.stderr.write(`${joinSafeText([safeLiteral('helm-triage: '), message])}\n`);
	};

	const print = (safeText: SafeText): void => {
		progress.clear();
		host.stdout.write(safeText.endsWith('\n') || safeText === '' ? safeText : `${safeText}\n`);
	};

	const drain: Output['drain'] = async steps => {
		const result = await drainSteps(steps, step => {
			if (step.kind === 'progress') {
				progress.report(line(step.what), step.done, step.total);
			}
		});
		progress.clear();
		return result;
	};

	return {
		text: allowNull(text),
		line: allowNull(line),
		name: allowNull(data => (isKubernetesName(data) ? (data as SafeText) : line(data))),
		command: allowNull(data => stripControlCharacters(data, 'mark') as SafeText),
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
		drain,
		finish: async steps => unwrap(await drain(steps)),
		isTerminal: host.stdout.isTerminal,
		columns: host.stdout.columns(),
		color,
		redactWith(next) {
			activeRedactor = next;
		},
	};
};
