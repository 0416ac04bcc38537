import {Buffer} from 'node:buffer';
import type {StoredRecord} from '../object/stored-object.ts';
import {encodeRelease} from './encode.ts';
import {rewriteJson, type JsonChange} from './rewrite-json.ts';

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
export const rewriteRecord = ({object, json}: Pick<StoredRecord, 'object'> & {readonly json: string}, {body, labels}: RecordChanges): RewriteRecordResult => {
	const encoded = encodeRelease(rewriteJson(json, body));
	return encoded.ok
		? {
			ok: true,
			payload: object.kind === 'Secret' ? Buffer.from(encoded.payload).toString('base64') : encoded.payload,
			labels: {...object.labels, ...labels},
		}
		: encoded;
};
