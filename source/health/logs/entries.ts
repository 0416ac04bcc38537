/** Groups the lines of any application's log into entries, by conventions that languages and log libraries share. */
import {textAt} from '../../kubernetes/fields.ts';
import type {LogLine} from '../../kubernetes/log-lines.ts';
import {getStringField, isApiObject, parseJson, type ApiObject} from '../../shared/json.ts';

type LogLevel = 'fatal' | 'error' | 'warning' | 'info' | 'debug';

export type LogEntry = {
	readonly time: number | null;
	/** The level that the application gave. An entry with a stack trace and no level is fatal. */
	readonly level: LogLevel | null;
	/** What happened, on one line and without timestamps or stack frames. */
	readonly message: string;
	/** The entry as it was logged. */
	readonly lines: readonly string[];
	/** What the entry says beyond its message, such as further fields or lines, without stack frames. */
	readonly context: readonly string[];
	/** Set for an entry of an HTTP access log. */
	readonly request: {readonly path: string; readonly status: number} | null;
};

const maxLineLength = 4000;
const maxMessageLength = 180;

const levelNames: ReadonlyArray<readonly [LogLevel, RegExp]> = [
	['fatal', /^(?:f|ftl|fata|fatal|panic|crit|critical|emerg|emergency|alert|60)$/iu],
	['error', /^(?:e|err|erro|eror|error|severe|fail|50)$/iu],
	['warning', /^(?:w|wrn|warn|warning|40)$/iu],
	['info', /^(?:i|inf|info|information|notice|note|log|system|30)$/iu],
	['debug', /^(?:d|dbg|dbug|debu|debug|trace|fine|[12]0)$/iu],
];

const parseLevel = (name: string): LogLevel | null => levelNames.find(([, pattern]) => pattern.test(name))?.[0] ?? null;

const clockPattern = String.raw`\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+\-]\d\d:?\d\d| (?:UTC|GMT|[A-Z]{1,2}[DES]T)\b)?`;
const datePattern = String.raw`(?:\d{4}[\-\/]\d\d[\-\/]\d\d[ T]+|\d\d[ \-]\w{3}[ \-]\d{4} |(?:\w{3} )?\w{3} +\d+ )`;

/** Timestamps, process IDs and klog headers. */
const prefixPattern = new RegExp(
	String.raw`^(?:[EFIW]\d{4} [^\]]+\]|(?:\d+:[CMSX] |[a-z\-]+ )?\[?${datePattern}?${clockPattern}(?: \d{4})?\]?)[\s\|:\-]*(?:(?:\[\d+\]|\d+(?= \[)|[#*]) )?`,
	'u',
);

/** A level is in capitals or brackets, or leads the line with a colon or tab. In prose, `error` is only a word. */
const levelPattern = /\b(?<!\w[\/\-])([A-Z]{3,9})\b|[\[<](?:\w+:)?([A-Za-z]+) *[\]>]|^([A-Za-z]{3,9})(?::| {2})/gu;
const maxLevelOffset = 80;

function findLevel(line: string, message: string): LogLevel | null {
	const names = message
		.slice(0, maxLevelOffset)
		.matchAll(levelPattern)
		.map(match => match[1] ?? match[2] ?? match[3]!);
	const klogLevel = /^[EFIW](?=\d{4} )/u.exec(line) ?? [];
	return [...klogLevel, ...names].map(name => parseLevel(name)).find(level => level !== null) ?? null;
}

const logfmtPattern = /(?<=^| )([\w.@]+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))/gu;

