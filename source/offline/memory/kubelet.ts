/**
 * Derives the status, events and logs of a single-container pod from its age. The demo uses this in memory, and its
 * recording script uses it as the kubelet of a real control plane.
 */
import {createHash} from 'node:crypto';
import type {Mapping} from '../../shared/json.ts';
import {formatServerTimestamp} from './objects.ts';
import type {ContainerBehavior} from './simulation.ts';

/** The fields that every stored resource has. */
export type KubernetesObject<Spec = Mapping> = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {
		readonly name: string;
		readonly namespace: string;
		readonly uid: string;
		readonly creationTimestamp: string;
		readonly deletionTimestamp?: string;
		readonly generation?: number;
		readonly labels?: Readonly<Record<string, string>>;
		readonly annotations?: Readonly<Record<string, string>>;
		readonly ownerReferences?: ReadonlyArray<{readonly uid: string}>;
	};
	readonly spec: Spec;
	readonly status?: Mapping;
};

export type Pod = KubernetesObject<{
	readonly nodeName?: string;
	readonly restartPolicy?: string;
	readonly containers: readonly [{readonly name: string; readonly image: string}];
}>;

const defaultStartupSeconds = 1;
const secondsUntilCrash = 4;
const maxBackOffSeconds = 300;
const probePeriodSeconds = 10;
const logPeriodMs = 3137;
const maxRepeatedLines = 60;

export const findBehavior = (pod: Pod, behaviors: readonly ContainerBehavior[]): ContainerBehavior => {
	const container = JSON.stringify(pod.spec.containers[0]);
	return behaviors.find(({match}) => match.every(text => container.includes(text))) ?? {match: []};
};

const getCreationTime = (pod: Pod): number => Date.parse(pod.metadata.creationTimestamp);

const isJobPod = (pod: Pod): boolean => pod.spec.restartPolicy === 'Never';

const isCrashLooping = (pod: Pod, {failure}: ContainerBehavior): boolean =>
	!isJobPod(pod) && (failure === 'OOMKilled' || failure === 'Error');

type ContainerRun = {readonly restarts: number; readonly startedAt: number; readonly backOffSeconds: number};

/** The kubelet doubles the delay before each restart, from 10 seconds up to 5 minutes. */
const findLastRun = (pod: Pod, now: number): ContainerRun => {
	let startedAt = getCreationTime(pod);
	for (let restarts = 0; ; restarts++) {
		const backOffSeconds = Math.min(10 * 2 ** restarts, maxBackOffSeconds);
		const next = startedAt + (secondsUntilCrash + backOffSeconds) * 1000;
		if (next + secondsUntilCrash * 1000 > now) {
			return {restarts, startedAt, backOffSeconds};
		}

		startedAt = next;
	}
};

const formatPodReference = ({metadata: {name, namespace, uid}}: Pod): string => `${name}_${namespace}(${uid})`;

const formatPullError = (image: string): string =>
	`rpc error: code = NotFound desc = failed to pull and unpack image "${image}": ${image}: not found`;

const buildTerminatedState = (reason: string, startedAt: number, finishedAt: number): Mapping => ({
	terminated: {
		reason,
		exitCode: {Completed: 0, OOMKilled: 137}[reason] ?? 1,
		startedAt: formatServerTimestamp(startedAt),
		finishedAt: formatServerTimestamp(finishedAt),
	},
});

const getStartupEnd = (pod: Pod, {startupSeconds = defaultStartupSeconds}: ContainerBehavior): number =>
	getCreationTime(pod) + startupSeconds * 1000;

const describeContainer = (pod: Pod, behavior: ContainerBehavior, now: number): [phase: string, status: Mapping] => {
	const [{name, image}] = pod.spec.containers;
	const {failure} = behavior;
	if (failure === 'ImagePullBackOff') {
		const message = `Back-off pulling image "${image}": ErrImagePull: ${formatPullError(image)}`;
		return ['Pending', {state: {waiting: {reason: failure, message}}}];
	}

	const running = {started: true, state: {running: {startedAt: pod.metadata.creationTimestamp}}};
	const startupEnd = getStartupEnd(pod, behavior);
	if (now < startupEnd || failure === 'Unhealthy') {
		return ['Running', running];
	}

	if (isJobPod(pod)) {
		const state = buildTerminatedState(failure ?? 'Completed', getCreationTime(pod), startupEnd);
		return [failure === undefined ? 'Succeeded' : 'Failed', {state}];
	}

	if (failure === undefined) {
		return ['Running', {...running, ready: true}];
	}

	const {restarts, startedAt, backOffSeconds} = findLastRun(pod, now);
	const delay = `${backOffSeconds < 60 ? '' : `${Math.floor(backOffSeconds / 60)}m`}${backOffSeconds % 60}s`;
	const message = `back-off ${delay} restarting failed container=${name} pod=${formatPodReference(pod)}`;
	return [
		'Running',
		{
			restartCount: Math.max(restarts, 1),
			state: {waiting: {reason: 'CrashLoopBackOff', message}},
			lastState: buildTerminatedState(failure, startedAt, startedAt + secondsUntilCrash * 1000),
		},
	];
};

