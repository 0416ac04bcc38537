import {parseJson, type JsonValue} from '../shared/json.ts';
import type {LogEntryMarker, ReleaseHint} from './types.ts';

/** The message strings of a structured log entry, and the release named in its fields. */
export type StructuredLogEntry = {readonly texts: readonly string[]; readonly about: ReleaseHint | null};

type LogField = readonly [name: string, value: string];

/** Logger metadata that is never part of an error message. */
const loggerMetadataFields: ReadonlySet<string> = new Set([
	'level',
	'lvl',
	'severity',
	'time',
	'ts',
	'timestamp',
	't',
	'@timestamp',
	'caller',
	'logger',
	'source',
	'file',
	'line',
	'pid',
	'stacktrace',
	'stack',
	'reconcileID',
	'revision',
	'v',
]);

const messageFields: ReadonlySet<string> = new Set(['msg', 'message', 'Message', '@message']);

const looksLikeMessage = (value: string): boolean => value.length > 7 && /[\s:]/u.test(value);

/** A plain `name` field identifies a release only in Flux HelmRelease entries and in Helm 4's own log lines. */
const findReleaseInFields = (fields: readonly LogField[]): ReleaseHint | null => {
	const value = (...names: readonly string[]): string | null =>
		fields.find(([name]) => names.includes(name))?.[1] ?? null;
	const isFlux = fields.some(
		([name, text]) =>
			['controller', 'controllerKind', 'reconciler kind'].includes(name) && text.toLowerCase() === 'helmrelease',
	);
	const isHelm = /^(?:upgrade|install|uninstall|rollback)(?:ation)? failed$/u.test(value('msg') ?? '');
	const release =
		value('HelmRelease.name', 'releaseName', 'release_name', 'helm_release', 'release', 'release.name') ??
		(isFlux || isHelm ? value('name') : null);
	// Argo CD logs the affected resource but does not know its Helm release.
	if (release === null) {
		return fields.some(([name]) => name === 'application') && fields.some(([name]) => name === 'kind')
			? {release: null, namespace: value('namespace')}
			: null;
	}

	return {release, namespace: value('HelmRelease.namespace', 'releaseNamespace', 'release_namespace', 'namespace')};
};

