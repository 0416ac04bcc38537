/** Resolves the servers that a failing application cannot use to Services, their pods and their release. */
import {readHelmOwnership} from '../../drift/desired.ts';
import {listAddresses, listConfiguredAddresses, type Address} from '../../graph/addresses.ts';
import {hasPort, isHeadless} from '../../graph/ports.ts';
import {listSelectedPods} from '../../graph/queries.ts';
import type {ResourceGraph, NodeName} from '../../graph/types.ts';
import {getName, textAt, timeAt, getNamespace, getLabels} from '../../kubernetes/fields.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {ApiObject, JsonValue} from '../../shared/json.ts';
import {getEditDistance} from '../../shared/suggest.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {
	authenticationErrorPattern,
	connectionErrorPattern,
	nameResolutionErrorPattern,
} from '../facts/failure-kinds.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts, ResourceReference} from '../types.ts';
import {getLiveGraph, getStoredGraph} from './graphs.ts';
import {getLastWriteTime, getPreviousRevision, isInManifest} from './lookup.ts';

export type Dependency = {
	readonly service: ResourceReference;
	/** Null if the Service does not exist. */
	readonly live: ApiObject | null;
	/** The port that the client uses, if known. */
	readonly port: string | null;
	/** Null if pods could not be listed or the Service has no selector. */
	readonly pods: readonly ApiObject[] | null;
	/** The error names the address, and the client is configured with it. */
	readonly isConfirmed?: boolean;
	/** Set if the Service belongs to another release. */
	readonly upstream: ReleaseAddress | null;
	/** The release only has the name of the missing Service, and may not exist. */
	readonly isUpstreamGuess?: boolean;
};

