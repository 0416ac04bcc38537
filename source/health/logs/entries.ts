/** Groups the lines of any application's log into entries, by conventions that languages and log libraries share. */
import {parseLogLine, redactLogLines, type LogLine} from '../../kubernetes/log-lines.ts';
import {
	createRequestPairer,
	findOutboundTarget,
	parseRequest,
	parseRequestMessage,
	type LoggedRequest,
} from './access-logs.ts';
import {parseStructuredLine} from './fields.ts';
import {splitHeader, type LogLevel, type SplitLine} from './header.ts';
import {
	exceptionPattern,
	findInnermostCause,
	maxMessageLength,
	rubyExceptionPattern,
	stackFramePattern,
	tracebackPattern,
} from './stack-traces.ts';
import {isGeneric} from './wording.ts';

export type LogEntry = {
	readonly time: number | null;
	/** The level that the application gave. An entry with a stack trace and no level is fatal. */
	readonly level: LogLevel | null;
	/** What happened, on one line and without time, level, thread, logger or stack frames. */
	readonly message: string;
	/** The entry as it was logged. */
	readonly lines: readonly string[];
	/** What the entry says beyond its message, such as further fields or lines, without stack frames. */
	readonly context: readonly string[];
	readonly hasStackTrace: boolean;
	/** Set for an entry of an HTTP access log about a request that the pod received. */
	readonly request: LoggedRequest | null;
};

type Group = {
	readonly time: number | null;
	readonly first: SplitLine;
	readonly lines: string[];
	/** The lines without their headers. */
	readonly texts: string[];
	readonly excerpt: readonly string[];
	readonly pairedRequest: LoggedRequest | null;
};

/** Longer lines are cut, unless they are JSON, which must be parsed first. */
const maxLineLength = 4000;

const maxWriteDurationMs = 20;

const detailPattern = /^(?:DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LINE \d+|Caused by|Require stack|Stack trace):/u;
const chainedTracebackPattern = /^(?:During handling of|The above exception was|ExceptionGroup)/u;

/** Introduces a list, as in `2 validation errors for Settings`. */
const errorCountPattern = /(?:^|: )\[?[1-9]\d*\]? (?:\w+ )?(?:errors?|checks failed)\b/u;
const bannerPattern = /^\*{3} .*(?:ERROR|FATAL)|^[A-Z ]*FAILED[A-Z ]*$/u;
const errorCodePattern = /^[A-Z]{1,6}-?\d{2,6}$/u;

