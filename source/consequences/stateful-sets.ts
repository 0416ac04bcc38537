import {listClaimPrefixes} from '../graph/claims.ts';
import {getName, getNamespace, textAt} from '../kubernetes/fields.ts';
import {getIntegerField, getSpec} from '../kubernetes/object-fields.ts';
import {getDesiredPods, getFirstOrdinal, getOrdinal} from '../kubernetes/workloads.ts';
import type {ApiObject} from '../shared/json.ts';
import {claimType, getAddress, getGroupKind, getOrAssume, listControlledResources} from './lookup.ts';
import type {RelatedLookup, ResourceChange} from './types.ts';

const maxAssumedReplicas = 100;

export const isStatefulSet = (object: ApiObject): boolean => getGroupKind(object) === 'StatefulSet.apps';

export const deletesClaims = (statefulSet: ApiObject, event: 'whenDeleted' | 'whenScaled'): boolean =>
	textAt(statefulSet, `spec.persistentVolumeClaimRetentionPolicy.${event}`) === 'Delete';

/** Whether the StatefulSet runs the replica that this pod or claim belongs to. */
export const hasReplica = (statefulSet: ApiObject, member: ApiObject): boolean => {
	const index = getOrdinal(member) - getFirstOrdinal(statefulSet);
	return index >= 0 && index < getDesiredPods(statefulSet);
};

/** If claims cannot be listed, assumes one per template and replica. */
export const listTemplateClaims = (
	lookup: RelatedLookup,
	statefulSet: ApiObject,
	prefixes = listClaimPrefixes(statefulSet),
): readonly ApiObject[] => {
	const query = {...claimType, namespace: getNamespace(statefulSet)};
	const ordinals = Array.from(
		{length: Math.min(getDesiredPods(statefulSet), maxAssumedReplicas)},
		(_, index) => getFirstOrdinal(statefulSet) + index,
	);
	return prefixes.flatMap(
		prefix =>
			lookup(query)?.filter(claim => getName(claim) === `${prefix}${getOrdinal(claim)}`) ??
			ordinals.flatMap(ordinal => getOrAssume(lookup, {...query, name: `${prefix}${ordinal}`})),
	);
};

/** An autoscaler at once scales its StatefulSet down to a lower `maxReplicas`. */
export const listAutoscalerChanges = (
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly ResourceChange[] =>
	changes.flatMap(({after: autoscaler}) => {
		if (autoscaler === null) {
			return [];
		}

		// The second field is KEDA's.
		const spec = getSpec(autoscaler);
		const replicas = getIntegerField(spec, 'maxReplicas') ?? getIntegerField(spec, 'maxReplicaCount') ?? Infinity;
		return listControlledResources(autoscaler)
			.filter(({kind}) => kind === 'StatefulSet')
			.flatMap(target => getOrAssume(lookup, {...target, apiVersion: 'apps/v1'}))
			.map(
				target =>
					changes.find(({before}) => before !== null && getAddress(before) === getAddress(target)) ?? {
						before: target,
						after: target,
					},
			)
			.flatMap(({before, after}) =>
				after !== null && getDesiredPods(after) > replicas
					? [{before, after: {...after, spec: {...getSpec(after), replicas}}}]
					: [],
			);
	});
