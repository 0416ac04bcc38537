/** Summarizes the health of every release from its workloads and pods, without reading any manifest. */
import {
	findCondition,
	findConditionWithStatus,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
	getTimestampField,
} from '../../kubernetes/object-fields.ts';
import {labelSelectorMatches} from '../../kubernetes/selectors.ts';
import type {ReleaseRow} from '../../release/history/types.ts';
import {getObjectField, getStringField, getStringMapField, type ApiObject} from '../../shared/json.ts';
import type {AppError} from '../../shared/result.ts';
import {evaluateResourceHealth} from '../status.ts';
import type {HealthStatus} from '../types.ts';

/** Worst first. `none` means that the release has no Deployment, StatefulSet or DaemonSet. */
export const releaseHealthStatuses = ['down', 'degraded', 'progressing', 'unknown', 'ready', 'none'] as const;

export type ReleaseHealth = {
	readonly status: (typeof releaseHealthStatuses)[number];
	/** Pod counts. They are null if the health is unknown. */
	readonly ready: number | null;
	readonly desired: number | null;
	/** In Kubernetes terms where there is one, such as `OOMKilled`. */
	readonly problem: string | null;
	/** Differs whenever a workload, or a pod of an unready workload, has changed. */
	readonly version: string;
};

export type HealthIndex = {
	readonly releases: ReadonlyMap<string, ReleaseHealth>;
	/** The health of a release for which no workload was found. */
	readonly fallback: ReleaseHealth;
	readonly readErrors: readonly AppError[];
};

export type RowWithHealth = ReleaseRow & {readonly health: ReleaseHealth};

export type ResourceSummary = {readonly namespace: string | null; readonly name: string; readonly version: string};

export type WorkloadSummary = ResourceSummary & {
	readonly release: string;
	readonly ready: number;
	readonly desired: number;
	readonly status: HealthStatus;
	/** Why the controller is not making progress. */
	readonly failure: string | null;
	readonly selector: ApiObject;
	readonly changedAt: number;
};

export type PodSummary = ResourceSummary & {
	readonly labels: Readonly<Record<string, string>>;
	/** A reason that counts at once. */
	readonly failure: string | null;
	/** A reason that is normal for a new pod. Null if the pod is ready. */
	readonly waiting: string | null;
	readonly createdAt: number;
};

export const unknownHealth: ReleaseHealth = {status: 'unknown', ready: null, desired: null, problem: null, version: ''};
const noWorkloads: ReleaseHealth = {...unknownHealth, status: 'none', ready: 0, desired: 0};

const notReady = 'pods not ready';

/** How long a new pod may be unready without an error before it counts as a problem. */
const startupGracePeriodMs = 120_000;

export const summarizeResource = (object: ApiObject): ResourceSummary => {
	const metadata = getObjectField(object, 'metadata');
	return {
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
		version: getStringField(metadata, 'resourceVersion') ?? '',
	};
};

const findWorkloadFailure = (object: ApiObject): string | null =>
	findConditionWithStatus(object, 'ReplicaFailure', 'True')?.reason ??
	findConditionWithStatus(object, 'Progressing', 'False')?.reason ??
	(getSpec(object)['paused'] === true ? 'rollout paused' : null);

const getLastChangeTime = (metadata: ApiObject): number =>
	Math.max(
		getTimestampField(metadata, 'creationTimestamp') ?? 0,
		...getObjectList(metadata, 'managedFields').map(entry => getTimestampField(entry, 'time') ?? 0),
	);

/** Returns null for a workload without Helm's ownership annotations. */
export const summarizeWorkload = (object: ApiObject, kind: string): WorkloadSummary | null => {
	const metadata = getObjectField(object, 'metadata');
	const annotations = getObjectField(metadata, 'annotations');
	const release = getStringField(annotations, 'meta.helm.sh/release-name');
	if (release === null) {
		return null;
	}

	const {namespace, name, version} = summarizeResource(object);
	const counts = getResourceStatus(object);
	const {status} = evaluateResourceHealth({apiVersion: 'apps/v1', kind, ...object});
	const isDaemonSet = kind === 'DaemonSet';
	return {
		namespace,
		name,
		version,
		release: `${getStringField(annotations, 'meta.helm.sh/release-namespace') ?? namespace}/${release}`,
		ready: getIntegerField(counts, isDaemonSet ? 'numberReady' : 'readyReplicas') ?? 0,
		desired: isDaemonSet
			? (getIntegerField(counts, 'desiredNumberScheduled') ?? 0)
			: (getIntegerField(getSpec(object), 'replicas') ?? 1),
		status,
		failure: status === 'ready' ? null : findWorkloadFailure(object),
		selector: getObjectField(getSpec(object), 'selector'),
		changedAt: status === 'ready' ? 0 : getLastChangeTime(metadata),
	};
};

const startupReasons = new Set(['ContainerCreating', 'PodInitializing']);

const getStateReason = (container: ApiObject, field: 'state' | 'lastState', state: string): string | null =>
	getStringField(getObjectField(getObjectField(container, field), state), 'reason');

const findContainerFailure = (container: ApiObject): string | null => {
	const reason = getStateReason(container, 'state', 'waiting') ?? getStateReason(container, 'state', 'terminated');
	if (container['ready'] === true || startupReasons.has(reason ?? '')) {
		return null;
	}

	// A crashing container is briefly running between restarts.
	const lastExit = getStateReason(container, 'lastState', 'terminated');
	return reason === null || (reason === 'CrashLoopBackOff' && lastExit === 'OOMKilled') ? lastExit : reason;
};

