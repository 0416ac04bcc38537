/** Predicts what happens to the pods of a workload that is deleted and created again. */
import {listOwnedPods} from '../../consequences/lookup.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {appliesTo} from '../../graph/graph.ts';
import {getLabels, objectAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {getDesiredPods, isRolloutKind} from '../../kubernetes/workloads.ts';
import type {ApiObject, Mapping} from '../../shared/json.ts';
import {predictRollout} from '../plan/rollout.ts';
import type {PlannedRollout} from '../plan/types.ts';

/** Pods that the new workload does not select would run forever, or keep the names that it needs. */
export const keepsPods = (related: RelatedLookup, live: Mapping, predicted: Mapping): boolean =>
	isRolloutKind(getLiveObjectName(live)) &&
	[objectAt(live, 'spec.template'), ...(listOwnedPods(related, live) ?? [])].every(pod => appliesTo(predicted, pod));

/**
 * A new DaemonSet starts at template generation 1, and takes an adopted pod of that generation for up to date, whatever
 * its template is (verified on Kubernetes 1.34).
 */
export const listMistakenPods = (related: RelatedLookup, live: Mapping): readonly ApiObject[] =>
	(live['kind'] === 'DaemonSet' ? (listOwnedPods(related, live) ?? []) : []).filter(
		pod => getLabels(pod)['pod-template-generation'] === '1',
	);

/** Returns null for a resource that is not a workload. */
export function predictRecreatedRollout(
	related: RelatedLookup,
	{live, predicted}: {readonly live: Mapping; readonly predicted: Mapping},
): PlannedRollout | null {
	if (!isRolloutKind(getLiveObjectName(live))) {
		return null;
	}

	if (!keepsPods(related, live, predicted)) {
		return {workload: getLiveObjectName(live), pods: getDesiredPods(predicted), strategy: 'recreate'};
	}

	const rollout = predictRollout(related, live, predicted);
	return {...rollout, pods: Math.max(rollout.pods - listMistakenPods(related, live).length, 0)};
}
