import {getStringField, type ApiObject} from '../object/api-value.ts';
import {explainUnboundPvc, type PvcContext} from './claim-reason.ts';
import type {EventRecord} from './events.ts';
import type {EvaluatedPod} from './pods/judge-pod.ts';
import {findConditionWithStatus} from './read.ts';
import type {HealthResult} from './types.ts';
import {reportFailed, joinReasons, podCreationFailurePrefix, reportProgressing, formatStatusReason, normalizeStatusMessage} from './words.ts';

/** The related resources and events that affect the health of a resource. */
export type RelatedHealth = {
	/** Least healthy first, or null if pods could not be listed. */
	readonly pods: readonly EvaluatedPod[] | null;
	/** Warning events for the resource and its ReplicaSets or Jobs, newest first. */
	readonly warnings: readonly EventRecord[];
	/** The latest Job of a CronJob. Null for other kinds or if there is no Job. */
	readonly job: (HealthResult & {readonly name: string}) | null;
	/** Set only for a PersistentVolumeClaim. */
	readonly claim: PvcContext | null;
};

/** Evicted, terminating and old-revision pods do not predict the outcome of the current rollout. */
const isObsoletePod = ({leftOver, current}: EvaluatedPod): boolean => leftOver || current === false;

const describeRecoveryOutlook = ({isDefinite: sure}: EvaluatedPod): string => sure ? 'it will not recover until this is fixed' : 'unlikely to become ready without intervention';

const describeWorstPod = (pods: readonly EvaluatedPod[], worst: EvaluatedPod): string => {
	const failing = pods.filter(({status}) => status === 'failed').length;
	return `${failing > 1 ? `${failing} pods are failing; ` : ''}pod ${worst.name}${worst.current === false ? ' (from an older revision)' : ''}: ${worst.reason ?? ''}`;
};

/**
 * Deployments and ReplicaSets report pod creation failures in a condition that clears on recovery; their reason already
 * includes it, so the result is an empty string. Other controllers only emit an event.
 */
const findPodCreationFailure = (object: ApiObject, pods: readonly EvaluatedPod[] | null, warnings: readonly EventRecord[]): string | null => {
	if (getStringField(object, 'kind') === 'Deployment' || getStringField(object, 'kind') === 'ReplicaSet') {
		return findConditionWithStatus(object, 'ReplicaFailure', 'True') === null ? null : '';
	}

	const newestPod = Math.max(0, ...(pods ?? []).map(({created}) => created ?? 0));
	const failureEvent = warnings.find(({reason, time, at}) => reason === 'FailedCreate' && (time === null || at >= newestPod));
	return failureEvent === undefined ? null : formatStatusReason(podCreationFailurePrefix, {reason: '', message: failureEvent.message});
};

const applyPodHealth = (object: ApiObject, baseHealth: HealthResult, pods: readonly EvaluatedPod[]): HealthResult => {
	const activePods = pods.filter(pod => !isObsoletePod(pod));
	const worst = [...activePods, ...pods].find(({reason}) => reason !== null) ?? null;
	if (worst === null || (baseHealth.status === 'ready' && findConditionWithStatus(object, 'Complete', 'True') !== null)) {
		return baseHealth;
	}

	const reason = joinReasons(baseHealth.reason, describeWorstPod(activePods, worst));
	if (baseHealth.status === 'failed') {
		return reportFailed(reason);
	}

	// A Job replaces failed pods until it reaches its backoff limit.
	const isRetried = getStringField(object, 'kind') === 'Job' && worst.phase === 'Failed';
	if (worst.status === 'failed' && !isRetried && !isObsoletePod(worst)) {
		return reportFailed(joinReasons(reason, describeRecoveryOutlook(worst)));
	}

	if (baseHealth.status === 'unknown' || (baseHealth.status === 'ready' && isObsoletePod(worst))) {
		return baseHealth;
	}

	return baseHealth.status === 'ready' && worst.status === 'ready' ? {status: 'ready', reason} : reportProgressing(reason);
};

const appendLatestWarning = (baseHealth: HealthResult, warnings: readonly EventRecord[]): HealthResult => {
	const [newest] = warnings;
	return baseHealth.status === 'ready' || newest === undefined || (baseHealth.reason ?? '').includes(newest.message) ? baseHealth : {...baseHealth, reason: joinReasons(baseHealth.reason, formatStatusReason('latest warning', newest))};
};

/**
 * Combines the status of a resource with its pods and warning events into one sentence about the most severe issue.
 * A progressing workload counts as failed if its pods crash, lack their image or configuration, or cannot be created.
 * Its controller would report that only after the progress deadline (600 s for a Deployment), or never.
 */
export const combineHealth = (object: ApiObject, baseHealth: HealthResult, {pods, warnings, job, claim}: RelatedHealth): HealthResult => {
	if (claim !== null) {
		return explainUnboundPvc(baseHealth, claim, warnings);
	}

	if (job !== null) {
		return job.status === 'ready' ? baseHealth : {status: job.status, reason: joinReasons(baseHealth.reason, `latest Job ${job.name}: ${job.reason ?? ''}`)};
	}

	const creationFailure = baseHealth.status === 'progressing' ? findPodCreationFailure(object, pods, warnings) : null;
	if (creationFailure !== null) {
		return reportFailed(joinReasons(baseHealth.reason, creationFailure, 'unlikely to become ready without intervention'));
	}

	// Pod evaluation already takes warning events into account.
	if (getStringField(object, 'kind') === 'Pod') {
		return baseHealth;
	}

	const health = applyPodHealth(object, baseHealth, pods ?? []);
	return health.reason === baseHealth.reason ? appendLatestWarning(baseHealth, warnings.filter(({message}) => normalizeStatusMessage(message) !== '')) : health;
};
