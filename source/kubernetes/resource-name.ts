import {getObjectField, getStringField} from '../shared/json.ts';

export type KindVersion = {readonly apiVersion: string; readonly kind: string};

export type ObjectName = KindVersion & {readonly namespace: string | null; readonly name: string};

export const isSameKindVersion = (a: KindVersion, b: KindVersion): boolean =>
	a.apiVersion === b.apiVersion && a.kind === b.kind;

/** Returns an empty string for the core group. */
export const getApiGroup = (apiVersion: string): string =>
	apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';

const groupsAfterExtensions: ReadonlyMap<string, string> = new Map([
	['DaemonSet', 'apps'],
	['Deployment', 'apps'],
	['ReplicaSet', 'apps'],
	['Ingress', 'networking.k8s.io'],
	['NetworkPolicy', 'networking.k8s.io'],
	['PodSecurityPolicy', 'policy'],
]);

/** The kinds of the removed `extensions` group moved to other groups, together with their resources. */
export function getCurrentApiGroup({apiVersion, kind}: KindVersion): string {
	const group = getApiGroup(apiVersion);
	return group === 'extensions' ? (groupsAfterExtensions.get(kind) ?? group) : group;
}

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
