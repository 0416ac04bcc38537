import {Buffer} from 'node:buffer';
import type {Hook, Release} from '../../helm/types.ts';
import {compact} from '../../shared/compact.ts';
import {parseJsonSpan, type ByteSpan, type JsonSyntaxError} from '../../shared/go-json/reader.ts';
import {
	asList,
	asMapping,
	isMapping,
	maxDisplayDepth,
	parseJson,
	truncateToDepth,
	type JsonValue,
	type Mapping,
} from '../../shared/json.ts';
import {decodeBase64} from './base64.ts';
import {createDecodeError, describeByte, diagnoseInvalidBase64, diagnoseInvalidJson} from './decode-errors.ts';
import {gunzip, hasGzipMagic} from './gzip.ts';
import type {DecodedRecord, DecodeError, EncodingLayer, LayerReport, RecordSizes} from './types.ts';
import {scanReleaseJson, type FieldTypeError, type ReleaseJsonScan} from './validate.ts';

const toStringOrFallback = <T>(value: JsonValue | undefined, fallback: T): string | T =>
	typeof value === 'string' && value !== '' ? value : fallback;

const toStringList = (value: JsonValue | undefined): readonly string[] =>
	Array.isArray(value) ? value.filter(item => typeof item === 'string') : [];

/** Prefers an exact match and falls back to a case-insensitive one. */
const getFieldIgnoringCase = (object: Mapping, name: string): JsonValue | undefined => {
	if (Object.hasOwn(object, name)) {
		return object[name];
	}

	const key = Object.keys(object).findLast(candidate => candidate.toLowerCase() === name);
	return key === undefined ? undefined : object[key];
};

const toHook = (value: JsonValue): Hook | null => {
	if (!isMapping(value)) {
		return null;
	}

	const lastRun = getFieldIgnoringCase(value, 'last_run');
	const run = asMapping(lastRun);
	const weight = getFieldIgnoringCase(value, 'weight');
	return {
		name: toStringOrFallback(getFieldIgnoringCase(value, 'name'), ''),
		kind: toStringOrFallback(getFieldIgnoringCase(value, 'kind'), ''),
		path: toStringOrFallback(getFieldIgnoringCase(value, 'path'), ''),
		manifest: toStringOrFallback(getFieldIgnoringCase(value, 'manifest'), ''),
		events: toStringList(getFieldIgnoringCase(value, 'events')),
		weight: typeof weight === 'number' ? weight : 0,
		deletePolicies: toStringList(getFieldIgnoringCase(value, 'delete_policies')),
		lastRun: {
			startedAt: toStringOrFallback(getFieldIgnoringCase(run, 'started_at'), null),
			completedAt: toStringOrFallback(getFieldIgnoringCase(run, 'completed_at'), null),
			phase: toStringOrFallback(getFieldIgnoringCase(run, 'phase'), ''),
		},
	};
};

/** Unlike `join`, `+` copies nothing until the result is read. */
const concatenate = (chunks: readonly string[]): string => {
	let text = '';
	for (const chunk of chunks) {
		text += chunk;
	}

	return text;
};

/** Earlier builds of HIP-0025 wrote `sequencing_info`. Go matches keys case-insensitively. */
const isSequenced = (json: string): boolean =>
	Object.entries(parseJson(json) ?? {}).some(([key, value]: [string, JsonValue]) =>
		key.toLowerCase() === 'sequenced'
			? value === true
			: key.toLowerCase() === 'sequencing_info' && isMapping(value) && value['enabled'] === true,
	);

/**
 * Builds a release from JSON scanned by `scanReleaseJson`. Returns null unless it is an object or `null`, which Go
 * decodes as an empty release.
 * Fields of the wrong type are treated as missing so that the rest can still be displayed. Times are kept as written;
 * an empty time is Go's zero time and becomes null.
 */
