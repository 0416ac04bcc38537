/** What each workload calls and reads, in this release or beside it. */
import {listAddresses} from '../../graph/addresses.ts';
import {buildGraph} from '../../graph/graph.ts';
import {findOwner} from '../../graph/owners.ts';
import {listBindings} from '../../graph/permissions.ts';
import {listSelectedPods} from '../../graph/queries.ts';
import type {ResourceGraph} from '../../graph/types.ts';
import {getLabels, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../shared/json.ts';
import {toReference} from '../causes/cause.ts';
import {getWorkloads, isSameResource} from '../facts/workloads.ts';
import {buildListKey, getLiveGraph} from '../resources/graphs.ts';
import type {Facts, ResourceReference, Workload} from '../types.ts';
import {perFacts} from './per-facts.ts';
import {findSymptomOf} from './symptoms.ts';

/** The live graph, with what acts on the release from outside. */
export const getWideGraph = perFacts((facts): ResourceGraph => {
	const live = getLiveGraph(facts);
	const outside = facts.surroundings?.objects ?? [];
	// The live graph has a Secret outside the release without its metadata.
	const isOutsideSecret = (object: ApiObject): boolean => object['kind'] === 'Secret' && !('type' in object);
	return buildGraph([...live.objects.filter(object => !isOutsideSecret(object)), ...outside, ...live.objects], {
		isAbsent: name => live.find(name) === null,
		isListed: (kind, namespace) =>
			live.isListed(kind, namespace) ||
			(facts.surroundings?.lists.includes(buildListKey(kind, namespace)) ?? false),
	});
});

export const referTo = (object: ApiObject): ResourceReference => toReference(getLiveObjectName(object));

/** Names the workload of any pod from its own metadata, because other workloads are not read. */
export function getPodOwner(pod: ApiObject): ResourceReference {
	const owner = findOwner(pod)?.to;
	const hash = getLabels(pod)['pod-template-hash'];
	if (owner?.kind === 'ReplicaSet' && owner.name.endsWith(`-${hash}`)) {
		return {kind: 'Deployment', namespace: owner.namespace, name: owner.name.slice(0, -hash!.length - 1)};
	}

	return owner === undefined ? referTo(pod) : toReference(owner);
}

export type Call = {
	readonly service: ApiObject;
	/** The port that the client uses, if known. */
	readonly port: string | null;
	/** Whether the client's errors name the Service. */
	readonly isInError: boolean;
	/** The active pods behind the Service, or null if they are unknown. */
	readonly pods: readonly ApiObject[] | null;
	/** The workloads of this release behind the Service. */
	readonly workloads: readonly Workload[];
};

function findCalls(facts: Facts, client: Workload): readonly Call[] {
	const graph = getWideGraph(facts);
	const text = findSymptomOf(facts, client)?.messages.join('\n') ?? '';
	const named = listAddresses(text, client.namespace).flatMap(({host, port, service}) => {
		const found =
			service === null
				? graph.list('Service').find(item => textAt(item, 'spec.clusterIP') === host)
				: graph.find({kind: 'Service', ...service});
		return found ? [{service: found, port, isInError: true}] : [];
	});
	const configured = graph
		.edgesFrom(client.live, 'address')
		.flatMap(({targets, to}) => targets.map(service => ({service, port: to.port ?? null, isInError: false})));
	return Array.from(
		Map.groupBy([...named, ...configured], ({service}) => service),
		([service, calls]) => {
			const selected = new Set(graph.edgesFrom(service, 'selector').flatMap(({targets}) => targets));
			return {
				...calls[0]!,
				port: calls.find(({port}) => port !== null)?.port ?? null,
				pods: listSelectedPods(graph, service),
				workloads: getWorkloads(facts).filter(
					({live, pods, isHook}) => !isHook && [live, ...(pods ?? [])].some(item => selected.has(item)),
				),
			};
		},
	).filter(({workloads}) => !workloads.includes(client));
}

const getCallCache = perFacts(() => new Map<Workload, readonly Call[]>());

/** Lists the Services that a workload is configured with or names in its errors, other than its own. */
export function listCalls(facts: Facts, client: Workload): readonly Call[] {
	const cache = getCallCache(facts);
	const calls = cache.get(client) ?? findCalls(facts, client);
	cache.set(client, calls);
	return calls;
}

/** A resource that a workload needs. `distance` counts the calls that lead to it. */
export type Need = ResourceReference & {readonly distance: number};

function listInputs(graph: ResourceGraph, workload: ApiObject): readonly ResourceReference[] {
	const bindings = listBindings(graph, workload);
	return [
		...[workload, ...bindings].map(object => referTo(object)),
		...[
			...graph.edgesFrom(workload, 'config', 'claim', 'service-account'),
			...bindings.flatMap(binding => graph.edgesFrom(binding, 'role')),
		].map(({to}) => toReference(to)),
	];
}

/** Follows a workload to what it reads and calls, and to what that needs in turn. The nearest come first. */
export function listNeeds(facts: Facts, start: Workload): readonly Need[] {
	const graph = getWideGraph(facts);
	const needs: Need[] = [];
	const add = (resources: readonly ResourceReference[], distance: number): void => {
		for (const resource of resources) {
			if (!needs.some(other => isSameResource(other, resource))) {
				needs.push({...resource, distance});
			}
		}
	};

	const distances = new Map([[start, 0]]);
	for (const [workload, distance] of distances) {
		add(listInputs(graph, workload.live), distance);
		for (const {service, pods, workloads} of listCalls(facts, workload)) {
			add([referTo(service), ...(pods ?? []).map(pod => getPodOwner(pod))], distance + 1);
			for (const server of workloads.filter(item => !distances.has(item))) {
				distances.set(server, distance + 1);
			}
		}
	}

	return needs;
}
