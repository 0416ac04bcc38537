/* eslint-disable no-bitwise -- needed to validate a zlib header */
import {Buffer} from 'node:buffer';
import type {Release} from '../../helm/types.ts';
import {parseStoredObject, type StoredObject, type StoredRecord} from '../../kubernetes/object-metadata.ts';
import type {ByteSpan} from '../../shared/go-json/reader.ts';
import {parseHelmYaml} from '../../shared/go-yaml/read.ts';
import {isMapping, parseJson} from '../../shared/json.ts';
import {decodeBase64} from '../record/base64.ts';
import {decodePayload, type DecodeLimits, type OutermostLayer} from '../record/decode-payload.ts';
import {hasGzipMagic} from '../record/gzip.ts';
import type {DecodedRecord, DecodeError} from '../record/types.ts';
import {scanReleaseJson} from '../record/validate.ts';

/** A release payload copied out of its Secret or ConfigMap, and its outermost encoding layer. */
type BarePayload = {readonly entry: OutermostLayer; readonly bytes: Uint8Array};

/** The gzip magic bytes, base64-encoded once (`H4sI`) or twice (`SDRzS`). */
const encodedGzipPrefixPattern = /^(?:H4sI|SDRzS)/u;
const payloadSeparatorPattern = /\s(?=H4sI|SDRzS)/u;

/** The start of a JSON object (`{` followed by a quote or whitespace), base64-encoded once or twice. */
const encodedJsonPrefixPattern = /^(?:eyJ|eyA|ewo|ew0K|ewk|ZXlK|ZXlB|ZXdv|ZXcwS|ZXdr)/u;

/** Rules out ordinary words that happen to start like a payload. */
const minPayloadPrefixLength = 12;

const spanStartsWithByte = (bytes: Uint8Array, span: ByteSpan | undefined, byte: number): boolean =>
	span !== undefined && bytes[span.start] === byte;

/**
 * Checks whether possibly truncated JSON has a release's manifest, status or chart metadata. Top-level keys are not
 * enough: `helm get metadata -o json` also has `chart`, and an OpenAPI document has `info`.
 */
