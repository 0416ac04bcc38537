/** Reduces workloads and pods to what the release list needs, so that a whole cluster fits in memory. */
import {findTrackingApplication, type ApplicationName} from '../../gitops/application.ts';
import {isOwnedByKind} from '../../graph/owners.ts';
import {
	getAnnotations,
	getLabels,
	getName,
	isPodActive,
	listAt,
	objectAt,
	textAt,
	timeAt,
} from '../../kubernetes/fields.ts';
import {findConditionWithStatus, getIntegerField, getResourceStatus, getSpec} from '../../kubernetes/object-fields.ts';
import {getDesiredPods} from '../../kubernetes/workloads.ts';
import type {ApiObject, JsonValue} from '../../shared/json.ts';
import {parseWarningEvents} from '../events.ts';
import {isBatchKind} from '../owned-pods.ts';
import {evaluatePod} from '../pods.ts';
import {evaluateResourceHealth} from '../status.ts';
import type {EventRecord, HealthStatus} from '../types.ts';

/** The list cannot afford to read every pod, so it starts from these kinds. Triage finds the pods of any kind. */
export const workloadVersions: Readonly<Record<string, string>> = {
	Deployment: 'apps/v1',
	StatefulSet: 'apps/v1',
	DaemonSet: 'apps/v1',
	Job: 'batch/v1',
	CronJob: 'batch/v1',
	Rollout: 'argoproj.io/v1alpha1',
};

export type ResourceSummary = {readonly namespace: string | null; readonly name: string; readonly version: string};

export type WorkloadSummary = ResourceSummary & {
	readonly kind: string;
	/** `NAMESPACE/NAME` from Helm's ownership annotations, if it has them. */
	readonly release: string | null;
	readonly application: ApplicationName | null;
	readonly ready: number;
	readonly desired: number;
	readonly status: HealthStatus;
	/** Why the controller is not making progress. */
	readonly failure: string | null;
	/** Null if the workload's pods cannot tell more than its status. */
	readonly selector: ApiObject | null;
	readonly changedAt: number;
	/** When the latest rollout last made progress. */
	readonly settledAt: number;
};

export type PodSummary = ResourceSummary & {
	readonly labels: Readonly<Record<string, string>>;
	readonly isJobPod: boolean;
	readonly live: ApiObject;
};

export type EventSummary = ResourceSummary & EventRecord;

export const summarizeResource = (object: ApiObject): ResourceSummary => ({
	namespace: textAt(object, 'metadata.namespace'),
	name: getName(object),
	version: textAt(object, 'metadata.resourceVersion') ?? '',
});

/** The kubelet's back-off before a container's second restart. */
const minCrashLoopMs = 10_000;
const maxCrashIntervalMs = 60 * 60_000;

const getSettleTime = (object: ApiObject): number =>
	timeAt(
		listAt(object, 'status.conditions').find(({type}) => type === 'Progressing'),
		'lastUpdateTime',
	) ??
	timeAt(object, 'metadata.creationTimestamp') ??
	0;

/** Every crash changes a workload's status, so one that is unchanged since its rollout is not between crashes. */
function mayBeBetweenCrashes(object: ApiObject, changedAt: number, now: number): boolean {
	const writes = listAt(object, 'metadata.managedFields');
	const settledAt = getSettleTime(object);
	return writes.length === 0 || (changedAt >= settledAt + minCrashLoopMs && now - changedAt < maxCrashIntervalMs);
}

type WorkloadState = Pick<WorkloadSummary, 'ready' | 'desired' | 'status' | 'failure' | 'selector'>;

/** A CronJob has no selector, but its status names the Jobs that are running, oldest first. */
function selectBatchPods(object: ApiObject): ApiObject | null {
	const uid = textAt(listAt(object, 'status.active').at(-1), 'uid');
	return uid === null
		? objectAt(object, 'spec.selector')
		: {matchLabels: {'batch.kubernetes.io/controller-uid': uid}};
}

