import type {LedgerRecord} from '../../../ledger/types.ts';
import type {StoredRecord} from '../../../object/stored-object.ts';
import {rewriteRecord} from '../../../record/rewrite-record.ts';
import type {RecordPatch} from '../../types.ts';
import {recordNameIn} from '../../writes/record-address.ts';
import {changesIn} from '../../writes/record-patch.ts';

type NewRecord =
	| {readonly ok: true; readonly record: StoredRecord}
	/** The payload would be `bytes` long, which exceeds the API server's size limit. */
	| {readonly ok: false; readonly bytes: number};

/**
 * Builds the record of a new revision by patching a copy of an existing one. `now` is in milliseconds since the epoch.
 * The record gets Helm's Secret type and standard labels, with timestamps in Unix seconds. `last_deployed` is set to
 * `now` because Helm displays it as the revision's time. Unknown keys, number formatting and other timestamps are
 * preserved.
 */
export const newRecord = ({object, decoded}: LedgerRecord, patch: RecordPatch, now: number): NewRecord => {
	const {body, labels} = changesIn(patch);
	const seconds = String(Math.floor(now / 1000));
	const rewritten = rewriteRecord({object, json: decoded?.release?.json ?? ''}, {
		body: [...body, {path: ['info', 'last_deployed'], value: new Date(now).toISOString()}],
		labels: {owner: 'helm', createdAt: seconds, modifiedAt: seconds, ...labels},
	});
	if (!rewritten.ok) {
		return rewritten;
	}

	const name = recordNameIn(patch);
	const made = {
		...object,
		name,
		uid: null,
		resourceVersion: null,
		labels: rewritten.labels,
		annotations: {},
		createdAt: null,
		writers: [],
		origin: null,
	};
	const {kind, namespace, type} = made;
	return {
		ok: true,
		record: {
			object: made,
			payload: rewritten.payload,
			raw: JSON.stringify({
				apiVersion: 'v1',
				kind,
				...kind === 'Secret' && {type: type ?? 'helm.sh/release.v1'},
				metadata: {name, namespace, labels: rewritten.labels},
				data: {release: rewritten.payload},
			}),
		},
	};
};
