import {Buffer} from 'node:buffer';
import {decodeBase64} from '../../record/base64.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer} from '../fold.ts';
import {findSchemaNode} from './shapes/place-of.ts';

const tryDecodeBase64 = (value: JsonValue): Uint8Array | null => {
	const decoded = typeof value === 'string' ? decodeBase64(value) : null;
	return decoded?.ok === true ? decoded.bytes : null;
};

/** Ignores line breaks in base64, which the API server re-encodes on one line (verified on Kubernetes 1.37.2). */
export const base64Normalizer: Normalizer = {
	code: 'base64',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		if (schemaNode?.shape.value.form !== 'bytes' || change !== 'changed') {
			return null;
		}

		const [storedBytes, liveBytes] = [tryDecodeBase64(stored), tryDecodeBase64(live)];
		return storedBytes !== null && liveBytes !== null && Buffer.compare(storedBytes, liveBytes) === 0 ? 'the base64 values differ only in line breaks' : null;
	},
};
