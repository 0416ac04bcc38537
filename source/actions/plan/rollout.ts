/** Predicts which pods a workload replaces on the way from its live to its predicted state. */
import {listOwnedPods} from '../../consequences/lookup.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {compareObjects} from '../../drift/compare.ts';
import {equivalenceNormalizers} from '../../drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../drift/normalizer.ts';
import {findOwner} from '../../graph/owners.ts';
import {
	getLabels,
	getName,
	getNamespace,
	getUid,
	isPodActive,
	isTerminating,
	objectAt,
} from '../../kubernetes/fields.ts';
import {findRolloutObstacle, isBelowPartition} from '../../kubernetes/workloads.ts';
import {isJsonEqual, type ApiObject, type JsonValue, type Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import {describeRollout} from './pod-steps.ts';
import type {PlannedRollout} from './types.ts';

const getTemplate = (workload: ApiObject): Mapping => objectAt(workload, 'spec.template') as Mapping;

/** A predicted template lacks the defaults that the API server will add. */
function hasTemplate({apiVersion = null, kind = null, ...workload}: Mapping, template: JsonValue): boolean {
	if (isJsonEqual(getTemplate(workload), template)) {
		return true;
	}

	const {changes, extras, folded} = compareObjects({
		desired: {apiVersion, kind, spec: {template: getTemplate(workload)}},
		live: {apiVersion, kind, spec: {template}},
		managers: [],
		normalizers: equivalenceNormalizers,
		clusterContext: emptyDriftClusterContext,
	});
	return changes.length === 0 && extras.length === 0 && folded.every(({code}) => code !== 'order');
}

export const changesPodTemplate = (live: Mapping, predicted: Mapping): boolean =>
	!hasTemplate(predicted, getTemplate(live));

/** Lists the values that the pods of an earlier rollout of the predicted template have in their hash label. */
function listMatchingHashes(related: RelatedLookup, live: Mapping, predicted: Mapping): readonly unknown[] {
	const isDeployment = live['kind'] === 'Deployment';
	const kind = isDeployment ? 'ReplicaSet' : 'ControllerRevision';
	return (related({apiVersion: 'apps/v1', kind, namespace: getNamespace(live)}) ?? [])
		.filter(revision => findOwner(revision)?.source['uid'] === getUid(live))
		.flatMap(revision => {
			const template = isDeployment
				? replaceValue(getTemplate(revision), ['metadata', 'labels', 'pod-template-hash'])
				: replaceValue(getTemplate(objectAt(revision, 'data')), ['$patch']);
			// A StatefulSet labels its pods with the name of the revision, and the others with the hash at its end.
			return hasTemplate(predicted, template) ? [getName(revision), getName(revision).split('-').at(-1)] : [];
		});
}

/** Pods that already have the predicted template stay, as when a stuck rollout is rolled back. */
export function predictRollout(related: RelatedLookup, live: Mapping, predicted: Mapping): PlannedRollout {
	const rollout = describeRollout(predicted);
	if (!changesPodTemplate(live, predicted) || findRolloutObstacle(predicted) !== null) {
		return {...rollout, pods: 0};
	}

	const getHash = (pod: ApiObject): string | undefined =>
		getLabels(pod)['pod-template-hash'] ?? getLabels(pod)['controller-revision-hash'];
	const running = (listOwnedPods(related, live) ?? []).filter(
		pod =>
			isPodActive(pod) &&
			!isTerminating(pod) &&
			!(live['kind'] === 'StatefulSet' && isBelowPartition(pod, predicted)),
	);
	const hashes = running.length === 0 ? [] : listMatchingHashes(related, live, predicted);
	const keptPods = Math.min(running.filter(pod => hashes.includes(getHash(pod))).length, rollout.pods);
	return keptPods === 0 ? rollout : {...rollout, pods: rollout.pods - keptPods, keptPods};
}
