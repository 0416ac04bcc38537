import type {ObjectDrift} from '../../drift/types.ts';
import {listEdges} from '../../graph/graph.ts';
import {isPodReady, textAt, getName} from '../../kubernetes/fields.ts';
import {findCondition} from '../../kubernetes/object-fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {compareText} from '../../shared/format.ts';
import type {ApiObject} from '../../shared/json.ts';
import {ResourceReader, listNamespaces} from './reader.ts';

const maxReadsPerKind = 10;

/** Reads the nodes and ConfigMaps of unready pods, and all nodes if a taint or cordon keeps one from being scheduled. */
export async function readPodInputs(reader: ResourceReader, pods: readonly ApiObject[]): Promise<void> {
	const unready = pods.filter(
		pod => !isPodReady(pod) && !['Succeeded', 'Failed'].includes(textAt(pod, 'status.phase') ?? ''),
	);
	const edges = unready.flatMap(pod => listEdges(pod, 'node', 'config'));
	const select = (kind: string): readonly ObjectName[] =>
		[...new Map(edges.filter(({to}) => to.kind === kind).map(({to}) => [to.name, to])).values()]
			// Every pod mounts this one with its token.
			.filter(({name}) => name !== 'kube-root-ca.crt')
			.toSorted((a, b) => compareText(a.name, b.name))
			.slice(0, maxReadsPerKind);
	await Promise.all([
		reader.get([...select('Node'), ...select('ConfigMap')]),
		unready.some(pod => /taint|unschedulable/u.test(findCondition(pod, 'PodScheduled')?.message ?? '')) &&
			reader.list('v1', 'Node'),
	]);
}

/** Reads them into the session's cache while logs are read, which saves a round trip. Pods are already cached. */
export async function prefetchPodInputs(
	cluster: Cluster,
	resources: readonly ObjectDrift[],
	signal: AbortSignal,
): Promise<void> {
	const reader = new ResourceReader(cluster, [], signal);
	const unready = resources.flatMap(({health}) => health?.pods ?? []).filter(({ready}) => !ready);
	await Promise.all(listNamespaces(unready).map(async namespace => reader.list('v1', 'Pod', namespace)));
	const names = new Set(unready.map(({name}) => name));
	await readPodInputs(
		reader,
		[...reader.lists.values()].flat().filter(pod => names.has(getName(pod))),
	);
}
