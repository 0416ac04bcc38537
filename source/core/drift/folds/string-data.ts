import {Buffer} from 'node:buffer';
import {decodeBase64} from '../../record/base64.ts';
import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Fold, FoldContext} from '../fold.ts';

const part = (object: JsonValue, name: string): Mapping => {
	const value = isMapping(object) && Object.hasOwn(object, name) ? object[name]! : null;
	return isMapping(value) ? value : {};
};

/** Whether a `stringData` value equals the decoded live `data` value with the same key. */
const arrived = (key: string, {desired, live}: FoldContext): boolean => {
	const [texts, data] = [part(desired, 'stringData'), part(live, 'data')];
	const text = Object.hasOwn(texts, key) ? texts[key] ?? '' : null;
	const encoded = Object.hasOwn(data, key) ? data[key]! : null;
	const decoded = typeof encoded === 'string' ? decodeBase64(encoded) : null;
	return typeof text === 'string' && decoded?.ok === true && Buffer.compare(Buffer.from(text), decoded.bytes) === 0;
};

/**
 * Ignores `stringData` values that match the live `data`. The API server encodes `stringData` into `data`, overriding
 * keys of the same name, and then discards it (verified on Kubernetes 1.37.2).
 */
export const stringData: Fold = {
	code: 'string-data',
	kind: 'meaning',
	reason(change, context) {
		const [top, key] = context.shape;
		if (context.group !== '' || context.kind !== 'Secret' || (top !== 'stringData' && top !== 'data') || context.shape.length > 2) {
			return null;
		}

		const value = top === 'stringData' ? change.stored : change.live;
		const keys = key === undefined ? (isMapping(value) ? Object.keys(value) : []) : [key];
		const isArrived = keys.every(name => arrived(name, context)) && (keys.length > 0 || (top === 'stringData' && change.change === 'missing'));
		return isArrived ? 'the API server stores stringData as base64-encoded data' : null;
	},
};
