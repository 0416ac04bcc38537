/** What is lost with pods: their local storage, the terminating claims that they hold, and availability. */
import {listClaimNames, listClaimPrefixes} from '../graph/claims.ts';
import {appliesTo} from '../graph/graph.ts';
import {findOwner, isOwnedByKind} from '../graph/owners.ts';
import {stableRunMs} from '../health/containers.ts';
import {
	getContainerStatuses,
	getName,
	getNamespace,
	getPodTemplate,
	isPodActive,
	isPodReady,
	isTerminating,
	listAt,
	objectAt,
	textAt,
	timeAt,
} from '../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from '../kubernetes/object-fields.ts';
import {findRolloutObstacle, formatWorkload, getDesiredPods, isBelowPartition} from '../kubernetes/workloads.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import {isApiObject, type ApiObject} from '../shared/json.ts';
import {isCustomResource, type Deletion} from './deletions.ts';
import {claimType, describeEffect, getAddress, getOrAssume, listOwnedPods, listPods} from './lookup.ts';
import {hasReplica, isStatefulSet, listTemplateClaims} from './stateful-sets.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

/** The pods that a change to `source` removes. Null if they could not be listed. */
type PodRemoval = {
	readonly source: ApiObject;
	readonly pods: readonly ApiObject[] | null;
	readonly isReplaced: boolean;
};

const listVolumes = (podOrWorkload: ApiObject): readonly ApiObject[] =>
	listAt(getPodTemplate(podOrWorkload), 'spec.volumes');

export const listPodRemovals = (changes: readonly ResourceChange[], lookup: RelatedLookup): readonly PodRemoval[] =>
	changes.flatMap(({before: source, after, restarts = false, orphans = false}): PodRemoval[] => {
		if (source?.['kind'] === 'Pod') {
			return after === null ? [{source, pods: [source], isReplaced: true}] : [];
		}

		if (source === null || orphans || listVolumes(source).length + listClaimPrefixes(source).length === 0) {
			return [];
		}

		// A custom workload may own its pods through other resources, so its template stands in for them.
		const owned = isCustomResource(source) ? null : listOwnedPods(lookup, source);
		if (after === null) {
			return [{source, pods: owned, isReplaced: false}];
		}

		const isReplaced = restarts && findRolloutObstacle(after) === null;
		const isScaledDown = source['kind'] !== 'DaemonSet' && getDesiredPods(after) < getDesiredPods(source);
		// Which pods a Deployment removes is not predictable, so any of them may go.
		const isRemoved = (pod: ApiObject): boolean =>
			!isStatefulSet(source) || !hasReplica(after, pod) || (isReplaced && !isBelowPartition(pod, after));
		return isReplaced || isScaledDown
			? [{source, pods: owned?.filter(pod => isRemoved(pod)) ?? null, isReplaced}]
			: [];
	});

const listHeldClaims = ({source, pods}: PodRemoval, lookup: RelatedLookup): readonly ApiObject[] => [
	...[...new Set((pods ?? [source]).flatMap(pod => listClaimNames(pod)))].flatMap(name =>
		getOrAssume(lookup, {...claimType, namespace: getNamespace(source), name}),
	),
	...(pods === null ? listTemplateClaims(lookup, source) : []),
];

/** A deleted claim survives only while a pod mounts it, and no new pod can. */
export const checkTerminatingClaims = (
	removals: readonly PodRemoval[],
	lookup: RelatedLookup,
): {readonly deletions: readonly Deletion[]; readonly effects: readonly Consequence[]} => {
	const removed = new Set(removals.flatMap(({pods}) => pods ?? []).map(pod => getAddress(pod)));
	const isStillMounted = (claim: ApiObject): boolean =>
		(listPods(lookup, getNamespace(claim)) ?? []).some(
			pod =>
				!removed.has(getAddress(pod)) &&
				isPodActive(pod) &&
				textAt(pod, 'spec.nodeName') !== null &&
				listClaimNames(pod).includes(getName(claim)),
		);
	const deletions: Deletion[] = [];
	const effects: Consequence[] = [];
	for (const removal of removals) {
		const label = formatWorkload(removal.source);
		for (const claim of listHeldClaims(removal, lookup)) {
			if (!('spec' in claim)) {
				const message = `Not checked: whether ${label} holds a terminating claim. Its claims could not be read.`;
				effects.push(describeEffect(removal.source, 'claim', 'unknown', message));
			} else if (isTerminating(claim) && !isStillMounted(claim)) {
				deletions.push({object: claim, cause: `it is terminating and loses its last pod (${label})`});
			} else if (isTerminating(claim) && removal.isReplaced) {
				const message = `${formatWorkload(claim)} is terminating, so no new pod for ${label} can start.`;
				effects.push(describeEffect(claim, 'availability', 'outage', message));
			}
		}
	}

	return {deletions, effects};
};

