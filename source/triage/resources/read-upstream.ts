/** Reads another release in the two round trips that its records take, so that following it does not slow triage. */
import {commonChartKinds, readDriftRelatedResources} from '../../drift/related-objects.ts';
import {buildGraph} from '../../graph/graph.ts';
import type {ResourceGraph} from '../../graph/types.ts';
import {prefetchHealthInputs, inspectHealth} from '../../health/collect.ts';
import {mayHavePods} from '../../health/owned-pods.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import {createCachedSession} from '../../session/cache.ts';
import {loadHistory, type LoadedHistory} from '../../session/load-history.ts';
import type {CachedSession} from '../../session/types.ts';
import {isMapping, type JsonValue, type ApiObject} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';

const maxListedItems = 500;

const serverKinds = commonChartKinds.filter(({apiVersion, kind}) => apiVersion === 'apps/v1' || kind === 'Service');

/** Only a list without Helm's label shows that a server was deleted. Lists that fail or are cut short are left out. */
async function listServers(
	cluster: Cluster,
	namespace: string,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, readonly ApiObject[]>> {
	const lists = await Promise.all(
		serverKinds.map(async ({apiVersion, kind}) => {
			const result = await cluster.list(
				buildListQuery(apiVersion, kind, namespace, {limit: maxListedItems}),
				signal,
			);
			return result.ok && result.value.length < maxListedItems
				? [[kind, result.value.filter(item => isMapping(item))] as const]
				: [];
		}),
	);
	return new Map(lists.flat());
}

/**
 * Reads the records of a release while listing its resources, pods and logs.
 * @returns The history, and a session that sends no further request. What was not read is unknown to it.
 */
export async function readUpstream(
	session: CachedSession,
	{namespace, name}: ReleaseAddress,
	signal: AbortSignal,
): Promise<Result<{readonly loaded: LoadedHistory; readonly session: CachedSession}>> {
	const cluster = session.cluster!;
	let listed: ResourceGraph | null = null;
	const notRead = fail('not-found', `Run triage on release ${name} to check this.`);
	const gate: Cluster = {
		...cluster,
		read: async (targets, readSignal) =>
			listed === null
				? cluster.read(targets, readSignal)
				: targets.map(target => {
						const value = listed!.find(target);
						const found = value === null ? 'absent' : 'unseen';
						return ok(value ? {found: 'here', value: value as JsonValue} : {found});
					}),
		list: async (query, listSignal) => (listed === null ? cluster.list(query, listSignal) : notRead),
		log: async (query, logSignal) => (listed === null ? cluster.log(query, logSignal) : notRead),
		checkAccess: async () => notRead,
		identity: async () => notRead,
	};
	const gated = createCachedSession({...session, cluster: gate});

	async function readResources(): Promise<readonly ApiObject[]> {
		const discovery = await cluster.discover(signal);
		prefetchHealthInputs(
			gated.cluster!,
			commonChartKinds.map(kind => ({...kind, namespace, name})),
			signal,
		);
		const {marked} = await readDriftRelatedResources(
			{cluster: gated.cluster!, discovery: discovery.ok ? discovery.value : null, release: name, namespace},
			[],
			signal,
		);
		const targets = marked.map(live => {
			const resource = getLiveObjectName(live);
			return {...resource, address: formatResourceAddress(resource), live};
		});
		await drainSteps(
			inspectHealth(
				gated,
				targets.filter(target => mayHavePods(target)),
				signal,
				'all',
			),
		);
		return marked.filter(object => isMapping(object));
	}

	const [loaded, objects, servers] = await Promise.all([
		drainSteps(loadHistory(session, {namespace, name}, signal)),
		readResources(),
		listServers(cluster, namespace, signal),
	]);
	listed = buildGraph([...objects, ...[...servers.values()].flat()], {
		isAbsent: target =>
			target.namespace === namespace &&
			servers.has(target.kind) &&
			serverKinds.some(({apiVersion}) => apiVersion === target.apiVersion),
	});
	return loaded.ok ? ok({loaded: loaded.value, session: gated}) : loaded;
}
