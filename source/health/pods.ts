import {
	findCondition,
	findConditionWithStatus,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
	getTimestampField,
	hasStatus,
} from '../kubernetes/object-fields.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../shared/json.ts';
import {
	appContainerRole,
	createPodDiagnosis,
	evaluateContainer,
	findWorstDiagnosis,
	initContainerRole,
	listContainers,
	type ContainerContext,
	type PodDiagnosis,
} from './containers.ts';
import {formatStatusReason, joinReasons} from './messages.ts';
import type {EventRecord, KindEvaluator, PodHealth} from './types.ts';

/** How long a new pod may be unschedulable before it counts as failed. Same value as kstatus. */
const schedulingGracePeriodMs = 15_000;

/**
 * Explains why a pod is not scheduled, or returns null if it is. The failure is never permanent, because a cluster
 * autoscaler may add a node.
 */
const evaluateScheduling = (pod: ApiObject, now: number | null): PodDiagnosis | null => {
	const spec = getSpec(pod);
	const isScheduled =
		getNonEmptyStringField(spec, 'nodeName') !== null ||
		(getStringField(getResourceStatus(pod), 'phase') ?? 'Pending') !== 'Pending' ||
		findConditionWithStatus(pod, 'PodScheduled', 'True') !== null;
	if (isScheduled) {
		return null;
	}

	const gates = getObjectList(spec, 'schedulingGates')
		.map(gate => getStringField(gate, 'name'))
		.filter(name => name !== null);
	if (gates.length > 0) {
		return createPodDiagnosis(
			'progressing',
			`it is blocked by scheduling gate${gates.length === 1 ? '' : 's'} ${gates.join(', ')}`,
		);
	}

	const unscheduledCondition = findConditionWithStatus(pod, 'PodScheduled', 'False');
	if (unscheduledCondition === null) {
		return createPodDiagnosis(
			'progressing',
			'waiting to be ' +
				`scheduled${['default-scheduler', ''].includes(getStringField(spec, 'schedulerName') ?? '') ? '' : ` by ${getStringField(spec, 'schedulerName') ?? ''}`}`,
		);
	}

	const created = getTimestampField(getObjectField(pod, 'metadata'), 'creationTimestamp');
	const isNew = now !== null && created !== null && now - created < schedulingGracePeriodMs;
	const reason = formatStatusReason('it cannot be scheduled', {
		reason: unscheduledCondition.reason === 'Unschedulable' ? '' : unscheduledCondition.reason,
		message: unscheduledCondition.message,
	});
	return createPodDiagnosis(
		unscheduledCondition.reason === 'Unschedulable' && !isNew ? 'failed' : 'progressing',
		reason,
	);
};

/**
 * Explains a Failed pod from its status reason (such as an eviction or a kubelet rejection) and any container that
 * exited with an error.
 */
const evaluateFailedPod = (
	pod: ApiObject,
	containers: readonly ContainerContext[],
): PodDiagnosis & {readonly leftOver: boolean} => {
	const status = getResourceStatus(pod);
	const disrupted = findConditionWithStatus(pod, 'DisruptionTarget', 'True');
	const reason = getNonEmptyStringField(status, 'reason') ?? disrupted?.reason ?? '';
	const message = normalizeStatusMessage(getNonEmptyStringField(status, 'message') ?? disrupted?.message ?? null);
	const containerFailure = findWorstDiagnosis(
		containers
			.filter(
				({status: containerStatus}) =>
					(getIntegerField(
						getObjectField(getObjectField(containerStatus, 'state'), 'terminated'),
						'exitCode',
					) ?? 0) !== 0,
			)
			.map(container => evaluateContainer({...container, restarts: 'never'})),
	);
	const isNodeDisruption = reason !== '' && reason !== 'DeadlineExceeded' && reason !== 'PodFailurePolicy';
	const podMessage =
		reason === ''
			? null
			: formatStatusReason(reason === 'Evicted' ? 'it was evicted' : 'it failed', {
					reason: reason === 'Evicted' ? '' : reason,
					message,
				});
	const reasons = joinReasons(podMessage, containerFailure?.reason ?? null);
	return {
		...createPodDiagnosis('failed', reasons === '' ? 'it failed without reporting a reason' : reasons),
		...(containerFailure !== null && {container: containerFailure.container, started: true}),
		leftOver: isNodeDisruption,
	};
};

/** Pod health, with the details that determine how it affects the health of the workload. */
export type EvaluatedPod = PodHealth & {
	/** The failure is permanent and needs manual intervention. */
	readonly isDefinite: boolean;
	/** The pod is terminating or was disrupted by its node, so its controller will replace it. */
	readonly leftOver: boolean;
	/** Whether the pod belongs to the latest revision, or null if unknown. */
	readonly current: boolean | null;
	/** Creation time in milliseconds since the epoch, or null if missing. */
	readonly created: number | null;
};

/** Initialization continues once a sidecar has started or an init container has succeeded. */
const isInitStepComplete = ({status, isInit}: ContainerContext): boolean =>
	isInit
		? getIntegerField(getObjectField(getObjectField(status, 'state'), 'terminated'), 'exitCode') === 0
		: status['started'] === true;

/** Init containers run in order, so only the first unfinished one is evaluated. Returns null if all have finished. */
const evaluateInitContainers = (containers: readonly ContainerContext[]): PodDiagnosis | null => {
	const pendingContainer = containers.find(container => !isInitStepComplete(container));
	return pendingContainer === undefined ? null : evaluateContainer(pendingContainer);
};

