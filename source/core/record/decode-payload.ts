import {Buffer} from 'node:buffer';
import {decodeBase64} from './base64.ts';
import {createDecodeError} from './fault.ts';
import {gunzip} from './gunzip.ts';
import {hasGzipMagic} from './gzip-header.ts';
import {diagnoseInvalidBase64, describeByte} from './look-alike.ts';
import {measureReleaseParts} from './part-sizes.ts';
import {scanReleaseJson} from './read-release.ts';
import {findReleaseDecodeError} from './release-fault.ts';
import {toRelease} from './release-from-json.ts';
import type {DecodedRecord, DecodeError, EncodingLayer, LayerReport, RecordSizes} from './types.ts';

/** The fields of a decoded record that depend only on its payload. */
export type DecodedPayload = Pick<DecodedRecord, 'ok' | 'release' | 'layers' | 'sizes' | 'fault'>;

export type DecodeLimits = {
	/** The maximum decompressed size of one record. */
	readonly maxBytes: number;
};

/** The layer at which decoding starts. `gzip` also covers uncompressed JSON, which Helm accepts in its place. */
export type OutermostLayer = Extract<EncodingLayer, 'outer-base64' | 'base64' | 'gzip'>;

type DecodeLayerResult = {readonly ok: true; readonly bytes: Uint8Array} | {readonly ok: false; readonly fault: DecodeError};

const decodeBase64Layer = (layer: 'outer-base64' | 'base64', input: Uint8Array): DecodeLayerResult => {
	const decoded = decodeBase64(input);
	if (decoded.ok) {
		return decoded;
	}

	const {reason, offset} = decoded.fault;
	const isOuter = layer === 'outer-base64';
	const likelyCause = diagnoseInvalidBase64(input, offset, isOuter);
	// The API server rejects a Secret whose data is not base64, so Helm never encounters one.
	const outerLayerOverrides = isOuter ? {helm: 'refuses', hint: 'The API server would reject this Secret, so the file was altered after it was exported. Export the Secret again.'} as const : {};
	const fault = reason === 'end'
		? createDecodeError('truncated-base64', {
			offset, layer, lead: likelyCause, detail: `it ends after ${input.length} bytes`, ...outerLayerOverrides,
		})
		: createDecodeError('bad-base64', {
			offset, layer, lead: likelyCause, detail: `unexpected byte ${describeByte(input[offset] ?? 0)} at offset ${offset}`, ...outerLayerOverrides,
		});
	return {ok: false, fault};
};

function decodeGzipLayer(input: Uint8Array, {maxBytes}: DecodeLimits): DecodeLayerResult {
	const unpacked = gunzip(input, maxBytes);
	if (unpacked.ok) {
		return unpacked;
	}

	const {code, offset, detail} = unpacked.fault;
	return {ok: false, fault: createDecodeError(code, {offset, detail: code === 'too-big' ? `${maxBytes} bytes` : [detail, offset === null ? null : `at byte ${offset}`].filter(part => part !== null).join(', ')})};
}

function decodeJsonLayer(bytes: Uint8Array, layers: readonly LayerReport[], payloadBytes: number | null): DecodedPayload {
	const scan = scanReleaseJson(bytes);
	const json = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
	const release = toRelease(bytes, json, scan);
	const fault = findReleaseDecodeError(bytes, scan, release?.hasInfo ?? false);
	const isJson = scan.syntax === null;
	const isRelease = release !== null && scan.field === null;
	const jsonReport: LayerReport = {layer: 'json', ok: isJson && fault?.layer !== 'json', bytes: isJson ? bytes.length : null};
	const releaseReport: LayerReport = {layer: 'release', ok: fault?.layer !== 'release', bytes: isRelease ? bytes.length : null};
	return {
		ok: isRelease,
		release,
		layers: [...layers, jsonReport, ...isJson ? [releaseReport] : []],
		sizes: {payload: payloadBytes, json: isJson ? bytes.length : null, parts: isJson ? measureReleaseParts(scan) : {}},
		fault,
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
	const failAtLayer = (layer: EncodingLayer, fault: DecodeError): DecodedPayload => {
		const sizes: RecordSizes = {payload: payloadBytes, json: null, parts: {}};
		return {ok: false, release: null, layers: [...layers, {layer, ok: false, bytes: null}], sizes, fault};
	};

	const base64Layers = outermostLayer === 'outer-base64' ? ['outer-base64', 'base64'] as const : (outermostLayer === 'base64' ? ['base64'] as const : []);
	for (const layer of base64Layers) {
		payloadBytes = layer === 'base64' ? bytes.length : payloadBytes;
		const unpacked = decodeBase64Layer(layer, bytes);
		if (!unpacked.ok) {
			return failAtLayer(layer, unpacked.fault);
		}

		bytes = unpacked.bytes;
		layers.push({layer, ok: true, bytes: bytes.length});
	}

	if (bytes.length > 3 && hasGzipMagic(bytes)) {
		const unpacked = decodeGzipLayer(bytes, limits);
		if (!unpacked.ok) {
			return failAtLayer('gzip', unpacked.fault);
		}

		bytes = unpacked.bytes;
		layers.push({layer: 'gzip', ok: true, bytes: bytes.length});
	}

	return decodeJsonLayer(bytes, layers, payloadBytes);
}
