import {
	findConditionWithStatus,
	getConditions,
	getIntegerField,
	getResourceStatus,
	getSpec,
	hasStatus,
} from '../kubernetes/object-fields.ts';
import {formatCount} from '../shared/format.ts';
import {getNonEmptyStringField, getObjectField, getStringField} from '../shared/json.ts';
import {
	describePodRejection,
	extendReason,
	formatStatusReason,
	reportFailed,
	reportProgressing,
	reportReady,
} from './messages.ts';
import type {KindEvaluator} from './types.ts';

/** As in kstatus, a CronJob is ready once it exists. Its Jobs are evaluated separately. */
export const evaluateCronJob: KindEvaluator = object => {
	const lastScheduleTime = getNonEmptyStringField(getResourceStatus(object), 'lastScheduleTime');
	const summary =
		lastScheduleTime === null ? 'no Job has been scheduled yet' : `last Job scheduled at ${lastScheduleTime}`;
	return reportReady(summary, getSpec(object)['suspend'] === true ? 'the CronJob is suspended' : null);
};

/**
 * Follows kstatus. With the `OnDelete` strategy, outdated pods are acceptable because they are only replaced when
 * deleted manually.
 */
export const evaluateDaemonSet: KindEvaluator = object => {
	const status = getResourceStatus(object);
	const desired = getIntegerField(status, 'desiredNumberScheduled');
	if (
		getIntegerField(getObjectField(object, 'metadata'), 'generation') === null ||
		getIntegerField(status, 'observedGeneration') === null ||
		desired === null
	) {
		return reportProgressing('the DaemonSet controller has not observed it yet');
	}

	const isOnDelete = getStringField(getObjectField(getSpec(object), 'updateStrategy'), 'type') === 'OnDelete';
	const counts = [
		['currentNumberScheduled', 'are scheduled'],
		...(isOnDelete ? [] : [['updatedNumberScheduled', 'are updated'] as const]),
		['numberAvailable', 'are available'],
		['numberReady', 'are ready'],
	] as const;
	for (const [key, label] of counts) {
		const actual = getIntegerField(status, key) ?? 0;
		if (desired > actual) {
			return reportProgressing(`${actual} of ${desired} pods ${label}`);
		}
	}

	const summary = desired === 0 ? 'no nodes are eligible to run it' : `${desired} of ${desired} pods are ready`;
	const updated = getIntegerField(status, 'updatedNumberScheduled') ?? 0;
	return reportReady(
		summary,
		isOnDelete && updated < desired
			? `${updated} updated, the rest must be deleted manually to update (OnDelete)`
			: null,
	);
};

/** The Deployment controller treats `math.MaxInt32` as no deadline. */
const noProgressDeadline = 2_147_483_647;

const describeSurplus = (current: number, desired: number): string =>
	`waiting for ${formatCount(current - desired, 'extra replica')} to terminate (${current} current, ${desired} desired)`;

