import {Buffer} from 'node:buffer';
import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';

/**
 * Encodes a Secret's `stringData` into `data` as the API server does, overriding keys of the same name (verified on
 * Kubernetes 1.37.2). Other documents are returned unchanged.
 */
export const encodeStringData = (document: JsonValue): JsonValue => {
	if (!isMapping(document) || document['kind'] !== 'Secret') {
		return document;
	}

	const {stringData, ...rest} = document;
	if (stringData === undefined || !isMapping(stringData)) {
		return document;
	}

	const data = rest['data'] ?? null;
	const encoded = Object.entries(stringData).map(([key, value]) => [key, Buffer.from(typeof value === 'string' ? value : '').toString('base64')] as const);
	return {...rest, data: {...isMapping(data) && data, ...Object.fromEntries(encoded)}};
};