/** Adds kubelet warnings about volumes or networking to a container that is waiting to be created. */
const applyPodSetupWarnings = (diagnosis: PodDiagnosis, events: readonly EventRecord[]): PodDiagnosis => {
	const found = events.find(({reason}) =>
		/^Failed(?:Mount|AttachVolume|MapVolume|CreatePodSandBox|PrepareDynamicResources)|^NetworkNotReady/v.test(
			reason,
		),
	);
	if (found === undefined) {
		return diagnosis;
	}

	// A missing volume source must be created by someone. Other errors may clear on retry.
	const isMissing =
		/not found|non-existent|doesn't exist|does not exist/iv.test(found.message) && found.reason === 'FailedMount';
	return {
		...diagnosis,
		status: isMissing ? 'failed' : diagnosis.status,
		isDefinite: isMissing,
		reason: `${diagnosis.reason ?? ''}; ${formatStatusReason('', found)}`,
	};
};

const evaluateReadyCondition = (pod: ApiObject): PodDiagnosis | null => {
	const condition = findCondition(pod, 'Ready');
	if (condition === null || hasStatus(condition, 'True')) {
		return null;
	}

	const node = getNonEmptyStringField(getSpec(pod), 'nodeName');
	const mayBeNodeFailure = condition.reason === '' && condition.message === '' && node !== null;
	return createPodDiagnosis(
		'progressing',
		mayBeNodeFailure
			? `the pod is not ready although its containers were: node ${node} may be unreachable`
			: formatStatusReason('the containers are ready but the pod is not', condition),
	);
};

const evaluateActivePod = (
	pod: ApiObject,
	initContainers: readonly ContainerContext[],
	appContainers: readonly ContainerContext[],
	now: number | null,
): PodDiagnosis => {
	const scheduling = evaluateScheduling(pod, now);
	if (scheduling !== null) {
		return scheduling;
	}

	const events = appContainers[0]?.events ?? [];
	const initDiagnosis =
		findConditionWithStatus(pod, 'Initialized', 'True') === null ? evaluateInitContainers(initContainers) : null;
	const diagnosis =
		initDiagnosis ??
		findWorstDiagnosis(
			[...appContainers, ...initContainers.filter(({isInit}) => !isInit)].map(container =>
				evaluateContainer(container),
			),
		) ??
		createPodDiagnosis('progressing', 'no container status has been reported yet');
	if (diagnosis.status === 'progressing' && !diagnosis.started) {
		return applyPodSetupWarnings(diagnosis, events);
	}

	return diagnosis.status === 'ready' ? (evaluateReadyCondition(pod) ?? diagnosis) : diagnosis;
};

const evaluatePodPhase = (
	pod: ApiObject,
	events: readonly EventRecord[],
	now: number | null,
): PodDiagnosis & {readonly leftOver?: boolean} => {
	const status = getResourceStatus(pod);
	const appContainers = listContainers(pod, appContainerRole, events, now);
	const initContainers = listContainers(pod, initContainerRole, events, now);
	const phase = getStringField(status, 'phase') ?? '';
	if (phase === 'Failed') {
		return evaluateFailedPod(pod, [...initContainers, ...appContainers]);
	}

	if (phase === 'Succeeded') {
		return createPodDiagnosis('ready', null);
	}

	if ((getStringField(getObjectField(pod, 'metadata'), 'deletionTimestamp') ?? '') !== '') {
		const statusDetails = {
			reason: getNonEmptyStringField(status, 'reason') ?? '',
			message: normalizeStatusMessage(getNonEmptyStringField(status, 'message')),
		};
		return {
			...createPodDiagnosis('progressing', formatStatusReason('it is being deleted', statusDetails)),
			leftOver: true,
		};
	}

	return phase === 'Unknown'
		? createPodDiagnosis('unknown', 'its node is unreachable')
		: evaluateActivePod(pod, initContainers, appContainers, now);
};

/**
 * Evaluates a pod from its status and warning events (newest first). `now` is in milliseconds since the epoch.
 * kstatus detects only crash loops and unschedulable pods. This also covers image pulls, missing configuration,
 * terminations, init containers and volumes.
 */
export const evaluatePod = (pod: ApiObject, events: readonly EventRecord[], now: number | null): EvaluatedPod => {
	const metadata = getObjectField(pod, 'metadata');
	const status = getResourceStatus(pod);
	const {leftOver = false, ...diagnosis} = evaluatePodPhase(pod, events, now);
	return {
		name: getStringField(metadata, 'name') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		phase: getNonEmptyStringField(status, 'phase'),
		ready: findConditionWithStatus(pod, 'Ready', 'True') !== null,
		restarts: ['initContainerStatuses', 'containerStatuses']
			.flatMap(key => getObjectList(status, key))
			.reduce((sum, entry) => sum + (getIntegerField(entry, 'restartCount') ?? 0), 0),
		...diagnosis,
		container: diagnosis.reason === null ? null : diagnosis.container,
		leftOver,
		current: null,
		created: getTimestampField(metadata, 'creationTimestamp'),
	};
};

export const evaluateStandalonePod: KindEvaluator = (object, {now, warnings}) => {
	const {status, reason} = evaluatePod(object, warnings, now);
	return {status, reason};
};
