/** The resource graphs of a diagnosis: the live cluster, and each of two revisions. */
import {buildGraph} from '../../graph/graph.ts';
import type {ResourceGraph, NodeName} from '../../graph/types.ts';
import type {Release} from '../../helm/types.ts';
import {objectAt, getPodTemplate} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import {listLiveResources, getWorkloads} from '../facts/workloads.ts';
import {getReleaseResources} from '../revisions.ts';
import type {Facts} from '../types.ts';
import type {RelatedResources} from './types.ts';

export const buildListKey = (kind: string, namespace: string | null): string => `${kind}/${namespace ?? ''}`;

export const toStoredObjects = (resources: readonly ManifestObject[]): readonly ApiObject[] =>
	resources.flatMap(({namespace, document: {value}}) =>
		isApiObject(value) ? {...value, metadata: {...objectAt(value, 'metadata'), namespace}} : [],
	);

/** Builds the graph of the release's live resources and of what has been read besides. */
export function buildLiveGraph(facts: Facts, read?: Pick<RelatedResources, 'objects' | 'lists'> | null): ResourceGraph {
	const resources = listLiveResources(facts);
	const absent = Map.groupBy(
		[
			...resources.filter(({state}) => state === 'missing'),
			...(read?.objects.values() ?? []).filter(({live}) => live === null),
		],
		({kind, namespace, name}) => `${buildListKey(kind, namespace)}/${name}`,
	);
	const objects: readonly unknown[] = [
		...resources.map(({live}) => live),
		...getWorkloads(facts).flatMap(({live, pods, podOwners}) => [live, ...(pods ?? []), ...podOwners]),
		...[...(read?.lists.values() ?? [])].flat(),
		...(read?.objects.values() ?? []).map(({live}) => live),
	];
	return buildGraph(
		objects.filter(object => isApiObject(object)),
		{
			isAbsent: ({kind, namespace, name}) => absent.has(`${buildListKey(kind, namespace)}/${name}`),
			isListed: (kind, namespace) => read?.lists.has(buildListKey(kind, namespace)) ?? false,
		},
	);
}

const liveGraphs = new WeakMap<Facts, ResourceGraph>();

export function getLiveGraph(facts: Facts): ResourceGraph {
	const graph = liveGraphs.get(facts) ?? buildLiveGraph(facts, facts.related);
	liveGraphs.set(facts, graph);
	return graph;
}

const storedGraphs = new WeakMap<Release, ResourceGraph>();

/** The graph of one manifest, in which everything else is unknown. */
export function getStoredGraph(release: Release): ResourceGraph {
	const graph = storedGraphs.get(release) ?? buildGraph(toStoredObjects(getReleaseResources(release)));
	storedGraphs.set(release, graph);
	return graph;
}

export const isStoredIn = (release: Release, name: NodeName): boolean =>
	isApiObject(getStoredGraph(release).find(name));

/**
 * Builds the graph that the cluster has with `objects` as the release's manifest. What is in neither of the compared
 * manifests comes from the cluster. So does a resource that the upgrade dropped and that still exists.
 */
export function buildRevisionGraph(
	facts: Facts,
	objects: readonly ApiObject[],
	{before, after}: Readonly<Record<'before' | 'after', Release>>,
): ResourceGraph {
	const live = getLiveGraph(facts);
	const others = live.objects.filter(
		object => !('spec' in getPodTemplate(object)) && !isStoredIn(after, getLiveObjectName(object)),
	);
	return buildGraph([...objects, ...others], {
		isAbsent: name => live.find(name) === null || isStoredIn(before, name) || isStoredIn(after, name),
		isListed: kind => kind === 'Pod',
	});
}