export const isReleaseJson = (bytes: Uint8Array): boolean => {
	if (!/^\s*\{/u.test(Buffer.from(bytes.subarray(0, 64)).toString('latin1'))) {
		return false;
	}

	const {spans} = scanReleaseJson(bytes);
	return (
		spanStartsWithByte(bytes, spans.get('manifest'), 0x22) ||
		spanStartsWithByte(bytes, spans.get('chart.metadata'), 0x7b) ||
		['info.status', 'info.first_deployed', 'info.last_deployed'].some(path =>
			spanStartsWithByte(bytes, spans.get(path), 0x22),
		)
	);
};

const isZlibOrZstandard = (bytes: Uint8Array): boolean => {
	const [first = 0, second = 0, third = 0, fourth = 0] = bytes;
	const isZstandard = first === 0x28 && second === 0xb5 && third === 0x2f && fourth === 0xfd;
	const isZlib = first === 0x78 && ((first << 8) | second) % 31 === 0;
	return bytes.length >= 32 && (isZstandard || isZlib);
};

const looksLikeReleaseBody = (bytes: Uint8Array): boolean =>
	hasGzipMagic(bytes) || isZlibOrZstandard(bytes) || isReleaseJson(bytes);

/** Decodes the complete base64 groups before the first error, so that damaged input can still be identified. */
const decodeValidBase64Prefix = (text: string): Uint8Array => {
	const decoded = decodeBase64(text);
	return decoded.ok ? decoded.bytes : Buffer.from(text.slice(0, Math.floor(decoded.error.offset / 4) * 4), 'base64');
};

const detectOutermostLayer = (text: string): OutermostLayer | null => {
	const start = /^\S*/u.exec(text)![0];
	if (encodedGzipPrefixPattern.test(start) && start.length >= minPayloadPrefixLength) {
		return start.startsWith('H') ? 'base64' : 'outer-base64';
	}

	const isJson = encodedJsonPrefixPattern.test(start);
	if (!isJson && /[^\n\r+/0-9=A-Za-z]/u.test(text)) {
		return null;
	}

	const decodedOnce = decodeValidBase64Prefix(text);
	if (looksLikeReleaseBody(decodedOnce)) {
		return 'base64';
	}

	const decodedTwice = decodeValidBase64Prefix(Buffer.from(decodedOnce).toString('latin1'));
	return decodedTwice.length > 0 && looksLikeReleaseBody(decodedTwice) ? 'outer-base64' : null;
};

/** Strips the quotes and trailing comma that come with a payload copied from JSON or a shell. */
const unquotePayload = (text: string): string => {
	const trimmed = text.trim();
	const withoutComma = trimmed.endsWith(',') ? trimmed.slice(0, -1) : trimmed;
	const [quote = ''] = withoutComma;
	return ['"', "'", '`'].includes(quote) && withoutComma.length > 1 && withoutComma.endsWith(quote)
		? withoutComma.slice(1, -1).trim()
		: withoutComma;
};

/**
 * Parses text that consists only of release JSON or of base64 payloads, as `kubectl -o jsonpath` prints them. Returns
 * an empty list for other text. A damaged payload is accepted if its start is intact.
 */
const findBarePayloads = (text: string): readonly BarePayload[] => {
	const trimmed = unquotePayload(text);
	if (trimmed.startsWith('{')) {
		const bytes = Buffer.from(trimmed);
		return isReleaseJson(bytes) ? [{entry: 'gzip', bytes}] : [];
	}

	const parts = encodedGzipPrefixPattern.test(trimmed) ? trimmed.split(payloadSeparatorPattern) : [trimmed];
	return parts.flatMap(part => {
		const payload = unquotePayload(part);
		const entry = payload === '' ? null : detectOutermostLayer(payload);
		return entry === null ? [] : [{entry, bytes: Buffer.from(payload)}];
	});
};

/** `stripped` names what had to be removed before the payload decoded. */
export type BareRecord = {readonly stored: StoredRecord; readonly decoded: DecodedRecord; readonly stripped?: string};

/** Adds any missing base64 layers, so that the payload is encoded as in a Secret. */
const toSecretPayload = ({entry, bytes}: BarePayload): string => {
	const text = Buffer.from(bytes);
	const inner = entry === 'gzip' ? Buffer.from(text.toString('base64')) : text;
	return entry === 'outer-base64' ? text.toString() : inner.toString('base64');
};

/** Returns the name Helm would give the Secret, or an empty string if the release has no name. */
const inferRecordName = (release: Release | null): string =>
	release?.name === undefined || release.name === null
		? ''
		: `sh.helm.release.v1.${release.name}.v${release.version ?? 0}`;

function describeSyntheticSecret(release: Release | null, origin: string): StoredObject {
	const labels = release && {
		owner: 'helm',
		name: release.name ?? '',
		status: release.status ?? '',
		version: String(release.version ?? 0),
	};
	const metadata = {namespace: release?.namespace, name: inferRecordName(release), labels};
	return {...parseStoredObject({metadata}, 'Secret', origin)!, hasInferredLabels: true};
}

const wrapInSyntheticSecret = (payload: BarePayload, release: Release | null, origin: string): StoredRecord => ({
	object: describeSyntheticSecret(release, origin),
	payload: toSecretPayload(payload),
	raw: payload.entry === 'gzip' ? toSecretPayload(payload) : Buffer.from(payload.bytes).toString(),
});

/** A pasted payload is more likely to be damaged than the record it was copied from. */
const addIncompleteCopyHint = (error: DecodeError | null): DecodeError | null =>
	error === null || error.layer === 'release' || error.helm === 'reads'
		? error
		: {
				...error,
				hint: `This copy may be incomplete, so first compare it with the record in the cluster. ${error.hint}`,
			};

export const decodeBarePayload = (payload: BarePayload, origin: string, limits: DecodeLimits): BareRecord => {
	const body = decodePayload(payload.bytes, payload.entry, limits);
	return {
		stored: wrapInSyntheticSecret(payload, body.release, origin),
		decoded: {
			object: {kind: null, namespace: null, name: null},
			driver: null,
			...body,
			decodeError: addIncompleteCopyHint(body.decodeError),
			mismatches: [],
			helm2: null,
		},
	};
};

/** Removes the key that `kubectl get secret -o jsonpath={.data}` prints around the payload. */
const stripReleaseKey = (text: string): string => {
	const trimmed = text.trim();
	const inner = trimmed.startsWith('{') && trimmed.endsWith('}') ? trimmed.slice(1, -1).trimStart() : trimmed;
	const key = /^(?<quote>["']?)release\k<quote>[\t ]*:/u.exec(inner)?.[0];
	return key === undefined ? text : inner.slice(key.length);
};

/** Converts `helm status -o yaml` to JSON, and returns any other text unchanged. */
const statusYamlToJson = (text: string): string => {
	const yaml = text.includes('  last_deployed:') && /^info:/mu.test(text) ? parseHelmYaml(text) : null;
	return yaml?.ok === true ? JSON.stringify(yaml.value) : text;
};

type PayloadRepair = {readonly text: string; readonly stripped?: string};

/** Lists candidate repairs for a payload that does not decode. The gzip checksum rules out a wrong guess. */
const listPayloadRepairs = (text: string, {release}: DecodedRecord): readonly PayloadRepair[] => {
	if (release !== null) {
		// `helm status` drops the chart and adds live resources, which Helm cannot decode in a stored record.
		const value = parseJson(text);
		const info = isMapping(value) && value['chart'] === undefined ? (value['info'] ?? null) : null;
		return isMapping(value) && isMapping(info) && Object.hasOwn(info, 'resources')
			? [
					{
						text: JSON.stringify({...value, info: {...info, resources: undefined}}),
						stripped: 'the live resources in `helm status` output',
					},
				]
			: [];
	}

	// `-o jsonpath` prints no final newline, so the next payload or the user name of the next prompt follows directly.
	const end = text.search(/[^\d+/=A-Za-z]/u);
	const hasPrompt = end > 0 && /[#$%>](?: |$)/u.test(text.slice(end, end + 200));
	return [
		{text: text.replaceAll(/SDRzSUFBQUFB|H4sIAAAAAAA/gu, ' $&')},
		...Array.from({length: hasPrompt ? 9 : 0}, (_, groups) => ({
			text: text.slice(0, end - (end % 4) - groups * 4),
			stripped: 'shell prompts',
		})),
	];
};

/** Decodes text that consists of payloads or of one release as JSON or YAML. Returns nothing for other text. */
export const readBareRecords = (text: string, origin: string, limits: DecodeLimits): readonly BareRecord[] => {
	if (/^\{\s*"(?:apiVersion|kind)"/u.test(text)) {
		return [];
	}

	const decodeAll = (source: string): readonly BareRecord[] =>
		findBarePayloads(source).map((payload, index) => decodeBarePayload(payload, `${origin}#${index + 1}`, limits));
	const source = stripReleaseKey(statusYamlToJson(text));
	const records = decodeAll(source);
	const failed = records.find(({decoded}) => !decoded.ok && decoded.decodeError?.code !== 'too-big');
	for (const {text: candidate, ...note} of failed === undefined ? [] : listPayloadRepairs(source, failed.decoded)) {
		const repaired = decodeAll(candidate);
		if (repaired.length >= records.length && repaired.every(({decoded}) => decoded.ok)) {
			return repaired.map(record => ({...record, ...note}));
		}
	}

	return records;
};
