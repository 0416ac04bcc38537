import {getObjectField, getStringField, isApiObject, type ApiObject} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {getJson} from './get.ts';
import type {ApiRequestInfo} from './http/api-errors.ts';
import type {Connection} from './connection/connection.ts';
import {getObjectList, getStringList} from './object-fields.ts';
import {getApiGroup, getCurrentApiGroup, type KindVersion} from './resource-name.ts';
import type {Cluster, Discovery, ServedKind} from './types.ts';

type GroupVersion = {readonly apiVersion: string; readonly kinds: readonly ServedKind[]; readonly isStale: boolean};

/** Requests aggregated discovery (Kubernetes 1.26 and newer). Older servers respond in the legacy format. */
const discoveryAcceptHeader = [
	...['v2', 'v2beta1'].map(version => `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`),
	'application/json',
].join(',');

const discoveryRequestInfo: ApiRequestInfo = {
	verb: 'get',
	resource: 'API groups',
	title: 'list of API groups',
	namespace: null,
	name: null,
};

const getGroupVersionPath = (apiVersion: string): string =>
	apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;

const formatApiVersion = (group: ApiObject, version: ApiObject): string =>
	[getStringField(group, 'name'), getStringField(version, 'version')].filter(Boolean).join('/');

const isTopLevelResource = ({kind, plural}: ServedKind): boolean =>
	kind !== '' && plural !== '' && !plural.includes('/');

const parseShortNames = (resource: ApiObject): Pick<ServedKind, 'shortNames'> =>
	'shortNames' in resource ? {shortNames: getStringList(resource, 'shortNames')} : {};

/** Parses an APIGroupDiscoveryList. `Stale` marks an aggregated API that the API server could not reach. */
const parseAggregatedDiscovery = (list: ApiObject): GroupVersion[] =>
	getObjectList(list, 'items').flatMap(group =>
		getObjectList(group, 'versions').map(version => {
			const apiVersion = formatApiVersion(getObjectField(group, 'metadata'), version);
			const kinds = getObjectList(version, 'resources').map(resource => ({
				apiVersion,
				kind: getStringField(getObjectField(resource, 'responseKind'), 'kind') ?? '',
				plural: getStringField(resource, 'resource') ?? '',
				namespaced: resource['scope'] === 'Namespaced',
				...parseShortNames(resource),
			}));
			return {
				apiVersion,
				kinds: kinds.filter(kind => isTopLevelResource(kind)),
				isStale: version['freshness'] === 'Stale',
			};
		}),
	);

/** Fetches one APIResourceList. A failing group has no kinds; only a connection failure is an error. */
const fetchGroupVersion = async (
	connection: Connection,
	apiVersion: string,
	signal: AbortSignal,
): Promise<Result<GroupVersion[]>> => {
	const response = await getJson(
		connection,
		{path: getGroupVersionPath(apiVersion), accept: 'application/json', asked: discoveryRequestInfo},
		signal,
	);
	if (!response.ok && ['interrupted', 'unauthorized', 'unreachable'].includes(response.problem.code)) {
		return response;
	}

	const resources = response.ok ? getObjectList(response.value.value, 'resources') : [];
	const kinds = resources.map(resource => ({
		apiVersion,
		kind: getStringField(resource, 'kind') ?? '',
		plural: getStringField(resource, 'name') ?? '',
		namespaced: resource['namespaced'] === true,
		...parseShortNames(resource),
	}));
	return ok([{apiVersion, kinds: kinds.filter(kind => isTopLevelResource(kind)), isStale: false}]);
};

const combineDiscoveryResults = (results: ReadonlyArray<Result<GroupVersion[]>>): Result<GroupVersion[]> =>
	results.find(result => !result.ok) ?? ok(results.flatMap(result => (result.ok ? result.value : [])));

const fetchApiGroups = async (
	connection: Connection,
	path: string,
	signal: AbortSignal,
): Promise<Result<GroupVersion[]>> => {
	const response = await getJson(
		connection,
		{path, accept: discoveryAcceptHeader, asked: discoveryRequestInfo},
		signal,
	);
	if (!response.ok) {
		return response;
	}

	// Detect the format from the body, because a proxy may drop the Content-Type parameters.
	const body = isApiObject(response.value.value) ? response.value.value : {};
	const aggregated = parseAggregatedDiscovery(body);
	if (aggregated.length > 0) {
		return ok(aggregated);
	}

	const apiVersions = [
		...getStringList(body, 'versions'),
		...getObjectList(body, 'groups').flatMap(group =>
			getObjectList(group, 'versions').map(version => formatApiVersion(group, version)),
		),
	];
	return apiVersions.length === 0
		? fail(
				'server-error',
				`API discovery at ${connection.server}${path} listed no APIs, so it is unknown which ones the cluster serves.`,
				'Try again, and check any proxy in front of the API server with kubectl api-resources.',
			)
		: combineDiscoveryResults(
				await Promise.all(
					apiVersions.map(async apiVersion => fetchGroupVersion(connection, apiVersion, signal)),
				),
			);
};

