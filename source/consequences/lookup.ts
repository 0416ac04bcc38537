import {buildGraph, listEdges} from '../graph/graph.ts';
import {isControlledBy} from '../graph/owners.ts';
import type {NodeName, ResourceGraph} from '../graph/types.ts';
import {getNamespace, listAt, textAt} from '../kubernetes/fields.ts';
import {getApiGroup, getLiveObjectName, type ObjectName} from '../kubernetes/resource-name.ts';
import {formatGroupKind, formatResourceAddress} from '../manifest/address.ts';
import type {ApiObject} from '../shared/json.ts';
import type {Consequence, RelatedLookup, RelatedQuery} from './types.ts';

export const claimType = {apiVersion: 'v1', kind: 'PersistentVolumeClaim'};

export const getAddress = (object: ApiObject): string => formatResourceAddress(getLiveObjectName(object));

export const getGroupKind = (object: ApiObject): string => formatGroupKind(getLiveObjectName(object));

/** Answers from resources that were already read. Everything else is unknown, never absent. */
export const createLookup =
	(objects: readonly ApiObject[]): RelatedLookup =>
	query => {
		const matches = objects.filter(object => {
			const {apiVersion, kind, namespace, name} = getLiveObjectName(object);
			return (
				kind === query.kind &&
				getApiGroup(apiVersion) === getApiGroup(query.apiVersion) &&
				namespace === (query.namespace ?? namespace) &&
				name === (query.name ?? name)
			);
		});
		return matches.length === 0 ? null : matches;
	};

/** Falls back to a resource that has only a name, so that one that cannot be read is still reported. */
export const getOrAssume = (lookup: RelatedLookup, query: RelatedQuery): readonly ApiObject[] => {
	const {apiVersion, kind, namespace, name} = query;
	return lookup(query) ?? [{apiVersion, kind, metadata: {namespace, name}}];
};

export const listControlledResources = (controller: ApiObject): readonly ObjectName[] =>
	listEdges(controller, 'controls').map(({to}) => to);

/** Builds the graph of these resources and all their owners. An owner that could not be read leaves its edge unknown. */
export function buildOwnerGraph(objects: readonly ApiObject[], lookup: RelatedLookup): ResourceGraph {
	const found = new Map(objects.toReversed().map(object => [getAddress(object), object]));
	const uids = new Set<unknown>(objects.map(object => textAt(object, 'metadata.uid')));
	const absent = new Set<string>();
	const toKey = ({kind, namespace, name}: NodeName): string => `${kind}/${namespace}/${name}`;
	for (const object of found.values()) {
		for (const {to} of listEdges(object, 'owner').filter(({source}) => !uids.has(source['uid']))) {
			const owner = lookup(to)?.[0];
			if (owner !== undefined && !found.has(getAddress(owner))) {
				found.set(getAddress(owner), owner);
			} else if (lookup(to)?.length === 0) {
				absent.add(toKey(to));
			}
		}
	}

	return buildGraph(found.values(), {isAbsent: name => absent.has(toKey(name))});
}

export const listPods = (lookup: RelatedLookup, namespace: string | null): readonly ApiObject[] | null =>
	lookup({apiVersion: 'v1', kind: 'Pod', namespace});

export const listOwnedPods = (lookup: RelatedLookup, workload: ApiObject): readonly ApiObject[] | null =>
	listPods(lookup, getNamespace(workload))?.filter(pod => isControlledBy(pod, workload)) ?? null;

export const listCustomResources = (lookup: RelatedLookup, crd: ApiObject): readonly ApiObject[] | null => {
	const served = listAt(crd, 'spec.versions').find(version => version['served'] === true);
	const [group, version, kind] = [textAt(crd, 'spec.group'), textAt(served, 'name'), textAt(crd, 'spec.names.kind')];
	return group === null || version === null || kind === null
		? null
		: lookup({apiVersion: `${group}/${version}`, kind, namespace: null});
};

/** Describes an effect on a resource that continues to exist. */
export const describeEffect = (
	object: ApiObject,
	kind: Consequence['kind'],
	impact: Consequence['impact'],
	message: string,
): Consequence => ({kind, impact, resource: getLiveObjectName(object), isDeleted: false, isDirect: false, message});
