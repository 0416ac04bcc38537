import {isApiObject} from '../../core/object/api-value.ts';
import {parseStoredObject} from '../../core/object/from-api.ts';
import {getRecordPayload} from '../../core/object/payload-of.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import type {ResourceCollection} from './resource.ts';

type RecordStorageKind = 'Secret' | 'ConfigMap';

/** The Secret or ConfigMap collection that stores release records. A null namespace means all namespaces. */
export const getRecordResource = (kind: RecordStorageKind, namespace: string | null): ResourceCollection => ({
	served: {
		apiVersion: 'v1', kind, plural: kind === 'Secret' ? 'secrets' : 'configmaps', namespaced: true,
	},
	namespace,
});

/** Extracts a release record from a parsed response whose text is `raw`. Returns null for an unexpected body. */
export const parseRecordResponse = (value: unknown, kind: RecordStorageKind, raw: string): StoredRecord | null => {
	const object = parseStoredObject(value, kind);
	return object === null || !isApiObject(value) ? null : {object, payload: getRecordPayload(value, kind), raw};
};
