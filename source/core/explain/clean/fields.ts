import type {JsonValue} from '../../record/types.ts';
import type {ReleaseHint} from '../types.ts';

/** The message strings of a structured log entry, and the release named in its fields. */
export type StructuredLogEntry = {readonly texts: readonly string[]; readonly about: ReleaseHint | null};

type LogField = readonly [name: string, value: string];

/** Logger metadata that is never part of an error message. */
const loggerMetadataFields: ReadonlySet<string> = new Set(['level', 'lvl', 'severity', 'time', 'ts', 'timestamp', 't', '@timestamp', 'caller', 'logger', 'source', 'file', 'line', 'pid', 'stacktrace', 'stack', 'reconcileID', 'revision', 'v']);

const messageFields: ReadonlySet<string> = new Set(['msg', 'message', 'Message', '@message']);

const looksLikeMessage = (value: string): boolean => value.length > 7 && /[\s:]/v.test(value);

/** A plain `name` field identifies a release only in Flux HelmRelease entries and in Helm 4's own log lines. */
const findReleaseInFields = (fields: readonly LogField[]): ReleaseHint | null => {
	const value = (...names: readonly string[]): string | null => fields.find(([name]) => names.includes(name))?.[1] ?? null;
	const isFlux = fields.some(([name, text]) => (name === 'controller' || name === 'controllerKind') && text.toLowerCase() === 'helmrelease');
	const isHelm = /^(?:upgrade|install|uninstall|rollback)(?:ation)? failed$/v.test(value('msg') ?? '');
	const release = value('HelmRelease.name', 'releaseName', 'release_name', 'helm_release', 'release', 'release.name') ?? (isFlux || isHelm ? value('name') : null);
	// Argo CD logs the affected resource but does not know its Helm release.
	if (release === null) {
		return fields.some(([name]) => name === 'application') && fields.some(([name]) => name === 'kind') ? {release: null, namespace: value('namespace')} : null;
	}

	return {release, namespace: value('HelmRelease.namespace', 'releaseNamespace', 'release_namespace', 'namespace')};
};

const buildLogEntry = (fields: readonly LogField[]): StructuredLogEntry => {
	const message = fields.find(([name]) => messageFields.has(name))?.[1] ?? '';
	const extraFields = fields.filter(([name]) => !messageFields.has(name) && !loggerMetadataFields.has(name));
	const shortFields = extraFields.filter(([, value]) => !looksLikeMessage(value)).map(([name, value]) => `${name}=${value}`).join(' ');
	const messageValues = extraFields.map(([, value]) => value).filter(value => looksLikeMessage(value));
	// Keep the fields of a non-Helm controller's entry together, so that its error is matched in context.
	if (fields.some(([name]) => name === 'reconcileID') && !fields.some(([name, value]) => name.startsWith('controller') && /helm/iv.test(value))) {
		return {texts: [[message, shortFields, ...messageValues].join(' ')], about: null};
	}

	return {
		// A simple message and its short fields form one sentence: `waiting for resource kind=Rollout`.
		texts: [...(/^\s|[\n\\\{]/v.test(message) ? [message, shortFields] : [`${message} ${shortFields}`.trim()]), ...messageValues],
		about: findReleaseInFields(fields),
	};
};

const logfmtPairPattern = /([\w\-.@]{1,60})=(?:"((?:[^"\\]|\\.)*)(?:"|$)|((?![&\\])\S*))\s*/vy;

/**
 * Parses `key=value` pairs as logged by Helm 4, Flux, Argo CD and Terraform tooling. Returns null if the line is not
 * logfmt or has no message.
 * An unterminated value extends to the end of the line. Escapes are not decoded.
 */
export const parseLogfmt = (line: string): StructuredLogEntry | null => {
	if (!/^[\w\-.@]{1,60}=/v.test(line)) {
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
	if (!line.startsWith('{') || !line.endsWith('}')) {
		return null;
	}

	let value: JsonValue;
	try {
		value = JSON.parse(line) as JsonValue;
	} catch {
		return null;
	}

	const fields: LogField[] = [];
	flattenJsonFields(value, '', fields, 0);
	return buildLogEntry(fields);
};