/** Returns null for a pod that says nothing about a workload, although its labels may match. */
export const summarizePod = (pod: ApiObject): PodSummary | null => {
	const metadata = getObjectField(pod, 'metadata');
	const status = getResourceStatus(pod);
	if (
		['Succeeded', 'Failed'].includes(getStringField(status, 'phase') ?? '') ||
		getStringField(metadata, 'deletionTimestamp') !== null ||
		getObjectList(metadata, 'ownerReferences').some(owner => owner['kind'] === 'Job')
	) {
		return null;
	}

	const containers = getObjectList(status, 'containerStatuses');
	const initFailure = getObjectList(status, 'initContainerStatuses')
		.map(container => findContainerFailure(container))
		.find(reason => reason !== null && reason !== 'Completed');
	const failure =
		typeof initFailure === 'string'
			? `Init:${initFailure}`
			: containers.map(container => findContainerFailure(container)).find(reason => reason !== null);
	const waiting =
		findConditionWithStatus(pod, 'PodScheduled', 'False')?.reason ??
		containers.map(container => getStateReason(container, 'state', 'waiting')).find(reason => reason !== null);
	return {
		...summarizeResource(pod),
		labels: getStringMapField(metadata, 'labels'),
		failure: failure ?? null,
		waiting: findCondition(pod, 'Ready')?.status === 'True' ? null : (waiting ?? notReady),
		createdAt: getTimestampField(metadata, 'creationTimestamp') ?? 0,
	};
};

const evaluateWorkload = (workload: WorkloadSummary, candidates: readonly PodSummary[], now: number): ReleaseHealth => {
	const {status, ready, desired, selector} = workload;
	if (status === 'ready' || status === 'unknown') {
		return {status, ready, desired, problem: null, version: workload.version};
	}

	const pods = candidates.filter(({labels, waiting}) => waiting !== null && labelSelectorMatches(selector, labels));
	const version = [workload, ...pods].map(resource => resource.version).join(',');
	const isStalled = pods.length === 0 && now - workload.changedAt > startupGracePeriodMs;
	const overdue = pods.find(({createdAt}) => now - createdAt > startupGracePeriodMs)?.waiting;
	const problem =
		pods.find(({failure}) => failure !== null)?.failure ??
		(overdue === notReady && ready >= desired ? `new ${notReady}` : overdue) ??
		workload.failure ??
		(isStalled ? (ready < desired ? notReady : 'rollout stalled') : null);
	return problem === null
		? {
				status: 'progressing',
				ready,
				desired,
				version,
				problem: pods.some(({waiting}) => waiting === 'Unschedulable')
					? 'Unschedulable'
					: 'rollout in progress',
			}
		: {status: ready === 0 && desired > 0 ? 'down' : 'degraded', ready, desired, version, problem};
};

const combineHealth = (a: ReleaseHealth, b: ReleaseHealth): ReleaseHealth => ({
	...(releaseHealthStatuses.indexOf(b.status) < releaseHealthStatuses.indexOf(a.status) ? b : a),
	ready: (a.ready ?? 0) + (b.ready ?? 0),
	desired: (a.desired ?? 0) + (b.desired ?? 0),
	version: `${a.version} ${b.version}`,
});

/** The resources of one kind, or the reason that they could not be listed. */
export type SummaryList<T> = {readonly items: readonly T[]; readonly problem: AppError | null};

export type HealthFacts = {
	readonly workloads: ReadonlyArray<SummaryList<WorkloadSummary>>;
	readonly pods: ReadonlyArray<SummaryList<PodSummary>>;
};

/** Whether the health can still change with time alone. */
export const hasGracePeriod = ({workloads, pods}: HealthFacts, now: number): boolean =>
	workloads.some(({items}) => items.some(({changedAt}) => now - changedAt <= startupGracePeriodMs)) ||
	pods.some(({items}) => items.some(({createdAt}) => now - createdAt <= startupGracePeriodMs));

/** `not-found` only means that offline input has no resources of a kind. */
const listReadErrors = (lists: ReadonlyArray<SummaryList<unknown>>): readonly AppError[] =>
	lists.flatMap(({problem}) => (problem === null || problem.code === 'not-found' ? [] : [problem]));

/** If a kind of workload could not be listed, problems are still reported but no release counts as ready. */
export const buildHealthIndex = ({workloads, pods}: HealthFacts, now: number): HealthIndex => {
	const podsByNamespace = Map.groupBy(
		pods.flatMap(({items}) => items),
		({namespace}) => namespace,
	);
	const releases = new Map<string, ReleaseHealth>();
	for (const workload of workloads.flatMap(({items}) => items)) {
		const health = evaluateWorkload(workload, podsByNamespace.get(workload.namespace) ?? [], now);
		const others = releases.get(workload.release);
		releases.set(workload.release, others === undefined ? health : combineHealth(others, health));
	}

	const workloadErrors = listReadErrors(workloads);
	for (const [key, {status, version}] of releases) {
		if (status === 'unknown' || (status === 'ready' && workloadErrors.length > 0)) {
			releases.set(key, {...unknownHealth, version});
		}
	}

	return {
		releases,
		fallback: workloads.every(({problem}) => problem === null) ? noWorkloads : unknownHealth,
		readErrors: [...workloadErrors, ...listReadErrors(pods).slice(0, 1)],
	};
};

export const getReleaseHealth = (index: HealthIndex | null, {namespace, name}: ReleaseRow): ReleaseHealth =>
	index === null ? unknownHealth : (index.releases.get(`${namespace}/${name}`) ?? index.fallback);

export const isUnhealthy = ({status}: ReleaseHealth): boolean => status === 'down' || status === 'degraded';

export const formatReadyPods = ({status, ready, desired}: ReleaseHealth): string =>
	status === 'unknown' ? '·' : status === 'none' ? '-' : `${ready}/${desired}`;
