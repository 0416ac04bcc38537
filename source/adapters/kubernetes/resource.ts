import {groupOf} from '../../core/manifest/address.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import type {Asked} from './refusal.ts';

/** A served kind and a namespace. The namespace is null for all namespaces or a cluster-scoped kind. */
export type Resource = {readonly served: ServedKind; readonly namespace: string | null};

/** The caller must validate names with `isPathSegment` first. */
export const collectionPath = ({served: {apiVersion, plural}, namespace}: Resource): string => {
	const parts = [groupOf(apiVersion) === '' ? 'api' : 'apis', ...apiVersion.split('/'), ...namespace === null ? [] : ['namespaces', namespace], plural];
	return `/${parts.map(part => encodeURIComponent(part)).join('/')}`;
};

export const objectPath = (resource: Resource, name: string): string => `${collectionPath(resource)}/${encodeURIComponent(name)}`;

/** Formats a resource as in RBAC errors: `deployments.apps`, or `secrets` for the core group. */
const resourceName = ({apiVersion, plural}: ServedKind): string => {
	const group = groupOf(apiVersion);
	return group === '' ? plural : `${plural}.${group}`;
};

/** Describes a request for error messages. `name` is null for a whole collection. */
export const askedAbout = ({served, namespace}: Resource, verb: Asked['verb'], name: string | null): Asked => ({
	verb,
	resource: resourceName(served),
	title: name === null ? served.plural : served.kind,
	namespace,
	name,
});
