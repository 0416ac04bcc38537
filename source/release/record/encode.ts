import {Buffer} from 'node:buffer';
import {gzipSync} from 'fflate';
import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import {rewriteJson, type JsonChange} from './edit-json.ts';

/** The API server's size limit for a Secret or ConfigMap, applied to base64(gzip) (verified on Kubernetes 1.37.2). */
export const maxPayloadBytes = 1_048_576;

type EncodeReleaseResult =
	| {
			readonly ok: true;
			/** Base64-encoded gzip, as stored in a ConfigMap. A Secret adds a second base64 layer. */ readonly payload: string;
	  }
	| {readonly ok: false; /** The size of the oversized payload. */ readonly bytes: number};

/** Go writes "unknown" in the operating system byte of the gzip header. */
const gzipOsByteOffset = 9;
const gzipUnknownOs = 0xff;

/**
 * Encodes release JSON as Helm does: gzip level 9 with Go's header (no name or time), then base64. Fails if the payload
 * exceeds the API server's limit, where Helm reports `Too long: may not be more than 1048576 bytes`.
 */
export const encodeRelease = (json: string, maxBytes = maxPayloadBytes): EncodeReleaseResult => {
	const bytes = gzipSync(Buffer.from(json), {level: 9, mtime: 0});
	bytes[gzipOsByteOffset] = gzipUnknownOs;
	const payload = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
	return payload.length > maxBytes ? {ok: false, bytes: payload.length} : {ok: true, payload};
};

export type RecordChanges = {readonly body: readonly JsonChange[]; readonly labels: Readonly<Record<string, string>>};

type RewriteRecordResult =
	/** The payload as the API returns it, and the complete set of labels. */
	| {readonly ok: true; readonly payload: string; readonly labels: Readonly<Record<string, string>>}
	/** The size of a payload that exceeds the API server's limit. */
	| {readonly ok: false; readonly bytes: number};

/**
 * Applies changes to a record's body and labels and preserves everything else. `json` is the exact decoded body.
 * Helm reads a pending status from the body but finds the deployed revision by label, so both must change together
 * (verified on 3.22.0 and 4.3.1).
 */
export const rewriteRecord = (
	{object, json}: Pick<StoredRecord, 'object'> & {readonly json: string},
	{body, labels}: RecordChanges,
): RewriteRecordResult => {
	const encoded = encodeRelease(rewriteJson(json, body), object.driver === 'sql' ? Infinity : maxPayloadBytes);
	return encoded.ok
		? {
				ok: true,
				payload: object.kind === 'Secret' ? Buffer.from(encoded.payload).toString('base64') : encoded.payload,
				labels: {...object.labels, ...labels},
			}
		: encoded;
};
