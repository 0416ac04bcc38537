import {isHelm2} from '../record/helm2.ts';
import {objectAt, textAt, textsAt, type ApiObject} from './api-value.ts';
import {payloadOf} from './payload-of.ts';

export type RecordKind = 'Secret' | 'ConfigMap';

/** Every payload written by Helm 3 or 4 starts with the gzip magic bytes, base64-encoded once or twice. */
const gzipInBase64 = /^\s*H4sI/v;
const gzipInBase64Twice = /^\s*SDRzS/v;

/** A missing kind or a metadata-only response does not say whether the object is a Secret or a ConfigMap. */
const openKinds: ReadonlySet<string | null> = new Set([null, 'PartialObjectMetadata']);

const isClaimed = (value: ApiObject): boolean => {
	const metadata = objectAt(value, 'metadata');
	const name = textAt(metadata, 'name') ?? '';
	const labels = textsAt(metadata, 'labels');
	return labels['owner'] === 'helm' || name.startsWith('sh.helm.') || (textAt(value, 'type') ?? '').startsWith('helm.sh/') || isHelm2({labels, name});
};

const isPayload = (payload: string | null): boolean => payload !== null && (gzipInBase64.test(payload) || gzipInBase64Twice.test(payload));

const guessKind = (value: ApiObject): RecordKind => textAt(value, 'type') === null && gzipInBase64.test(payloadOf(value, 'ConfigMap') ?? '') ? 'ConfigMap' : 'Secret';

/**
 * Returns the storage kind of a release record, or null if the object is not a record.
 * Helm only checks the label `owner=helm`. Records that lost their labels are also recognized, by name, type, Tiller
 * labels or a gzip payload under `release`. If the object has no kind, it is inferred from `kindHint` or the payload.
 */
export const recordKindOf = (value: ApiObject, kindHint: string | null): RecordKind | null => {
	const kind = textAt(value, 'kind') ?? kindHint;
	if (kind === 'Secret' || kind === 'ConfigMap') {
		return isClaimed(value) || isPayload(payloadOf(value, kind)) ? kind : null;
	}

	if (!openKinds.has(kind)) {
		return null;
	}

	const guessed = guessKind(value);
	return isClaimed(value) || isPayload(payloadOf(value, guessed)) ? guessed : null;
};
