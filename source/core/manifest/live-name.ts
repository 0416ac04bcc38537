import {isApiObject, objectAt, textAt} from '../object/api-value.ts';
import type {ObjectName} from './address.ts';

/** A missing apiVersion, kind or name becomes an empty string. */
export const liveName = (live: unknown): ObjectName => {
	const value = isApiObject(live) ? live : {};
	const metadata = objectAt(value, 'metadata');
	return {
		apiVersion: textAt(value, 'apiVersion') ?? '',
		kind: textAt(value, 'kind') ?? '',
		namespace: textAt(metadata, 'namespace'),
		name: textAt(metadata, 'name') ?? '',
	};
};

/** Names a resource in a message, such as `ConfigMap web in shop`. */
export const liveWords = ({kind, namespace, name}: ObjectName): string => `${kind} ${name}${namespace === null ? '' : ` in ${namespace}`}`;
