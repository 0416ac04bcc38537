/** Follows deletions through the garbage collector and the StatefulSet and namespace controllers. */
import {getName, getNamespace, listAt, textAt} from '../kubernetes/fields.ts';
import {getApiGroup} from '../kubernetes/resource-name.ts';
import {formatWorkload, getDesiredPods, getOrdinal} from '../kubernetes/workloads.ts';
import {formatCount} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {claimType, getAddress, getGroupKind, getOwner, listCustomResources, listOwnedPods} from './lookup.ts';
import {deletesClaims, hasReplica, isStatefulSet, listTemplateClaims} from './stateful-sets.ts';
import type {RelatedLookup, ResourceChange} from './types.ts';

/** `cause` completes "… is deleted because", and is null if the action deletes the resource itself. */
export type Deletion = {readonly object: ApiObject; readonly cause: string | null};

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

/** What operators create for a custom resource and users would miss, apart from claims. */
const operatorOwnedTypes = [
	{apiVersion: 'apps/v1', kind: 'StatefulSet'},
	{apiVersion: 'apps/v1', kind: 'Deployment'},
	{apiVersion: 'v1', kind: 'Secret', fieldSelector: 'type!=helm.sh/release.v1'},
];

const maxOwnerDepth = 6;

/** The garbage collector deletes a resource once all its owners are gone. Returns the deletion that starts that. */
const findDeletedOwner = (
	object: ApiObject,
	deletedByUid: ReadonlyMap<unknown, ApiObject>,
	lookup: RelatedLookup,
	depth = 0,
): ApiObject | undefined => {
	const references = depth < maxOwnerDepth ? listAt(object, 'metadata.ownerReferences') : [];
	const roots = references.flatMap<ApiObject | undefined>(
		reference =>
			deletedByUid.get(reference['uid']) ??
			(getOwner(lookup, object, reference) ?? []).map(owner =>
				findDeletedOwner(owner, deletedByUid, lookup, depth + 1),
			),
	);
	return roots.includes(undefined) ? undefined : roots[0];
};

const listGarbage = (deleted: readonly ApiObject[], lookup: RelatedLookup): readonly Deletion[] => {
	const owners = deleted
		.flatMap(object =>
			getGroupKind(object) === crdGroupKind ? (listCustomResources(lookup, object) ?? []) : object,
		)
		// A pod's ephemeral volumes are reported with its other local storage.
		.filter(object => object['kind'] !== 'Pod' && (getNamespace(object) !== null || isCustomResource(object)));
	const deletedByUid = new Map(owners.map(object => [textAt(object, 'metadata.uid'), object]));
	return [...Map.groupBy(owners, getNamespace)]
		.flatMap(([namespace, group]) =>
			[claimType, ...(group.some(object => isCustomResource(object)) ? operatorOwnedTypes : [])].flatMap(
				type => lookup({...type, namespace}) ?? [],
			),
		)
		.flatMap(object => {
			const owner = findDeletedOwner(object, deletedByUid, lookup);
			return owner === undefined ? [] : [{object, cause: `${formatWorkload(owner)} owns it (ownerReferences)`}];
		});
};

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

export const listDeletions = (changes: readonly ResourceChange[], lookup: RelatedLookup): readonly Deletion[] => {
	const cascading = changes.filter(({orphans}) => orphans !== true);
	const deleted = cascading.flatMap(({before, after}) => (before !== null && after === null ? [before] : []));
	return [
		...changes.flatMap(({before, after, isHook}) =>
			before !== null && after === null
				? [
						{
							object: before,
							cause: isHook === true ? 'it is a hook that runs again (skip with --no-hooks)' : null,
						},
					]
				: [],
		),
		...cascading.flatMap(({before, after}) =>
			before !== null && isStatefulSet(before) ? listStatefulSetDeletions(before, after, lookup) : [],
		),
		...deleted
			.filter(object => getGroupKind(object) === 'Namespace')
			.flatMap(namespace => lookup({...claimType, namespace: getName(namespace)}) ?? [])
			.map(object => ({object, cause: `namespace ${getNamespace(object)} is deleted`})),
		...listGarbage(deleted, lookup),
	];
};
