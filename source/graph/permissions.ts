/** Follows a workload to its ServiceAccount, and that through its bindings to the rules of its roles. */
import {listAt} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import type {ApiObject} from '../shared/json.ts';
import type {ResourceGraph} from './types.ts';

export type Grant = {readonly verb: string; readonly group: string; readonly resource: string};

/** Lists the bindings in the graph that name a workload's ServiceAccount. */
export const listBindings = (graph: ResourceGraph, workload: ApiObject): readonly ApiObject[] =>
	graph
		.edgesFrom(workload, 'service-account')
		.flatMap(({to}) => graph.edgesTo(to, 'subject'))
		.map(({from}) => from);

/** Lists what the roles in the graph allow a workload to do. Other roles may allow more. */
export const listGrants = (graph: ResourceGraph, workload: ApiObject): readonly Grant[] =>
	listBindings(graph, workload)
		.flatMap(binding => graph.edgesFrom(binding, 'role'))
		.flatMap(({targets}) => listAt(targets[0], 'rules'))
		.flatMap(rule =>
			getStringList(rule, 'apiGroups').flatMap(group =>
				getStringList(rule, 'resources').flatMap(resource =>
					getStringList(rule, 'verbs').map(verb => ({verb, group, resource})),
				),
			),
		);

export const isGranted = (grants: readonly Grant[], wanted: Grant): boolean =>
	grants.some(grant =>
		(['verb', 'group', 'resource'] as const).every(key => ['*', wanted[key]].includes(grant[key])),
	);