/** Whether an error says that a server cannot be found, cannot be reached or does not work. */
export const isUnavailableError = (text: string): boolean =>
	[
		connectionErrorPattern,
		nameResolutionErrorPattern,
		/timed out|waiting for|no response|no healthy upstream|code = Unavailable|(?:HTTP|status|")\D{1,8}50[0234]\b/iu,
	].some(pattern => pattern.test(text));

const isClientError = (text: string): boolean =>
	isUnavailableError(text) ||
	authenticationErrorPattern.test(text) ||
	/x509|certificate|too many (?:clients|conn)|maxmemory|READONLY/u.test(text);

/**
 * Finds an address in an error that looks like those of a headless Service's pods, but that none of them has. A proxy
 * that resolves the Service only at startup keeps the addresses of former pods.
 */
export function findFormerAddress(
	text: string,
	service: ApiObject | null,
	pods: readonly ApiObject[] | null,
): string | undefined {
	const current = (isHeadless(service) ? (pods ?? []) : []).flatMap(pod => textAt(pod, 'status.podIP') ?? []);
	const getNetwork = (address: string): string => address.split('.').slice(0, 2).join('.');
	return listAddresses(text, null).find(
		({host, port}) =>
			port !== null && !current.includes(host) && current.some(other => getNetwork(other) === getNetwork(host)),
	)?.host;
}

/** Lists the addresses in a client's error and in its configuration. Null for any other failure. */
export function listClientAddresses(
	graph: ResourceGraph,
	{code, error, resource}: Cause,
): Readonly<Record<'named' | 'configured', readonly Address[]>> | null {
	const lines = (error?.isApplication ? error.text : '').split('\n').filter(line => isClientError(line));
	if (lines.length === 0 && code !== 'init-waiting') {
		return null;
	}

	const named = listAddresses(lines.join('\n'), resource.namespace);
	const workload = graph.find(resource);
	return {named, configured: workload ? listConfiguredAddresses(graph, workload) : []};
}

/** Finds the Service that a wrong address was probably meant for: one with its port and nearly its name. */
export const findSimilarService = (
	graph: ResourceGraph,
	{namespace, name}: NodeName,
	port: string | null,
): ApiObject | undefined =>
	graph.list('Service', namespace).find(service => {
		const other = getName(service);
		const isSimilar = name.startsWith(`${other}-`) || getEditDistance(name, other) <= Math.min(2, other.length / 5);
		return port !== null && isSimilar && hasPort(service, port);
	});

function findUpstream({release}: Facts, service: ApiObject): ReleaseAddress | null {
	const {release: name, namespace} = readHelmOwnership(service as JsonValue);
	const isOwn = name === release.name && namespace === getTargetNamespace(release);
	return name === null || namespace === null || isOwn ? null : {namespace, name};
}

const toDependency = (facts: Facts, graph: ResourceGraph, live: ApiObject, port: string | null): Dependency => ({
	service: {kind: 'Service', namespace: getNamespace(live), name: getName(live)},
	live,
	port,
	pods: listSelectedPods(graph, live),
	upstream: findUpstream(facts, live),
});

/** Lists the servers of other releases that a workload is configured with, unless they are older than its revision. */
export function listChangedServers(facts: Facts, graph: ResourceGraph, workload: ApiObject): readonly Dependency[] {
	const deployed = parseTimestamp(getLastRevision(facts.history)?.created ?? null) ?? 0;
	const mayHaveChanged = ({live, pods}: Dependency): boolean =>
		pods === null ||
		pods.length === 0 ||
		getLastWriteTime({live: live!}) >= deployed ||
		pods.some(pod => (timeAt(pod, 'metadata.creationTimestamp') ?? 0) >= deployed);
	return graph
		.edgesFrom(workload, 'address')
		.flatMap(({targets, to}) => targets.map(service => toDependency(facts, graph, service, to.port ?? null)))
		.filter(dependency => dependency.upstream !== null && mayHaveChanged(dependency));
}

function resolveAddress(facts: Facts, graph: ResourceGraph, {host, port, service}: Address): Dependency | null {
	const live =
		service === null
			? graph.list('Service').find(item => textAt(item, 'spec.clusterIP') === host)
			: graph.find({apiVersion: 'v1', kind: 'Service', ...service});
	if (live || service === null) {
		return live ? toDependency(facts, graph, live, port) : null;
	}

	const services = graph.list('Service', service.namespace);
	// `db.example` is more likely a domain than a Service in a namespace that has none.
	if (live === undefined || (services.length === 0 && /^[^.]+\.[^.]+$/u.test(host))) {
		return null;
	}

	// Charts name Services after their release, which may have renamed this one.
	const upstream = services
		.map(item => findUpstream(facts, item))
		.find(owner => owner && `${service.name}-`.startsWith(`${owner.name}-`));
	return {service: {kind: 'Service', ...service}, live: null, port, pods: null, upstream: upstream ?? null};
}

/**
 * A release that deleted its only Service leaves no trace among the others, so it is guessed from the name. That
 * costs a round trip, which is not spent on a host that the client's own latest revision introduced.
 */
function guessUpstream(
	facts: Facts,
	{resource}: Cause,
	dependency: Dependency,
	pods: readonly ApiObject[],
): Dependency {
	const {service, live, upstream} = dependency;
	const {namespace, name} = service;
	if (live !== null || upstream !== null || namespace === null || name === facts.release.name) {
		return dependency;
	}

	const earlier = (getPreviousRevision(facts.history) ?? getLastRevision(facts.history))?.record.decoded?.release;
	const graph = earlier && getStoredGraph(earlier);
	const client = graph?.find(resource);
	const wasExternal =
		client && graph?.edgesFrom(client, 'address').some(({to, targets}) => to.name === name && targets.length === 0);
	const instance = pods
		.map(pod => getLabels(pod)['app.kubernetes.io/instance'])
		.find(label => label !== facts.release.name && name.startsWith(`${label}-`));
	return wasExternal && !isInManifest(facts, service)
		? {...dependency, upstream: {namespace, name: instance ?? name}, isUpstreamGuess: true}
		: dependency;
}

export function findDependencies(facts: Facts, cause: Cause, graph = getLiveGraph(facts)): readonly Dependency[] {
	const addresses = listClientAddresses(graph, cause);
	const {named = [], configured = []} = addresses ?? {};
	const resolved = (named.length > 0 ? named : configured).flatMap(address => {
		const isConfirmed = [named, configured].every(list => list.some(({host}) => host === address.host));
		const dependency = resolveAddress(facts, graph, address);
		return dependency === null
			? []
			: {
					...guessUpstream(facts, cause, dependency, graph.list('Pod', dependency.service.namespace)),
					isConfirmed,
				};
	});
	if (named.length > 0 && resolved.length === 0) {
		return configured
			.flatMap(address => resolveAddress(facts, graph, address) ?? [])
			.filter(({live, pods}) => findFormerAddress(cause.error?.text ?? '', live, pods) !== undefined);
	}

	if (addresses === null || named.length > 0) {
		return resolved;
	}

	// An error without an address often names the client library, as in `redis.exceptions.ConnectionError`.
	const words = new Set(cause.error?.text.toLowerCase().split(/[^a-z]+/u));
	const isMentioned = ({service: {name}}: Dependency): boolean =>
		name !== cause.resource.name &&
		name.split('-').some(word => words.has(word) && !['server', 'service', facts.release.name].includes(word));
	const nearby = graph.list('Service', cause.resource.namespace).map(live => toDependency(facts, graph, live, null));
	const mentioned = (resolved.some(({live}) => live !== null) ? resolved : [...resolved, ...nearby]).filter(
		dependency => isMentioned(dependency),
	);
	if (mentioned.length > 0) {
		return mentioned;
	}

	// Among several addresses, a wrong one may simply be unused. Only a server that exists can be the one that failed.
	return configured.length === 1 ? resolved : resolved.filter(({live}) => live !== null);
}