function toRelease(bytes: Uint8Array, scan: ReleaseJsonScan): Omit<Release, 'json'> | null {
	if (scan.syntax !== null || !['object', 'null'].includes(scan.top)) {
		return null;
	}

	function parse(span: ByteSpan): JsonValue {
		const value = parseJsonSpan(bytes, span);
		return scan.depth > maxDisplayDepth ? truncateToDepth(value, maxDisplayDepth) : value;
	}

	/** The last duplicate key replaces earlier ones instead of merging with them. */
	function readField(path: string): JsonValue {
		const span = scan.spans.get(path);
		return span === undefined ? null : parse(span);
	}

	const readStringField = (path: string): string | null => toStringOrFallback(readField(path), null);
	const readNumberField = (path: string): number | null => {
		const value = readField(path);
		return typeof value === 'number' && value !== 0 ? value : null;
	};

	function readMergedMapField(path: string): Mapping {
		const last = scan.spans.get(path);
		const mappings = compact([...(scan.earlier.get(path) ?? []), last])
			.map(span => parse(span))
			.filter(value => isMapping(value));
		return mappings.length === 1
			? mappings[0]!
			: Object.fromEntries(mappings.flatMap(value => Object.entries(value)));
	}

	const info = scan.spans.get('info');

	return {
		name: readStringField('name'),
		namespace: readStringField('namespace'),
		version: readNumberField('version'),
		status: readStringField('info.status'),
		description: readStringField('info.description'),
		firstDeployed: readStringField('info.first_deployed'),
		lastDeployed: readStringField('info.last_deployed'),
		deleted: readStringField('info.deleted'),
		rollbackRevision: readNumberField('info.rollback_revision'),
		applyMethod: readStringField('apply_method'),
		hasInfo: info !== undefined && bytes[info.start] === 0x7b,
		sequenced:
			scan.unknownKeys.some(key => ['sequenced', 'sequencing_info'].includes(key.toLowerCase())) &&
			isSequenced(Buffer.from(bytes).toString()),
		chart: {
			name: readStringField('chart.metadata.name'),
			version: readStringField('chart.metadata.version'),
			appVersion: readStringField('chart.metadata.appVersion'),
		},
		manifest: concatenate(scan.manifestChunks),
		notes: readStringField('info.notes'),
		hooks: compact(asList(readField('hooks')).map(hook => toHook(hook))),
		config: readMergedMapField('config'),
		chartValues: readMergedMapField('chart.values'),
	};
}

/** The JSON of a large chart is megabytes long and rarely needed, so it is kept compressed until first use. */
const withLazyJson = (fields: Omit<Release, 'json'>, stored: Uint8Array): Release => {
	let json: string | undefined;
	return {
		...fields,
		get json() {
			if (json === undefined) {
				// The payload has been decoded before, so this fails only if it is not compressed.
				const unpacked = gunzip(stored, Infinity);
				const bytes = unpacked.ok ? unpacked.bytes : stored;
				json = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
			}

			return json;
		},
	};
};

/** Returns null if the text is not a JSON object. */
export const parseReleaseJson = (json: string): Release | null => {
	const bytes = Buffer.from(json);
	const fields = toRelease(bytes, scanReleaseJson(bytes));
	return fields === null ? null : {...fields, json};
};

const describeJsonSyntaxError = (bytes: Uint8Array, {reason, offset}: JsonSyntaxError): string => {
	if (reason === 'end') {
		return bytes.length === 0 ? 'it is empty' : `unexpected end of input after ${offset} bytes`;
	}

	return reason === 'depth'
		? `it is nested more than 10,000 levels deep at byte ${offset}`
		: `unexpected byte ${describeByte(bytes[offset]!)} at offset ${offset}`;
};

const createFieldDecodeError = ({path, expected, found, offset, since}: FieldTypeError): DecodeError =>
	createDecodeError('bad-field', {
		offset,
		detail:
			`\`${path}\` must be ${expected} but is ${found}` +
			(since === 4 ? '. Helm 4 rejects the record; Helm 3 ignores this field and reads it' : ''),
	});

