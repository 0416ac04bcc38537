/** The pod classifier behind the release list, triage, plans and the check that follows an action. */
import {getName, isPodReady, isTerminating, listAt, objectAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {findCondition, findConditionWithStatus, hasStatus} from '../kubernetes/object-fields.ts';
import {normalizeStatusMessage, pluralize} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {
	createPodDiagnosis,
	evaluateContainer,
	findWorstDiagnosis,
	listContainers,
	type PodDiagnosis,
} from './containers.ts';
import {isScaleUpReason} from './events.ts';
import {extendReason, formatStatusReason} from './messages.ts';
import type {ContainerContext, EventRecord, KindEvaluator, PodHealth, PodProblem} from './types.ts';

/** How long a new pod may be unschedulable before it counts as failed. Same value as kstatus. */
const schedulingGracePeriodMs = 15_000;

const schedulerResponseMs = 60_000;

/** Helm's default timeout. A pod that reports no error may take this long to start its containers, or to stop. */
export const podGracePeriodMs = 300_000;

const minRepeatedFailures = 3;

const nodeNotReady: PodProblem = {code: 'node-not-ready', reason: 'NodeNotReady', graceEndsAt: 0};

export type EvaluatedPod = PodHealth &
	PodDiagnosis & {
		readonly live: ApiObject;
		readonly containers: readonly ContainerContext[];
		/** Judged over time: true for a container that is up between crashes, and false during a slow start. */
		readonly isFailing: boolean;
		/** How long the last run of the unhealthy container lasted, if it has ended before. */
		readonly survivedMs: number | null;
		/** The pod is terminating or was disrupted by its node, so its controller will replace it. */
		readonly leftOver: boolean;
		/** Whether an evicted pod was replaced for good, or its replacements are evicted too. */
		readonly aftermath?: 'replaced' | 'repeated';
		/** Whether the pod belongs to the latest revision, or null if unknown. */
		readonly current: boolean | null;
		/** Creation time in milliseconds since the epoch, or null if missing. */
		readonly created: number | null;
	};

type PodContext = {
	readonly pod: ApiObject;
	readonly containers: readonly ContainerContext[];
	readonly events: readonly EventRecord[];
	readonly created: number | null;
	readonly now: number | null;
};

/** The cluster autoscaler's default `--max-node-provision-time`. */
const nodeProvisioningMs = 15 * 60_000;

/** Reports a node that the cluster autoscaler or Karpenter has announced for the pod, unless it has given up since. */
function evaluateScaleUp({events, created, now}: PodContext): PodDiagnosis | null {
	const event = events.find(({reason}) => isScaleUpReason(reason));
	const graceEndsAt = (created ?? 0) + nodeProvisioningMs;
	return event === undefined ||
		!/^(?:TriggeredScaleUp|Nominated)$/u.test(event.reason) ||
		(now ?? Infinity) >= graceEndsAt
		? null
		: createPodDiagnosis('progressing', `it is waiting for a new node: ${event.message}`, {
				code: 'awaiting-node',
				reason: event.reason,
				detail: event.message,
				graceEndsAt,
			});
}

/** Returns null for a scheduled pod. The failure is never permanent, because a cluster autoscaler may add a node. */
function evaluateScheduling(context: PodContext): PodDiagnosis | null {
	const {pod, created, now} = context;
	const isScheduled =
		textAt(pod, 'spec.nodeName') !== null ||
		(textAt(pod, 'status.phase') ?? 'Pending') !== 'Pending' ||
		findConditionWithStatus(pod, 'PodScheduled', 'True') !== null;
	if (isScheduled) {
		return null;
	}

	const gates = listAt(pod, 'spec.schedulingGates').flatMap(gate => textAt(gate, 'name') ?? []);
	if (gates.length > 0) {
		const detail = `scheduling ${pluralize(gates.length, 'gate')} ${gates.join(', ')}`;
		return createPodDiagnosis('progressing', `it is blocked by ${detail}`, {
			code: 'scheduling-gated',
			reason: 'SchedulingGated',
			detail,
		});
	}

	const condition = findConditionWithStatus(pod, 'PodScheduled', 'False');
	if (condition === null) {
		const scheduler = textAt(pod, 'spec.schedulerName') ?? 'default-scheduler';
		const text = `waiting to be scheduled${scheduler === 'default-scheduler' ? '' : ` by ${scheduler}`}`;
		// A running default scheduler answers within seconds, unless it waits for a volume to be provisioned.
		const mayWait =
			scheduler !== 'default-scheduler' ||
			listAt(pod, 'spec.volumes').some(volume => 'persistentVolumeClaim' in volume || 'ephemeral' in volume);
		const grace = mayWait || created === null ? {} : {graceEndsAt: created + schedulerResponseMs};
		return createPodDiagnosis('progressing', text, {code: 'unschedulable', reason: 'Pending', ...grace});
	}

	const {reason, message} = condition;
	const isRejected = reason === 'Unschedulable';
	const isNew = now !== null && created !== null && now - created < schedulingGracePeriodMs;
	// Every pod with a new claim is unschedulable until its volume has been provisioned.
	const isImmediate = isRejected && !message.includes('unbound immediate');
	return (
		evaluateScaleUp(context) ??
		createPodDiagnosis(
			isRejected && !isNew ? 'failed' : 'progressing',
			formatStatusReason('it cannot be scheduled', {reason: isRejected ? '' : reason, message}),
			{code: 'unschedulable', reason, detail: message, ...(isImmediate && {graceEndsAt: 0})},
		)
	);
}

/** Explains a Failed pod from its status reason, such as an eviction, and the first container to exit with an error. */
function evaluateFailedPod({pod, containers, now}: PodContext): PodDiagnosis & {readonly leftOver: boolean} {
	const disrupted = findConditionWithStatus(pod, 'DisruptionTarget', 'True');
	const reason = textAt(pod, 'status.reason') ?? disrupted?.reason ?? '';
	const message = normalizeStatusMessage(textAt(pod, 'status.message') ?? disrupted?.message ?? null);
	// The kubelet stops sidecars after the other containers, and their exit code does not fail the pod.
	const [failed] = containers
		.filter(
			({role, status, lastRun}) =>
				role !== 'sidecar' && 'terminated' in objectAt(status, 'state') && lastRun?.exitCode !== 0,
		)
		.toSorted((a, b) => (a.lastRun?.finishedAt ?? 0) - (b.lastRun?.finishedAt ?? 0));
	const diagnosis =
		failed === undefined
			? createPodDiagnosis('failed', null, {code: 'pod-failed', reason: 'Failed'})
			: evaluateContainer({...failed, restartPolicy: 'Never'}, now);
	if (reason === '') {
		return {...diagnosis, reason: diagnosis.reason ?? 'it failed without reporting a reason', leftOver: false};
	}

	const isEvicted = reason === 'Evicted';
	const text = formatStatusReason(isEvicted ? 'it was evicted' : 'it failed', {
		reason: isEvicted ? '' : reason,
		message,
	});
	return {
		...diagnosis,
		...extendReason({reason: text}, diagnosis.reason),
		problem: {code: isEvicted ? 'evicted' : 'pod-failed', reason, detail: message},
		leftOver: reason !== 'DeadlineExceeded' && reason !== 'PodFailurePolicy',
	};
}

/** Initialization continues once a sidecar has started or an init container has succeeded. */
const blocksInitialization = ({role, status}: ContainerContext): boolean =>
	role === 'sidecar'
		? status['started'] !== true
		: role === 'init container' && textAt(status, 'state.terminated.exitCode') !== '0';

/** Volume and network errors of a container that is waiting to be created appear only in events. */
function applySetupWarnings(diagnosis: PodDiagnosis, events: readonly EventRecord[]): PodDiagnosis {
	const relevant = events.filter(({reason}) =>
		/^Failed(?:Mount|AttachVolume|MapVolume|CreatePodSandBox|PrepareDynamicResources)|^NetworkNotReady/u.test(
			reason,
		),
	);
	// The kubelet follows the specific error with a generic timeout.
	const event = relevant.find(({message}) => !message.startsWith('Unable to attach or mount')) ?? relevant[0];
	if (event === undefined) {
		return diagnosis;
	}

	const {reason, message} = event;
	// A missing volume source must be created by someone. Other errors may clear on retry.
	const isMissing = reason === 'FailedMount' && /not found|non-existent|doesn't exist|does not exist/iu.test(message);
	const volumeCode = /Multi-Attach|Waiting for detach|already (?:used by|exclusively attached)/u.test(message)
		? 'multi-attach'
		: 'mount-failed';
	const isRepeated = relevant.reduce((sum, {count}) => sum + count, 0) >= minRepeatedFailures;
	return {
		...diagnosis,
		status: isMissing ? 'failed' : diagnosis.status,
		isDefinite: isMissing,
		...extendReason(diagnosis, formatStatusReason('', event)),
		problem: {
			code: /Mount|Volume/u.test(reason) ? volumeCode : 'pod-sandbox',
			reason,
			detail: message,
			...(isRepeated && {graceEndsAt: 0}),
		},
	};
}

/** Explains a pod that is not ready although its containers are. */
function evaluateReadyCondition(pod: ApiObject): PodDiagnosis | null {
	const condition = findCondition(pod, 'Ready');
	if (condition === null || hasStatus(condition, 'True')) {
		return null;
	}

	const {reason} = condition;
	const node = textAt(pod, 'spec.nodeName');
	// The node controller clears Ready without a reason, whereas the kubelet gives one.
	if ((reason + condition.message === '' || reason === 'NodeNotReady') && node !== null) {
		const text = `the pod is not ready although its containers were: node ${node} may be unreachable`;
		return createPodDiagnosis('progressing', text, nodeNotReady);
	}

	const code = reason === 'ReadinessGatesNotReady' ? 'readiness-gate' : 'pod-not-ready';
	const text = formatStatusReason('the containers are ready but the pod is not', condition);
	return createPodDiagnosis('progressing', text, {code, reason});
}

function evaluateScheduledPod(context: PodContext): PodDiagnosis {
	const {pod, containers, events, now} = context;
	const blocker =
		findConditionWithStatus(pod, 'Initialized', 'True') === null
			? containers.find(container => blocksInitialization(container))
			: undefined;
	const active = blocker === undefined ? containers.filter(({role}) => role !== 'init container') : [blocker];
	const hasFinished = containers.every(
		({role, restartPolicy, status}) =>
			role !== 'container' || (restartPolicy !== 'Always' && 'terminated' in objectAt(status, 'state')),
	);
	const diagnosis =
		findWorstDiagnosis(
			active
				.filter(({role}) => role !== 'sidecar' || !hasFinished)
				.map(container => evaluateContainer(container, now)),
		) ??
		createPodDiagnosis('progressing', 'no container status has been reported yet', {
			code: 'pod-not-ready',
			reason: null,
		});
	const {status, problem, started} = diagnosis;
	if (status === 'ready') {
		return evaluateReadyCondition(pod) ?? diagnosis;
	}

	if (status === 'failed' || problem === null) {
		return diagnosis;
	}

	if (problem.code === 'pod-not-ready' && events[0]?.reason === 'NodeNotReady') {
		return {...diagnosis, problem: nodeNotReady};
	}

	// The startup grace period does not apply to a pod that was ready and then became unready.
	if (containers.every(({role, wasReady}) => role === 'init container' || wasReady)) {
		return {...diagnosis, problem: {...problem, graceEndsAt: 0}};
	}

	return started ? diagnosis : applySetupWarnings(diagnosis, events);
}

function evaluatePodPhase(context: PodContext): PodDiagnosis & {readonly leftOver?: boolean} {
	const {pod} = context;
	const phase = textAt(pod, 'status.phase');
	if (phase === 'Succeeded') {
		return createPodDiagnosis('ready', null);
	}

	// A deleted pod is briefly Failed if its containers exit with an error on SIGTERM.
	if (isTerminating(pod)) {
		const text = formatStatusReason('it is being deleted', {
			reason: textAt(pod, 'status.reason') ?? '',
			message: normalizeStatusMessage(textAt(pod, 'status.message')),
		});
		const graceEndsAt = (timeAt(pod, 'metadata.deletionTimestamp') ?? 0) + podGracePeriodMs;
		const problem: PodProblem = {code: 'pod-terminating', reason: 'Terminating', graceEndsAt};
		return {...createPodDiagnosis('progressing', text, problem), leftOver: true};
	}

	if (phase === 'Unknown') {
		return createPodDiagnosis('unknown', 'its node is unreachable', nodeNotReady);
	}

	return phase === 'Failed'
		? evaluateFailedPod(context)
		: (evaluateScheduling(context) ?? evaluateScheduledPod(context));
}

function isFailing({status, problem}: PodDiagnosis, restarts: number, {created, now}: PodContext): boolean {
	if (status === 'ready') {
		// The time that a program takes to run out of memory varies with its load.
		return problem?.code === 'oom-killed' && restarts >= minRepeatedFailures;
	}

	return status === 'failed' || (now ?? 0) >= (problem?.graceEndsAt ?? (created ?? Infinity) + podGracePeriodMs);
}

/** Evaluates a pod from its status and warning events (newest first). `now` is in milliseconds since the epoch. */
export function evaluatePod(pod: ApiObject, events: readonly EventRecord[], now: number | null): EvaluatedPod {
	const containers = listContainers(pod, events);
	const created = timeAt(pod, 'metadata.creationTimestamp');
	const context = {pod, containers, events, created, now};
	const {leftOver = false, ...diagnosis} = evaluatePodPhase(context);
	const unhealthy = containers.find(({name}) => diagnosis.reason !== null && name === diagnosis.container);
	return {
		...diagnosis,
		live: pod,
		containers,
		name: getName(pod),
		namespace: textAt(pod, 'metadata.namespace'),
		phase: textAt(pod, 'status.phase'),
		ready: isPodReady(pod),
		restarts: containers.reduce((sum, {restarts}) => sum + restarts, 0),
		container: unhealthy?.name ?? null,
		isFailing: isFailing(diagnosis, unhealthy?.restarts ?? 0, context),
		survivedMs: unhealthy?.lastRun?.durationMs ?? null,
		leftOver,
		current: null,
		created,
	};
}

export const evaluateStandalonePod: KindEvaluator = (object, {now, warnings}) => {
	const {status, reason, headline} = evaluatePod(object, warnings, now);
	return {status, reason, headline};
};

/** The status that kubectl shows, unless it says nothing about the problem. */
export function labelPod({problem, phase}: EvaluatedPod): string {
	const reason = problem?.reason ?? null;
	if (reason === 'Unhealthy') {
		return `${problem!.code.replace('-', ' ')} fails`;
	}

	return reason === 'ContainersNotReady'
		? 'not ready'
		: (reason ?? (phase === 'Succeeded' ? 'Completed' : (phase ?? 'Unknown')));
}
