import {isApiObject} from '../../core/object/api-value.ts';
import {storedObjectFromApi} from '../../core/object/from-api.ts';
import {payloadOf} from '../../core/object/payload-of.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import type {Resource} from './resource.ts';

type Kind = 'Secret' | 'ConfigMap';

/** The Secret or ConfigMap collection that stores release records. A null namespace means all namespaces. */
export const recordResource = (kind: Kind, namespace: string | null): Resource => ({
	served: {
		apiVersion: 'v1', kind, plural: kind === 'Secret' ? 'secrets' : 'configmaps', namespaced: true,
	},
	namespace,
});

/** Extracts a release record from a parsed response whose text is `raw`. Returns null for an unexpected body. */
export const recordIn = (value: unknown, kind: Kind, raw: string): StoredRecord | null => {
	const object = storedObjectFromApi(value, kind);
	return object === null || !isApiObject(value) ? null : {object, payload: payloadOf(value, kind), raw};
};
