/** Follows deletions through the garbage collector and the StatefulSet and namespace controllers. */
import {listEdges} from '../graph/graph.ts';
import {findOwner} from '../graph/owners.ts';
import {listDirectDependents} from '../graph/queries.ts';
import {getAnnotations, getName, getNamespace, getUid, textAt} from '../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus} from '../kubernetes/object-fields.ts';
import {getApiGroup} from '../kubernetes/resource-name.ts';
import {formatWorkload, getDesiredPods, getOrdinal} from '../kubernetes/workloads.ts';
import {formatCount} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {
	buildOwnerGraph,
	claimType,
	describeEffect,
	getAddress,
	getGroupKind,
	listCustomResources,
	listOwnedPods,
} from './lookup.ts';
import {deletesClaims, hasReplica, isStatefulSet, listTemplateClaims} from './stateful-sets.ts';
import type {Consequence, RelatedLookup, RelatedQuery, ResourceChange} from './types.ts';

/** `cause` completes "… is deleted because", and is null if the action deletes the resource itself. */
export type Deletion = {
	readonly object: ApiObject;
	readonly cause: string | null;
	/** The resource goes with its namespace or CRD, whose own consequence covers it. */
	readonly isContained?: boolean;
	/** The cause is about this resource alone, so no other one can share its sentence. */
	readonly hasOwnCause?: boolean;
};

export const crdGroupKind = 'CustomResourceDefinition.apiextensions.k8s.io';

export const isCustomResource = (object: ApiObject): boolean => {
	const group = getApiGroup(textAt(object, 'apiVersion') ?? '');
	return group.includes('.') && !group.endsWith('.k8s.io');
};

export const canHoldData = (object: ApiObject): boolean =>
	isCustomResource(object) ||
	['PersistentVolumeClaim', 'PersistentVolume', 'VolumeSnapshot', 'Namespace', 'StatefulSet'].includes(
		textAt(object, 'kind') ?? '',
	);

const configTypes = [
	{apiVersion: 'v1', kind: 'Secret', fieldSelector: 'type!=helm.sh/release.v1'},
	{apiVersion: 'v1', kind: 'ConfigMap'},
];

/** The dependents that users would miss, apart from claims. Owners in between can be of any kind. */
const namespacedDependentTypes = [
	...configTypes,
	{apiVersion: 'v1', kind: 'Service'},
	{apiVersion: 'apps/v1', kind: 'StatefulSet'},
	{apiVersion: 'apps/v1', kind: 'Deployment'},
];

const clusterDependentTypes = [
	{apiVersion: 'v1', kind: 'Namespace'},
	{apiVersion: 'v1', kind: 'PersistentVolume'},
];

/**
 * A cluster-scoped resource can own anything. Listing every Secret in the cluster is too much for each ClusterRole, so
 * for built-in kinds only volumes and namespaces are searched outside the namespaces of the release.
 */
function listPossibleDependents(owners: readonly ApiObject[], lookup: RelatedLookup): readonly ApiObject[] {
	const clusterScoped = owners.filter(owner => getNamespace(owner) === null);
	const namespaces = new Set(
		owners.flatMap(owner => getNamespace(owner) ?? getAnnotations(owner)['meta.helm.sh/release-namespace'] ?? []),
	);
	const list = (type: Omit<RelatedQuery, 'namespace'>, isEverywhere: boolean): readonly ApiObject[] =>
		(isEverywhere ? lookup({...type, namespace: null}) : null) ??
		[...namespaces].flatMap(namespace => lookup({...type, namespace}) ?? []);
	const hasOperator = clusterScoped.some(owner => isCustomResource(owner));
	const hasCronJob = owners.some(owner => getGroupKind(owner) === 'CronJob.batch');
	const jobs = hasCronJob ? list({apiVersion: 'batch/v1', kind: 'Job'}, false) : [];
	return [
		...jobs.filter(job => (getIntegerField(getResourceStatus(job), 'active') ?? 0) > 0),
		...list(claimType, clusterScoped.length > 0),
		...namespacedDependentTypes.flatMap(type => list(type, hasOperator)),
		...(clusterScoped.length > 0 ? clusterDependentTypes : []).flatMap(
			type => lookup({...type, namespace: null}) ?? [],
		),
	];
}