const buildLogEntry = (fields: readonly LogField[]): StructuredLogEntry => {
	const message = fields.find(([name]) => messageFields.has(name))?.[1] ?? '';
	const extraFields = fields.filter(([name]) => !messageFields.has(name) && !loggerMetadataFields.has(name));
	const shortFields = extraFields
		.filter(([, value]) => !looksLikeMessage(value))
		.map(([name, value]) => `${name}=${value}`)
		.join(' ');
	const messageValues = extraFields.map(([, value]) => value).filter(value => looksLikeMessage(value));
	// Keep the fields of a non-Helm controller's entry together, so that its error is matched in context.
	if (
		fields.some(([name]) => name === 'reconcileID') &&
		!fields.some(([name, value]) => name.startsWith('controller') && /helm/iu.test(value))
	) {
		return {texts: [[message, shortFields, ...messageValues].join(' ')], about: null};
	}

	return {
		// A simple message and its short fields form one sentence: `waiting for resource kind=Rollout`.
		texts: [
			...(/^\s|[\n\\{]/u.test(message) ? [message, shortFields] : [`${message} ${shortFields}`.trim()]),
			...messageValues,
		],
		about: findReleaseInFields(fields),
	};
};

const logfmtPairPattern = /([\w\-.@]{1,60})=(?:"((?:[^"\\]|\\.)*)(?:"|$)|((?![&\\])\S*))\s*/uy;

/**
 * Parses `key=value` pairs as logged by Helm 4, Flux, Argo CD and Terraform tooling. Returns null if the line is not
 * logfmt or has no message.
 * An unterminated value extends to the end of the line. Escapes are not decoded.
 */
export const parseLogfmt = (line: string): StructuredLogEntry | null => {
	if (!/^[\w\-.@]{1,60}=/u.test(line)) {
		return null;
	}

	const fields: LogField[] = [];
	let offset = 0;
	for (logfmtPairPattern.lastIndex = 0; offset < line.length;) {
		const match = logfmtPairPattern.exec(line);
		if (match === null) {
			break;
		}

		fields.push([match[1]!, match[2] ?? match[3] ?? '']);
		offset = logfmtPairPattern.lastIndex;
	}

	return fields.some(([name]) => messageFields.has(name) || name === 'error' || name === 'err')
		? buildLogEntry(offset < line.length ? [...fields, ['rest', line.slice(offset)]] : fields)
		: null;
};

const maxFieldsPerEntry = 200;

const flattenJsonFields = (value: JsonValue, name: string, output: LogField[], depth: number): void => {
	if (output.length >= maxFieldsPerEntry || depth > 8 || value === null) {
		return;
	}

	if (typeof value !== 'object') {
		output.push([name, String(value)]);
		return;
	}

	for (const [key, item] of Object.entries(value)) {
		flattenJsonFields(item, name === '' ? key : `${name}.${key}`, output, depth + 1);
	}
};

/**
 * Returns null unless the line is one complete JSON object. The caller treats wrapped or truncated JSON as plain text.
 */
export const parseJsonLogLine = (line: string): StructuredLogEntry | null => {
	const value = line.startsWith('{') && line.endsWith('}') ? parseJson(line) : null;
	if (value === null) {
		return null;
	}

	const fields: LogField[] = [];
	flattenJsonFields(value, '', fields, 0);
	return buildLogEntry(fields);
};

/** A prefix that tools add to log lines. `opens` is set if it signals the start of a new entry. */
type LogPrefix = {readonly pattern: RegExp; readonly opens: LogEntryMarker | null};

const isoTimestampPattern = String.raw`\d{4}[\-\/]\d\d[\-\/]\d\d[ T]\d\d:\d\d(?::\d\d)?(?:[,.]\d{1,9})?(?: ?(?:Z|UTC|GMT|[+\-]\d\d:?\d\d)){0,2}`;
const timeOfDayPattern = String.raw`\d\d:\d\d:\d\d(?:[,.]\d{1,9})?`;
const logLevelPattern = 'ERROR|ERRO|ERR|WARNING|WARN|INFO|DEBUG|DEBU|FATAL|FATA|TRACE|NOTICE|CRITICAL|SEVERE';

const logPrefixes: readonly LogPrefix[] = [
	// Indentation, Terraform box drawing, and quoting in emails and issues.
	{pattern: /[\s>|─━│┃┌└├╎╭╯╰╵╷]+/uy, opens: null},
	// Timestamps from Docker, CI runners and loggers, optionally followed by a GitLab or container runtime stream
	// marker.
	{
		pattern: new RegExp(
			String.raw`[\(\[]?(?:${isoTimestampPattern}|${timeOfDayPattern})[\)\]]?(?=\s|$|[,:;\]\|]|[A-Z]{2})[,:;]?(?:\s+\d\d[EO]\+?)?(?:\s+(?:stdout|stderr) [FP](?=\s))?`,
			'uy',
		),
		opens: null,
	},
	// The syslog header.
	{
		pattern: new RegExp(
			String.raw`[A-Z][a-z]{2} [\d ]\d ${timeOfDayPattern}(?: [\w\-.]{1,60} [\w\-.\/]{1,60}(?:\[\d{1,9}\])?:)?(?=\s)`,
			'uy',
		),
		opens: null,
	},
	// The klog header.
	{
		pattern: new RegExp(String.raw`[EFIW]\d{4} ${timeOfDayPattern}\s+\d{1,9} [\w\-.\/]{1,80}:\d{1,6}\]`, 'uy'),
		opens: 'entry',
	},
	// Helm --debug output.
	{
		pattern: new RegExp(
			String.raw`\w{1,40}\.go:\d{1,6}: (?:${isoTimestampPattern}(?: m=[+\-]\d{1,12}\.\d{1,12})? )?(?:\[debug\])?`,
			'uy',
		),
		opens: 'entry',
	},
	// GitHub Actions, GitLab CI and Azure Pipelines markers.
	{
		pattern:
			/##\[\w{1,20}\]|::(?:error|warning|notice|debug)(?: [^:]{0,300})?::|section_(?:start|end):\d{1,20}:[\w\-.]{1,100}(?:\[[^[\]]{0,100}\])?/uy,
		opens: 'level',
	},
	{pattern: new RegExp(String.raw`\[?(?:${logLevelPattern})\]?(?:[:\|]|(?=\s)|\[\d{4,8}\])`, 'uy'), opens: 'level'},
	{pattern: /\[(?:error|warn(?:ing)?|info|debug|fatal|trace)\]:?/uy, opens: 'level'},
	// A tool, pod or step name: `[deploy]`, `api-7d8f | `, `stderr: `.
	{pattern: /\[[^\s"[\]][^"[\]]{0,79}\](?=\s)/uy, opens: null},
	{pattern: /[\w\-./@]{1,80}\s{1,40}\|(?=\s|$)/uy, opens: null},
	{pattern: /(?:stderr|stdout|STDERR|STDOUT)\s?[:|](?=\s)/uy, opens: null},
];

/** A lowercase log level, which loggers print after the timestamp and pad with whitespace. */
const lowercaseLevelPattern = /(?:error|warn(?:ing)?|info|debug|fatal|trace)(?:\s{2,20}|\s(?=[-[]))/uy;

/** Prefixes can be stacked, so they are stripped in several passes. */
const maxPrefixPasses = 8;

const skipMatch = (pattern: RegExp, text: string, offset: number): number => {
	pattern.lastIndex = offset;
	return pattern.test(text) ? pattern.lastIndex : offset;
};

/** Fast path: most error messages start with a lowercase word that cannot be a prefix. */
const possiblePrefixPattern =
	/^[\s\d"#(:>A-Z[|\u{2500}-\u{257F}]|^(?:section_|stderr|stdout|[\w\-./@]{1,80}(?: {0,40}\||\.go:\d))/u;

/** An entry header is stronger evidence of a new entry than a log level. */
const pickStrongerMarker = (a: LogEntryMarker | null, b: LogEntryMarker | null): LogEntryMarker | null =>
	a === 'entry' || b === 'entry' ? 'entry' : (a ?? b);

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
export const stripLogPrefixes = (
	line: string,
): {readonly text: string; readonly lead: number; readonly opens: LogEntryMarker | null} => {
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

	if (offset > 0 && /\d/u.test(line.slice(0, offset))) {
		const end = skipMatch(lowercaseLevelPattern, line, offset);
		entryMarker = end > offset ? pickStrongerMarker(entryMarker, 'level') : entryMarker;
		offset = end;
	}

	const rest = line.slice(offset).trimStart();
	const begin = line.length - rest.length;
	return {text: rest.trimEnd(), lead: begin - line.slice(0, begin).trimEnd().length, opens: entryMarker};
};
