import {
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
	getTimestampField,
} from '../kubernetes/object-fields.ts';
import {formatCount, normalizeStatusMessage} from '../shared/format.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../shared/json.ts';
import {joinReasons} from './messages.ts';
import type {EventRecord, HealthStatus} from './types.ts';

/**
 * The status of a pod or container and its cause.
 * `sure` marks a permanent failure, such as a missing Secret or an invalid image name. Otherwise a kubelet retry may
 * still succeed.
 */
export type PodDiagnosis = {
	readonly status: HealthStatus;
	readonly isDefinite: boolean;
	readonly reason: string | null;
	readonly container: string | null;
	readonly started: boolean;
	readonly previous: boolean;
};

/** Creates a diagnosis that is not tied to a container. */
export const createPodDiagnosis = (status: HealthStatus, reason: string | null, isDefinite = false): PodDiagnosis => ({
	status,
	isDefinite,
	reason,
	container: null,
	started: false,
	previous: false,
});

/** Higher is worse. */
export const getPodSeverity = ({
	status,
	isDefinite,
	reason,
}: Pick<PodDiagnosis, 'status' | 'isDefinite' | 'reason'>): number => {
	const rank: Readonly<Record<HealthStatus, number>> = {failed: 4, unknown: 3, progressing: 2, ready: 0};
	return rank[status] + (isDefinite ? 1 : 0) + (status === 'ready' && reason !== null ? 1 : 0);
};

export const findWorstDiagnosis = (diagnoses: readonly PodDiagnosis[]): PodDiagnosis | null =>
	diagnoses.toSorted((a, b) => getPodSeverity(b) - getPodSeverity(a))[0] ?? null;

/** Shell conventions: 126 and 127 mean that the command could not start, and 128 + N means termination by signal N. */
const exitCodeMeanings: ReadonlyMap<number, string> = new Map([
	[126, 'command not executable'],
	[127, 'command not found'],
	[132, 'SIGILL'],
	[134, 'SIGABRT'],
	[135, 'SIGBUS'],
	[136, 'SIGFPE'],
	[137, 'SIGKILL'],
	[139, 'SIGSEGV'],
	[141, 'SIGPIPE'],
	[143, 'SIGTERM'],
]);

const redundantTerminationReasons = new Set(['Error', 'Completed', 'OOMKilled']);

/** A termination message can contain the tail of the log, so only its last line is used. */
const getLastMessageLine = (message: string | null): string =>
	normalizeStatusMessage((message ?? '').trimEnd().split('\n').at(-1) ?? '');

const formatRunDuration = (terminated: ApiObject): string => {
	const [startedAt, finishedAt] = [
		getTimestampField(terminated, 'startedAt'),
		getTimestampField(terminated, 'finishedAt'),
	];
	return startedAt === null || finishedAt === null || finishedAt < startedAt || startedAt === 0
		? ''
		: ` after ${Math.round((finishedAt - startedAt) / 1000)} s`;
};

const describeMemoryLimit = (container: ApiObject): string => {
	const limit = getNonEmptyStringField(getObjectField(getObjectField(container, 'resources'), 'limits'), 'memory');
	return limit === null ? 'than allowed' : `than its limit of ${limit}`;
};

/**
 * Describes a terminated container state as a phrase that follows the container name, such as `terminated with exit
 * code 1 after 3 s: cannot open /data`. `container` is its entry in the pod spec.
 */
const describeTermination = (terminated: ApiObject, container: ApiObject): string => {
	const code = getIntegerField(terminated, 'exitCode') ?? 0;
	const signal = getIntegerField(terminated, 'signal') ?? 0;
	const reason = getStringField(terminated, 'reason') ?? '';
	const line = getLastMessageLine(getNonEmptyStringField(terminated, 'message'));
	if (reason === 'OOMKilled') {
		return (
			`was killed${formatRunDuration(terminated)} for using more memory ${describeMemoryLimit(container)} ` +
			`(OOMKilled, exit code ${code})`
		);
	}

	const meaning = [exitCodeMeanings.get(code), redundantTerminationReasons.has(reason) ? '' : reason]
		.filter(part => part !== undefined && part !== '')
		.join(', ');
	return (
		`terminated ${signal === 0 ? `with exit code ${code}` : `with signal ${signal}`}` +
		`${meaning === '' ? '' : ` (${meaning})`}${formatRunDuration(terminated)}${line === '' ? '' : `: ${line}`}`
	);
};

