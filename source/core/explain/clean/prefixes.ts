import type {LogEntryMarker} from '../types.ts';

/** A prefix that tools add to log lines. `opens` is set if it signals the start of a new entry. */
type LogPrefix = {readonly pattern: RegExp; readonly opens: LogEntryMarker | null};

const isoTimestampPattern = String.raw`\d{4}[\-\/]\d\d[\-\/]\d\d[ T]\d\d:\d\d(?::\d\d)?(?:[,.]\d{1,9})?(?: ?(?:Z|UTC|GMT|[+\-]\d\d:?\d\d)){0,2}`;
const timeOfDayPattern = String.raw`\d\d:\d\d:\d\d(?:[,.]\d{1,9})?`;
const logLevelPattern = 'ERROR|ERRO|ERR|WARNING|WARN|INFO|DEBUG|DEBU|FATAL|FATA|TRACE|NOTICE|CRITICAL|SEVERE';

const logPrefixes: readonly LogPrefix[] = [
	// Indentation, Terraform box drawing, and quoting in emails and issues.
	{pattern: /[\s>\|─━│┃┌└├╎╭╯╰╵╷]+/vy, opens: null},
	// Timestamps from Docker, CI runners and loggers, optionally followed by a GitLab or container runtime stream
	// marker.
	{pattern: new RegExp(String.raw`[\(\[]?(?:${isoTimestampPattern}|${timeOfDayPattern})[\)\]]?(?=\s|$|[,:;\]\|]|[A-Z]{2})[,:;]?(?:\s+\d\d[EO]\+?)?(?:\s+(?:stdout|stderr) [FP](?=\s))?`, 'vy'), opens: null},
	// The syslog header.
	{pattern: new RegExp(String.raw`[A-Z][a-z]{2} [\d ]\d ${timeOfDayPattern}(?: [\w\-.]{1,60} [\w\-.\/]{1,60}(?:\[\d{1,9}\])?:)?(?=\s)`, 'vy'), opens: null},
	// The klog header.
	{pattern: new RegExp(String.raw`[EFIW]\d{4} ${timeOfDayPattern}\s+\d{1,9} [\w\-.\/]{1,80}:\d{1,6}\]`, 'vy'), opens: 'entry'},
	// Helm --debug output.
	{pattern: new RegExp(String.raw`\w{1,40}\.go:\d{1,6}: (?:${isoTimestampPattern}(?: m=[+\-]\d{1,12}\.\d{1,12})? )?(?:\[debug\])?`, 'vy'), opens: 'entry'},
	// GitHub Actions, GitLab CI and Azure Pipelines markers.
	{pattern: /##\[\w{1,20}\]|::(?:error|warning|notice|debug)(?: [^:]{0,300})?::|section_(?:start|end):\d{1,20}:[\w\-.]{1,100}(?:\[[^\[\]]{0,100}\])?/vy, opens: 'level'},
	{pattern: new RegExp(String.raw`\[?(?:${logLevelPattern})\]?(?:[:\|]|(?=\s)|\[\d{4,8}\])`, 'vy'), opens: 'level'},
	{pattern: /\[(?:error|warn(?:ing)?|info|debug|fatal|trace)\]:?/vy, opens: 'level'},
	// A tool, pod or step name: `[deploy]`, `api-7d8f | `, `stderr: `.
	{pattern: /\[[^\s"\[\]][^"\[\]]{0,79}\](?=\s)/vy, opens: null},
	{pattern: /[\w\-.\/@]{1,80}\s{1,40}\|(?=\s|$)/vy, opens: null},
	{pattern: /(?:stderr|stdout|STDERR|STDOUT)\s?[:\|](?=\s)/vy, opens: null},
];

/** A lowercase log level, which loggers print after the timestamp and pad with whitespace. */
const lowercaseLevelPattern = /(?:error|warn(?:ing)?|info|debug|fatal|trace)(?:\s{2,20}|\s(?=[\-\[]))/vy;

/** Prefixes can be stacked, so they are stripped in several passes. */
const maxPrefixPasses = 8;

const skipMatch = (pattern: RegExp, text: string, offset: number): number => {
	pattern.lastIndex = offset;
	return pattern.test(text) ? pattern.lastIndex : offset;
};

/** Fast path: most error messages start with a lowercase word that cannot be a prefix. */
const possiblePrefixPattern = /^[\s\d"#\(:>A-Z\[\|\u{2500}-\u{257F}]|^(?:section_|stderr|stdout|[\w\-.\/@]{1,80}(?: {0,40}\||\.go:\d))/v;

/** An entry header is stronger evidence of a new entry than a log level. */
const pickStrongerMarker = (a: LogEntryMarker | null, b: LogEntryMarker | null): LogEntryMarker | null => a === 'entry' || b === 'entry' ? 'entry' : a ?? b;

/** Skips at most one prefix of each kind and returns the new offset. */
const skipPrefixes = (line: string, start: number): {readonly at: number; readonly opens: LogEntryMarker | null} => {
	let offset = start;
	let entryMarker: LogEntryMarker | null = null;
	for (const prefix of logPrefixes) {
		const end = skipMatch(prefix.pattern, line, offset);
		entryMarker = end > offset ? pickStrongerMarker(entryMarker, prefix.opens) : entryMarker;
		offset = end;
	}

	return {at: offset, opens: entryMarker};
};

/** Strips timestamps, levels, source locations and CI markers from the start of a line. */
export const stripLogPrefixes = (line: string): {readonly text: string; readonly lead: number; readonly opens: LogEntryMarker | null} => {
	if (!possiblePrefixPattern.test(line)) {
		return {text: line.trimEnd(), lead: 0, opens: null};
	}

	let {at: offset, opens: entryMarker} = skipPrefixes(line, 0);
	for (let round = 1, before = 0; round < maxPrefixPasses && offset !== before; round++) {
		before = offset;
		const skipped = skipPrefixes(line, offset);
		offset = skipped.at;
		entryMarker = pickStrongerMarker(entryMarker, skipped.opens);
	}

	if (offset > 0 && /\d/v.test(line.slice(0, offset))) {
		const end = skipMatch(lowercaseLevelPattern, line, offset);
		entryMarker = end > offset ? pickStrongerMarker(entryMarker, 'level') : entryMarker;
		offset = end;
	}

	const rest = line.slice(offset).trimStart();
	const begin = line.length - rest.length;
	return {text: rest.trimEnd(), lead: begin - line.slice(0, begin).trimEnd().length, opens: entryMarker};
};
