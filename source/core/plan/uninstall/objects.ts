import {marksOf} from '../../drift/marks.ts';
import {manifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {isKeptAtUninstall, uninstallPolicy} from '../../manifest/uninstall-policy.ts';
import {leavingOf} from '../../ownership/owner-of.ts';
import type {JsonValue} from '../../record/types.ts';
import {ofLive, ownerIn, plannedObject} from '../planned-object.ts';
import type {PlannedObject} from '../types.ts';
import {leavesForeign, onlyRecordsLeft, takenLast, type UninstallFacts} from './facts.ts';

type Fate = Pick<PlannedObject, 'change' | 'why'>;

/** Empty if the release is already uninstalled. */
export const takenObjects = (facts: Pick<UninstallFacts, 'documents' | 'cluster' | 'served' | 'history'>): readonly ManifestObject[] => onlyRecordsLeft(facts)
	? []
	: manifestObjects(facts.documents, facts.cluster.namespace, facts.served.known ? facts.served.value.kinds : null);

/**
 * Returns why an uninstall skips a stored document, or null if it deletes the resource.
 * Helm reads `helm.sh/resource-policy` from the manifest, never from the live resource, and also skips the document,
 * silently, for values other than `keep`. Hooks that appear in the manifest are skipped too.
 */
const leftByManifest = ({document}: ManifestObject): string | null => {
	if (document.annotations['helm.sh/hook'] !== undefined && document.listed === null) {
		return 'it is a hook, so only its delete policies can remove it';
	}

	const policy = uninstallPolicy(document);
	if (policy === null) {
		return null;
	}

	return isKeptAtUninstall(document)
		? 'the stored helm.sh/resource-policy is keep, so Helm leaves it orphaned'
		: `the stored helm.sh/resource-policy is "${policy}" rather than keep, but Helm still silently leaves it`;
};

/** Helm 4.3 requires the managed-by label and both ownership annotations to match (verified on 4.3.1). */
const isOurs = ({history, cluster}: UninstallFacts, live: JsonValue): boolean => {
	const {managedBy, release, namespace} = marksOf(live);
	return managedBy === 'Helm' && release === history.release.name && namespace === cluster.namespace;
};

const liveFate = (facts: UninstallFacts, live: JsonValue): Fate => {
	if (!isOurs(facts, live) && leavesForeign(facts)) {
		const owner = ownerIn(live, facts.cluster);
		const mine = `${facts.cluster.namespace}/${facts.history.release.name}`;
		return {change: 'keep', why: `${owner === null || owner === mine ? 'its ownership metadata is missing or incomplete' : `it belongs to release ${owner}`}: Helm ${facts.helm!.version} leaves it`};
	}

	const leaving = leavingOf(live);
	return {change: 'delete', why: leaving === null ? `in revision ${takenLast(facts)?.revision ?? '?'}` : `terminating since ${leaving.since}${leaving.finalizers.length === 0 ? '' : `, waiting for ${leaving.finalizers.join(', ')}`}`};
};

const fateOf = (facts: UninstallFacts, object: ManifestObject): Fate => {
	const left = leftByManifest(object);
	const found = facts.live.get(object.address);
	if (found?.known !== true) {
		return left === null ? {change: 'delete', why: `in revision ${takenLast(facts)?.revision ?? '?'}; the live resource was not checked`} : {change: 'keep', why: left};
	}

	if (found.value === null) {
		return {change: 'same', why: left === null ? 'already absent: nothing to delete' : `already absent; ${left}`};
	}

	return left === null ? liveFate(facts, found.value) : {change: 'keep', why: left};
};

const plannedOf = (facts: UninstallFacts, object: ManifestObject): PlannedObject => {
	const found = facts.live.get(object.address);
	const seen = found?.known === true && found.value !== null ? ofLive(found.value, facts.cluster) : {};
	return plannedObject(object, {...fateOf(facts, object), ...seen});
};

const order: ReadonlyArray<PlannedObject['change']> = ['delete', 'unknown', 'keep', 'same', 'create', 'patch'];

/**
 * Predicts the outcome for each distinct resource in the latest readable manifest, in the order deleted, kept, already
 * absent.
 */
export const uninstalledObjects = (facts: UninstallFacts): readonly PlannedObject[] => new Map(takenObjects(facts).map(object => [object.address, plannedOf(facts, object)]))
	.values()
	.toArray()
	.toSorted((a, b) => order.indexOf(a.change) - order.indexOf(b.change));
