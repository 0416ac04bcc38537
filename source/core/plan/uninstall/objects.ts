import {readHelmOwnership} from '../../drift/marks.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {isKeptAtUninstall, getUninstallPolicy} from '../../manifest/uninstall-policy.ts';
import {getPendingDeletion} from '../../ownership/owner-of.ts';
import type {JsonValue} from '../../record/types.ts';
import {summarizeLiveResource, getOwningRelease, createPlannedResource} from '../planned-object.ts';
import type {PlannedObject} from '../types.ts';
import {skipsUnownedResources, isAlreadyUninstalled, getRevisionToUninstall, type UninstallFacts} from './facts.ts';

type DeletionPrediction = Pick<PlannedObject, 'change' | 'why'>;

/** Empty if the release is already uninstalled. */
export const listUninstallResources = (facts: Pick<UninstallFacts, 'documents' | 'cluster' | 'served' | 'history'>): readonly ManifestObject[] => isAlreadyUninstalled(facts)
	? []
	: resolveManifestObjects(facts.documents, facts.cluster.namespace, facts.served.known ? facts.served.value.kinds : null);

/**
 * Returns why an uninstall skips a stored document, or null if it deletes the resource.
 * Helm reads `helm.sh/resource-policy` from the manifest, never from the live resource, and also skips the document,
 * silently, for values other than `keep`. Hooks that appear in the manifest are skipped too.
 */
const findSkipReason = ({document}: ManifestObject): string | null => {
	if (document.annotations['helm.sh/hook'] !== undefined && document.listed === null) {
		return 'it is a hook, so only its delete policies can remove it';
	}

	const policy = getUninstallPolicy(document);
	if (policy === null) {
		return null;
	}

	return isKeptAtUninstall(document)
		? 'the stored helm.sh/resource-policy is keep, so Helm leaves it orphaned'
		: `the stored helm.sh/resource-policy is "${policy}" rather than keep, but Helm still silently leaves it`;
};

/** Helm 4.3 requires the managed-by label and both ownership annotations to match (verified on 4.3.1). */
const hasMatchingOwnership = ({history, cluster}: UninstallFacts, live: JsonValue): boolean => {
	const {managedBy, release, namespace} = readHelmOwnership(live);
	return managedBy === 'Helm' && release === history.release.name && namespace === cluster.namespace;
};

const predictLiveDeletion = (facts: UninstallFacts, live: JsonValue): DeletionPrediction => {
	if (!hasMatchingOwnership(facts, live) && skipsUnownedResources(facts)) {
		const owner = getOwningRelease(live, facts.cluster);
		const thisRelease = `${facts.cluster.namespace}/${facts.history.release.name}`;
		return {change: 'keep', why: `${owner === null || owner === thisRelease ? 'its ownership metadata is missing or incomplete' : `it belongs to release ${owner}`}: Helm ${facts.helm!.version} leaves it`};
	}

	const deletion = getPendingDeletion(live);
	return {change: 'delete', why: deletion === null ? `in revision ${getRevisionToUninstall(facts)?.revision ?? '?'}` : `terminating since ${deletion.since}${deletion.finalizers.length === 0 ? '' : `, waiting for ${deletion.finalizers.join(', ')}`}`};
};

const predictDeletion = (facts: UninstallFacts, object: ManifestObject): DeletionPrediction => {
	const skipReason = findSkipReason(object);
	const found = facts.live.get(object.address);
	if (found?.known !== true) {
		return skipReason === null ? {change: 'delete', why: `in revision ${getRevisionToUninstall(facts)?.revision ?? '?'}; the live resource was not checked`} : {change: 'keep', why: skipReason};
	}

	if (found.value === null) {
		return {change: 'same', why: skipReason === null ? 'already absent: nothing to delete' : `already absent; ${skipReason}`};
	}

	return skipReason === null ? predictLiveDeletion(facts, found.value) : {change: 'keep', why: skipReason};
};

const planResourceDeletion = (facts: UninstallFacts, object: ManifestObject): PlannedObject => {
	const found = facts.live.get(object.address);
	const liveSummary = found?.known === true && found.value !== null ? summarizeLiveResource(found.value, facts.cluster) : {};
	return createPlannedResource(object, {...predictDeletion(facts, object), ...liveSummary});
};

const uninstallChangeOrder: ReadonlyArray<PlannedObject['change']> = ['delete', 'unknown', 'keep', 'same', 'create', 'patch'];

/**
 * Predicts the outcome for each distinct resource in the latest readable manifest, in the order deleted, kept, already
 * absent.
 */
export const planUninstallResources = (facts: UninstallFacts): readonly PlannedObject[] => new Map(listUninstallResources(facts).map(object => [object.address, planResourceDeletion(facts, object)]))
	.values()
	.toArray()
	.toSorted((a, b) => uninstallChangeOrder.indexOf(a.change) - uninstallChangeOrder.indexOf(b.change));