/** Kubelet waiting reasons for an unavailable image. `sure` means that retrying cannot help. */
const imagePullFailureReasons: ReadonlyMap<string, {readonly isDefinite: boolean}> = new Map([
	['ErrImagePull', {isDefinite: false}],
	['ImagePullBackOff', {isDefinite: false}],
	['ImageInspectError', {isDefinite: false}],
	['RegistryUnavailable', {isDefinite: false}],
	['SignatureValidationFailed', {isDefinite: false}],
	['InvalidImageName', {isDefinite: true}],
	['ErrImageNeverPull', {isDefinite: true}],
]);

/**
 * Boilerplate that precedes the cause. Newer kubelets repeat the cause in the back-off message; older ones report it
 * only in an event.
 */
const imageErrorPrefixPattern =
	/^(?:Back-off pulling image|Failed to pull image|Failed to apply default image tag|Failed to inspect image) "[^"]*"(?:: )?|^(?:ErrImagePull|ImageInspectError|RegistryUnavailable|InvalidImageName|SignatureValidationFailed): /v;

const extractImagePullCause = (message: string): string => {
	let cause = message;
	for (let before = ''; before !== cause;) {
		before = cause;
		cause = cause.replace(imageErrorPrefixPattern, '');
	}

	return cause === 'Back-off pulling image' ? '' : cause;
};

/** Takes the cause from the container's waiting state, or else from the latest image pull event. */
const describeImagePullFailure = (
	name: string,
	image: string,
	waiting: ApiObject,
	events: readonly EventRecord[],
): string => {
	const pullEvents = events.filter(
		({reason, message, container}) =>
			reason === 'Failed' &&
			(container === null || container === name) &&
			/^Failed to (?:pull|apply|inspect)/v.test(message),
	);
	const cause =
		[
			extractImagePullCause(normalizeStatusMessage(getNonEmptyStringField(waiting, 'message'))),
			...pullEvents.map(({message}) => extractImagePullCause(message)),
		].find(text => text !== '') ?? '';
	return `cannot pull image ${image}${cause === '' ? '' : `: ${cause}`}`;
};

/** The spec and status of a container, with the pod details needed to evaluate it. */
export type ContainerContext = {
	readonly name: string;
	/** Label for messages, such as `container web` or `init container migrate`. */
	readonly title: string;
	readonly spec: ApiObject;
	readonly status: ApiObject;
	/** Warning events of the pod, newest first. */
	readonly events: readonly EventRecord[];
	/** The effective restart policy. */
	readonly restarts: 'always' | 'on-failure' | 'never';
	/** True for init containers that must run to completion, false for sidecars. */
	readonly isInit: boolean;
	readonly now: number | null;
};

/** Kubelet reasons for a container that could not be created or started. `sure` means that retrying cannot help. */
const startFailureReasons: ReadonlyMap<string, {readonly isDefinite: boolean}> = new Map([
	['CreateContainerConfigError', {isDefinite: true}],
	['CreateContainerError', {isDefinite: false}],
	['RunContainerError', {isDefinite: false}],
	['PreCreateHookError', {isDefinite: false}],
	['PreStartHookError', {isDefinite: false}],
	['PostStartHookError', {isDefinite: false}],
	['StartError', {isDefinite: false}],
	['ContainerCannotRun', {isDefinite: false}],
]);

/** A crash within this window is reported even if the container is ready again. */
const recentCrashWindowMs = 60 * 60 * 1000;

/** An unready container with at least this many restarts is treated as crash looping. */
const crashLoopRestartThreshold = 3;

