import {getObjectField, getStringField} from '../shared/json.ts';

export type ObjectName = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly namespace: string | null;
	readonly name: string;
};

/** Returns an empty string for the core group. */
export const getApiGroup = (apiVersion: string): string =>
	apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';

/** A missing apiVersion, kind or name becomes an empty string. */
export const getLiveObjectName = (live: unknown): ObjectName => {
	const metadata = getObjectField(live, 'metadata');
	return {
		apiVersion: getStringField(live, 'apiVersion') ?? '',
		kind: getStringField(live, 'kind') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
	};
};

/** Names a resource in a message, such as `ConfigMap web in shop`. */
export const describeObjectName = ({kind, namespace, name}: ObjectName): string =>
	`${kind} ${name}${namespace === null ? '' : ` in ${namespace}`}`;
