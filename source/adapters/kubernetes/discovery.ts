import {objectsAt, textListAt} from '../../core/health/read.ts';
import {isApiObject, objectAt, textAt, type ApiObject} from '../../core/object/api-value.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Discovery, ServedKind} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {getJson} from './get-json.ts';
import type {Asked} from './refusal.ts';

type GroupVersion = {readonly apiVersion: string; readonly kinds: readonly ServedKind[]; readonly isStale: boolean};

/** Requests aggregated discovery (Kubernetes 1.26 and newer). Older servers respond in the legacy format. */
const accept = [...['v2', 'v2beta1'].map(version => `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`), 'application/json'].join(',');

const asked: Asked = {
	verb: 'get',
	resource: 'API groups',
	title: 'list of API groups',
	namespace: null,
	name: null,
};

const pathOf = (apiVersion: string): string => apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;

const apiVersionOf = (group: ApiObject, version: ApiObject): string => [textAt(group, 'name'), textAt(version, 'version')].filter(Boolean).join('/');

const isResource = ({kind, plural}: ServedKind): boolean => kind !== '' && plural !== '' && !plural.includes('/');

/** Parses an APIGroupDiscoveryList. `Stale` marks an aggregated API that the API server could not reach. */
const parseAggregated = (list: ApiObject): GroupVersion[] => objectsAt(list, 'items').flatMap(group => objectsAt(group, 'versions').map(version => {
	const apiVersion = apiVersionOf(objectAt(group, 'metadata'), version);
	const kinds = objectsAt(version, 'resources').map(resource => ({
		apiVersion,
		kind: textAt(objectAt(resource, 'responseKind'), 'kind') ?? '',
		plural: textAt(resource, 'resource') ?? '',
		namespaced: resource['scope'] === 'Namespaced',
	}));
	return {apiVersion, kinds: kinds.filter(kind => isResource(kind)), isStale: version['freshness'] === 'Stale'};
}));

/** Fetches one APIResourceList. A failing group has no kinds; only a connection failure is an error. */
const fetchGroupVersion = async (connection: Connection, apiVersion: string, signal: AbortSignal): Promise<Result<GroupVersion[]>> => {
	const read = await getJson(connection, {path: pathOf(apiVersion), accept: 'application/json', asked}, signal);
	if (!read.ok && ['interrupted', 'unauthorized', 'unreachable'].includes(read.problem.code)) {
		return read;
	}

	const resources = read.ok && isApiObject(read.value.value) ? objectsAt(read.value.value, 'resources') : [];
	const kinds = resources.map(resource => ({apiVersion, kind: textAt(resource, 'kind') ?? '', plural: textAt(resource, 'name') ?? '', namespaced: resource['namespaced'] === true}));
	return ok([{apiVersion, kinds: kinds.filter(kind => isResource(kind)), isStale: false}]);
};

const combine = (results: ReadonlyArray<Result<GroupVersion[]>>): Result<GroupVersion[]> => results.find(result => !result.ok) ?? ok(results.flatMap(result => result.ok ? result.value : []));

const fetchGroups = async (connection: Connection, path: string, signal: AbortSignal): Promise<Result<GroupVersion[]>> => {
	const read = await getJson(connection, {path, accept, asked}, signal);
	if (!read.ok) {
		return read;
	}

	// Detect the format from the body, because a proxy may drop the Content-Type parameters.
	const body = isApiObject(read.value.value) ? read.value.value : {};
	const aggregated = parseAggregated(body);
	if (aggregated.length > 0) {
		return ok(aggregated);
	}

	const apiVersions = [...textListAt(body, 'versions'), ...objectsAt(body, 'groups').flatMap(group => objectsAt(group, 'versions').map(version => apiVersionOf(group, version)))];
	return apiVersions.length === 0
		? fail('server-error', `API discovery at ${connection.server}${path} listed no APIs, so it is unknown which ones the cluster serves.`, 'Try again, and check any proxy in front of the API server with kubectl api-resources.')
		: combine(await Promise.all(apiVersions.map(async apiVersion => fetchGroupVersion(connection, apiVersion, signal))));
};

/**
 * Runs API discovery. A stale, empty or unreadable group version is reported as unavailable, never as removed.
 *
 * Errors: connection errors, `forbidden`, and `server-error` for an empty list of groups.
 */
export const discover = async (connection: Connection, signal: AbortSignal): Promise<Result<Discovery>> => {
	const versions = combine(await Promise.all(['/api', '/apis'].map(async path => fetchGroups(connection, path, signal))));
	return versions.ok
		? ok({
			kinds: versions.value.flatMap(({kinds}) => kinds),
			unanswered: versions.value.filter(({kinds, isStale}) => isStale || kinds.length === 0).map(({apiVersion}) => apiVersion),
		})
		: versions;
};
