/** Compares the graphs of two revisions for what held in the first and no longer does. */
import {listAt, textAt} from '../kubernetes/fields.ts';
import {getLiveObjectName, type ObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';
import {listClaimMounts} from './claims.ts';
import {listGrants, isGranted} from './permissions.ts';
import {getProtocol} from './ports.ts';
import type {ResourceGraph, Edge} from './types.ts';

export type Regression = {
	/** An edge broke, or the resource lost something that others may rely on. */
	readonly type: 'edge' | 'address' | 'mount' | 'permission' | 'port';
	readonly resource: ObjectName;
	/** A sentence without a final period. */
	readonly message: string;
	/** Whether a graph is free of this regression, such as one in which a change was undone. */
	readonly isAbsentFrom: (graph: ResourceGraph) => boolean;
};

/** Completes a sentence about the resource that has a broken edge. */
function describeBrokenEdge({to, problem, type}: Edge): string {
	const target = `${to.kind}/${to.name}`;
	if (to.name === '') {
		return problem === 'missing'
			? 'selects no pods'
			: `sends to targetPort ${to.port}, which its pods do not declare${problem === 'protocol' ? ' with that protocol' : ''}`;
	}

	const reasons = {
		missing: 'does not exist',
		port: `has no port ${to.port}`,
		protocol: 'uses another protocol',
		key: `has no key ${to.key}`,
		listener: 'has no matching listener',
		namespace: 'does not allow its namespace',
		unbound: 'is not bound',
		'not-ready': 'is not ready',
	};
	return `${type === 'address' ? 'connects' : 'refers'} to ${target}, which ${reasons[problem!]}`;
}

type Check = {
	readonly type: Regression['type'];
	/** Lists what is worse about a resource than it was. Each entry completes a sentence about it. */
	readonly compare: (before: Version, after: Version) => readonly string[];
};

type Version = {readonly graph: ResourceGraph; readonly object: ApiObject};

const listLost = (before: readonly string[], after: readonly string[]): readonly string[] => [
	...new Set(before).difference(new Set(after)),
];

/** A port that the Service did not have before carries no traffic yet. */
function listBroken({graph, object}: Version, before: Version): readonly string[] {
	const isOldPort = ({source}: Edge): boolean =>
		listAt(before.object, 'spec.ports').some(({name, port}) => name === source['name'] || port === source['port']);
	return graph
		.edgesFrom(object)
		.filter(
			edge =>
				edge.state === 'broken' && edge.type !== 'address' && (edge.type !== 'target-port' || isOldPort(edge)),
		)
		.map(edge => describeBrokenEdge(edge));
}

/** Configuration has many addresses that nothing uses, so only one that used to resolve counts. */
function listLostAddresses(before: Version, after: Version): readonly string[] {
	const current = after.graph.edgesFrom(after.object, 'address');
	return before.graph.edgesFrom(before.object, 'address').flatMap(({to, state}) => {
		const edge = current.find(other => other.to.name === to.name && other.to.namespace === to.namespace);
		if (state !== 'resolved' || (edge !== undefined && edge.state !== 'broken')) {
			return [];
		}

		return edge === undefined ? `no longer connects to Service/${to.name}` : describeBrokenEdge(edge);
	});
}

const listMounts = ({object}: Version): readonly string[] =>
	listClaimMounts(object).map(({claim, path}) => `no longer mounts PersistentVolumeClaim/${claim} at ${path}`);

const listPorts = ({object}: Version): readonly string[] =>
	listAt(object['kind'] === 'Service' ? object : null, 'spec.ports').map(
		port => `no longer has port ${textAt(port, 'port')}/${getProtocol(port)}`,
	);

function listUnserved({graph, object}: Version): readonly string[] {
	const workloads = graph.edgesFrom(object, 'selector').flatMap(({targets}) => targets);
	const isScaledToZero = workloads.length > 0 && workloads.every(item => textAt(item, 'spec.replicas') === '0');
	return isScaledToZero ? ['selects only workloads with 0 replicas'] : [];
}

/** Lists the problems that only the new version has. Most have none, so the old edges are rarely resolved. */
const compareProblems =
	(listProblems: (version: Version, before: Version) => readonly string[]): Check['compare'] =>
	(before, after) => {
		const problems = listProblems(after, before);
		return problems.length === 0 ? [] : listLost(problems, listProblems(before, before));
	};

const checks: readonly Check[] = [
	{type: 'edge', compare: compareProblems(listUnserved)},
	{type: 'edge', compare: compareProblems(listBroken)},
	{type: 'address', compare: listLostAddresses},
	{type: 'mount', compare: (before, after) => listLost(listMounts(before), listMounts(after))},
	{type: 'port', compare: (before, after) => listLost(listPorts(before), listPorts(after))},
	{
		type: 'permission',
		compare(before, after) {
			const grants = listGrants(after.graph, after.object);
			const lost = listGrants(before.graph, before.object).filter(grant => !isGranted(grants, grant));
			return Array.from(
				Map.groupBy(lost, ({resource}) => resource),
				([resource, group]) =>
					`may no longer ${[...new Set(group.map(({verb}) => verb))].join(', ')} ${resource}`,
			);
		},
	},
];

/** Checks those of `objects` that are in both graphs. */
export function listRegressions(
	before: ResourceGraph,
	after: ResourceGraph,
	objects: readonly ApiObject[],
): readonly Regression[] {
	return objects.flatMap(object => {
		const resource = getLiveObjectName(object);
		const previous = before.find(resource);
		return (previous ? checks : []).flatMap(({type, compare}) => {
			const listProblems = (graph: ResourceGraph): readonly string[] =>
				compare({graph: before, object: previous!}, {graph, object: graph.find(resource) ?? object});
			return listProblems(after).map(problem => ({
				type,
				resource,
				message: `${resource.kind}/${resource.name} ${problem}`,
				isAbsentFrom: (graph: ResourceGraph) => !listProblems(graph).includes(problem),
			}));
		});
	});
}