/** Checks the replica counts in the same order as kstatus. Returns null if they all match. */
const describeReplicaMismatch = (
	desired: number,
	status: Readonly<Record<'all' | 'updated' | 'ready' | 'available', number>>,
): string | null => {
	if (desired > status.all) {
		return `${status.all} of ${desired} replicas exist`;
	}

	if (desired > status.updated) {
		return `${status.updated} of ${desired} replicas are updated`;
	}

	if (status.all > desired) {
		return describeSurplus(status.all, desired);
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
	const counts = {
		all: count('replicas'),
		updated: count('updatedReplicas'),
		ready: count('readyReplicas'),
		available: count('availableReplicas'),
	};
	const isPaused = spec['paused'] === true;
	const deadline = getIntegerField(spec, 'progressDeadlineSeconds') ?? noProgressDeadline;
	const conditions = getConditions(object);
	const replicaFailure = findConditionWithStatus(object, 'ReplicaFailure', 'True');

	if (conditions.some(({type, reason}) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded')) {
		const reason =
			'the rollout exceeded its progress ' +
			`deadline${deadline === noProgressDeadline ? '' : ` of ${deadline} s`}: ` +
			`${counts.available} of ${desired} replicas are available`;
		return {status: 'failed', ...extendReason({reason}, replicaFailure && describePodRejection(replicaFailure))};
	}

	const mismatch = describeReplicaMismatch(desired, counts);
	if (mismatch !== null) {
		return {
			status: 'progressing',
			...extendReason(
				{reason: mismatch},
				replicaFailure && describePodRejection(replicaFailure),
				isPaused ? 'the rollout is paused and will not progress until resumed' : null,
			),
		};
	}

	const isRolloutComplete =
		isPaused ||
		deadline === noProgressDeadline ||
		conditions.some(
			condition =>
				condition.type === 'Progressing' &&
				condition.reason === 'NewReplicaSetAvailable' &&
				hasStatus(condition, 'True'),
		);
	if (!isRolloutComplete) {
		return reportProgressing('the latest ReplicaSet is not available yet');
	}

	const isAvailable = findConditionWithStatus(object, 'Available', 'True') !== null;
	return isAvailable
		? reportReady(
				desired === 0 ? 'scaled to 0 replicas' : `${counts.ready} of ${desired} replicas are ready`,
				isPaused ? 'the rollout is paused' : null,
			)
		: reportProgressing('the Available condition is not True yet');
};

/**
 * As in kstatus, a Job is ready once it has started, unless it has failed. Helm waits for completion only with
 * --wait-for-jobs.
 */
export const evaluateJob: KindEvaluator = object => {
	const spec = getSpec(object);
	const status = getResourceStatus(object);
	const completions = getIntegerField(spec, 'completions') ?? getIntegerField(spec, 'parallelism') ?? 1;
	const count = (key: string): number => getIntegerField(status, key) ?? 0;

	if (findConditionWithStatus(object, 'Complete', 'True') !== null) {
		return reportReady(`complete: ${count('succeeded')} of ${completions} pods succeeded`);
	}

	// `FailureTarget` is set before `Failed`, while the pods are still terminating.
	const failureCondition =
		findConditionWithStatus(object, 'Failed', 'True') ?? findConditionWithStatus(object, 'FailureTarget', 'True');
	if (failureCondition !== null) {
		return reportFailed(
			formatStatusReason(`the Job failed (${formatCount(count('failed'), 'failed pod')})`, failureCondition),
		);
	}

	if (spec['suspend'] === true) {
		return reportProgressing('the Job is suspended and will not run until resumed');
	}

	return (getStringField(status, 'startTime') ?? '') === ''
		? reportProgressing('the Job has not started')
		: reportReady(
				`running: ${count('succeeded')} of ${completions} pods succeeded, ${count('active')} active`,
				count('failed') === 0
					? null
					: `${formatCount(count('failed'), 'pod')} failed so far, and the Job stops retrying ` +
							`after ${formatCount((getIntegerField(spec, 'backoffLimit') ?? 6) + 1, 'failure')}`,
			);
};

/** Applies the kstatus ReplicaSet rule to ReplicaSets and ReplicationControllers. */
export const evaluateReplicaSet: KindEvaluator = object => {
	const replicaFailure = findConditionWithStatus(object, 'ReplicaFailure', 'True');
	if (replicaFailure !== null) {
		return reportProgressing(describePodRejection(replicaFailure));
	}

	const status = getResourceStatus(object);
	const desired = getIntegerField(getSpec(object), 'replicas') ?? 1;
	const current = getIntegerField(status, 'replicas') ?? 0;
	for (const [key, label] of [
		['fullyLabeledReplicas', 'are fully labeled'],
		['availableReplicas', 'are available'],
		['readyReplicas', 'are ready'],
	] as const) {
		const actual = getIntegerField(status, key) ?? 0;
		if (desired > actual) {
			return reportProgressing(`${actual} of ${desired} replicas ${label}`);
		}
	}

	return current > desired
		? reportProgressing(describeSurplus(current, desired))
		: reportReady(desired === 0 ? 'scaled to 0 replicas' : `${desired} of ${desired} replicas are ready`);
};

/**
 * Uses replica counts and revisions, as kstatus does, because the StatefulSet controller sets no conditions.
 * With a partition, only pods at or above that ordinal must be updated. With `OnDelete` none must be, but unlike
 * kstatus we still require the pods to be ready.
 */
export const evaluateStatefulSet: KindEvaluator = object => {
	const spec = getSpec(object);
	const status = getResourceStatus(object);
	const strategy = getObjectField(spec, 'updateStrategy');
	const desired = getIntegerField(spec, 'replicas') ?? 1;
	const count = (key: string): number => getIntegerField(status, key) ?? 0;
	const current = count('replicas');

	if (desired > current) {
		return reportProgressing(`${current} of ${desired} replicas exist`);
	}

	const readyCount = count('readyReplicas');
	if (desired > readyCount) {
		return reportProgressing(`${readyCount} of ${desired} replicas are ready`);
	}

	if (current > desired) {
		return reportProgressing(describeSurplus(current, desired));
	}

	const updated = count('updatedReplicas');
	const summary = desired === 0 ? 'scaled to 0 replicas' : `${readyCount} of ${desired} replicas are ready`;
	const isUpToDate = getStringField(status, 'currentRevision') === getStringField(status, 'updateRevision');
	if (getStringField(strategy, 'type') === 'OnDelete') {
		return reportReady(
			summary,
			isUpToDate ? null : `${updated} updated, the rest must be deleted manually to update (OnDelete)`,
		);
	}

	const partition = getIntegerField(getObjectField(strategy, 'rollingUpdate'), 'partition');
	if (partition !== null) {
		const expectedUpdated = Math.max(0, desired - partition);
		return updated < expectedUpdated
			? reportProgressing(`${updated} of ${expectedUpdated} replicas are updated`)
			: reportReady(
					summary,
					partition === 0 || isUpToDate
						? null
						: `${updated} updated, the rest are held back by partition ${partition}`,
				);
	}

	if (desired > count('currentReplicas')) {
		return reportProgressing(`${count('currentReplicas')} of ${desired} replicas are at the current revision`);
	}

	return isUpToDate ? reportReady(summary) : reportProgressing('waiting for currentRevision to match updateRevision');
};
