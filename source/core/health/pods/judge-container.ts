import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../../object/api-value.ts';
import {formatCount} from '../../text/plural.ts';
import type {EventRecord} from '../events.ts';
import {getIntegerField, getTimestampField} from '../read.ts';
import {joinReasons, normalizeStatusMessage} from '../words.ts';
import {describeTermination} from './ending.ts';
import {imagePullFailureReasons, describeImagePullFailure} from './image-trouble.ts';
import type {PodDiagnosis} from './trouble.ts';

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
	const found = events.find(({reason, message, container}) => reason === 'Unhealthy' && (container === null || container === name) && probePattern.test(message));
	return found === undefined ? null : found.message.replace(/^[A-Z]/v, letter => letter.toLowerCase());
};

const restartingProbePattern = /^(?:Liveness|Startup) probe/v;

const evaluateWaitingContainer = (context: ContainerContext, waiting: ApiObject, lastTermination: ApiObject | null): PodDiagnosis => {
	const {name, title, spec, status, events} = context;
	const reason = getStringField(waiting, 'reason') ?? '';
	const message = normalizeStatusMessage(getNonEmptyStringField(waiting, 'message'));
	const restarts = getIntegerField(status, 'restartCount') ?? 0;
	const common = {container: name, started: lastTermination !== null, previous: lastTermination !== null};

	if (reason === 'CrashLoopBackOff') {
		const terminationMessage = lastTermination === null ? null : `its last run ${describeTermination(lastTermination, spec)}`;
		return {...common, status: 'failed', isDefinite: false, started: true, reason: joinReasons(`${title} is in CrashLoopBackOff (${formatCount(restarts, 'restart')})${terminationMessage === null ? '' : `: ${terminationMessage}`}`, findProbeFailure(context, restartingProbePattern))};
	}

	const image = imagePullFailureReasons.get(reason);
	if (image !== undefined) {
		return {...common, status: 'failed', isDefinite: image.isDefinite, reason: `${title} ${describeImagePullFailure(name, getStringField(spec, 'image') ?? getStringField(status, 'image') ?? '', waiting, events)}`};
	}

	const start = startFailureReasons.get(reason);
	if (start !== undefined) {
		return {...common, status: 'failed', isDefinite: start.isDefinite, reason: `${title} cannot be started (${reason})${message === '' ? '' : `: ${message}`}`};
	}

	const isCreating = ['', 'ContainerCreating', 'PodInitializing'].includes(reason);
	return {...common, status: 'progressing', isDefinite: false, reason: `${title} ${isCreating ? 'is being created' : `is waiting (${reason})`}${message === '' ? '' : `: ${message}`}`};
};

const evaluateTerminatedContainer = ({name, title, spec, status, restarts}: ContainerContext, ended: ApiObject): PodDiagnosis => {
	const code = getIntegerField(ended, 'exitCode') ?? 0;
	const count = getIntegerField(status, 'restartCount') ?? 0;
	const hasSucceeded = code === 0 && restarts !== 'always';
	return {
		container: name,
		started: true,
		previous: false,
		isDefinite: false,
		status: hasSucceeded ? 'ready' : 'failed',
		reason: hasSucceeded ? null : joinReasons(`${title} ${describeTermination(ended, spec)}`, restarts === 'never' ? null : `it will be restarted${count === 0 ? '' : ` (${formatCount(count, 'restart')} so far)`}`),
	};
};

const evaluateRunningContainer = (context: ContainerContext, lastTermination: ApiObject | null): PodDiagnosis => {
	const {name, title, spec, status, isInit, now} = context;
	const restarts = getIntegerField(status, 'restartCount') ?? 0;
	const terminationMessage = lastTermination === null ? null : `it restarted ${restarts === 1 ? 'once' : `${restarts} times`}, and the previous run ${describeTermination(lastTermination, spec)}`;
	const common = {container: name, started: true, isDefinite: false};

	if (status['ready'] === true) {
		const ended = lastTermination === null ? null : getTimestampField(lastTermination, 'finishedAt');
		const hasRecentCrash = ended !== null && now !== null && now - ended < recentCrashWindowMs && getIntegerField(lastTermination!, 'exitCode') !== 0;
		return {...common, status: 'ready', previous: hasRecentCrash, reason: hasRecentCrash ? `${title} is ready; ${terminationMessage ?? ''}` : null};
	}

	const isStarting = status['started'] === false && Object.hasOwn(spec, 'startupProbe');
	const probe = findProbeFailure(context, isStarting ? /^Startup probe/v : /^(?:Readiness|Liveness|Startup) probe/v);
	const isCrashing = lastTermination !== null && restarts >= crashLoopRestartThreshold && (getIntegerField(lastTermination, 'exitCode') !== 0 || context.restarts === 'always');
	return {...common, status: isCrashing ? 'failed' : 'progressing', previous: isCrashing, reason: joinReasons(`${title} ${isInit ? 'is still running' : (isStarting ? 'is still starting' : 'is running but not ready')}`, probe, terminationMessage)};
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

	return Object.hasOwn(state, 'running') ? evaluateRunningContainer(context, lastTermination) : evaluateWaitingContainer(context, getObjectField(state, 'waiting'), lastTermination);
};
