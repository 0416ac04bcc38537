import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';

/** Resource health, modeled on kstatus. `unknown` means that the resource reports too little to decide. */
export type HealthStatus = 'ready' | 'progressing' | 'failed' | 'unknown';

export type HealthResult = {
	readonly status: HealthStatus;
	/** One sentence without a final period, such as `2 of 3 replicas are ready`. Null if there is nothing to report. */
	readonly reason: string | null;
	/** The first clause of a reason that has several. */
	readonly headline?: string | undefined;
	/** The API server's error, if the controller cannot create pods. */
	readonly podRejection?: string | undefined;
};

export type PodHealth = {
	readonly name: string;
	readonly namespace: string | null;
	readonly phase: string | null;
	/** `ready` includes Succeeded pods. `failed` means that the pod is unlikely to recover without intervention. */
	readonly status: HealthStatus;
	readonly ready: boolean;
	/** Total across all containers, including init containers. */
	readonly restarts: number;
	/** Why the pod is waiting, terminated or unscheduled. Null if it is healthy. */
	readonly reason: string | null;
	/** The name of the unhealthy container, if any. */
	readonly container: string | null;
	/** Whether the container has ever run and therefore has a log. */
	readonly started: boolean;
	/** Whether the relevant log is that of the previous run (`kubectl logs --previous`). */
	readonly previous: boolean;
};

/** A warning event for a resource or one of its pods. Duplicates are merged and their counts summed. */
export type WarningEvent = {
	readonly object: ObjectName;
	readonly reason: string;
	readonly message: string;
	readonly count: number;
	/** The latest occurrence in RFC 3339 format, or null if the event has no timestamp. */
	readonly time: string | null;
};

export type LogSource = {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
	/** Equivalent to `kubectl logs --previous`. */
	readonly previous: boolean;
};

export type ContainerLog = {
	readonly source: LogSource;
	/** A `sample` comes from a ready container, and a `baseline` shows what that container logged earlier. */
	readonly purpose: 'failure' | 'sample' | 'baseline';
	/** Unredacted, and with the kubelet's timestamps if they are known. */
	readonly lines: readonly string[];
};

/** The health of a resource, with supporting pods, events and log lines. */
export type Health = HealthResult & {
	/** Up to 20 pods, least healthy first. */
	readonly pods: readonly PodHealth[];
	/** The total number of pods, or null if they could not be listed. */
	readonly podCount: number | null;
	/** Up to 20 events, newest first. */
	readonly events: readonly WarningEvent[];
	/** The tail of a failing container's log. Empty if no log was read. */
	readonly log: readonly string[];
	/** The container that `log` came from, or null if no log was read. */
	readonly logOf: LogSource | null;
};

/** The `involvedObject` of an event. */
export type EventTarget = {
	readonly kind: string;
	readonly namespace: string | null;
	readonly name: string;
	readonly uid: string | null;
};

/** A warning event parsed from either `v1` or `events.k8s.io`. */
export type EventRecord = WarningEvent & {
	readonly about: EventTarget;
	/** Milliseconds since the epoch, or 0 if the event has no timestamp. */
	readonly at: number;
	/** The container named by a `spec.containers{NAME}` field path, if any. */
	readonly container: string | null;
};

/**
 * `now` is in milliseconds since the epoch; null treats all grace periods as expired. `warnings` are the resource's
 * events, newest first.
 */
export type HealthContext = {readonly now: number | null; readonly warnings: readonly EventRecord[]};

export type KindEvaluator = (object: ApiObject, context: HealthContext) => HealthResult;

export type ProbeType = 'startup' | 'liveness' | 'readiness';

/** What keeps a pod from working. It stays the same while a container cycles through its states. */
export type PodProblem = {
	readonly code:
		| 'scheduling-gated'
		| 'unschedulable'
		| 'awaiting-node'
		| 'pod-sandbox'
		| 'multi-attach'
		| 'mount-failed'
		| 'image-pull'
		| 'container-start'
		| 'init-waiting'
		| 'crash-loop'
		| 'container-failed'
		| 'oom-killed'
		| `${ProbeType}-probe`
		| 'readiness-gate'
		| 'pod-not-ready'
		| 'node-not-ready'
		| 'evicted'
		| 'pod-failed'
		| 'pod-terminating';
	/** The reason as Kubernetes prints it, such as `ImagePullBackOff`. */
	readonly reason: string | null;
	/** The unredacted message from Kubernetes, if any. */
	readonly detail?: string;
	/** Until this time, in milliseconds since the epoch, the problem is part of a normal start or shutdown. */
	readonly graceEndsAt?: number;
	/** The container crashed repeatedly and is not ready, but has now run more than twice as long as last time. */
	readonly mayBeRecovering?: true;
};

/** A run of a container that has ended. Times are in milliseconds since the epoch. */
export type ContainerRun = {
	readonly exitCode: number | null;
	readonly signal: number;
	readonly reason: string;
	readonly message: string;
	readonly startedAt: number | null;
	readonly finishedAt: number | null;
	readonly durationMs: number | null;
};

/** The spec and status of a container, with the pod details needed to evaluate it. */
export type ContainerContext = {
	readonly name: string;
	readonly role: 'container' | 'init container' | 'sidecar';
	/** Label for messages, such as `container web` or `init container migrate`. */
	readonly title: string;
	readonly spec: ApiObject;
	readonly status: ApiObject;
	/** Warning events of this container and of the pod as a whole, newest first. */
	readonly events: readonly EventRecord[];
	readonly restartPolicy: string;
	readonly restarts: number;
	readonly lastRun: ContainerRun | null;
	/**
	 * The mean time between restarts, including back-off. Set only for a running container whose last run has no
	 * timestamps, which the kubelet loses when the exited container is garbage-collected.
	 */
	readonly estimatedRunMs: number | null;
	/** Null unless the container is running. */
	readonly startedAt: number | null;
	/** Whether the pod has been ready during the current run. */
	readonly wasReady: boolean;
	/** The container's own limit, or else that of the pod. */
	readonly memoryLimit: string | null;
	readonly terminationGraceMs: number;
};
