import {countLineBreaks} from '../shared/format.ts';
import {stripControlCharacters} from '../shared/safe-text.ts';
import {parseJsonLogLine, parseLogfmt, stripLogPrefixes, type StructuredLogEntry} from './log-formats.ts';
import type {LogEntryMarker, LogSegment, ReleaseHint} from './types.ts';

const namedEscapes: Readonly<Record<string, string>> = {n: '\n', t: '\t', r: '', 0: ''};

const escapedQuoteOrNewlinePattern = /\\["n]/u;

const decodeBackslashEscapes = (text: string): string =>
	text.replaceAll(
		/\\(?:u([\dA-Fa-f]{4})|x([\dA-Fa-f]{2})|(.))/gu,
		(_match, unit: string | undefined, byte: string | undefined, character: string | undefined) => {
			const code = unit ?? byte;
			return code === undefined
				? (namedEscapes[character!] ?? character!)
				: String.fromCodePoint(Number.parseInt(code, 16));
		},
	);

/**
 * Decodes one level of backslash escapes from a logfmt, JSON or YAML string, but only if it contains an escaped quote
 * or newline.
 * No real parser is used, because a wrapped or truncated line is not valid in any format.
 */
const unescapeLogText = (text: string): string =>
	escapedQuoteOrNewlinePattern.test(text) ? decodeBackslashEscapes(text) : text;

const htmlEntities: Readonly<Record<string, string>> = {
	quot: '"',
	'#34': '"',
	'#39': "'",
	'#x27': "'",
	apos: "'",
	lt: '<',
	gt: '>',
	amp: '&',
	nbsp: ' ',
};

/** Logs copied from the web page of a CI server can contain HTML entities. */
const decodeHtmlEntities = (text: string): string =>
	text.includes('&')
		? text.replaceAll(/&(quot|#34|#39|#x27|apos|lt|gt|amp|nbsp);/gu, (_match, name: string) => htmlEntities[name]!)
		: text;

/** ANSI color codes whose escape character was dropped or spelled out: `\u001b[31m`, `^[[31m`, `[0m`. */
const escapedColorPattern =
	/(?:\\u001[Bb]|\\x1[Bb]|\\033|\\e|\^\[|\u{241B})\[\d{0,3}(?:;\d{1,3}){0,6}m|\[(?:0|0?[1-4]|22|[349]\d)(?:;\d{1,3}){0,6}m(?!\])/gu;

/** A YAML or JSON key that precedes a message, including the opening quote or block scalar indicator. */
const messageKeyPattern =
	/^(?:- )?["']?(?:(?:message|Message|description|Description|lastError|failureMessage)["']?:\s{1,20}(?!\\)(["']|[>|][+-]?$)?|(?:reason|error|err|msg|status|stderr|stdout|output|log|text)["']?:\s{1,20}(["']|[>|][+-]?$))/u;

/** Removes the closing quote and any JSON punctuation after it. */
const stripClosingQuote = (text: string, quote: string): string => {
	const trimmed = text.replace(/[\s,\]}]{0,20}$/u, '');
	return trimmed.endsWith(quote) ? trimmed.slice(0, -1) : text;
};

const stripMessageKey = (text: string): string => {
	const match = messageKeyPattern.exec(text);
	if (match === null) {
		return text;
	}

	const quote = match[1] ?? match[2] ?? '';
	const rest = text.slice(match[0].length);
	if (quote === "'") {
		return stripClosingQuote(rest, quote).replaceAll("''", "'");
	}

	return quote === '"' ? stripClosingQuote(rest, quote) : rest;
};

/**
 * A double-quoted YAML string that continues on the next line ends with a backslash, and the next line escapes its
 * leading space.
 */
const stripLineContinuation = (text: string): string => text.replace(/^\\(?= )/u, '').replace(/(?<!\\)\\$/u, '');

type LineOrigin = {readonly line: number; readonly width: number; readonly lead: number};

/** Log entries can be nested, for example a controller's JSON line inside a CI runner's JSON line. */
const maxEntryNesting = 8;

/** Decodes logfmt values before their prefixes are stripped, because a prefix counts toward a wrapped line's width. */
const parseDecodedLogfmt = (line: string): StructuredLogEntry | null => {
	const entry = parseLogfmt(line);
	return entry && {...entry, texts: entry.texts.map(text => unescapeLogText(text))};
};

const parseStructuredEntry = (text: string): StructuredLogEntry | null =>
	parseJsonLogLine(text) ?? parseDecodedLogfmt(text);

type SegmentContext = {
	readonly after: LogSegment['after'];
	readonly opens: LogEntryMarker | null;
	readonly about: ReleaseHint | null;
	readonly depth: number;
};

const appendSegments = (raw: string, source: LineOrigin, output: LogSegment[], context: SegmentContext): void => {
	if (raw.includes('\n')) {
		for (const [index, line] of raw.split('\n').entries()) {
			// An embedded line has its own width, not the width of the enclosing log line.
			appendSegments(
				line,
				{...source, width: line.trimEnd().length},
				output,
				index === 0 ? context : {...context, after: 'escape', opens: null},
			);
		}

		return;
	}

	const stripped = stripLogPrefixes(raw);
	const nestedContext: SegmentContext = {
		...context,
		opens: context.opens ?? stripped.opens,
		depth: context.depth + 1,
	};
	const origin: LineOrigin = {...source, lead: context.depth === 0 ? stripped.lead : source.lead};
	const entry = context.depth < maxEntryNesting ? parseStructuredEntry(stripped.text) : null;
	if (entry !== null) {
		for (const [index, text] of entry.texts.entries()) {
			if (text !== '') {
				appendSegments(text, origin, output, {
					...nestedContext,
					after: index === 0 ? context.after : 'field',
					opens: 'entry',
					about: entry.about ?? context.about,
				});
			}
		}

		return;
	}

	const text = stripLineContinuation(stripMessageKey(stripped.text));
	const decoded = unescapeLogText(decodeHtmlEntities(text));
	if (decoded !== text && context.depth < maxEntryNesting) {
		appendSegments(decoded, origin, output, nestedContext);
		return;
	}

	output.push({text: text.trim(), ...origin, after: context.after, opens: nestedContext.opens, about: context.about});
};

/** Longer lines are split into chunks. No real error message is this long. */
const maxLineLength = 256 * 1024;

const splitLongLine = (raw: string): readonly string[] =>
	raw.length <= maxLineLength
		? [raw]
		: Array.from({length: Math.ceil(raw.length / maxLineLength)}, (_, index) =>
				raw.slice(index * maxLineLength, (index + 1) * maxLineLength),
			);

/** When a progress bar redraws a line many times, keeps only the updates long enough to contain a message. */
const dropProgressUpdates = (redrawnText: readonly string[]): readonly string[] =>
	redrawnText.length > 50 ? redrawnText.filter(({length}) => length > 20) : redrawnText;

function* iterateLogLines(log: string): Generator<string, void> {
	let from = 0;
	for (let at = log.indexOf('\n'); at !== -1; at = log.indexOf('\n', from)) {
		yield log.slice(from, at);
		from = at + 1;
	}

	yield log.slice(from);
}

/** A trailing newline does not count as another line. */
export const countLogLines = (log: string): number => countLineBreaks(log) + (log === '' || log.endsWith('\n') ? 0 : 1);

/**
 * Splits a log into one segment per line of text. Strips colors, timestamps, levels, box drawing and CI markers,
 * unpacks structured entries and decodes escapes.
 * Repeated blank lines are dropped, but lines are never joined. Each segment keeps its line number and width so that
 * wrapping can be detected later.
 */
export function* cleanLog(log: string): Generator<LogSegment, void> {
	let line = 0;
	let wasEmpty = false;
	for (const raw of iterateLogLines(log)) {
		line++;
		const isEmpty = raw === '' || raw === '\r';
		if (isEmpty && wasEmpty) {
			continue;
		}

		wasEmpty = isEmpty;
		for (const [index, part] of splitLongLine(raw).entries()) {
			// A progress bar redraws its line after each carriage return.
			for (const [at, redrawnText] of dropProgressUpdates(
				stripControlCharacters(part).replaceAll(escapedColorPattern, '').split('\n'),
			).entries()) {
				const segments: LogSegment[] = [];
				appendSegments(redrawnText, {line, width: redrawnText.trimEnd().length, lead: 0}, segments, {
					after: index > 0 && at === 0 ? 'cut' : 'line',
					opens: null,
					about: null,
					depth: 0,
				});
				yield* segments;
			}
		}
	}
}