/** Probe failures appear only in kubelet events, never in the container status. */
const findProbeFailure = ({name, events}: ContainerContext, probePattern: RegExp): string | null => {
	const found = events.find(
		({reason, message, container}) =>
			reason === 'Unhealthy' && (container === null || container === name) && probePattern.test(message),
	);
	return found === undefined ? null : found.message.replace(/^[A-Z]/v, letter => letter.toLowerCase());
};

const restartingProbePattern = /^(?:Liveness|Startup) probe/v;

const evaluateWaitingContainer = (
	context: ContainerContext,
	waiting: ApiObject,
	lastTermination: ApiObject | null,
): PodDiagnosis => {
	const {name, title, spec, status, events} = context;
	const reason = getStringField(waiting, 'reason') ?? '';
	const message = normalizeStatusMessage(getNonEmptyStringField(waiting, 'message'));
	const restarts = getIntegerField(status, 'restartCount') ?? 0;
	const common = {container: name, started: lastTermination !== null, previous: lastTermination !== null};

	if (reason === 'CrashLoopBackOff') {
		const terminationMessage =
			lastTermination === null ? null : `its last run ${describeTermination(lastTermination, spec)}`;
		return {
			...common,
			status: 'failed',
			isDefinite: false,
			started: true,
			reason: joinReasons(
				`${title} is in CrashLoopBackOff ` +
					`(${formatCount(restarts, 'restart')})${terminationMessage === null ? '' : `: ${terminationMessage}`}`,
				findProbeFailure(context, restartingProbePattern),
			),
		};
	}

	const image = imagePullFailureReasons.get(reason);
	if (image !== undefined) {
		return {
			...common,
			status: 'failed',
			isDefinite: image.isDefinite,
			reason:
				`${title} ` +
				describeImagePullFailure(
					name,
					getStringField(spec, 'image') ?? getStringField(status, 'image') ?? '',
					waiting,
					events,
				),
		};
	}

	const start = startFailureReasons.get(reason);
	if (start !== undefined) {
		return {
			...common,
			status: 'failed',
			isDefinite: start.isDefinite,
			reason: `${title} cannot be started (${reason})${message === '' ? '' : `: ${message}`}`,
		};
	}

	const isCreating = ['', 'ContainerCreating', 'PodInitializing'].includes(reason);
	return {
		...common,
		status: 'progressing',
		isDefinite: false,
		reason: `${title} ${isCreating ? 'is being created' : `is waiting (${reason})`}${message === '' ? '' : `: ${message}`}`,
	};
};

const evaluateTerminatedContainer = (
	{name, title, spec, status, restarts}: ContainerContext,
	ended: ApiObject,
): PodDiagnosis => {
	const code = getIntegerField(ended, 'exitCode') ?? 0;
	const count = getIntegerField(status, 'restartCount') ?? 0;
	const hasSucceeded = code === 0 && restarts !== 'always';
	return {
		container: name,
		started: true,
		previous: false,
		isDefinite: false,
		status: hasSucceeded ? 'ready' : 'failed',
		reason: hasSucceeded
			? null
			: joinReasons(
					`${title} ${describeTermination(ended, spec)}`,
					restarts === 'never'
						? null
						: `it will be restarted${count === 0 ? '' : ` (${formatCount(count, 'restart')} so far)`}`,
				),
	};
};

