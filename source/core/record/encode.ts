import {Buffer} from 'node:buffer';
import {gzipSync} from 'fflate';

/** The API server's size limit for a Secret or ConfigMap, applied to base64(gzip) (verified on Kubernetes 1.37.2). */
export const maxPayloadBytes = 1_048_576;

type EncodeReleaseResult =
	| {readonly ok: true; /** Base64-encoded gzip, as stored in a ConfigMap. A Secret adds a second base64 layer. */ readonly payload: string}
	| {readonly ok: false; /** The size of the oversized payload. */ readonly bytes: number};

/** Go writes "unknown" in the operating system byte of the gzip header. */
const gzipOsByteOffset = 9;
const gzipUnknownOs = 0xFF;

/**
 * Encodes release JSON as Helm does: gzip level 9 with Go's header (no name or time), then base64. Fails if the payload
 * exceeds the API server's limit, where Helm reports `Too long: may not be more than 1048576 bytes`.
 */
export const encodeRelease = (json: string): EncodeReleaseResult => {
	const bytes = gzipSync(Buffer.from(json), {level: 9, mtime: 0});
	bytes[gzipOsByteOffset] = gzipUnknownOs;
	const payload = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
	return payload.length > maxPayloadBytes ? {ok: false, bytes: payload.length} : {ok: true, payload};
};
