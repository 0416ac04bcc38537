/** Reads the resources around what an alert names, by following the edges of the graph. */
import {commonChartKinds} from '../../drift/related-objects.ts';
import {isTemplateClaim} from '../../graph/claims.ts';
import {buildGraph, listEdges} from '../../graph/graph.ts';
import {findOwner} from '../../graph/owners.ts';
import {getNamespace} from '../../kubernetes/fields.ts';
import {getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {ResolvableKind} from '../../manifest/address.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import type {AppError, Result} from '../../shared/result.ts';

export type Search = {
	readonly session: CachedSession;
	readonly kinds: readonly ResolvableKind[];
	readonly signal: AbortSignal;
	/** Failed reads. With any of these, finding nothing proves nothing. */
	readonly errors: AppError[];
};

const offlineKinds = [
	...commonChartKinds,
	{apiVersion: 'v1', kind: 'Pod'},
	{apiVersion: 'apps/v1', kind: 'ReplicaSet'},
];

export async function createSearch(session: Session, signal: AbortSignal): Promise<Search> {
	const discovery = await session.cluster?.discover(signal);
	const kinds = discovery?.ok === true ? discovery.value.kinds : offlineKinds;
	return {session: createCachedSession(session), kinds, signal, errors: []};
}

/** Offline input answers `not-found` for what it does not cover. */
export const unwrap = <T>({errors}: Search, result: Result<T> | undefined): T | null => {
	if (result?.ok === false && result.problem.code !== 'not-found') {
		errors.push(result.problem);
	}

	return result?.ok === true ? result.value : null;
};

export const listObjects = async (
	search: Search,
	collection: Omit<ObjectName, 'name'>,
	fieldSelector: string | null = null,
): Promise<readonly Mapping[]> => {
	const query = {...collection, labelSelector: null, fieldSelector, limit: null};
	const listed = unwrap(search, await search.session.cluster?.list(query, search.signal));
	return (listed ?? []).filter(item => isMapping(item));
};

export const listKinds = async (
	search: Search,
	kinds: readonly string[],
	namespace: string | null,
): Promise<readonly Mapping[]> => {
	const served = kinds.flatMap(name => search.kinds.find(({kind}) => kind === name) ?? []);
	const lists = await Promise.all(
		served.map(async ({apiVersion, kind}) => listObjects(search, {apiVersion, kind, namespace})),
	);
	return lists.flat();
};

/** Searches all namespaces if `target` has none. */
export const findObjects = async (search: Search, target: ObjectName): Promise<readonly Mapping[]> => {
	if (target.namespace === null) {
		return listObjects(search, target, `metadata.name=${target.name}`);
	}

	const [result] = (await search.session.cluster?.read([target], search.signal)) ?? [];
	const lookup = unwrap(search, result);
	return lookup?.found === 'here' && isMapping(lookup.value) ? [lookup.value] : [];
};

const maxOwnerDepth = 6;

/** Follows owner references to the top. `objects` lacks the last of `path` if that could not be read. */
export async function readOwners(
	search: Search,
	start: Mapping,
): Promise<{readonly path: readonly ObjectName[]; readonly objects: readonly Mapping[]}> {
	const objects = [start];
	const path = [getLiveObjectName(start)];
	for (let edge = findOwner(start); edge !== undefined && path.length < maxOwnerDepth;) {
		const {apiVersion, kind, namespace, name} = edge.to;
		path.push({apiVersion, kind, namespace, name});
		const found = await findObjects(search, path.at(-1)!);
		objects.push(...found);
		edge = findOwner(found[0] ?? {});
	}

	return {path, objects};
}

/** Lists the Services behind a route, and the workloads behind those, behind a Service or using a claim. */
export async function readBackends(search: Search, start: Mapping): Promise<readonly Mapping[]> {
	const resource = getLiveObjectName(start);
	const edges = listEdges(start, 'backend');
	const found = await Promise.all(edges.map(async ({to}) => findObjects(search, to)));
	const services = found.flat();
	if (services.length === 0 && !['Service', 'PersistentVolumeClaim'].includes(resource.kind)) {
		return [];
	}

	const graph = buildGraph(await listKinds(search, ['Pod', 'StatefulSet'], getNamespace(services[0] ?? start)));
	// The claims of a StatefulSet outlive its pods.
	const statefulSets = graph
		.list('StatefulSet')
		.filter(item => resource.kind === 'PersistentVolumeClaim' && isTemplateClaim(item, resource.name));
	const users = [
		...[start, ...services].flatMap(item => graph.edgesFrom(item, 'selector')).flatMap(({targets}) => targets),
		...graph.edgesTo(resource, 'claim').map(({from}) => from),
		...statefulSets,
	];
	const owners = await Promise.all(users.map(async user => readOwners(search, user as Mapping)));
	return buildGraph([...services, ...owners.map(({objects}) => objects.at(-1)!)]).objects as readonly Mapping[];
}
