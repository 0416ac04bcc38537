/** Reads the Services that failing applications use, the pods behind them and the releases that own them. */
import {listConfiguredAddresses, type Address} from '../../graph/addresses.ts';
import {buildGraph} from '../../graph/graph.ts';
import {getPodTemplate} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {resolveManifestObjects} from '../../manifest/objects.ts';
import {formatReleaseAddress, type ReleaseAddress} from '../../release/address.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {toReadFailure} from '../../session/read-errors.ts';
import type {CachedSession} from '../../session/types.ts';
import type {Result} from '../../shared/result.ts';
import {getWorkloads} from '../facts/workloads.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts, Upstream} from '../types.ts';
import {findDependencies, listChangedServers, listClientAddresses} from './dependencies.ts';
import {toStoredObjects, buildLiveGraph} from './graphs.ts';
import {listReleaseResources} from './lookup.ts';
import {listNamespaces, ResourceReader} from './reader.ts';

const maxFollowedDependencies = 5;

const selectNamespaces = (
	clients: ReadonlyArray<Pick<ObjectName, 'namespace'>>,
	addresses: readonly Address[],
): readonly string[] =>
	listNamespaces([...clients, ...addresses.flatMap(({service}) => service ?? [])]).slice(0, maxFollowedDependencies);

/** Lists Services into the session's cache before logs are read, which saves a round trip if an application fails. */
export async function prefetchServices(
	session: CachedSession,
	history: History,
	signal: AbortSignal,
): Promise<Partial<Facts>> {
	const namespace = getTargetNamespace(history.release);
	const documents = await session.documents(
		getLastRevision(history)?.record.decoded?.release?.manifest ?? '',
		signal,
	);
	const graph = buildGraph(toStoredObjects(resolveManifestObjects(documents, namespace ?? '', null)));
	const workloads = graph.objects.filter(object => 'spec' in getPodTemplate(object));
	if (session.cluster !== null && workloads.length > 0) {
		const reader = new ResourceReader(session.cluster, [], signal);
		const addresses = workloads.flatMap(workload => listConfiguredAddresses(graph, workload));
		await Promise.all(
			selectNamespaces([{namespace}], addresses).map(async scope => reader.list('v1', 'Service', scope)),
		);
	}

	return {};
}

/** The failures whose errors may name a server, and how to diagnose the release that owns one. */
export type ClientSearch = {
	readonly failures: readonly Cause[];
	readonly diagnose: (release: ReleaseAddress) => Promise<Result<Upstream>>;
};

export async function readServers(
	reader: ResourceReader,
	facts: Facts,
	{failures, diagnose}: ClientSearch,
): Promise<ReadonlyMap<string, Upstream>> {
	const own = buildLiveGraph(facts);
	const clients = failures.flatMap(cause => {
		const addresses = listClientAddresses(own, cause);
		return addresses === null ? [] : {cause, addresses: [...addresses.named, ...addresses.configured]};
	});
	// Whatever an application says about its failure, something that the release calls may have changed.
	const callers = failures.some(({error, impact}) => error?.isApplication && impact.level !== 'info')
		? getWorkloads(facts)
		: [];
	const namespaces = selectNamespaces(
		clients.map(({cause}) => cause.resource),
		[
			...clients.flatMap(({addresses}) => addresses),
			...callers.flatMap(({live}) => listConfiguredAddresses(own, live)),
		],
	);
	await Promise.all([
		...namespaces.map(async namespace =>
			reader.list('v1', 'Service', namespace, {isOptional: clients.length === 0}),
		),
		...listNamespaces(callers).map(async namespace => reader.list('v1', 'Pod', namespace, {isOptional: true})),
		listReleaseResources(facts).some(({live}) => 'spec' in getPodTemplate(live)) &&
			reader.list('v1', 'Service', getTargetNamespace(facts.release), {isOptional: true}),
	]);

	const graph = namespaces.length === 0 ? own : buildLiveGraph(facts, reader);
	const dependencies = [
		...clients.flatMap(({cause}) => findDependencies(facts, cause, graph)),
		...callers.flatMap(({live}) => listChangedServers(facts, graph, live)),
	];
	const owners = Map.groupBy(
		dependencies.filter(({upstream}) => upstream !== null),
		({upstream}) => formatReleaseAddress(upstream!),
	);
	const upstreams = new Map<string, Upstream>();
	await Promise.all([
		...listNamespaces(dependencies.map(({service}) => service)).map(async namespace =>
			reader.list('v1', 'Pod', namespace),
		),
		...[...owners].slice(0, maxFollowedDependencies).map(async ([name, [dependency]]) => {
			const diagnosed = await diagnose(dependency!.upstream!);
			if (diagnosed.ok) {
				upstreams.set(name, diagnosed.value);
			} else if (!dependency!.isUpstreamGuess) {
				reader.errors.set(
					name,
					toReadFailure(`the history of release ${name}`, `list ${facts.release.driver}s`, diagnosed.problem),
				);
			}
		}),
	]);
	return upstreams;
}
