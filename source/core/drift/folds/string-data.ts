import {Buffer} from 'node:buffer';
import {decodeBase64} from '../../record/base64.ts';
import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';

const getMappingField = (object: JsonValue, name: string): Mapping => {
	const value = isMapping(object) && Object.hasOwn(object, name) ? object[name]! : null;
	return isMapping(value) ? value : {};
};

/** Whether a `stringDataNormalizer` value equals the decoded live `data` value with the same key. */
const matchesLiveSecretData = (key: string, {desired, live}: NormalizerContext): boolean => {
	const [plainValues, data] = [getMappingField(desired, 'stringData'), getMappingField(live, 'data')];
	const text = Object.hasOwn(plainValues, key) ? plainValues[key] ?? '' : null;
	const encoded = Object.hasOwn(data, key) ? data[key]! : null;
	const decoded = typeof encoded === 'string' ? decodeBase64(encoded) : null;
	return typeof text === 'string' && decoded?.ok === true && Buffer.compare(Buffer.from(text), decoded.bytes) === 0;
};

/**
 * Ignores `stringDataNormalizer` values that match the live `data`. The API server encodes `stringDataNormalizer` into `data`, overriding
 * keys of the same name, and then discards it (verified on Kubernetes 1.37.2).
 */
export const stringDataNormalizer: Normalizer = {
	code: 'string-data',
	kind: 'meaning',
	reason(change, context) {
		const [top, key] = context.shape;
		if (context.group !== '' || context.kind !== 'Secret' || (top !== 'stringData' && top !== 'data') || context.shape.length > 2) {
			return null;
		}

		const value = top === 'stringData' ? change.stored : change.live;
		const keys = key === undefined ? (isMapping(value) ? Object.keys(value) : []) : [key];
		const isMatch = keys.every(name => matchesLiveSecretData(name, context)) && (keys.length > 0 || (top === 'stringData' && change.change === 'missing'));
		return isMatch ? 'the API server stores stringData as base64-encoded data' : null;
	},
};