const evaluateRunningContainer = (context: ContainerContext, lastTermination: ApiObject | null): PodDiagnosis => {
	const {name, title, spec, status, isInit, now} = context;
	const restarts = getIntegerField(status, 'restartCount') ?? 0;
	const terminationMessage =
		lastTermination === null
			? null
			: `it restarted ${restarts === 1 ? 'once' : `${restarts} times`}, and the previous run ` +
				describeTermination(lastTermination, spec);
	const common = {container: name, started: true, isDefinite: false};

	if (status['ready'] === true) {
		const ended = lastTermination === null ? null : getTimestampField(lastTermination, 'finishedAt');
		const hasRecentCrash =
			ended !== null &&
			now !== null &&
			now - ended < recentCrashWindowMs &&
			getIntegerField(lastTermination!, 'exitCode') !== 0;
		return {
			...common,
			status: 'ready',
			previous: hasRecentCrash,
			reason: hasRecentCrash ? `${title} is ready; ${terminationMessage ?? ''}` : null,
		};
	}

	const isStarting = status['started'] === false && Object.hasOwn(spec, 'startupProbe');
	const probe = findProbeFailure(context, isStarting ? /^Startup probe/v : /^(?:Readiness|Liveness|Startup) probe/v);
	const isCrashing =
		lastTermination !== null &&
		restarts >= crashLoopRestartThreshold &&
		(getIntegerField(lastTermination, 'exitCode') !== 0 || context.restarts === 'always');
	return {
		...common,
		status: isCrashing ? 'failed' : 'progressing',
		previous: isCrashing,
		reason: joinReasons(
			`${title} ${isInit ? 'is still running' : isStarting ? 'is still starting' : 'is running but not ready'}`,
			probe,
			terminationMessage,
		),
	};
};

const getStateDetails = (state: ApiObject, key: string): ApiObject | null => {
	const part = getObjectField(state, key);
	return Object.keys(part).length === 0 ? null : part;
};

/**
 * Evaluates a container from its state, last termination and probe events. A container without a state counts as being
 * created.
 */
export const evaluateContainer = (context: ContainerContext): PodDiagnosis => {
	const state = getObjectField(context.status, 'state');
	const lastTermination = getStateDetails(getObjectField(context.status, 'lastState'), 'terminated');
	const ended = getStateDetails(state, 'terminated');
	if (ended !== null) {
		return evaluateTerminatedContainer(context, ended);
	}

	return Object.hasOwn(state, 'running')
		? evaluateRunningContainer(context, lastTermination)
		: evaluateWaitingContainer(context, getObjectField(state, 'waiting'), lastTermination);
};

type ContainerRole = {readonly list: string; readonly statuses: string; readonly title: string};

/** Includes sidecars, which are declared as init containers. */
export const initContainerRole: ContainerRole = {
	list: 'initContainers',
	statuses: 'initContainerStatuses',
	title: 'init container',
};

export const appContainerRole: ContainerRole = {list: 'containers', statuses: 'containerStatuses', title: 'container'};

/** An init container that succeeded is never restarted, regardless of the pod's restart policy. */
const resolveRestartPolicy = (policy: string | null, isInit: boolean): ContainerContext['restarts'] => {
	if (policy === 'Never') {
		return 'never';
	}

	return policy === 'OnFailure' || isInit ? 'on-failure' : 'always';
};

/** Pairs container specs with their statuses, including containers that appear in only one of the two lists. */
export const listContainers = (
	pod: ApiObject,
	{list, statuses, title}: ContainerRole,
	events: readonly EventRecord[],
	now: number | null,
): readonly ContainerContext[] => {
	const spec = getSpec(pod);
	const states = getObjectList(getResourceStatus(pod), statuses);
	const specs = getObjectList(spec, list);
	const names = [...new Set([...specs, ...states].map(entry => getStringField(entry, 'name') ?? ''))];
	return names.map(name => {
		const containerSpec = specs.find(entry => getStringField(entry, 'name') === name) ?? {};
		// An init container with `restartPolicy: Always` is a sidecar and keeps running.
		const isSidecar = list === 'initContainers' && getStringField(containerSpec, 'restartPolicy') === 'Always';
		return {
			name,
			title: `${isSidecar ? 'sidecar' : title} ${name}`,
			spec: containerSpec,
			status: states.find(entry => getStringField(entry, 'name') === name) ?? {},
			events,
			restarts: isSidecar
				? 'always'
				: resolveRestartPolicy(getStringField(spec, 'restartPolicy'), list === 'initContainers'),
			isInit: list === 'initContainers' && !isSidecar,
			now,
		};
	});
};
