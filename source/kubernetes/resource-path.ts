import type {ApiRequestInfo} from './http/api-errors.ts';
import {getApiGroup} from './resource-name.ts';
import type {ServedKind} from './types.ts';

/**
 * Whether a name is safe as an API path segment. Names come from manifests, and `..` would allow path traversal
 * (apimachinery's `ValidatePathSegmentName`).
 */
export const isPathSegment = (name: string): boolean =>
	name !== '' && name !== '.' && name !== '..' && !/[%/]/u.test(name);

/** Every valid release name is also a valid label value. */
export const isLabelValue = (value: string): boolean => /^(?:[0-9a-z](?:[\w\-.]{0,61}[0-9a-z])?)?$/iu.test(value);

/** A served kind and a namespace. The namespace is null for all namespaces or a cluster-scoped kind. */
export type ResourceCollection = {readonly served: ServedKind; readonly namespace: string | null};

/** The caller must validate names with `isPathSegment` first. */
export const buildCollectionPath = ({served: {apiVersion, plural}, namespace}: ResourceCollection): string => {
	const parts = [
		getApiGroup(apiVersion) === '' ? 'api' : 'apis',
		...apiVersion.split('/'),
		...(namespace === null ? [] : ['namespaces', namespace]),
		plural,
	];
	return `/${parts.map(part => encodeURIComponent(part)).join('/')}`;
};

export const buildObjectPath = (resource: ResourceCollection, name: string): string =>
	`${buildCollectionPath(resource)}/${encodeURIComponent(name)}`;

/** Formats a resource as in RBAC errors: `deployments.apps`, or `secrets` for the core group. */
const formatRbacResourceName = ({apiVersion, plural}: ServedKind): string => {
	const group = getApiGroup(apiVersion);
	return group === '' ? plural : `${plural}.${group}`;
};

/** Describes a request for error messages. `name` is null for a whole collection. */
export const describeApiRequest = (
	{served, namespace}: ResourceCollection,
	verb: ApiRequestInfo['verb'],
	name: string | null,
): ApiRequestInfo => ({
	verb,
	resource: formatRbacResourceName(served),
	title: name === null ? served.plural : served.kind,
	namespace,
	name,
});
