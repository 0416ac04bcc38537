import {Buffer} from 'node:buffer';
import {getObjectField, getStringField, type ApiObject} from './api-value.ts';

/** The only key in `data` that Helm reads. */
const payloadKey = 'release';

/**
 * Returns the payload of a Secret or ConfigMap as the API would return it, or null if there is none.
 * As on the API server, a Secret's `stringData` overrides `data` and is base64-encoded. Helm does not read a
 * ConfigMap's `binaryData`.
 */
export const getRecordPayload = (value: ApiObject, kind: 'Secret' | 'ConfigMap'): string | null => {
	const stringDataPayload = kind === 'Secret' ? getStringField(getObjectField(value, 'stringData'), payloadKey) : null;
	return stringDataPayload === null ? getStringField(getObjectField(value, 'data'), payloadKey) : Buffer.from(stringDataPayload).toString('base64');
};
