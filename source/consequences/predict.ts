import {listClaimNames, listClaimPrefixes} from '../graph/claims.ts';
import {getFinalizers, getName, getNamespace, getUid, textAt} from '../kubernetes/fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import {formatWorkload} from '../kubernetes/workloads.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {History} from '../release/history/types.ts';
import {compact} from '../shared/compact.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {describeOverwrittenData, describeUnrecordedKeys, listUnrecordedKeys} from './config-data.ts';
import {describeCrdChanges} from './crds/predict.ts';
import {
	crdGroupKind,
	describeOrphans,
	isCustomResource,
	listDeletions,
	listGarbage,
	mergeDeletions,
	type Deletion,
} from './deletions.ts';
import {
	buildOwnerGraph,
	claimType,
	describeEffect,
	getAddress,
	getGroupKind,
	getOrAssume,
	listCustomResources,
} from './lookup.ts';
import {describeOutages} from './outages.ts';
import {checkAvailability, checkTerminatingClaims, describePodStorage, listPodRemovals} from './pods.ts';
import {describeRevokedTokens, listTokenSecretDeletions} from './service-accounts.ts';
import {listAutoscalerChanges, listTemplateClaims} from './stateful-sets.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

const getReclaimPolicy = (volume: ApiObject | undefined): string | null =>
	textAt(volume, 'spec.persistentVolumeReclaimPolicy');

const lookUpVolume = (name: string, lookup: RelatedLookup): readonly ApiObject[] | null =>
	lookup({apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name});

/**
 * No pod can mount a claim before it is bound, and a bound claim never returns to Pending. A claim may name a volume
 * that it did not get. For a bound claim, the pods that exist now prove nothing about earlier ones.
 */
const isNeverBound = (claim: ApiObject, lookup: RelatedLookup): boolean => {
	if (textAt(claim, 'status.phase') !== 'Pending') {
		return false;
	}

	const name = textAt(claim, 'spec.volumeName');
	const volumes = name === null ? [] : lookUpVolume(name, lookup);
	return volumes?.every(volume => textAt(volume, 'spec.claimRef.uid') !== getUid(claim)) ?? false;
};

const describeClaimData = (claim: ApiObject, changes: readonly ResourceChange[], lookup: RelatedLookup): string => {
	const name = textAt(claim, 'spec.volumeName');
	if (name === null) {
		return 'its reclaim policy is unknown, so the data may be lost';
	}

	const updated = changes.find(({after}) => after !== null && getAddress(after) === `PersistentVolume/${name}`);
	const policy = getReclaimPolicy(updated?.after ?? undefined) ?? getReclaimPolicy(lookUpVolume(name, lookup)?.[0]);
	if (policy === null) {
		return `the reclaim policy of its volume ${name} could not be read, so the data may be lost`;
	}

	return policy === 'Retain'
		? `its volume ${name} becomes Released and keeps the data (reclaim policy Retain), but a new claim gets another volume`
		: `the data on its volume ${name} is deleted too (reclaim policy ${policy})`;
};

type Context = {
	readonly changes: readonly ResourceChange[];
	readonly lookup: RelatedLookup;
	readonly history: History | null;
};

/** Says what data a deletion loses, or returns null if it loses none. */
const findLoss = (
	{object, isContained = false}: Deletion,
	{changes, lookup, history}: Context,
): (Pick<Consequence, 'kind' | 'keys'> & {readonly detail: string}) | null => {
	switch (getGroupKind(object)) {
		case 'PersistentVolumeClaim': {
			return isNeverBound(object, lookup)
				? null
				: {kind: 'claim', detail: describeClaimData(object, changes, lookup)};
		}

		case 'PersistentVolume': {
			const policy = getReclaimPolicy(object) ?? 'Retain';
			const detail = `its data is deleted too (reclaim policy ${policy})`;
			return policy === 'Retain' ? null : {kind: 'volume', detail};
		}

		case 'VolumeSnapshot.snapshot.storage.k8s.io': {
			return {kind: 'volume', detail: 'its data is deleted too unless its deletion policy is Retain'};
		}

		case 'Namespace': {
			return {kind: 'namespace', detail: 'everything in it is deleted too'};
		}

		case crdGroupKind: {
			const count = listCustomResources(lookup, object)?.length;
			const subject = count === undefined ? 'its custom resources' : formatCount(count, 'custom resource');
			const detail = `this deletes ${subject} across all namespaces`;
			return count === 0 ? null : {kind: 'custom-resources', detail};
		}

		default: {
			const keys = isContained ? [] : listUnrecordedKeys(object, null, history);
			return keys.length === 0 ? null : {kind: 'values', keys, detail: describeUnrecordedKeys(keys)};
		}
	}
};

/** Deletions that lose no data share one message per cause. */
const describeDeletions = (deletions: readonly Deletion[], context: Context): readonly Consequence[] => {
	const assessed = deletions.map(deletion => ({...deletion, loss: findLoss(deletion, context)}));
	const harmless = Map.groupBy(assessed, ({cause, loss}) => (loss === null ? cause : null));
	return assessed.flatMap(({object, cause, loss, hasOwnCause = false}): Consequence[] => {
		const base = {resource: getLiveObjectName(object), isDeleted: true, isDirect: cause === null, live: object};
		if (loss !== null) {
			const {detail, ...rest} = loss;
			const message = `${formatWorkload(object)} is deleted${cause === null ? '' : ` because ${cause}`}; ${detail}.`;
			return [{impact: 'data-loss', ...base, ...rest, message}];
		}

		const sharing = cause === null || hasOwnCause ? [{object}] : harmless.get(cause)!;
		const labels = sharing.map(other => formatWorkload(other.object));
		const message = `${joinWithAnd(labels, 4)} ${labels.length === 1 ? 'is' : 'are'} deleted because ${cause}.`;
		return cause === null ? [] : [{kind: 'dependent', impact: 'note', ...base, message}];
	});
};

