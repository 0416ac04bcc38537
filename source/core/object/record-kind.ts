import {isHelm2Record} from '../record/helm2.ts';
import {getObjectField, getStringField, getStringMapField, type ApiObject} from './api-value.ts';
import {getRecordPayload} from './payload-of.ts';

export type RecordKind = 'Secret' | 'ConfigMap';

/** Every payload written by Helm 3 or 4 starts with the gzip magic bytes, base64-encoded once or twice. */
const base64GzipPattern = /^\s*H4sI/v;
const doubleBase64GzipPattern = /^\s*SDRzS/v;

/** A missing kind or a metadata-only response does not say whether the object is a Secret or a ConfigMap. */
const unspecifiedKinds: ReadonlySet<string | null> = new Set([null, 'PartialObjectMetadata']);

const hasRecordMetadata = (value: ApiObject): boolean => {
	const metadata = getObjectField(value, 'metadata');
	const name = getStringField(metadata, 'name') ?? '';
	const labels = getStringMapField(metadata, 'labels');
	return labels['owner'] === 'helm' || name.startsWith('sh.helm.') || (getStringField(value, 'type') ?? '').startsWith('helm.sh/') || isHelm2Record({labels, name});
};

const isGzipPayload = (payload: string | null): boolean => payload !== null && (base64GzipPattern.test(payload) || doubleBase64GzipPattern.test(payload));

const inferRecordKind = (value: ApiObject): RecordKind => getStringField(value, 'type') === null && base64GzipPattern.test(getRecordPayload(value, 'ConfigMap') ?? '') ? 'ConfigMap' : 'Secret';

/**
 * Returns the storage kind of a release record, or null if the object is not a record.
 * Helm only checks the label `owner=helm`. Records that lost their labels are also recognized, by name, type, Tiller
 * labels or a gzip payload under `release`. If the object has no kind, it is inferred from `kindHint` or the payload.
 */
export const detectRecordKind = (value: ApiObject, kindHint: string | null): RecordKind | null => {
	const kind = getStringField(value, 'kind') ?? kindHint;
	if (kind === 'Secret' || kind === 'ConfigMap') {
		return hasRecordMetadata(value) || isGzipPayload(getRecordPayload(value, kind)) ? kind : null;
	}

	if (!unspecifiedKinds.has(kind)) {
		return null;
	}

	const inferredKind = inferRecordKind(value);
	return hasRecordMetadata(value) || isGzipPayload(getRecordPayload(value, inferredKind)) ? inferredKind : null;
};
