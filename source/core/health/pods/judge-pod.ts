import {filledTextAt, objectAt, textAt, type ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import {conditionOf, conditionWith, countAt, hasStatus, objectsAt, specOf, statusOf, timeAt} from '../read.ts';
import type {PodHealth} from '../types.ts';
import {saying, tidy} from '../words.ts';
import {containersOf, initRole, mainRole} from './containers-of.ts';
import {judgeContainer, type ContainerCase} from './judge-container.ts';
import {judgeEnd} from './judge-end.ts';
import {judgePlacing} from './judge-placing.ts';
import {podTrouble, worstTrouble, type Trouble} from './trouble.ts';

/** Pod health, with the details that determine how it affects the health of the workload. */
export type JudgedPod = PodHealth & {
	/** The failure is permanent and needs manual intervention. */
	readonly sure: boolean;
	/** The pod is terminating or was disrupted by its node, so its controller will replace it. */
	readonly leftOver: boolean;
	/** Whether the pod belongs to the latest revision, or null if unknown. */
	readonly current: boolean | null;
	/** Creation time in milliseconds since the epoch, or null if missing. */
	readonly created: number | null;
};

/** Initialization continues once a sidecar has started or an init container has succeeded. */
const isPassed = ({status, isInit}: ContainerCase): boolean => isInit
	? countAt(objectAt(objectAt(status, 'state'), 'terminated'), 'exitCode') === 0
	: status['started'] === true;

/** Init containers run in order, so only the first unfinished one is evaluated. Returns null if all have finished. */
const judgeInit = (cases: readonly ContainerCase[]): Trouble | null => {
	const at = cases.find(about => !isPassed(about));
	return at === undefined ? null : judgeContainer(at);
};

/** Adds kubelet warnings about volumes or networking to a container that is waiting to be created. */
const judgeMaking = (trouble: Trouble, events: readonly EventRecord[]): Trouble => {
	const found = events.find(({reason}) => /^Failed(?:Mount|AttachVolume|MapVolume|CreatePodSandBox|PrepareDynamicResources)|^NetworkNotReady/v.test(reason));
	if (found === undefined) {
		return trouble;
	}

	// A missing volume source must be created by someone. Other errors may clear on retry.
	const isMissing = /not found|non-existent|doesn't exist|does not exist/iv.test(found.message) && found.reason === 'FailedMount';
	return {...trouble, status: isMissing ? 'failed' : trouble.status, sure: isMissing, reason: `${trouble.reason ?? ''}; ${saying('', found)}`};
};

const judgeNotReady = (pod: ApiObject): Trouble | null => {
	const condition = conditionOf(pod, 'Ready');
	if (condition === null || hasStatus(condition, 'True')) {
		return null;
	}

	const node = filledTextAt(specOf(pod), 'nodeName');
	const isSilent = condition.reason === '' && condition.message === '' && node !== null;
	return podTrouble('progressing', isSilent ? `the pod is not ready although its containers were: node ${node} may be unreachable` : saying('the containers are ready but the pod is not', condition));
};

const judgeLiving = (pod: ApiObject, init: readonly ContainerCase[], main: readonly ContainerCase[], now: number | null): Trouble => {
	const placing = judgePlacing(pod, now);
	if (placing !== null) {
		return placing;
	}

	const events = main[0]?.events ?? [];
	const atInit = conditionWith(pod, 'Initialized', 'True') === null ? judgeInit(init) : null;
	const trouble = atInit ?? worstTrouble([...main, ...init.filter(({isInit}) => !isInit)].map(about => judgeContainer(about))) ?? podTrouble('progressing', 'no container status has been reported yet');
	if (trouble.status === 'progressing' && !trouble.started) {
		return judgeMaking(trouble, events);
	}

	return trouble.status === 'ready' ? judgeNotReady(pod) ?? trouble : trouble;
};

const judgePhase = (pod: ApiObject, events: readonly EventRecord[], now: number | null): Trouble & {readonly leftOver?: boolean} => {
	const status = statusOf(pod);
	const main = containersOf(pod, mainRole, events, now);
	const init = containersOf(pod, initRole, events, now);
	const phase = textAt(status, 'phase') ?? '';
	if (phase === 'Failed') {
		return judgeEnd(pod, [...init, ...main]);
	}

	if (phase === 'Succeeded') {
		return podTrouble('ready', null);
	}

	if ((textAt(objectAt(pod, 'metadata'), 'deletionTimestamp') ?? '') !== '') {
		const said = {reason: filledTextAt(status, 'reason') ?? '', message: tidy(filledTextAt(status, 'message'))};
		return {...podTrouble('progressing', saying('it is being deleted', said)), leftOver: true};
	}

	return phase === 'Unknown' ? podTrouble('unknown', 'its node is unreachable') : judgeLiving(pod, init, main, now);
};

/**
 * Evaluates a pod from its status and warning events (newest first). `now` is in milliseconds since the epoch.
 * kstatus detects only crash loops and unschedulable pods. This also covers image pulls, missing configuration,
 * terminations, init containers and volumes.
 */
export const judgePod = (pod: ApiObject, events: readonly EventRecord[], now: number | null): JudgedPod => {
	const metadata = objectAt(pod, 'metadata');
	const status = statusOf(pod);
	const {leftOver = false, ...trouble} = judgePhase(pod, events, now);
	return {
		name: textAt(metadata, 'name') ?? '',
		namespace: textAt(metadata, 'namespace'),
		phase: filledTextAt(status, 'phase'),
		ready: conditionWith(pod, 'Ready', 'True') !== null,
		restarts: ['initContainerStatuses', 'containerStatuses'].flatMap(key => objectsAt(status, key)).reduce((sum, entry) => sum + (countAt(entry, 'restartCount') ?? 0), 0),
		...trouble,
		container: trouble.reason === null ? null : trouble.container,
		leftOver,
		current: null,
		created: timeAt(metadata, 'creationTimestamp'),
	};
};