const findReleaseDecodeError = (bytes: Uint8Array, scan: ReleaseJsonScan, hasInfo: boolean): DecodeError | null => {
	const {syntax, field, top, spans, depth} = scan;
	if (syntax !== null) {
		return createDecodeError('bad-json', {
			offset: syntax.offset,
			detail: describeJsonSyntaxError(bytes, syntax),
			lead: diagnoseInvalidJson(bytes),
		});
	}

	if (top !== 'object' && top !== 'null') {
		return createDecodeError('not-a-release', {detail: `it is a JSON ${top}`});
	}

	if (field !== null) {
		return createFieldDecodeError(field);
	}

	if (hasInfo) {
		return depth > maxDisplayDepth
			? createDecodeError('too-deep', {detail: `${depth} levels, of which ${maxDisplayDepth} are shown`})
			: null;
	}

	return spans.size === 0
		? createDecodeError('no-info', {detail: 'it has no release fields at all'})
		: createDecodeError('no-info');
};

/** Pairs the display name of each part with its path in the release JSON. */
const releasePartPaths: ReadonlyArray<readonly [string, string]> = [
	['manifest', 'manifest'],
	['hooks', 'hooks'],
	['values', 'config'],
	['chart templates', 'chart.templates'],
	['chart files', 'chart.files'],
	['chart values', 'chart.values'],
	['schema', 'chart.schema'],
	['notes', 'info.notes'],
];

/** Returns the JSON size in bytes of each part that is present. */
const measureReleaseParts = ({spans}: ReleaseJsonScan): Readonly<Record<string, number>> => {
	const parts: Record<string, number> = {};
	for (const [part, path] of releasePartPaths) {
		const span = spans.get(path);
		if (span !== undefined) {
			parts[part] = span.end - span.start;
		}
	}

	return parts;
};

/** The fields of a decoded record that depend only on its payload. */
export type DecodedPayload = Pick<DecodedRecord, 'ok' | 'release' | 'layers' | 'sizes' | 'decodeError'>;

export type DecodeLimits = {
	/** The maximum decompressed size of one record. */
	readonly maxBytes: number;
	/** What is left for all the records of one input together. Decoding reduces it. */
	readonly shared?: {bytes: number};
};

/** The layer at which decoding starts. `gzip` also covers uncompressed JSON, which Helm accepts in its place. */
export type OutermostLayer = Extract<EncodingLayer, 'outer-base64' | 'base64' | 'gzip'>;

type DecodeLayerResult =
	| {readonly ok: true; readonly bytes: Uint8Array}
	| {readonly ok: false; readonly error: DecodeError};

const decodeBase64Layer = (layer: 'outer-base64' | 'base64', input: Uint8Array): DecodeLayerResult => {
	const decoded = decodeBase64(input);
	if (decoded.ok) {
		return decoded;
	}

	const {reason, offset} = decoded.error;
	const isOuter = layer === 'outer-base64';
	const likelyCause = diagnoseInvalidBase64(input, offset, isOuter);
	// The API server rejects a Secret whose data is not base64, so Helm never encounters one.
	const outerLayerOverrides = isOuter
		? ({
				helm: 'refuses',
				hint: 'The API server would reject this Secret, so the file was altered after it was exported. Export the Secret again.',
			} as const)
		: {};
	const [code, detail] =
		reason === 'end'
			? (['truncated-base64', `it ends after ${input.length} bytes`] as const)
			: (['bad-base64', `unexpected byte ${describeByte(input[offset] ?? 0)} at offset ${offset}`] as const);
	return {
		ok: false,
		error: createDecodeError(code, {offset, layer, lead: likelyCause, detail, ...outerLayerOverrides}),
	};
};