/**
 * Runs API discovery. A stale, empty or unreadable group version is reported as unavailable, never as removed.
 *
 * Errors: connection errors, `forbidden`, and `server-error` for an empty list of groups.
 */
const discoverApis = async (connection: Connection, signal: AbortSignal): Promise<Result<Discovery>> => {
	const versions = combineDiscoveryResults(
		await Promise.all(['/api', '/apis'].map(async path => fetchApiGroups(connection, path, signal))),
	);
	return versions.ok
		? ok({
				kinds: versions.value.flatMap(({kinds}) => kinds),
				unavailableGroups: versions.value
					.filter(({kinds, isStale}) => isStale || kinds.length === 0)
					.map(({apiVersion}) => apiVersion),
			})
		: versions;
};

export const fetchServerVersion = async (
	connection: Connection,
	signal: AbortSignal,
): Promise<Result<string | null>> => {
	const asked = {...discoveryRequestInfo, resource: 'version', title: 'server version'};
	const response = await getJson(connection, {path: '/version', accept: 'application/json', asked}, signal);
	return response.ok ? ok(getStringField(response.value.value, 'gitVersion')) : response;
};

/**
 * Null if the kind is not served and so has no resources. Fails with `server-error` if its API group is unavailable.
 */
type KindLookupResult = Result<ServedKind | null>;

export type DiscoveryCache = {
	/** Runs discovery, bypassing the cache. */
	readonly discover: Cluster['discover'];
	/**
	 * Returns a function that looks up kinds. Runs discovery first unless the cache has all the requested kinds, and
	 * fails if discovery does.
	 */
	readonly finder: (
		requested: readonly KindVersion[],
		signal: AbortSignal,
	) => Promise<Result<(requested: KindVersion) => KindLookupResult>>;
	/** Clears the cache after a kind turns out to be no longer served. */
	readonly forget: () => void;
};

/** Prefers the exact API version, then any other served version, since all versions expose the same resources. */
const findServedVersion = (
	{kinds, unavailableGroups: unanswered}: Discovery,
	{apiVersion, kind}: KindVersion,
): ServedKind | null => {
	const group = getCurrentApiGroup({apiVersion, kind});
	const candidates = kinds.filter(candidate => candidate.kind === kind && getCurrentApiGroup(candidate) === group);
	return (
		candidates.find(candidate => candidate.apiVersion === apiVersion) ??
		candidates.find(candidate => !unanswered.includes(candidate.apiVersion)) ??
		null
	);
};

const resolveServedKind = (discovery: Discovery, requested: KindVersion): KindLookupResult => {
	const found = findServedVersion(discovery, requested);
	const group = getCurrentApiGroup(requested);
	return found === null && discovery.unavailableGroups.some(version => getApiGroup(version) === group)
		? fail(
				'server-error',
				`The API ${requested.apiVersion} is unavailable, so ${requested.kind} resources cannot be read.`,
				'Its extension API server may be down. Check with kubectl get apiservices.',
			)
		: ok(found);
};

/** Creates a cache that runs API discovery on demand. */
export const createDiscoveryCache = (connection: Connection): DiscoveryCache => {
	let cached: Discovery | null = null;
	let pending: {readonly signal: AbortSignal; readonly answer: Promise<Result<Discovery>>} | null = null;

	/** Concurrent calls with the same abort signal share one discovery request. */
	const refreshShared: Cluster['discover'] = async signal => {
		if (pending?.signal !== signal) {
			pending = {signal, answer: discoverApis(connection, signal)};
		}

		const request = pending;
		const result = await request.answer;
		cached = result.ok ? result.value : cached;
		pending = pending === request ? null : pending;
		return result;
	};

	return {
		discover: refreshShared,
		async finder(requested, signal) {
			const known = cached;
			if (known !== null && requested.every(kind => findServedVersion(known, kind) !== null)) {
				return ok(kind => resolveServedKind(known, kind));
			}

			const fresh = await refreshShared(signal);
			return fresh.ok ? ok(kind => resolveServedKind(fresh.value, kind)) : fresh;
		},
		forget() {
			cached = null;
		},
	};
};