/** Parses a line of JSON or logfmt. */
function parseFields(line: string): ApiObject | null {
	if (/^[\w.@]+=/u.test(line)) {
		const pairs = Array.from(line.matchAll(logfmtPattern), ([, key, quoted, bare]): [string, string] => [
			key!,
			bare ?? quoted!.replaceAll(String.raw`\n`, ' ').replaceAll(/\\(["\\])/gu, '$1'),
		]);
		return pairs.length > 1 ? Object.fromEntries(pairs) : null;
	}

	const value = line.startsWith('{') ? parseJson(line) : null;
	return isApiObject(value) ? value : null;
}

const fieldNames = {
	level: ['level', 'lvl', 'severity', 'levelname', 'level_name', 'log.level', 'LogLevel', '@level', '@l', 's'],
	message: ['msg', 'message', 'Message', '@message', '@m', '@mt', 'event', 'fields.message'],
	error: ['err', 'error', 'err.message', 'error.message', 'attr.error', 'exception', 'Exception'],
	status: ['status', 'status_code', 'statusCode', 'response_code', 'res.statusCode', 'DownstreamStatus', 'code'],
	path: ['path', 'uri', 'url', 'request_uri', 'req.url', 'request.uri', 'RequestPath', 'route', 'request'],
};

const standardFields = new Set([
	...fieldNames.level,
	...fieldNames.message,
	...fieldNames.error,
	'ts',
	'time',
	'timestamp',
	'@timestamp',
	'caller',
	'source',
	'stacktrace',
	'pid',
	'hostname',
]);

type EntryHeader = Pick<LogEntry, 'level' | 'message' | 'context' | 'request'>;

function parseStructuredLine(line: string, fields: ApiObject): EntryHeader {
	// Keys such as `log.level` may be nested or flat.
	const find = (names: readonly string[]): string =>
		names.map(name => getStringField(fields, name) ?? textAt(fields, name)).find(Boolean) ?? '';
	const error = find(fieldNames.error).replace(/^(?:false|null|none|<?nil>?|0)$/iu, '');
	const status = find(fieldNames.status);
	const path = find(fieldNames.path);
	const context = Object.keys(fields)
		.filter(key => !standardFields.has(key) && find([key]) !== '')
		.map(key => `${key}=${find([key])}`);
	const text = [...new Set([find(fieldNames.message), error])].filter(part => part !== '').join(': ');
	// Without an error, the other fields often hold the subject of the message.
	const subject = error === '' && [text, ...context].join(' ').length <= maxMessageLength ? context : [];
	return {
		level: parseLevel(find(fieldNames.level)) ?? (error === '' ? null : 'error'),
		message: text === '' ? line : [text, ...subject].join(' '),
		context,
		request: /^[1-5]\d\d$/u.test(status) && path !== '' ? {path, status: Number(status)} : null,
	};
}

const requestPattern = String.raw`\b(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) +"?(?<path>\/[^\s"]*)`;
const statusPattern = String.raw`(?<status>[1-5]\d\d)(?![\w.\/]| ?ms)`;

/** The status follows the request in the Common Log Format and its relatives, and precedes it in HAProxy and Gin. */
const accessLogPatterns = [
	new RegExp(String.raw`^(?=.*\b(?:path|ur[il])="?(?<path>\/[^\s"]*)).*\bstatus(?:_code)?=${statusPattern}`, 'u'),
	new RegExp(String.raw`${requestPattern}(?: HTTP\/[\d.]+)?"?(?: [\-=>]+)? (?:status[=:] ?)?${statusPattern}`, 'u'),
	new RegExp(String.raw`(?:\/\+?\d+|\|) ${statusPattern} .*${requestPattern}`, 'u'),
];

function parseHeader(line: string): EntryHeader {
	const message = line.trim().replace(prefixPattern, '');
	const fields = parseFields(message);
	if (fields !== null) {
		return parseStructuredLine(message, fields);
	}

	const {path, status} = accessLogPatterns.map(pattern => pattern.exec(line)?.groups).find(Boolean) ?? {};
	return {
		level: findLevel(line, message),
		message: message
			.replaceAll(/, client: .*?(?=, upstream: )|, host: "[^"]*"$/gu, '')
			.replace(/^(\[\w+\]) +(?:\d+#\d+:(?: \*\d+)?|\(\d+\) :)/u, '$1'),
		context: [],
		request: path === undefined ? null : {path, status: Number(status)},
	};
}

const stackFramePattern =
	/^\s+(?:at |from |File "|\.{3} \d+ |\d+: |\S+\.\w+:\d+)|^(?:goroutine \d+ |created by |#\d+ |panic\(|[\w\-]+[.\/]\S*\(.*\)$|(?:main|runtime|[\w\-.]+\/\S+)\.[\w.]+$)/u;
const detailPattern = /^(?:DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LINE \d+|Caused by|Require stack|Stack trace):/u;
const tracebackPattern = /^Traceback \((?:most recent call|innermost) last/u;
const chainedTracebackPattern = /^(?:During handling of|The above exception was)/u;

const causePattern = /^\s*(?:Caused by|\[cause\]): |^ *-{3}> |^(?=(?:\w+\.)+\w*(?:Exception|Error)(?::|$))/u;

/** Introduces a list, as in `2 validation errors for Settings`. */
const errorCountPattern = /: \[?[1-9]\d*\]? (?:\w+ )?(?:errors?|checks failed)\b/u;

/** What runtimes and shells print around an error, and lines without text, such as rulers and progress bars. */
const noisePattern =
	/^\P{Letter}*$|^Node\.js v\d|^npm (?:ERR!|error|notice)(?! Missing| enoent)|^note: run with|^\[signal |no job control|can't access tty|cannot set terminal process|TERM environment|^tput: |not a tty|^\s*\d+%|^\++ /u;

/** A Python traceback ends with its first unindented line, which is the exception. */
const isInsideTraceback = (lines: readonly string[]): boolean =>
	tracebackPattern.test(lines.findLast(line => !/^\s/u.test(line)) ?? '');

function continuesEntry(lines: readonly string[], line: string): boolean {
	const message = line.replace(prefixPattern, '');
	if (detailPattern.test(message) || stackFramePattern.test(line) || chainedTracebackPattern.test(line)) {
		return true;
	}

	if (prefixPattern.test(line.trim()) || line.startsWith('{')) {
		return false;
	}

	if (/^\s|^- /u.test(line) || isInsideTraceback(lines)) {
		return true;
	}

	// Loggers print an exception below their own message.
	if (tracebackPattern.test(line) || /^(?:\w+\.)+\w*(?:Exception|Error)(?::|$)/u.test(line)) {
		const isAnnounced = lines.length === 1 && /error|exception|warn|fail/iu.test(lines[0]!);
		return isAnnounced || chainedTracebackPattern.test(lines.at(-1)!);
	}

	const isBanner = /^\*{3} .*(?:ERROR|FATAL)|^[A-Z ]*FAILED[A-Z ]*$/u.test(lines[0]!);
	return (
		(isBanner || lines.slice(-6).some(other => errorCountPattern.test(other)) || lines.at(-1)!.endsWith(':')) &&
		findLevel(line, message) === null
	);
}

/** Puts the innermost cause and as much detail as fits after the first line. */
function summarizeLines(header: string, lines: readonly string[]): string {
	// Python prints the cause of an exception first, and other runtimes last.
	const unindented = lines.filter(line => !/^\s/u.test(line));
	const exceptions = unindented.filter((_, index) => tracebackPattern.test(unindented[index - 1] ?? ''));
	const last = exceptions.at(-1);
	if (last !== undefined) {
		const text = lines.slice(lines.lastIndexOf(last)).join(' ');
		const chain = `${text} (from ${exceptions[0]})`;
		return exceptions.length > 1 && chain.length <= maxMessageLength ? chain : text;
	}

	const cause = lines.slice(1).findLast(line => causePattern.test(line));
	if (cause !== undefined) {
		return cause.replace(causePattern, '');
	}

	let message = header;
	for (const line of lines.slice(1)) {
		const detail = line.replace(prefixPattern, '').trim();
		const isFull = !/[:\]*']$/u.test(message) && message.length + detail.length > maxMessageLength;
		if (isFull || stackFramePattern.test(line) || /^(?:STATEMENT|Require stack|Stack trace):/u.test(detail)) {
			break;
		}

		message += ` ${detail}`;
	}

	return message;
}

/** Node.js and compilers quote the source above an error, and mark the position on the next line. */
const isSourceExcerpt = (lines: readonly LogLine[], index: number): boolean =>
	/^\S+:\d+$/u.test(lines[index]?.text ?? '') && /^\s*\^+$/u.test(lines[index + 2]?.text ?? '');

export function parseLogEntries(log: readonly LogLine[]): readonly LogEntry[] {
	const groups: Array<{readonly time: number | null; readonly lines: string[]; readonly excerpt: readonly string[]}> =
		[];
	const excerpt: string[] = [];
	for (const [index, {time, text}] of log.entries()) {
		const line = text.slice(0, maxLineLength).trimEnd();
		if (isSourceExcerpt(log, index - 1)) {
			excerpt.push(line);
		}

		if (noisePattern.test(line) || isSourceExcerpt(log, index) || isSourceExcerpt(log, index - 1)) {
			continue;
		}

		const last = groups.at(-1);
		if (last !== undefined && continuesEntry(last.lines, line)) {
			last.lines.push(line);
		} else {
			groups.push({time, lines: [line], excerpt: excerpt.splice(0)});
		}
	}

	// The tail of a log can begin inside a stack trace.
	const {lines: first = []} = groups[0] ?? {};
	const isCut =
		stackFramePattern.test(first[0] ?? '') ||
		(/^\s/u.test(first[0] ?? '') && first.some(line => stackFramePattern.test(line)));
	return groups.slice(Number(isCut)).map(({time, lines, excerpt: source}) => {
		const {level, message, context, request} = parseHeader(lines[0]!);
		const hasStackTrace = lines.slice(1).some(line => stackFramePattern.test(line));
		return {
			time,
			level: hasStackTrace && (level === null || lines[0]!.startsWith('Error:')) ? 'fatal' : level,
			message: summarizeLines(message, lines).replaceAll(/\s+/gu, ' '),
			lines,
			context: [
				...context,
				...source,
				...lines
					.slice(1)
					.filter(line => !stackFramePattern.test(line))
					.map(line => line.replace(prefixPattern, '')),
			],
			request,
		};
	});
}

const maskVariables = (text: string): string => text.replaceAll(/[\w\-]+/gu, word => (/\d/u.test(word) ? '*' : word));

/** Entries with the same template differ only in numbers, addresses and IDs. */
export const getTemplate = ({message, request}: LogEntry): string =>
	request === null ? maskVariables(message) : `${request.status} ${maskVariables(request.path.split('?')[0]!)}`;

/** Groups entries by template, in order of first appearance. */
export const groupByTemplate = (entries: readonly LogEntry[]): ReadonlyArray<readonly LogEntry[]> => [
	...Map.groupBy(entries, getTemplate).values(),
];