/** Reports what a deleted custom resource may take along without our seeing it. */
const describeUnknownDependents = (object: ApiObject, lookup: RelatedLookup): readonly Consequence[] => {
	const label = formatWorkload(object);
	const finalizers = getFinalizers(object);
	const claims = lookup({...claimType, namespace: getNamespace(object)});
	const graph = buildOwnerGraph([object, ...(claims ?? [])], lookup);
	const hasUnknownOwner = (claim: ApiObject): boolean =>
		graph.edgesFrom(claim, 'owner').some(({state}) => state === 'unknown');
	return compact([
		(claims?.some(claim => hasUnknownOwner(claim)) ?? true) &&
			`whether ${label} owns claims. They or their owners could not be read`,
		finalizers.length > 0 && `what the controller of ${label} deletes for ${joinWithAnd(finalizers)}`,
	]).map(subject => describeEffect(object, 'dependent', 'unknown', `Not checked: ${subject}.`));
};

/** The next step waits until the resource is gone. */
function describeAwaitedFinalizers({before, isRecreated}: ResourceChange): readonly Consequence[] {
	if (before === null || isRecreated !== true || getFinalizers(before).length === 0) {
		return [];
	}

	const message =
		`Not checked: whether a controller removes ${joinWithAnd(getFinalizers(before))} from ${formatWorkload(before)} ` +
		'in time. Otherwise the plan stops after the deletion.';
	return [describeEffect(before, 'dependent', 'unknown', message)];
}

/** Claims in other namespaces may be unreadable, and any cluster-scoped resource can own them. */
const describeUnsearchedNamespaces = (deleted: readonly ApiObject[], lookup: RelatedLookup): readonly Consequence[] => {
	const owner = deleted.find(object => getNamespace(object) === null && getUid(object) !== null);
	const message = 'Not checked: whether the deleted cluster-scoped resources own claims in other namespaces.';
	return owner === undefined || lookup({...claimType, namespace: null}) !== null
		? []
		: [describeEffect(owner, 'dependent', 'unknown', message)];
};

/** After a StatefulSet or a claim template is renamed, the data remains but the new pods start without it. */
const describeUnmountedClaims = (
	changes: readonly ResourceChange[],
	deleted: ReadonlySet<string>,
	lookup: RelatedLookup,
): readonly Consequence[] => {
	const stillUsed = new Set(
		changes.flatMap(({after}) => (after === null ? [] : [...listClaimPrefixes(after), ...listClaimNames(after)])),
	);
	const selectUnused = (names: readonly string[]): readonly string[] => names.filter(name => !stillUsed.has(name));
	return changes.flatMap(({before, after, orphans}) => {
		if (before === null || (after === null && orphans === true)) {
			return [];
		}

		const names = [
			...listTemplateClaims(lookup, before, selectUnused(listClaimPrefixes(before))),
			...selectUnused(after === null ? [] : listClaimNames(before)).flatMap(name =>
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
 * Without the history, no value of a Secret or ConfigMap counts as recorded.
 */
export const predictConsequences = (
	writes: readonly ResourceChange[],
	lookup: RelatedLookup = () => null,
	history: History | null = null,
): readonly Consequence[] => {
	const changes = [...writes, ...listAutoscalerChanges(writes, lookup)];
	const removals = listPodRemovals(changes, lookup);
	const terminating = checkTerminatingClaims(removals, lookup);
	const rolledOut = new Set(removals.flatMap(({source, pods}) => (source['kind'] === 'Pod' ? [] : (pods ?? []))));
	const rolledOutAddresses = new Set(Array.from(rolledOut, pod => getAddress(pod)));
	const podStorage = removals
		.filter(({source}) => !rolledOutAddresses.has(getAddress(source)))
		.flatMap(removal => describePodStorage(removal));
	const ephemeralClaims = new Set(
		podStorage.filter(({isDeleted}) => isDeleted).map(({resource}) => formatResourceAddress(resource)),
	);
	const podClaims = [...Map.groupBy(rolledOut, getNamespace)].flatMap(([namespace, pods]) =>
		listGarbage(pods, lookup({...claimType, namespace}) ?? [], lookup),
	);
	const deletions = mergeDeletions([
		...listDeletions(changes, lookup),
		...listTokenSecretDeletions(changes, lookup),
		...terminating.deletions,
		...podClaims,
	]).filter(({object}) => !ephemeralClaims.has(getAddress(object)));
	const owners = deletions.flatMap(({object, isContained}) => (isContained === true ? [] : [object]));
	return [
		...describeDeletions(deletions, {changes, lookup, history}),
		...changes.flatMap(change => describeOverwrittenData(change, history)),
		...describeCrdChanges(writes, lookup),
		...owners.flatMap(object => (isCustomResource(object) ? describeUnknownDependents(object, lookup) : [])),
		...writes.flatMap(change => describeAwaitedFinalizers(change)),
		...describeUnsearchedNamespaces(owners, lookup),
		...describeOutages(writes, deletions, lookup),
		...describeRevokedTokens(changes, lookup),
		...terminating.effects,
		...checkAvailability(removals, lookup),
		...describeUnmountedClaims(changes, new Set(deletions.map(({object}) => getAddress(object))), lookup),
		...podStorage,
		...describeOrphans(writes, lookup),
	].toSorted((a, b) => impactOrder.indexOf(a.impact) - impactOrder.indexOf(b.impact));
};
