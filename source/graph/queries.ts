/** The questions that features ask of a graph. */
import {isPodActive} from '../kubernetes/fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {ApiObject} from '../shared/json.ts';
import type {Edge, NodeName, ResourceGraph} from './types.ts';

/** Lists everything that `next` reaches from an object, nearest first. Cycles end the search. */
function listReachable(start: ApiObject, next: (object: ApiObject) => readonly ApiObject[]): readonly ApiObject[] {
	const found = new Set([start]);
	for (const object of found) {
		for (const other of next(object)) {
			found.add(other);
		}
	}

	return [...found].slice(1);
}

/** Finds the reference to an object's controller, or else to its first owner. */
export function findOwnerEdge(graph: ResourceGraph, object: ApiObject): Edge | undefined {
	const edges = graph.edgesFrom(object, 'owner');
	return edges.find(({source}) => source['controller'] === true) ?? edges[0];
}

/** Lists the owners of an object from the nearest to the top, as far as the graph has them. */
export const listOwners = (graph: ResourceGraph, object: ApiObject): readonly ApiObject[] =>
	listReachable(object, item => findOwnerEdge(graph, item)?.targets ?? []);

export const listDirectDependents = (graph: ResourceGraph, owner: ApiObject): readonly ApiObject[] =>
	graph
		.edgesTo(getLiveObjectName(owner), 'owner')
		.filter(({state}) => state !== 'broken')
		.map(({from}) => from);

/** Lists everything that an object owns, directly or through other objects, nearest first. */
export const listDependents = (graph: ResourceGraph, owner: ApiObject): readonly ApiObject[] =>
	listReachable(owner, item => listDirectDependents(graph, item));

/** Lists what a resource needs in order to work: its backends and servers, their pods, and so on. */
export const listDependencies = (graph: ResourceGraph, start: ApiObject): readonly ApiObject[] =>
	listReachable(start, object =>
		graph
			.edgesFrom(object, 'backend', 'address', 'selector', 'governing-service', 'config', 'claim')
			.flatMap(({targets}) => targets.filter(({kind}) => kind !== 'Pod')),
	);

/** Lists the active pods of a Service. Returns null if it has no selector or pods were not listed. */
export function listSelectedPods(graph: ResourceGraph, service: ApiObject): readonly ApiObject[] | null {
	const [edge] = graph.edgesFrom(service, 'selector');
	return edge === undefined || !graph.isListed('Pod', edge.to.namespace)
		? null
		: edge.targets.filter(target => target['kind'] === 'Pod' && isPodActive(target));
}

/** Lists the edges from the controllers that scale, switch or produce a resource. */
export const listControllers = (graph: ResourceGraph, target: NodeName): readonly Edge[] =>
	graph.edgesTo(target, 'controls', 'produces');

/** Finds a controller that may change a field of a resource. */
export const findFieldController = (graph: ResourceGraph, target: NodeName, path: FieldPath): ApiObject | undefined =>
	listControllers(graph, target).find(({mayChange}) =>
		mayChange.some(prefix =>
			prefix.every((key, index) => (key === '*' ? index < path.length : path[index] === key)),
		),
	)?.from;
