import {formatCount} from '../../text/plural.ts';
import {findConditionWithStatus, getIntegerField, getSpec, getResourceStatus} from '../read.ts';
import {podCreationFailurePrefix, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** Applies the kstatus ReplicaSet rule to ReplicaSets and ReplicationControllers. */
export const evaluateReplicaSet: KindEvaluator = object => {
	const replicaFailure = findConditionWithStatus(object, 'ReplicaFailure', 'True');
	if (replicaFailure !== null) {
		return reportProgressing(formatStatusReason(podCreationFailurePrefix, replicaFailure));
	}

	const status = getResourceStatus(object);
	const desired = getIntegerField(getSpec(object), 'replicas') ?? 1;
	const current = getIntegerField(status, 'replicas') ?? 0;
	for (const [key, label] of [['fullyLabeledReplicas', 'are fully labeled'], ['availableReplicas', 'are available'], ['readyReplicas', 'are ready']] as const) {
		const actual = getIntegerField(status, key) ?? 0;
		if (desired > actual) {
			return reportProgressing(`${actual} of ${desired} replicas ${label}`);
		}
	}

	return current > desired ? reportProgressing(`waiting for ${formatCount(current - desired, 'extra replica')} to terminate (${current} current, ${desired} desired)`) : reportReady(desired === 0 ? 'scaled to 0 replicas' : `${desired} of ${desired} replicas are ready`);
};
