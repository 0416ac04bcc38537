import {getName, getNamespace, listAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import {formatWorkload} from '../kubernetes/workloads.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {crdGroupKind, isCustomResource, listDeletions, mergeDeletions, type Deletion} from './deletions.ts';
import {
	claimType,
	describeEffect,
	getAddress,
	getGroupKind,
	getOrAssume,
	getOwner,
	listCustomResources,
} from './lookup.ts';
import {
	checkAvailability,
	checkTerminatingClaims,
	describePodStorage,
	listMountedClaims,
	listPodRemovals,
} from './pods.ts';
import {listAutoscalerChanges, listClaimPrefixes, listTemplateClaims} from './stateful-sets.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

const getReclaimPolicy = (volume: ApiObject | undefined): string | null =>
	textAt(volume, 'spec.persistentVolumeReclaimPolicy');

const describeClaimData = (claim: ApiObject, changes: readonly ResourceChange[], lookup: RelatedLookup): string => {
	const name = textAt(claim, 'spec.volumeName');
	if (name === null) {
		return textAt(claim, 'status.phase') === 'Pending'
			? 'it has no volume yet'
			: 'its reclaim policy is unknown, so the data may be lost';
	}

	const updated = changes.find(({after}) => after !== null && getAddress(after) === `PersistentVolume/${name}`);
	const policy =
		getReclaimPolicy(updated?.after ?? undefined) ??
		getReclaimPolicy(lookup({apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name})?.[0]);
	if (policy === null) {
		return `the reclaim policy of its volume ${name} could not be read, so the data may be lost`;
	}

	return policy === 'Retain'
		? `its volume ${name} becomes Released and keeps the data (reclaim policy Retain), but a new claim gets another volume`
		: `the data on its volume ${name} is deleted too (reclaim policy ${policy})`;
};

const describeCustomResources = (count: number | undefined): string =>
	count === 0
		? 'it currently has no custom resources'
		: `this deletes ${count === undefined ? 'its custom resources' : formatCount(count, 'custom resource')} across all namespaces`;

const describeDeletion = (
	{object, cause}: Deletion,
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly Consequence[] => {
	const summary = `${formatWorkload(object)} is deleted${cause === null ? '' : ` because ${cause}`}`;
	const deletion = {object: getAddress(object), isDeleted: true, isDirect: cause === null};
	const lose = (kind: Consequence['kind'], detail: string): Consequence[] => [
		{kind, impact: 'data-loss', ...deletion, message: `${summary}; ${detail}.`},
	];
	switch (getGroupKind(object)) {
		case 'PersistentVolumeClaim': {
			return lose('claim', describeClaimData(object, changes, lookup));
		}

		case 'PersistentVolume': {
			const policy = getReclaimPolicy(object) ?? 'Retain';
			return policy === 'Retain' ? [] : lose('volume', `its data is deleted too (reclaim policy ${policy})`);
		}

		case 'VolumeSnapshot.snapshot.storage.k8s.io': {
			return lose('volume', 'its data is deleted too unless its deletion policy is Retain');
		}

		case 'Namespace': {
			return lose('namespace', 'everything in it is deleted too');
		}

		case crdGroupKind: {
			return lose('custom-resources', describeCustomResources(listCustomResources(lookup, object)?.length));
		}

		default: {
			return cause === null ? [] : [{kind: 'dependent', impact: 'note', ...deletion, message: `${summary}.`}];
		}
	}
};

/** Reports what a deleted custom resource may take along without our seeing it. */
const describeUnknownDependents = (object: ApiObject, lookup: RelatedLookup): readonly Consequence[] => {
	const label = formatWorkload(object);
	const finalizers = getStringList(objectAt(object, 'metadata'), 'finalizers');
	const claims = lookup({...claimType, namespace: getNamespace(object)});
	const hasUnknownOwner = (claim: ApiObject): boolean =>
		listAt(claim, 'metadata.ownerReferences').some(reference => getOwner(lookup, claim, reference) === null);
	return [
		...((claims?.some(claim => hasUnknownOwner(claim)) ?? true)
			? [`whether ${label} owns claims. They or their owners could not be read`]
			: []),
		...(finalizers.length > 0 ? [`what the controller of ${label} deletes for ${joinWithAnd(finalizers)}`] : []),
	].map(subject => describeEffect(object, 'dependent', 'unknown', `Not checked: ${subject}.`));
};

/** After a StatefulSet or a claim template is renamed, the data remains but the new pods start without it. */
const describeUnmountedClaims = (
	changes: readonly ResourceChange[],
	deleted: ReadonlySet<string>,
	lookup: RelatedLookup,
): readonly Consequence[] => {
	const stillUsed = new Set(
		changes.flatMap(({after}) =>
			after === null ? [] : [...listClaimPrefixes(after), ...listMountedClaims(after)],
		),
	);
	const selectUnused = (names: readonly string[]): readonly string[] => names.filter(name => !stillUsed.has(name));
	return changes.flatMap(({before, after, orphans}) => {
		if (before === null || (after === null && orphans === true)) {
			return [];
		}

		const names = [
			...listTemplateClaims(lookup, before, selectUnused(listClaimPrefixes(before))),
			...selectUnused(after === null ? [] : listMountedClaims(before)).flatMap(name =>
				getOrAssume(lookup, {...claimType, namespace: getNamespace(before), name}),
			),
		]
			.filter(claim => !deleted.has(getAddress(claim)) && textAt(claim, 'status.phase') !== 'Pending')
			.map(claim => getName(claim));
		const message =
			`${formatWorkload(before)} stops mounting ${formatCount(names.length, 'claim')}, ` +
			`whose data remains: ${names.join(', ')}.`;
		return names.length === 0 ? [] : [describeEffect(before, 'unmounted-claim', 'note', message)];
	});
};

const impactOrder: ReadonlyArray<Consequence['impact']> = ['data-loss', 'outage', 'unknown', 'note'];

/**
 * Predicts what a set of writes destroys, including what controllers do in response, worst first. Ordinary resources
 * that the writes delete themselves are not repeated. Without a lookup, claims are derived from workload specs.
 */
export const predictConsequences = (
	writes: readonly ResourceChange[],
	lookup: RelatedLookup = () => null,
): readonly Consequence[] => {
	const changes = [...writes, ...listAutoscalerChanges(writes, lookup)];
	const removals = listPodRemovals(changes, lookup);
	const terminating = checkTerminatingClaims(removals, lookup);
	const rolledOut = new Set(removals.flatMap(({source, pods}) => (source['kind'] === 'Pod' ? [] : (pods ?? []))));
	const podStorage = removals
		.filter(({source}) => !rolledOut.has(source))
		.flatMap(removal => describePodStorage(removal));
	const ephemeralClaims = new Set(podStorage.filter(({isDeleted}) => isDeleted).map(({object}) => object));
	const deletions = mergeDeletions([...listDeletions(changes, lookup), ...terminating.deletions]).filter(
		({object}) => !ephemeralClaims.has(getAddress(object)),
	);
	return [
		...deletions.flatMap(deletion => describeDeletion(deletion, changes, lookup)),
		...deletions.flatMap(({object}) => (isCustomResource(object) ? describeUnknownDependents(object, lookup) : [])),
		...terminating.effects,
		...checkAvailability(removals, lookup),
		...describeUnmountedClaims(changes, new Set(deletions.map(({object}) => getAddress(object))), lookup),
		...podStorage,
	].toSorted((a, b) => impactOrder.indexOf(a.impact) - impactOrder.indexOf(b.impact));
};
