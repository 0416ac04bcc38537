import {Buffer} from 'node:buffer';
import {decodeBase64} from './base64.ts';
import {makeFault} from './fault.ts';
import {gunzip} from './gunzip.ts';
import {hasGzipMagic} from './gzip-header.ts';
import {lookAlikeOfBase64, nameByte} from './look-alike.ts';
import {partSizes} from './part-sizes.ts';
import {readRelease} from './read-release.ts';
import {releaseFault} from './release-fault.ts';
import {toRelease} from './release-from-json.ts';
import type {DecodedRecord, Fault, Layer, LayerReport, Sizes} from './types.ts';

/** The fields of a decoded record that depend only on its payload. */
export type DecodedPayload = Pick<DecodedRecord, 'ok' | 'release' | 'layers' | 'sizes' | 'fault'>;

export type DecodeLimits = {
	/** The maximum decompressed size of one record. */
	readonly maxBytes: number;
};

/** The layer at which decoding starts. `gzip` also covers uncompressed JSON, which Helm accepts in its place. */
export type EntryLayer = Extract<Layer, 'outer-base64' | 'base64' | 'gzip'>;

type Unpacked = {readonly ok: true; readonly bytes: Uint8Array} | {readonly ok: false; readonly fault: Fault};

const unpackBase64 = (layer: 'outer-base64' | 'base64', input: Uint8Array): Unpacked => {
	const decoded = decodeBase64(input);
	if (decoded.ok) {
		return decoded;
	}

	const {reason, offset} = decoded.fault;
	const isOuter = layer === 'outer-base64';
	const lead = lookAlikeOfBase64(input, offset, isOuter);
	// The API server rejects a Secret whose data is not base64, so Helm never encounters one.
	const outer = isOuter ? {helm: 'refuses', hint: 'The API server would reject this Secret, so the file was altered after it was exported. Export the Secret again.'} as const : {};
	const fault = reason === 'end'
		? makeFault('truncated-base64', {
			offset, layer, lead, detail: `it ends after ${input.length} bytes`, ...outer,
		})
		: makeFault('bad-base64', {
			offset, layer, lead, detail: `unexpected byte ${nameByte(input[offset] ?? 0)} at offset ${offset}`, ...outer,
		});
	return {ok: false, fault};
};

function unpackGzip(input: Uint8Array, {maxBytes}: DecodeLimits): Unpacked {
	const unpacked = gunzip(input, maxBytes);
	if (unpacked.ok) {
		return unpacked;
	}

	const {code, offset, detail} = unpacked.fault;
	return {ok: false, fault: makeFault(code, {offset, detail: code === 'too-big' ? `${maxBytes} bytes` : [detail, offset === null ? null : `at byte ${offset}`].filter(part => part !== null).join(', ')})};
}

function decodeJson(bytes: Uint8Array, layers: readonly LayerReport[], payload: number | null): DecodedPayload {
	const reading = readRelease(bytes);
	const json = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
	const release = toRelease(bytes, json, reading);
	const fault = releaseFault(bytes, reading, release?.hasInfo ?? false);
	const isJson = reading.syntax === null;
	const isRelease = release !== null && reading.field === null;
	const jsonReport: LayerReport = {layer: 'json', ok: isJson && fault?.layer !== 'json', bytes: isJson ? bytes.length : null};
	const releaseReport: LayerReport = {layer: 'release', ok: fault?.layer !== 'release', bytes: isRelease ? bytes.length : null};
	return {
		ok: isRelease,
		release,
		layers: [...layers, jsonReport, ...isJson ? [releaseReport] : []],
		sizes: {payload, json: isJson ? bytes.length : null, parts: isJson ? partSizes(reading) : {}},
		fault,
	};
}

/**
 * Decodes a payload as Helm does (`decodeRelease` in `pkg/storage/driver/util.go`, identical in 3.22.0 and 4.3.1). Data
 * longer than three bytes that starts with `1f 8b 08` is gzip; anything else is treated as JSON.
 */
export function decodePayload(input: Uint8Array, entry: EntryLayer, limits: DecodeLimits): DecodedPayload {
	const layers: LayerReport[] = [];
	let bytes = input;
	let payload: number | null = null;
	const stop = (layer: Layer, fault: Fault): DecodedPayload => {
		const sizes: Sizes = {payload, json: null, parts: {}};
		return {ok: false, release: null, layers: [...layers, {layer, ok: false, bytes: null}], sizes, fault};
	};

	const base64Layers = entry === 'outer-base64' ? ['outer-base64', 'base64'] as const : (entry === 'base64' ? ['base64'] as const : []);
	for (const layer of base64Layers) {
		payload = layer === 'base64' ? bytes.length : payload;
		const unpacked = unpackBase64(layer, bytes);
		if (!unpacked.ok) {
			return stop(layer, unpacked.fault);
		}

		bytes = unpacked.bytes;
		layers.push({layer, ok: true, bytes: bytes.length});
	}

	if (bytes.length > 3 && hasGzipMagic(bytes)) {
		const unpacked = unpackGzip(bytes, limits);
		if (!unpacked.ok) {
			return stop('gzip', unpacked.fault);
		}

		bytes = unpacked.bytes;
		layers.push({layer: 'gzip', ok: true, bytes: bytes.length});
	}

	return decodeJson(bytes, layers, payload);
}
