import {formatCount} from '../../text/plural.ts';
import {getConditions, findConditionWithStatus, getIntegerField, hasStatus, getSpec, getResourceStatus} from '../read.ts';
import {reportFailed, joinReasons, podCreationFailurePrefix, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** The Deployment controller treats `math.MaxInt32` as no deadline. */
const noProgressDeadline = 2_147_483_647;

/** Checks the replica counts in the same order as kstatus. Returns null if they all match. */
const describeReplicaMismatch = (desired: number, status: Readonly<Record<'all' | 'updated' | 'ready' | 'available', number>>): string | null => {
	if (desired > status.all) {
		return `${status.all} of ${desired} replicas exist`;
	}

	if (desired > status.updated) {
		return `${status.updated} of ${desired} replicas are updated`;
	}

	if (status.all > desired) {
		return `waiting for ${formatCount(status.all - desired, 'extra replica')} to terminate (${status.all} current, ${desired} desired)`;
	}

	if (status.updated > status.available) {
		return `${status.available} of ${status.updated} replicas are available`;
	}

	return desired > status.ready ? `${status.ready} of ${desired} replicas are ready` : null;
};

/**
 * As in kstatus, a Deployment fails only when it exceeds its progress deadline.
 * A paused Deployment with all its replicas is ready, and Helm 4 does not wait for it either. Pod creation errors come
 * from the `ReplicaFailure` condition; other pod failures are visible only on the pods.
 */
export const evaluateDeployment: KindEvaluator = object => {
	const spec = getSpec(object);
	const status = getResourceStatus(object);
	const desired = getIntegerField(spec, 'replicas') ?? 1;
	const count = (key: string): number => getIntegerField(status, key) ?? 0;
	const counts = {all: count('replicas'), updated: count('updatedReplicas'), ready: count('readyReplicas'), available: count('availableReplicas')};
	const isPaused = spec['paused'] === true;
	const deadline = getIntegerField(spec, 'progressDeadlineSeconds') ?? noProgressDeadline;
	const conditions = getConditions(object);
	const replicaFailure = findConditionWithStatus(object, 'ReplicaFailure', 'True');

	if (conditions.some(({type, reason}) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded')) {
		return reportFailed(joinReasons(`the rollout exceeded its progress deadline${deadline === noProgressDeadline ? '' : ` of ${deadline} s`}: ${counts.available} of ${desired} replicas are available`, replicaFailure && formatStatusReason(podCreationFailurePrefix, replicaFailure)));
	}

	const mismatch = describeReplicaMismatch(desired, counts);
	if (mismatch !== null) {
		return reportProgressing(joinReasons(mismatch, replicaFailure && formatStatusReason(podCreationFailurePrefix, replicaFailure), isPaused ? 'the rollout is paused and will not progress until resumed' : null));
	}

	const isRolloutComplete = isPaused || deadline === noProgressDeadline || conditions.some(condition => condition.type === 'Progressing' && condition.reason === 'NewReplicaSetAvailable' && hasStatus(condition, 'True'));
	if (!isRolloutComplete) {
		return reportProgressing('the latest ReplicaSet is not available yet');
	}

	const isAvailable = findConditionWithStatus(object, 'Available', 'True') !== null;
	return isAvailable ? reportReady(joinReasons(desired === 0 ? 'scaled to 0 replicas' : `${counts.ready} of ${desired} replicas are ready`, isPaused ? 'the rollout is paused' : null)) : reportProgressing('the Available condition is not True yet');
};
