/** Builders for Kubernetes resources, with defaults for fields that a test does not set. */
import type {JsonValue} from '../../source/shared/json.ts';

export type JsonObject = Readonly<Record<string, JsonValue>>;

export const at = (seconds: number): string =>
	new Date(Date.parse('2026-11-02T03:00:00Z') + seconds * 1000).toISOString().replace('.000', '');

/** One hour after the resources were created, in epoch milliseconds. */
export const oneHourLater = Date.parse(at(3600));

export const liveResource = (
	apiVersion: string,
	kind: string,
	{spec = {}, status, ...metadata}: {readonly spec?: JsonObject; readonly status?: JsonObject} & JsonObject = {},
): JsonObject => ({
	apiVersion,
	kind,
	metadata: {
		name: 'web',
		namespace: 'shop',
		uid: `uid-${kind}`,
		generation: 1,
		creationTimestamp: at(0),
		...metadata,
	},
	spec,
	...(status !== undefined && {status}),
});

export const condition = (
	type: string,
	status: 'True' | 'False' | 'Unknown',
	reason = '',
	message = '',
): JsonObject => ({type, status, reason, message, lastTransitionTime: at(0)});

const ownerVersions: Readonly<Record<string, string>> = {
	Job: 'batch/v1',
	CronJob: 'batch/v1',
	Cluster: 'db.example.test/v1',
};

export const ownedBy = (kind: string, name: string, uid: string): JsonObject => ({
	ownerReferences: [{apiVersion: ownerVersions[kind] ?? 'apps/v1', kind, name, uid, controller: true}],
});

/** Builds a fully rolled out Deployment with two replicas. */
export const deployment = (status: JsonObject = {}, spec: JsonObject = {}): JsonObject =>
	liveResource('apps/v1', 'Deployment', {
		spec: {replicas: 2, progressDeadlineSeconds: 600, selector: {matchLabels: {app: 'web'}}, ...spec},
		status: {
			observedGeneration: 1,
			replicas: 2,
			updatedReplicas: 2,
			readyReplicas: 2,
			availableReplicas: 2,
			conditions: [
				condition('Available', 'True', 'MinimumReplicasAvailable'),
				condition('Progressing', 'True', 'NewReplicaSetAvailable'),
			],
			...status,
		},
	});

/** A Deployment that is rolling out and has no available replicas. */
export const rollingDeployment = deployment({
	readyReplicas: 0,
	availableReplicas: 0,
	conditions: [
		condition('Available', 'False', 'MinimumReplicasUnavailable'),
		condition('Progressing', 'True', 'ReplicaSetUpdated'),
	],
});

export type ContainerInput = {
	readonly name?: string;
	readonly state?: JsonObject;
	readonly lastState?: JsonObject;
	readonly ready?: boolean;
	readonly restarts?: number;
	readonly started?: boolean;
	readonly spec?: JsonObject;
};

const buildContainerStatus = ({
	name = 'web',
	state = {running: {startedAt: at(0)}},
	lastState = {},
	ready = false,
	restarts = 0,
	started = true,
}: ContainerInput): JsonObject => ({
	name,
	image: 'registry.example.test/web:1.8.0',
	imageID: '',
	state,
	lastState,
	ready,
	restartCount: restarts,
	started,
});

const buildContainerSpec = ({name = 'web', spec = {}}: ContainerInput): JsonObject => ({
	name,
	image: 'registry.example.test/web:1.8.0',
	...spec,
});

export type PodInput = {
	readonly phase?: string | null;
	readonly containers?: readonly ContainerInput[];
	readonly init?: readonly ContainerInput[];
	readonly conditions?: readonly JsonObject[];
	readonly status?: JsonObject;
	readonly spec?: JsonObject;
	readonly metadata?: JsonObject;
};

/** Builds a scheduled pod. */
export const pod = ({
	phase = 'Running',
	containers = [{}],
	init = [],
	conditions,
	status = {},
	spec = {},
	metadata = {},
}: PodInput = {}): JsonObject =>
	liveResource('v1', 'Pod', {
		name: 'web-1',
		labels: {app: 'web'},
		...metadata,
		spec: {
			nodeName: 'node-1',
			restartPolicy: 'Always',
			initContainers: init.map(container => buildContainerSpec(container)),
			containers: containers.map(container => buildContainerSpec(container)),
			...spec,
		},
		status: {
			...(phase !== null && {phase}),
			conditions: conditions ?? [
				condition('PodScheduled', 'True'),
				condition(
					'Ready',
					containers.every(({ready}) => ready === true) ? 'True' : 'False',
					'ContainersNotReady',
				),
			],
			initContainerStatuses: init.map(container => buildContainerStatus(container)),
			containerStatuses: containers.map(container => buildContainerStatus(container)),
			...status,
		},
	});

export const waiting = (reason: string, message = ''): JsonObject => ({
	waiting: {reason, ...(message !== '' && {message})},
});
export const terminated = (exitCode: number, rest: JsonObject = {}): JsonObject => ({
	terminated: {
		exitCode,
		reason: exitCode === 0 ? 'Completed' : 'Error',
		startedAt: at(0),
		finishedAt: at(3),
		containerID: 'containerd://1',
		...rest,
	},
});

/** Builds a core/v1 warning event for a pod. */
export const event = (
	reason: string,
	message: string,
	{about = {}, ...rest}: {readonly about?: JsonObject} & JsonObject = {},
): JsonObject => ({
	apiVersion: 'v1',
	kind: 'Event',
	metadata: {name: `web-1.${reason}`, namespace: 'shop', creationTimestamp: at(0)},
	involvedObject: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-1', uid: 'uid-Pod', ...about},
	reason,
	message,
	type: 'Warning',
	count: 1,
	firstTimestamp: at(0),
	lastTimestamp: at(60),
	...rest,
});
