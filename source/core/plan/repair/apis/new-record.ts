import type {ReleaseRecord} from '../../../ledger/types.ts';
import type {StoredRecord} from '../../../object/stored-object.ts';
import {rewriteRecord} from '../../../record/rewrite-record.ts';
import type {RecordPatch} from '../../types.ts';
import {getPatchRecordName} from '../../writes/record-address.ts';
import {splitRecordChanges} from '../../writes/record-patch.ts';

type NewRecordResult =
	| {readonly ok: true; readonly record: StoredRecord}
	/** The payload would be `bytes` long, which exceeds the API server's size limit. */
	| {readonly ok: false; readonly bytes: number};

/**
 * Builds the record of a new revision by patching a copy of an existing one. `now` is in milliseconds since the epoch.
 * The record gets Helm's Secret type and standard labels, with timestamps in Unix seconds. `last_deployed` is set to
 * `now` because Helm displays it as the revision's time. Unknown keys, number formatting and other timestamps are
 * preserved.
 */
export const buildRevisionRecord = ({object, decoded}: ReleaseRecord, patch: RecordPatch, now: number): NewRecordResult => {
	const {body, labels} = splitRecordChanges(patch);
	const seconds = String(Math.floor(now / 1000));
	const rewritten = rewriteRecord({object, json: decoded?.release?.json ?? ''}, {
		body: [...body, {path: ['info', 'last_deployed'], value: new Date(now).toISOString()}],
		labels: {owner: 'helm', createdAt: seconds, modifiedAt: seconds, ...labels},
	});
	if (!rewritten.ok) {
		return rewritten;
	}

	const name = getPatchRecordName(patch);
	const storedObject = {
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
	const {kind, namespace, type} = storedObject;
	return {
		ok: true,
		record: {
			object: storedObject,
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