/** These volumes are meant to end with their pod, so losing them is only a note. */
export const describePodStorage = ({source, pods, isReplaced}: PodRemoval): readonly Consequence[] => {
	const listNames = (holders: readonly ApiObject[], type: string): readonly string[] => [
		...new Set(
			holders
				.flatMap(pod => listVolumes(pod))
				.flatMap(volume => (type in volume ? [String(volume['name'])] : [])),
		),
	];
	const volumes = ['emptyDir', 'ephemeral'].flatMap(type => {
		const names = type === 'emptyDir' && !isReplaced ? [] : listNames(pods ?? [source], type);
		return names.length === 0 ? [] : [`${type} ${names.length === 1 ? 'volume' : 'volumes'} ${names.join(', ')}`];
	});
	const message = `${formatWorkload(source)} loses the contents of ${joinWithAnd(volumes)}.`;
	const note = describeEffect(source, 'pod-storage', 'note', message);
	const claims = (pods ?? []).flatMap(pod =>
		listNames([pod], 'ephemeral').map(volume => ({
			...note,
			resource: {...claimType, namespace: getNamespace(pod), name: `${getName(pod)}-${volume}`},
			isDeleted: true,
		})),
	);
	return claims.length > 0 || volumes.length === 0 ? claims : [note];
};

/** A member that is up but not ready may still hold quorum or unflushed data. One between two crashes does not. */
const isRunningMember = (pod: ApiObject): boolean =>
	isPodReady(pod) ||
	(textAt(pod, 'status.phase') === 'Running' &&
		getContainerStatuses(pod).some(status => {
			const lastRun = objectAt(status, 'lastState.terminated');
			const lastRunMs = (timeAt(lastRun, 'finishedAt') ?? Infinity) - (timeAt(lastRun, 'startedAt') ?? 0);
			const isLooping = (getIntegerField(status, 'restartCount') ?? 0) > 1 && lastRunMs < stableRunMs;
			return 'running' in objectAt(status, 'state') && !isLooping;
		}));

const checkStatefulSetMembers = (pods: readonly ApiObject[]): readonly Consequence[] => {
	const members = Map.groupBy(
		pods.filter(pod => isOwnedByKind(pod, 'StatefulSet') && isRunningMember(pod)),
		pod => findOwner(pod)!.to.name,
	);
	return [...members]
		.filter(([, running]) => running.length > 1)
		.map(([name, running]) =>
			describeEffect(
				{apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name, namespace: getNamespace(running[0]!)}},
				'availability',
				'outage',
				`${running.length} running members of StatefulSet/${name} are deleted at once ` +
					`(${running.map(pod => getName(pod)).join(', ')}), which can lose quorum or unreplicated data. ` +
					'Delete them one at a time.',
			),
		);
};

const checkDisruptionBudgets = (ready: readonly ApiObject[], lookup: RelatedLookup): readonly Consequence[] => {
	const [first] = ready;
	if (first === undefined) {
		return [];
	}

	const budgets = lookup({apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', namespace: getNamespace(first)});
	if (budgets === null) {
		return [
			describeEffect(first, 'availability', 'unknown', 'Not checked: PodDisruptionBudgets could not be listed.'),
		];
	}

	return budgets.flatMap(budget => {
		const {selector} = getSpec(budget);
		const covered = ready.filter(pod => isApiObject(selector) && appliesTo(budget, pod));
		const allowed = getIntegerField(getResourceStatus(budget), 'disruptionsAllowed') ?? 0;
		const message =
			`${formatWorkload(budget)} allows ${formatCount(allowed, 'disruption')}, but this deletes ` +
			`${formatCount(covered.length, 'ready pod')}. An eviction would be rejected.`;
		return covered.length > allowed ? [describeEffect(budget, 'availability', 'outage', message)] : [];
	});
};

/** Deleting pods directly bypasses the ordering and the budgets that rollouts and evictions respect. */
export const checkAvailability = (removals: readonly PodRemoval[], lookup: RelatedLookup): readonly Consequence[] => {
	const deleted = removals.map(({source}) => source).filter(({kind}) => kind === 'Pod');
	return [...Map.groupBy(deleted, getNamespace).values()].flatMap(pods => [
		...checkStatefulSetMembers(pods),
		...checkDisruptionBudgets(
			pods.filter(pod => isPodReady(pod)),
			lookup,
		),
	]);
};
