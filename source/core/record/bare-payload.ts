/* eslint-disable no-bitwise -- needed to validate a zlib header */
import {Buffer} from 'node:buffer';
import {decodeBase64} from './base64.ts';
import type {OutermostLayer} from './decode-payload.ts';
import {hasGzipMagic} from './gzip-header.ts';
import type {ByteSpan} from './json-value.ts';
import {scanReleaseJson} from './read-release.ts';

/** A release payload copied out of its Secret or ConfigMap, and its outermost encoding layer. */
export type BarePayload = {readonly entry: OutermostLayer; readonly bytes: Uint8Array};

/** The gzip magic bytes, base64-encoded once (`H4sI`) or twice (`SDRzS`). */
const encodedGzipPrefixPattern = /^(?:H4sI|SDRzS)/v;
const payloadSeparatorPattern = /\s(?=H4sI|SDRzS)/v;

/** The start of a JSON object (`{` followed by a quote or whitespace), base64-encoded once or twice. */
const encodedJsonPrefixPattern = /^(?:eyJ|eyA|ewo|ew0K|ewk|ZXlK|ZXlB|ZXdv|ZXcwS|ZXdr)/v;

/** Rules out ordinary words that happen to start like a payload. */
const minPayloadPrefixLength = 12;

const spanStartsWithByte = (bytes: Uint8Array, span: ByteSpan | undefined, byte: number): boolean => span !== undefined && bytes[span.start] === byte;

/**
 * Checks whether possibly truncated JSON has a release's manifest, status or chart metadata. Top-level keys are not
 * enough: `helm get metadata -o json` also has `chart`, and an OpenAPI document has `info`.
 */
export const isReleaseJson = (bytes: Uint8Array): boolean => {
	if (!/^\s*\{/v.test(Buffer.from(bytes.subarray(0, 64)).toString('latin1'))) {
		return false;
	}

	const {spans} = scanReleaseJson(bytes);
	return spanStartsWithByte(bytes, spans.get('manifest'), 0x22) || spanStartsWithByte(bytes, spans.get('chart.metadata'), 0x7B)
		|| ['info.status', 'info.first_deployed', 'info.last_deployed'].some(path => spanStartsWithByte(bytes, spans.get(path), 0x22));
};

const isZlibOrZstandard = (bytes: Uint8Array): boolean => {
	const [first = 0, second = 0, third = 0, fourth = 0] = bytes;
	const isZstandard = first === 0x28 && second === 0xB5 && third === 0x2F && fourth === 0xFD;
	const isZlib = first === 0x78 && ((first << 8) | second) % 31 === 0;
	return bytes.length >= 32 && (isZstandard || isZlib);
};

const looksLikeReleaseBody = (bytes: Uint8Array): boolean => hasGzipMagic(bytes) || isZlibOrZstandard(bytes) || isReleaseJson(bytes);

/** Decodes the complete base64 groups before the first error, so that damaged input can still be identified. */
const decodeValidBase64Prefix = (text: string): Uint8Array => {
	const decoded = decodeBase64(text);
	return decoded.ok ? decoded.bytes : Buffer.from(text.slice(0, Math.floor(decoded.fault.offset / 4) * 4), 'base64');
};

const detectOutermostLayer = (text: string): OutermostLayer | null => {
	const start = /^\S*/v.exec(text)![0];
	if (encodedGzipPrefixPattern.test(start) && start.length >= minPayloadPrefixLength) {
		return start.startsWith('H') ? 'base64' : 'outer-base64';
	}

	const isJson = encodedJsonPrefixPattern.test(start);
	if (!isJson && /[^\n\r+\/0-9=A-Za-z]/v.test(text)) {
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
	return ['"', '\'', '`'].includes(quote) && withoutComma.length > 1 && withoutComma.endsWith(quote) ? withoutComma.slice(1, -1).trim() : withoutComma;
};

/**
 * Parses text that consists only of release JSON or of base64 payloads, as `kubectl -o jsonpath` prints them. Returns
 * an empty list for other text. A damaged payload is accepted if its start is intact.
 */
export const findBarePayloads = (text: string): readonly BarePayload[] => {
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