function getBatchState(object: ApiObject, kind: string): WorkloadState {
	const isActive = listAt(object, 'status.active').length > 0 || Number(textAt(object, 'status.active')) > 0;
	const hasLastRunFailed =
		!isActive &&
		getSpec(object)['suspend'] !== true &&
		(timeAt(object, 'status.lastScheduleTime') ?? 0) > (timeAt(object, 'status.lastSuccessfulTime') ?? 0);
	const reason =
		findConditionWithStatus(object, 'Failed', 'True')?.reason ?? (hasLastRunFailed ? 'latest run' : null);
	return {
		ready: 0,
		desired: 0,
		status: reason === null ? 'ready' : 'failed',
		failure: reason === null ? null : `${kind}/${getName(object)} failed (${reason})`,
		selector: isActive ? selectBatchPods(object) : null,
	};
}

function getRolloutState(object: ApiObject, kind: string, changedAt: number, now: number): WorkloadState {
	const counts = getResourceStatus(object);
	// The items of a list have no kind.
	const workload = {apiVersion: workloadVersions[kind]!, kind, ...object};
	const {status} = evaluateResourceHealth(workload);
	const needsPods = status === 'ready' ? mayBeBetweenCrashes(object, changedAt, now) : status !== 'unknown';
	const findFailure = (): string | null =>
		findConditionWithStatus(object, 'ReplicaFailure', 'True')?.reason ??
		findConditionWithStatus(object, 'Progressing', 'False')?.reason ??
		(kind === 'Deployment' && getSpec(object)['paused'] === true ? 'rollout paused' : null);
	return {
		ready: getIntegerField(counts, kind === 'DaemonSet' ? 'numberReady' : 'readyReplicas') ?? 0,
		desired: getDesiredPods(workload),
		status,
		failure: status === 'ready' ? null : findFailure(),
		selector: needsPods && 'selector' in getSpec(object) ? objectAt(object, 'spec.selector') : null,
	};
}

/** Returns null if neither Helm nor Argo CD deployed it. */
export function summarizeWorkload(object: ApiObject, kind: string, now: number): WorkloadSummary | null {
	// The Jobs of an application are mostly hooks, which outlast the sync that ran them.
	const application = kind === 'Job' ? null : findTrackingApplication(object);
	if (
		application === null &&
		getLabels(object)['app.kubernetes.io/managed-by'] !== 'Helm' &&
		!('meta.helm.sh/release-name' in getAnnotations(object))
	) {
		return null;
	}

	const resource = summarizeResource(object);
	const annotations = getAnnotations(object);
	const name = 'helm.sh/hook' in annotations ? undefined : annotations['meta.helm.sh/release-name'];
	const changedAt = Math.max(
		timeAt(object, 'metadata.creationTimestamp') ?? 0,
		...listAt(object, 'metadata.managedFields').map(entry => timeAt(entry, 'time') ?? 0),
	);
	const {selector, ...state} = isBatchKind(kind)
		? getBatchState(object, kind)
		: getRolloutState(object, kind, changedAt, now);
	return {
		...resource,
		...state,
		kind,
		release:
			name === undefined
				? null
				: `${annotations['meta.helm.sh/release-namespace'] ?? resource.namespace}/${name}`,
		application,
		selector: name === undefined && application === null ? null : selector,
		changedAt,
		settledAt: getSettleTime(object),
	};
}

/** Returns null for a pod that has no problem, or has ended without being evicted. Time alone does not give a pod a problem. */
export function summarizePod(pod: ApiObject): PodSummary | null {
	if (!(isPodActive(pod) || textAt(pod, 'status.reason') === 'Evicted') || evaluatePod(pod, [], 0).problem === null) {
		return null;
	}

	return {
		...summarizeResource(pod),
		labels: getLabels(pod),
		isJobPod: isOwnedByKind(pod, 'Job'),
		live: {...pod, kind: 'Pod', metadata: {...objectAt(pod, 'metadata'), managedFields: null, annotations: null}},
	};
}

export function summarizeEvent(event: ApiObject): EventSummary | null {
	const [record] = parseWarningEvents([event as JsonValue]);
	return record === undefined ? null : {...summarizeResource(event), ...record};
}
