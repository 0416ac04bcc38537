import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {getChildMapping, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {removeFieldAtPath} from './merge.ts';
import {deleteObject, listDependents, type LiveObjects} from './objects.ts';

export const getPodTemplate = (workload: JsonValue): JsonValue =>
	removeFieldAtPath(getChildMapping(getChildMapping(workload, 'spec'), 'template'), [
		'metadata',
		'labels',
		'pod-template-hash',
	]);

/**
 * Completes the rollout of a Deployment that returned to a ReplicaSet whose pods are all still ready, and removes its
 * other ReplicaSets. Any other rollout is left unfinished, because nothing tells whether new pods would start.
 */
export const completeRevertedRollout = (live: LiveObjects, target: ObjectName, time: string): void => {
	const deployment = live.get(target);
	const {replicas = 1, paused} = getChildMapping(deployment, 'spec');
	if (target.kind !== 'Deployment' || !isMapping(deployment) || paused === true) {
		return;
	}

	const replicaSets = listDependents(live, deployment).filter(({kind}) => kind === 'ReplicaSet');
	const current = replicaSets.find(({value}) => isJsonEqual(getPodTemplate(value), getPodTemplate(deployment)));
	if (current === undefined || getChildMapping(current.value, 'status')['readyReplicas'] !== replicas) {
		return;
	}

	for (const replicaSet of replicaSets) {
		if (replicaSet !== current) {
			deleteObject(live, replicaSet, {time});
		}
	}

	live.write(target, {
		...deployment,
		status: {
			observedGeneration: getChildMapping(deployment, 'metadata')['generation'] ?? 1,
			replicas,
			updatedReplicas: replicas,
			readyReplicas: replicas,
			availableReplicas: replicas,
			conditions: [
				{type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable'},
				{type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable'},
			],
		},
	});
};