/** What runtimes and shells print around an error, and lines without text, such as rulers and progress bars. */
const noisePattern =
	/^\P{Letter}*$|^Node\.js v\d|^npm (?:ERR!|error|notice)(?! Missing| enoent)|^note: run with|^\[signal |no job control|can't access tty|cannot set terminal process|TERM environment|^tput: |not a tty|^\s*\d+%|^\++ |^Crash dump is being|^Emitted 'error' event|^\(Background on this|^\s*(?:% Total|Dload) /u;

/** A meter does not end its line, so an error is printed right after its columns of numbers. */
const progressMeterPattern = /^\s*(?:[\d.:-]+[kMG%]?\s+){6,}(?:[\d.]+[kMG]?)?/u;

/** Python draws a margin beside the tracebacks of an exception group. */
const exceptionGroupMarginPattern = /^ {2,}(?:\| |\+ Exception Group )/u;

/** Rails starts every line, even of a stack trace, with the ID of the request. */
const requestIdPattern = /^\[[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}\] /u;

function cleanLine(text: string, previous: string, hasExceptionGroup: boolean): string {
	const line = (text.startsWith('{') ? text : text.slice(0, maxLineLength))
		.replace(progressMeterPattern, '')
		.replace(requestIdPattern, '')
		.replace(exceptionGroupMarginPattern, hasExceptionGroup ? '' : '$&')
		.replace(/^> (?=File ")/u, '')
		.trimEnd();
	// Some log collectors trim the indentation of a traceback.
	const isFrame = line.startsWith('File "') || (previous.startsWith('File "') && !/^[\w.]+(?::|$)/u.test(line));
	return isFrame ? `  ${line}` : line;
}

const isInsideTraceback = (texts: readonly string[]): boolean =>
	tracebackPattern.test(texts.findLast(line => !/^\s/u.test(line)) ?? '');

/** Some loggers repeat their header on each line of a message. */
const repeatsHeader = ({first}: Group, line: string, {header, hasTime}: SplitLine): boolean =>
	hasTime && header === first.header && /[^A-Z:]$/u.test(header) && line.startsWith('   ', header.length);

/** Whether the entry so far only announces an error. */
function awaitsDetail({first, lines, texts}: Group): boolean {
	const said = texts.filter(text => text !== '');
	const isBare =
		said.length <= 1 &&
		(first.level === 'error' || first.level === 'fatal' || /^(?:fatal )?error\b/iu.test(first.text)) &&
		(isGeneric(said[0] ?? '') || errorCodePattern.test(said[0] ?? ''));
	return (
		isBare ||
		bannerPattern.test(said[0] ?? '') ||
		said.slice(-6).some(text => errorCountPattern.test(text)) ||
		// A line of source code in a traceback can end with a colon too.
		((said.at(-1)?.endsWith(':') ?? true) && !/^\s*File "/u.test(lines.at(-2) ?? ''))
	);
}

const isDetailLine = (line: string, {text}: SplitLine): boolean =>
	detailPattern.test(text) ||
	stackFramePattern.test(line) ||
	/^(?:During handling of|The above exception was)/u.test(line);

/** The message of an exception can have several lines, and ends at its first frame. */
const isInsideException = ({first, texts}: Group): boolean =>
	first.hasTime &&
	texts
		.slice(Math.max(1, texts.findLastIndex(text => stackFramePattern.test(text)) + 1))
		.some(text => exceptionPattern.test(text.replace(/^Caused by: /u, '')));

function continuesEntry(group: Group, {text: line, time}: LogLine, split: SplitLine): boolean {
	const {lines, texts} = group;
	if (isDetailLine(line, split) || repeatsHeader(group, line, split)) {
		return true;
	}

	if (split.hasTime || line.startsWith('{')) {
		return false;
	}

	if (/^\s|^- /u.test(line) || isInsideTraceback(texts)) {
		return true;
	}

	if (rubyExceptionPattern.test(line)) {
		return rubyExceptionPattern.test(lines[0]!);
	}

	// Loggers print an exception below their own message.
	if ((split.header === '' && tracebackPattern.test(line)) || exceptionPattern.test(line)) {
		const isAnnounced = lines.length === 1 && /error|exception|warn|fail|severe|fatal|crit/iu.test(lines[0]!);
		return isAnnounced || chainedTracebackPattern.test(lines.at(-1)!);
	}

	// A logger that stamps its entries writes all lines of a message at once.
	const isSameWrite =
		(group.first.hasTime || (lines.length === 1 && /^\w+(?:Error|Exception): /u.test(line))) &&
		(group.first.level === 'error' || group.first.level === 'fatal') &&
		(time ?? Infinity) - (group.time ?? 0) <= maxWriteDurationMs &&
		!texts.some(text => stackFramePattern.test(text)) &&
		parseRequest(line, null) === null;
	return split.level === null && (isSameWrite || isInsideException(group) || awaitsDetail(group));
}

/** Puts as much detail as fits after the first line. A banner only says that something failed. */
function joinDetails(first: string, details: readonly string[]): string {
	let message = first;
	for (const line of details) {
		const detail = line.trim();
		const isFull =
			message.length >= maxMessageLength / 3 &&
			!/[:\]*']$/u.test(message) &&
			message.length + detail.length > maxMessageLength;
		if (
			isFull ||
			stackFramePattern.test(line) ||
			/^(?:STATEMENT|Require stack|Stack trace|Action):/u.test(detail)
		) {
			break;
		}

		const isHeading = /^[A-Z ]*FAILED[A-Z ]*$|^Description:$/u.test(message);
		message = isHeading ? detail : `${message} ${detail}`.trim();
	}

	return message;
}

function toEntry({time, first, lines, texts, excerpt, pairedRequest}: Group): LogEntry {
	const fields = parseStructuredLine(first.text);
	const request = pairedRequest ?? parseRequest(lines[0]!, fields);
	const target = request && findOutboundTarget(lines[0]!);
	if (request !== null && target !== null) {
		const message = `its request to ${target}${request.path} got HTTP ${request.status}`;
		const level = request.status >= 500 ? 'error' : 'info';
		return {time, level, message, lines, context: [], hasStackTrace: false, request: null};
	}

	const details = texts.slice(1);
	const hasFrames = details.some(line => stackFramePattern.test(line));
	const text = fields?.message ?? first.text.replaceAll(/, client: .*?(?=, upstream: )|, host: "[^"]*"$/gu, '');
	const message = findInnermostCause([text, ...details]) ?? joinDetails(text, details);
	const level = fields === null || first.header !== '' ? (first.level ?? fields?.level ?? null) : fields.level;
	return {
		time,
		level: hasFrames && (level === null || lines[0]!.startsWith('Error:')) ? 'fatal' : level,
		message: (message.trim() === '' ? lines[0]! : message).slice(0, maxLineLength).replaceAll(/\s+/gu, ' ').trim(),
		lines,
		context: [...(fields?.context ?? []), ...excerpt, ...details.filter(line => !stackFramePattern.test(line))],
		hasStackTrace: hasFrames || fields?.hasStackTrace === true,
		request: request ?? parseRequestMessage(message),
	};
}

/** Node.js and compilers quote the source above an error, and mark the position on the next line. */
const isSourceExcerpt = (lines: readonly LogLine[], index: number): boolean =>
	/^\S+:\d+$/u.test(lines[index]?.text ?? '') && /^\s*\^+$/u.test(lines[index + 2]?.text ?? '');

const collectorTimePattern = /^\d{4}-\d\d-\d\dT[\d:.]+Z(?: |$)/u;

/** A log that was saved by a collector other than the kubelet has timestamps of another precision. */
const readCollectorTimes = (log: readonly LogLine[]): readonly LogLine[] =>
	log.every(({time, text}) => time === null && collectorTimePattern.test(text))
		? log.map(({text}) => ({
				time: Date.parse(text.split(' ', 1)[0]!),
				text: text.replace(collectorTimePattern, ''),
			}))
		: log;

function groupLines(log: readonly LogLine[]): readonly LogEntry[] {
	const hasExceptionGroup = log.some(({text}) => text.includes('+ Exception Group Traceback'));
	const groups: Group[] = [];
	const excerpt: string[] = [];
	const pairRequest = createRequestPairer();
	for (const [index, {time, text}] of log.entries()) {
		const line = cleanLine(text, log[index - 1]?.text ?? '', hasExceptionGroup);
		if (isSourceExcerpt(log, index - 1)) {
			excerpt.push(line);
		}

		if (noisePattern.test(line) || isSourceExcerpt(log, index) || isSourceExcerpt(log, index - 1)) {
			continue;
		}

		const split = splitHeader(line);
		const last = groups.at(-1);
		const pairedRequest = pairRequest(text);
		if (last !== undefined && pairedRequest === null && continuesEntry(last, {text: line, time}, split)) {
			last.lines.push(line);
			last.texts.push(
				split.hasTime && !/^\s/u.test(line) ? line.slice(split.header.length).replace(/^ /u, '') : line,
			);
		} else {
			groups.push({
				time,
				first: split,
				lines: [line],
				texts: [split.text],
				excerpt: excerpt.splice(0),
				pairedRequest,
			});
		}
	}

	// The tail of a log can begin inside a stack trace. Only the cause of such a trace is of use.
	const {lines: first = []} = groups[0] ?? {};
	const isCut =
		stackFramePattern.test(first[0] ?? '') ||
		(/^\s/u.test(first[0] ?? '') && first.some(line => stackFramePattern.test(line)));
	return groups.slice(Number(isCut && findInnermostCause(first) === null)).map(group => toEntry(group));
}

/**
 * Parses a log as the kubelet returns it, with or without timestamps. Pass `redact` if the entries will be quoted and
 * nothing redacts them later.
 */
export function parseLogEntries(
	lines: readonly string[],
	redact: (text: string) => string = text => text,
): readonly LogEntry[] {
	const log = readCollectorTimes(redactLogLines(lines, redact).map(line => parseLogLine(line)));
	// JSON can escape a secret, which is then recognized only after parsing.
	return groupLines(log).map(entry =>
		entry.lines[0]!.includes('\\') ? {...entry, message: redact(entry.message)} : entry,
	);
}

const maskVariables = (text: string): string => text.replaceAll(/[\w-]+/gu, word => (/\d/u.test(word) ? '*' : word));

/** Entries with the same template differ only in numbers, addresses and IDs. */
export const getTemplate = ({message, request}: LogEntry): string =>
	request === null ? maskVariables(message) : `${request.status} ${maskVariables(request.path.split('?')[0]!)}`;

/** Groups entries by template, in order of first appearance. */
export const groupByTemplate = (entries: readonly LogEntry[]): ReadonlyArray<readonly LogEntry[]> => [
	...Map.groupBy(entries, getTemplate).values(),
];
