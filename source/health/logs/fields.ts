/** Reads structured log lines: JSON, logfmt, and a message that is followed by either. */
import {isApiObject, parseJson} from '../../shared/json.ts';
import {parseLevel, type LogLevel} from './header.ts';
import {findInnermostCause, maxMessageLength, stackFramePattern} from './stack-traces.ts';

/** Nested keys are joined with dots, as many log libraries write them anyway. */
type Field = readonly [key: string, value: string];

export type StructuredLine = {
	readonly level: LogLevel | null;
	readonly message: string;
	/** The other fields, as `key=value`. */
	readonly context: readonly string[];
	readonly hasStackTrace: boolean;
	readonly path: string;
	readonly status: string;
};

const maxFieldDepth = 5;

function flatten(value: unknown, path: readonly string[] = []): readonly Field[] {
	if (typeof value === 'object' && value !== null) {
		return path.length < maxFieldDepth
			? Object.entries(value).flatMap(([key, item]) => flatten(item, [...path, key]))
			: [];
	}

	return value === null || value === ''
		? []
		: [[path.join('.'), typeof value === 'string' ? value : JSON.stringify(value)]];
}

const logfmtPattern = /(?<=^| )([\w.@-]+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))/gu;
const escapes: Readonly<Record<string, string>> = {n: '\n', t: '\t'};

const parseLogfmt = (text: string): readonly Field[] =>
	Array.from(text.matchAll(logfmtPattern), ([, key, quoted, bare]) => [
		key!,
		bare ?? quoted!.replaceAll(/\\(["\\nt])/gu, (_, character: string) => escapes[character] ?? character),
	]);

function parseFields(text: string): readonly Field[] | null {
	if (/^[\w.@]+=/u.test(text)) {
		const pairs = parseLogfmt(text);
		return pairs.length > 1 ? pairs : null;
	}

	const jsonStart = text.endsWith('}') ? text.search(/(?<=^|\s)\{\s*"/u) : -1;
	// The redactor can take an escape sequence for the start of a token, which leaves its backslash behind.
	const json = jsonStart === -1 ? null : parseJson(text.slice(jsonStart).replaceAll(/(?<!\\)\\(?=⟨)/gu, ''));
	const hasError = /\s(?:err|error|cause)="/u.test(text);
	const start = isApiObject(json) ? jsonStart : hasError ? text.search(/\s[\w.@-]+=/u) : -1;
	if (start === -1) {
		return null;
	}

	const message = text
		.slice(0, start)
		.trim()
		.replace(/^"(.*)"$|:$/u, '$1');
	return [...flatten({msg: message}), ...(isApiObject(json) ? flatten(json) : parseLogfmt(text.slice(start)))];
}

const levelKeyPattern = /^(?:level|lvl|severity|level_?name|log\.?level|@level|@l|s)$/iu;
const messageKeyPattern = /^(?:msg|message|@message|@mt?|event|fields\.message)$/iu;
const errorKeyPattern =
	/(?:^|\.)(?:err|errors?|exception|cause|thrown|throwable)(?:\.\d+)?(?:\.(?:message|msg|errmsg))?$/iu;
const stackKeyPattern = /stack|trace(?:back)?$|exc_info|^@x$/iu;
const statusKeyPattern = /(?:status|(?:status|response)_?code|^code)$/iu;
const pathKeyPattern = /(?:path|ur[il]|^route|^request)$/iu;
const headerKeyPattern =
	/^(?:@?t(?:s|ime|imestamp)?|t\.\$date|caller|source|pid|hostname|@version|level_value|ecs\..*|(?:log\.|process\.)?(?:logger|thread)(?:[._]?name)?|process\.pid|category|eventid|ctx)$/iu;

const isStackTrace = (value: string): boolean =>
	value.includes('\n') && value.split('\n').some(line => stackFramePattern.test(line));

/** Returns null for a stack trace that has only frames. */
function summarizeStackTrace(trace: string): string | null {
	const lines = trace.split('\n').filter(line => /\p{Letter}/u.test(line));
	const [first] = lines;
	return findInnermostCause(lines) ?? (first === undefined || stackFramePattern.test(first) ? null : first);
}

/** Of nested errors, the deepest is the cause. */
function findError(fields: readonly Field[]): {readonly error: string; readonly hasStackTrace: boolean} {
	const errors = fields
		.filter(([key, value]) => errorKeyPattern.test(key) && !/^(?:false|true|null|none|<?nil>?|\d+)$/iu.test(value))
		.toSorted(([a], [b]) => b.split('.').length - a.split('.').length)
		.map(([, value]) => value);
	const trace = [...errors, ...fields.filter(([key]) => stackKeyPattern.test(key)).map(([, value]) => value)].find(
		value => isStackTrace(value),
	);
	const summary = trace === undefined ? null : summarizeStackTrace(trace);
	const plain = errors.find(value => value !== trace) ?? '';
	// Go's traces start with a function instead of an exception.
	const isException = summary !== null && (summary.includes(' ') || plain === '');
	return {error: isException ? summary : plain, hasStackTrace: isException};
}

/** Returns null for a line without fields. */
export function parseStructuredLine(text: string): StructuredLine | null {
	const fields = parseFields(text);
	if (fields === null) {
		return null;
	}

	const find = (pattern: RegExp): string => fields.find(([key]) => pattern.test(key))?.[1] ?? '';
	const logged = find(messageKeyPattern);
	const message = (isStackTrace(logged) ? summarizeStackTrace(logged) : null) ?? logged;
	const {error, hasStackTrace} = findError(fields);
	const context = fields
		.filter(([key]) =>
			[levelKeyPattern, messageKeyPattern, errorKeyPattern, stackKeyPattern, headerKeyPattern].every(
				pattern => !pattern.test(key),
			),
		)
		.map(([key, value]) => `${key}=${value}`);
	const isErrorEnough =
		error.includes(message) || (hasStackTrace && message.length + error.length > maxMessageLength);
	const summary = isErrorEnough
		? error
		: [message, error].filter(part => !(part === error && message.includes(part))).join(': ');
	// If the entry has no error field, its other fields often say what the message is about.
	const subject = error === '' && [summary, ...context].join(' ').length <= maxMessageLength ? context : [];
	return {
		level: parseLevel(find(levelKeyPattern)) ?? (error === '' ? null : 'error'),
		message: summary === '' ? text : [summary, ...subject].join(' '),
		context: isErrorEnough ? [message, ...context] : context,
		hasStackTrace: hasStackTrace || message !== logged,
		path: find(pathKeyPattern),
		status: find(statusKeyPattern),
	};
}