function decodeGzipLayer(input: Uint8Array, {maxBytes, shared = {bytes: Infinity}}: DecodeLimits): DecodeLayerResult {
	const unpacked = gunzip(input, Math.min(maxBytes, shared.bytes));
	if (unpacked.ok) {
		shared.bytes -= unpacked.bytes.length;
		return unpacked;
	}

	const {code, offset, detail} = unpacked.error;
	const limit = shared.bytes < maxBytes ? 'the limit for all records of one input' : `${maxBytes} bytes`;
	return {
		ok: false,
		error: createDecodeError(code, {
			offset,
			detail:
				code === 'too-big'
					? limit
					: [detail, offset === null ? null : `at byte ${offset}`].filter(part => part !== null).join(', '),
		}),
	};
}

function decodeJsonLayer(
	bytes: Uint8Array,
	stored: Uint8Array,
	layers: readonly LayerReport[],
	payloadBytes: number | null,
): DecodedPayload {
	const scan = scanReleaseJson(bytes);
	const fields = toRelease(bytes, scan);
	const release = fields === null ? null : withLazyJson(fields, stored);
	if (release !== null) {
		Object.defineProperty(release, 'manifestChunks', {value: scan.manifestChunks});
	}

	const decodeError = findReleaseDecodeError(bytes, scan, release?.hasInfo ?? false);
	const isJson = scan.syntax === null;
	const isRelease = release !== null && scan.field === null;
	const jsonReport: LayerReport = {
		layer: 'json',
		ok: isJson && decodeError?.layer !== 'json',
		bytes: isJson ? bytes.length : null,
	};
	const releaseReport: LayerReport = {
		layer: 'release',
		ok: decodeError?.layer !== 'release',
		bytes: isRelease ? bytes.length : null,
	};
	return {
		ok: isRelease,
		release,
		layers: [...layers, jsonReport, ...(isJson ? [releaseReport] : [])],
		sizes: {
			payload: payloadBytes,
			json: isJson ? bytes.length : null,
			parts: isJson ? measureReleaseParts(scan) : {},
		},
		decodeError,
	};
}

/**
 * Decodes a payload as Helm does (`decodeRelease` in `pkg/storage/driver/util.go`, identical in 3.22.0 and 4.3.1). Data
 * longer than three bytes that starts with `1f 8b 08` is gzip; anything else is treated as JSON.
 */
export function decodePayload(input: Uint8Array, outermostLayer: OutermostLayer, limits: DecodeLimits): DecodedPayload {
	const layers: LayerReport[] = [];
	let bytes = input;
	let payloadBytes: number | null = null;
	const failAtLayer = (layer: EncodingLayer, decodeError: DecodeError): DecodedPayload => {
		const sizes: RecordSizes = {payload: payloadBytes, json: null, parts: {}};
		return {ok: false, release: null, layers: [...layers, {layer, ok: false, bytes: null}], sizes, decodeError};
	};

	const base64Layers =
		outermostLayer === 'outer-base64'
			? (['outer-base64', 'base64'] as const)
			: outermostLayer === 'base64'
				? (['base64'] as const)
				: [];
	for (const layer of base64Layers) {
		payloadBytes = layer === 'base64' ? bytes.length : payloadBytes;
		const unpacked = decodeBase64Layer(layer, bytes);
		if (!unpacked.ok) {
			return failAtLayer(layer, unpacked.error);
		}

		bytes = unpacked.bytes;
		layers.push({layer, ok: true, bytes: bytes.length});
	}

	const stored = bytes;
	if (bytes.length > 3 && hasGzipMagic(bytes)) {
		const unpacked = decodeGzipLayer(bytes, limits);
		if (!unpacked.ok) {
			return failAtLayer('gzip', unpacked.error);
		}

		bytes = unpacked.bytes;
		layers.push({layer: 'gzip', ok: true, bytes: bytes.length});
	}

	return decodeJsonLayer(bytes, stored, layers, payloadBytes);
}