export const buildPodStatus = (pod: Pod, behavior: ContainerBehavior, now: number): Mapping => {
	const [{name, image}] = pod.spec.containers;
	const [phase, container] = describeContainer(pod, behavior, now);
	const startTime = pod.metadata.creationTimestamp;
	const readiness =
		container['ready'] === true
			? {status: 'True', lastTransitionTime: formatServerTimestamp(getStartupEnd(pod, behavior))}
			: {
					status: 'False',
					lastTransitionTime: startTime,
					reason: {Succeeded: 'PodCompleted', Failed: 'PodFailed'}[phase] ?? 'ContainersNotReady',
				};
	const [subnet, host] = createHash('sha256').update(pod.metadata.uid).digest();
	return {
		phase,
		startTime,
		podIP: `10.244.${subnet!}.${(host! % 250) + 2}`,
		conditions: [
			...['PodScheduled', 'Initialized'].map(type => ({type, status: 'True', lastTransitionTime: startTime})),
			...['ContainersReady', 'Ready'].map(type => ({type, ...readiness})),
		],
		containerStatuses: [{name, image, imageID: '', ready: false, started: false, restartCount: 0, ...container}],
	};
};

const listWarnings = (pod: Pod, behavior: ContainerBehavior): ReadonlyArray<[reason: string, message: string]> => {
	const [{name, image}] = pod.spec.containers;
	if (isCrashLooping(pod, behavior)) {
		return [['BackOff', `Back-off restarting failed container ${name} in pod ${formatPodReference(pod)}`]];
	}

	if (behavior.failure === 'ImagePullBackOff') {
		return [['Failed', `Failed to pull image "${image}": ${formatPullError(image)}`]];
	}

	return behavior.failure === 'Unhealthy'
		? [['Unhealthy', 'Readiness probe failed: HTTP probe failed with statuscode: 503']]
		: [];
};

export const buildPodEvents = (pod: Pod, behavior: ContainerBehavior, now: number): readonly Mapping[] => {
	const {name, namespace, uid, creationTimestamp} = pod.metadata;
	const [container] = pod.spec.containers;
	const repeats = Math.floor((now - getCreationTime(pod)) / 1000 / probePeriodSeconds);
	const startup = [
		{reason: 'Pulling', message: `Pulling image "${container.image}"`},
		{reason: 'Started', message: `Started container ${container.name}`},
	].slice(0, behavior.failure === 'ImagePullBackOff' ? 1 : 2);
	const warnings = listWarnings(pod, behavior).map(([reason, message]) => ({
		type: 'Warning',
		reason,
		message,
		count: repeats + 1,
		lastTimestamp: formatServerTimestamp(getCreationTime(pod) + repeats * probePeriodSeconds * 1000),
	}));
	const fieldPath = `spec.containers{${container.name}}`;
	return [...startup, ...warnings].map((event, index) => ({
		apiVersion: 'v1',
		kind: 'Event',
		metadata: {name: `${name}.${uid.slice(-12)}${index}`, namespace, creationTimestamp},
		involvedObject: {apiVersion: 'v1', kind: 'Pod', name, namespace, uid, fieldPath},
		source: {component: 'kubelet', host: pod.spec.nodeName ?? ''},
		type: 'Normal',
		count: 1,
		firstTimestamp: creationTimestamp,
		lastTimestamp: creationTimestamp,
		...event,
	}));
};

/** Returns null if the container, or its previous instance, has never run. */
export const buildPodLog = (
	pod: Pod,
	behavior: ContainerBehavior,
	now: number,
	previous: boolean,
): readonly string[] | null => {
	const hasCrashed = isCrashLooping(pod, behavior);
	if (behavior.failure === 'ImagePullBackOff' || (previous && !hasCrashed)) {
		return null;
	}

	const [{name, image}] = pod.spec.containers;
	const {log = [], repeat = []} = behavior;
	const startedAt = hasCrashed ? findLastRun(pod, now).startedAt : getCreationTime(pod);
	const format = (line: string, offsetMs: number): string =>
		line
			.replace('{time}', new Date(startedAt + offsetMs).toISOString())
			.replace('{name}', name)
			.replace('{tag}', image.split(':').at(-1)!);
	const total = repeat.length === 0 ? 0 : Math.floor((now - startedAt) / logPeriodMs);
	const first = Math.max(total - maxRepeatedLines, 0);
	return [
		...(first === 0 ? log.map((line, index) => format(line, 41 + index * 173)) : []),
		...Array.from({length: total - first}, (_, index) =>
			format(repeat[(first + index) % repeat.length]!, (first + index + 1) * logPeriodMs),
		),
	];
};