/** The garbage collector deletes a resource once all its owners are gone. Each cause names the deletion that starts it. */
export function listGarbage(
	deleted: readonly ApiObject[],
	candidates: readonly ApiObject[],
	lookup: RelatedLookup,
): readonly Deletion[] {
	const owned = candidates.filter(object => findOwner(object) !== undefined);
	const graph = buildOwnerGraph([...deleted, ...owned], lookup);
	const roots = new Map(deleted.map(object => [getAddress(object), {object, root: object}]));
	const garbage: Deletion[] = [];
	for (const {object: owner, root} of roots.values()) {
		for (const object of listDirectDependents(graph, owner)) {
			const isCollected = graph
				.edgesFrom(object, 'owner')
				.every(({state, targets}) => state !== 'unknown' && targets.every(item => roots.has(getAddress(item))));
			if (isCollected && !roots.has(getAddress(object))) {
				roots.set(getAddress(object), {object, root});
				garbage.push({object, cause: `${formatWorkload(root)} is the owner (ownerReferences)`});
			}
		}
	}

	// Pods and ReplicaSets are only links in a chain.
	return garbage.filter(({object}) => !['Pod', 'ReplicaSet.apps'].includes(getGroupKind(object)));
}

function listContents(container: ApiObject, lookup: RelatedLookup): readonly Deletion[] {
	const cause = `${formatWorkload(container)} is deleted`;
	const objects =
		getGroupKind(container) === 'Namespace'
			? [claimType, ...configTypes].flatMap(type => lookup({...type, namespace: getName(container)}) ?? [])
			: ((getGroupKind(container) === crdGroupKind ? listCustomResources(lookup, container) : null) ?? []);
	return objects
		.filter(object => getName(object) !== 'kube-root-ca.crt')
		.map(object => ({object, cause, isContained: true}));
}

const listStatefulSetDeletions = (before: ApiObject, after: ApiObject | null, lookup: RelatedLookup): Deletion[] => {
	const label = formatWorkload(before);
	if (after === null) {
		const claims = deletesClaims(before, 'whenDeleted') ? listTemplateClaims(lookup, before) : [];
		return claims.map(object => ({object, cause: `${label} is deleted and has whenDeleted: Delete`}));
	}

	// The controller deletes a claim with its pod, so those that an earlier scale-down retained stay.
	const hasPod = (claim: ApiObject): boolean =>
		hasReplica(before, claim) ||
		(listOwnedPods(lookup, before) ?? []).some(pod => getOrdinal(pod) === getOrdinal(claim));
	const cause = `${label} scales to ${formatCount(getDesiredPods(after), 'replica')} and has whenScaled: Delete`;
	return (deletesClaims(after, 'whenScaled') ? listTemplateClaims(lookup, before) : [])
		.filter(claim => !hasReplica(after, claim) && hasPod(claim))
		.map(object => ({object, cause}));
};

/** Keeps the first cause of each resource. */
export const mergeDeletions = (deletions: readonly Deletion[]): readonly Deletion[] =>
	Array.from(Map.groupBy(deletions, ({object}) => getAddress(object)).values(), ([first]) => first!);

function explainDeletion({before, isHook, isRecreated}: ResourceChange): string | null {
	if (isRecreated === true) {
		return textAt(before, 'kind') === 'Job' ? 'it must be created, and run, again' : 'it must be created again';
	}

	return isHook === true ? 'it is a hook that runs again (skip with --no-hooks)' : null;
}

export const listDeletions = (changes: readonly ResourceChange[], lookup: RelatedLookup): readonly Deletion[] => {
	const cascading = changes.filter(({orphans}) => orphans !== true);
	const deleted = cascading.flatMap(({before, after}) => (before !== null && after === null ? [before] : []));
	const contents = deleted.flatMap(object => listContents(object, lookup));
	const owners = [...deleted, ...contents.map(({object}) => object).filter(object => isCustomResource(object))];
	const garbage = listGarbage(owners, listPossibleDependents(owners, lookup), lookup);
	return [
		...changes.flatMap(change =>
			change.before !== null && change.after === null
				? [{object: change.before, cause: explainDeletion(change), hasOwnCause: true}]
				: [],
		),
		...cascading.flatMap(({before, after}) =>
			before !== null && isStatefulSet(before) ? listStatefulSetDeletions(before, after, lookup) : [],
		),
		...contents,
		...garbage,
		...garbage.flatMap(({object}) => listContents(object, lookup)),
	];
};

/** An orphaning deletion frees every dependent. The new workload adopts its pods and claims, but nothing else. */
export function describeOrphans(changes: readonly ResourceChange[], lookup: RelatedLookup): readonly Consequence[] {
	return changes.flatMap(({before: owner, orphans, isRecreated}) => {
		if (owner === null || orphans !== true || isRecreated !== true) {
			return [];
		}

		const owned = namespacedDependentTypes
			.flatMap(type => lookup({...type, namespace: getNamespace(owner)}) ?? [])
			.filter(object => listEdges(object, 'owner').some(({source}) => source['uid'] === getUid(owner)));
		return owned.map(object => {
			const message = `${formatWorkload(object)} stays, but ${formatWorkload(owner)} is no longer its owner (ownerReferences).`;
			return describeEffect(object, 'orphaned', 'note', message);
		});
	});
}
