import {Buffer} from 'node:buffer';
import {objectAt, textAt, type ApiObject} from './api-value.ts';

/** The only key in `data` that Helm reads. */
const payloadKey = 'release';

/**
 * Returns the payload of a Secret or ConfigMap as the API would return it, or null if there is none.
 * As on the API server, a Secret's `stringData` overrides `data` and is base64-encoded. Helm does not read a
 * ConfigMap's `binaryData`.
 */
export const payloadOf = (value: ApiObject, kind: 'Secret' | 'ConfigMap'): string | null => {
	const plain = kind === 'Secret' ? textAt(objectAt(value, 'stringData'), payloadKey) : null;
	return plain === null ? textAt(objectAt(value, 'data'), payloadKey) : Buffer.from(plain).toString('base64');
};
