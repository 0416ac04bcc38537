import {appContainerRole, initContainerRole, listContainers, type ContainerContext} from '../../health/containers.ts';
import type {EventRecord} from '../../health/types.ts';
import {
	findConditionWithStatus,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
} from '../../kubernetes/object-fields.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../../shared/json.ts';

/** Why a pod fails or cannot be created, independent of the workload that it belongs to. */
export type PodFailure = {
	readonly code: string;
	readonly reason: string | null;
	/** Follows the workload's name: `cannot pull web:2 (ImagePullBackOff)`. */
	readonly message: string;
	/** An imperative sentence without a final period. */
	readonly fix: string;
	/** Fields of the failing container, or of any container if none is to blame, that can cause the failure. */
	readonly containerFields?: readonly string[];
	readonly podFields?: readonly string[];
	/** The resource that the pod needs but does not get. */
	readonly dependency?: {readonly kind: string; readonly name: string};
	/** The application itself fails, so any of its configuration may be the cause. */
	readonly isApplicationError?: boolean;
};

const capture = (pattern: RegExp, text: string): string | null => pattern.exec(text)?.[1] ?? null;

const referenceFields = {
	containerFields: ['env', 'envFrom'],
	podFields: ['volumes', 'serviceAccount', 'priorityClassName', 'runtimeClassName'],
};

/** The wording of the kubelet, the scheduler and admission plugins for a reference that does not resolve. */
const missingResourcePatterns: ReadonlyArray<readonly [kind: string, pattern: RegExp]> = [
	['Secret', /secrets? "([^"]+)" not found/iv],
	['ConfigMap', /configmaps? "([^"]+)" not found/iv],
	['ServiceAccount', /serviceaccounts? "([^"]+)" not found/iv],
	['PersistentVolumeClaim', /persistentvolumeclaims? "([^"]+)" not found/iv],
	['PriorityClass', /no PriorityClass with name (\S+) was found/v],
	['RuntimeClass', /RuntimeClass "([^"]+)" not found/v],
];

function classifyMissingReference(reason: string, text: string): PodFailure | null {
	const [, key, owner, ownerName] =
		/couldn't find key (\S+) in (Secret|ConfigMap) [^\s\/]+\/([\w.\-]+)/v.exec(text) ?? [];
	if (owner !== undefined && ownerName !== undefined) {
		return {
			...referenceFields,
			code: 'missing-key',
			reason,
			message: `needs key ${key}, which is missing from ${owner}/${ownerName} (${reason})`,
			fix: `Add key ${key} to ${owner}/${ownerName}, or correct the reference`,
			dependency: {kind: owner, name: ownerName},
		};
	}

	for (const [kind, pattern] of missingResourcePatterns) {
		const name = capture(pattern, text);
		if (name !== null) {
			return {
				...referenceFields,
				code: `missing-${kind.toLowerCase()}`,
				reason,
				message: `needs ${kind}/${name}, which does not exist (${reason})`,
				fix: `Create ${kind}/${name}, or correct the reference`,
				dependency: {kind, name},
			};
		}
	}

	return null;
}

const securityFields = {
	containerFields: ['securityContext', 'ports'],
	podFields: ['securityContext', 'volumes', 'host', 'serviceAccount'],
};
const allFields = {podFields: ['']};

/** Classifies the message of a `FailedCreate` event or a `ReplicaFailure` condition. */
export function classifyCreationFailure(text: string): PodFailure {
	const reason = 'FailedCreate';
	const reject = (code: string, why: string, fix: string): PodFailure => ({
		code,
		reason,
		message: `cannot create pods: ${why}`,
		fix,
	});
	const level = capture(/violates PodSecurity "([^":]+)/v, text);
	if (level !== null) {
		return {
			...reject(
				'pod-security',
				`they violate the PodSecurity ${level} level`,
				`Make the pods meet the ${level} level, or change the namespace's pod-security.kubernetes.io/enforce label`,
			),
			...securityFields,
		};
	}

	const [, outcome, quota] = /(exceeded|failed) quota: ([\w.\-]+)/v.exec(text) ?? [];
	if (quota !== undefined) {
		return {
			...(outcome === 'exceeded'
				? reject(
						'quota-exceeded',
						`ResourceQuota/${quota} is exceeded`,
						`Raise ResourceQuota/${quota}, or lower the replicas or resources`,
					)
				: reject(
						'quota-exceeded',
						`ResourceQuota/${quota} requires resource requests or limits`,
						`Set the resources that ResourceQuota/${quota} requires on every container`,
					)),
			containerFields: ['resources'],
			podFields: ['replicas'],
			dependency: {kind: 'ResourceQuota', name: quota},
		};
	}

	if (/(?:usage|ratio) per (?:Container|Pod)/v.test(text)) {
		return {
			...reject(
				'limit-range',
				'their resources violate a LimitRange',
				"Set resources within the namespace's LimitRange",
			),
			containerFields: ['resources'],
		};
	}

	const webhook = capture(/failed calling webhook "([^"]+)"/v, text);
	if (webhook !== null) {
		return reject(
			'webhook-unavailable',
			`admission webhook ${webhook} is unavailable`,
			`Restore the Service behind webhook ${webhook}`,
		);
	}

	const policy = capture(
		/(admission webhook "[^"]+"|ValidatingAdmissionPolicy '[^']+'|security context constraint)/v,
		text,
	);
	return policy === null
		? (classifyMissingReference(reason, text) ?? {
				...reject(
					'pod-rejected',
					text.replace(/^.*? is (?:forbidden|invalid): /v, ''),
					'Correct the pod template',
				),
				...allFields,
			})
		: {...reject('admission-denied', `denied by ${policy}`, `Make the pods comply with ${policy}`), ...allFields};
}

/** Scheduler filters in reverse order of execution: the last one to reject a node is the most specific. */
const schedulerReasons: ReadonlyArray<
	Pick<PodFailure, 'fix' | 'podFields' | 'containerFields'> & {readonly pattern: RegExp; readonly label?: string}
> = [
	{
		pattern: /anti-affinity rules/v,
		label: 'no node satisfies pod anti-affinity',
		fix: 'Relax the anti-affinity, allow maxUnavailable: 1, or add a node',
		podFields: ['affinity', 'replicas', 'strategy'],
	},
	{
		pattern: /pod affinity rules/v,
		label: 'no node satisfies pod affinity',
		fix: 'Start the pods that it must run beside, or relax the affinity',
		podFields: ['affinity'],
	},
	{
		pattern: /topology spread/v,
		label: 'no node satisfies its topology spread constraints',
		fix: 'Relax topologySpreadConstraints, or add nodes with the topology label',
		podFields: ['topologySpreadConstraints', 'replicas'],
	},
	{
		pattern: /unbound (?:immediate )?PersistentVolumeClaim|available persistent volumes|enough free storage/v,
		label: 'a PersistentVolumeClaim is unbound',
		fix: 'Provide a volume or StorageClass for the PersistentVolumeClaim',
		podFields: ['volumes'],
	},
	{
		pattern: /volume node affinity|PersistentVolume's node affinity|no available volume zone/v,
		label: 'volume node affinity conflict',
		fix: "Make a node available in the volume's zone",
		podFields: ['volumes', 'affinity', 'nodeSelector'],
	},
	{
		pattern: /max volume count/v,
		label: 'nodes exceed their max volume count',
		fix: 'Add a node',
		podFields: ['volumes', 'replicas'],
	},
	{
		pattern: /ReadWriteOncePod/v,
		label: 'its ReadWriteOncePod volume is in use',
		fix: 'Use one replica and the Recreate strategy',
		podFields: ['volumes', 'replicas', 'strategy'],
	},
	{
		pattern: /Insufficient [\w.\/\-]*\w|Too many pods/gv,
		fix: 'Lower the resource requests or replicas, or add node capacity',
		containerFields: ['resources'],
		podFields: ['replicas', 'resources'],
	},
	{
		pattern: /free ports/v,
		label: 'its host port is in use on every node',
		fix: 'Change the hostPort, or stop the pod that uses it',
		containerFields: ['ports'],
		podFields: ['hostNetwork', 'replicas', 'strategy'],
	},
	{
		pattern: /node affinity\/selector|node selector/v,
		label: 'no node matches its node selector or affinity',
		fix: 'Correct the nodeSelector or affinity, or label a node to match',
		podFields: ['nodeSelector', 'affinity', 'tolerations'],
	},
	{
		pattern: /(?:untolerated )?taint(?: \{[^\}]*\})?/gv,
		fix: 'Add a toleration, or remove the taint',
		podFields: ['tolerations', 'nodeSelector', 'affinity'],
	},
	{pattern: /were unschedulable/v, label: 'the nodes are cordoned', fix: 'Uncordon or add a node'},
];

function classifyScheduling(pod: ApiObject): PodFailure | null {
	const gates = getObjectList(getSpec(pod), 'schedulingGates').map(gate => getStringField(gate, 'name') ?? '');
	if (gates.length > 0) {
		return {
			code: 'scheduling-gated',
			reason: 'SchedulingGated',
			message: `is waiting for scheduling gate ${joinWithAnd(gates)}`,
			fix: 'Check the controller that removes the gate',
			podFields: ['schedulingGates'],
		};
	}

	const condition = findConditionWithStatus(pod, 'PodScheduled', 'False');
	if (condition === null) {
		const scheduler = getStringField(getSpec(pod), 'schedulerName') ?? 'default-scheduler';
		return getNonEmptyStringField(getSpec(pod), 'nodeName') === null &&
			getResourceStatus(pod)['phase'] === 'Pending' &&
			getObjectList(getResourceStatus(pod), 'containerStatuses').length === 0
			? {
					code: 'unschedulable',
					reason: 'Pending',
					message: `is waiting for scheduler ${scheduler}`,
					fix: `Check that scheduler ${scheduler} is running`,
					podFields: ['schedulerName'],
				}
			: null;
	}

	const text = condition.message.split(/\.? preemption:/v)[0]!;
	const matches = schedulerReasons.filter(({pattern}) => text.search(pattern) !== -1);
	const [main] = matches;
	const labels = matches.slice(0, 2).map(({label, pattern}) => label ?? [...new Set(text.match(pattern))].join(', '));
	return (
		classifyMissingReference(condition.reason, text) ?? {
			code: 'unschedulable',
			reason: condition.reason,
			message: `cannot be scheduled: ${main === undefined ? text : labels.join('; ')}`,
			fix: main?.fix ?? 'Make a suitable node available',
			containerFields: matches.flatMap(({containerFields = []}) => containerFields),
			podFields: matches.flatMap(({podFields = []}) => podFields),
		}
	);
}

const pullErrors: ReadonlyArray<readonly [pattern: RegExp, label: string, fix: string]> = [
	[/toomanyrequests|too many requests|rate limit/iv, 'rate limited', 'Authenticate to the registry or use a mirror'],
	[
		/no match for platform|no matching manifest/iv,
		"not built for the node's platform",
		"Use an image for the node's architecture",
	],
	[
		/unauthorized|denied|forbidden|authoriz|no basic auth/iv,
		'access denied',
		'Check the image name and the credentials in imagePullSecrets',
	],
	[/x509|HTTP response to HTTPS/v, 'TLS error', "Make the nodes trust the registry's certificate"],
	[
		/no such host|i\/o timeout|connection refused/v,
		'registry unreachable',
		"Check the registry name and the nodes' access to it",
	],
	[/not ?found|manifest unknown/iv, 'not found', 'Push the image, or set one that exists'],
];

function classifyImagePull({spec, events}: ContainerContext, reason: string, text: string): PodFailure {
	const image = getStringField(spec, 'image') ?? '';
	const details = [text, ...events.filter(event => event.reason === 'Failed').map(({message}) => message)]
		.join('\n')
		.replaceAll(image, '');
	const [, label, fix = 'Correct the image name, tag or pull credentials'] =
		pullErrors.find(([pattern]) => pattern.test(details)) ?? [];
	const secret =
		label === 'not found'
			? null
			: capture(
					/\(([\w.\-]+)/v,
					events.find(event => event.reason === 'FailedToRetrieveImagePullSecret')?.message ?? '',
				);
	const why = secret === null ? label : `pull Secret ${secret} is missing`;
	return {
		code: 'image-pull',
		reason,
		message: `cannot pull image ${image}${why === undefined ? '' : `: ${why}`} (${reason})`,
		fix: secret === null ? fix : `Create the image pull Secret ${secret}`,
		containerFields: ['image'],
		podFields: label === 'not found' ? [] : ['imagePullSecrets', 'serviceAccount'],
		...(secret !== null && {dependency: {kind: 'Secret', name: secret}}),
	};
}

function findVolumeSource(pod: ApiObject, volumeName: string | null): PodFailure['dependency'] {
	const volume = getObjectList(getSpec(pod), 'volumes').find(({name}) => name === volumeName) ?? {};
	const secret = getStringField(getObjectField(volume, 'secret'), 'secretName');
	const name = secret ?? getStringField(getObjectField(volume, 'configMap'), 'name');
	return name === null ? undefined : {kind: secret === null ? 'ConfigMap' : 'Secret', name};
}

/** Volume and network errors appear only in events. */
function classifySetup(pod: ApiObject, events: readonly EventRecord[]): PodFailure | null {
	const relevant = events.filter(({reason}) =>
		/^Failed(?:Mount|AttachVolume|MapVolume|CreatePodSandBox)|^NetworkNotReady/v.test(reason),
	);
	// The kubelet follows the specific error with a generic timeout.
	const event = relevant.find(({message}) => !message.startsWith('Unable to attach or mount')) ?? relevant[0];
	if (event === undefined) {
		return null;
	}

	const {reason, message} = event;
	if (/SandBox|Network/v.test(reason)) {
		return {
			code: 'pod-sandbox',
			reason,
			message: `cannot set up its pod sandbox or network (${reason})`,
			fix: "Check the node's network plugin and free IP addresses",
			podFields: ['runtimeClassName', 'hostNetwork', 'securityContext'],
		};
	}

	const volume = capture(/for volume "([^"]+)"/v, message);
	if (message.includes('Multi-Attach')) {
		return {
			code: 'multi-attach',
			reason,
			message: 'needs a volume that is attached to another node (Multi-Attach error)',
			fix: 'Stop the pod that uses the volume, and use the Recreate strategy',
			podFields: ['volumes', 'replicas', 'strategy'],
		};
	}

	const key = capture(/non-existent (?:config|secret) key: (\S+)/v, message);
	const dependency = findVolumeSource(pod, volume);
	return (
		classifyMissingReference(reason, message) ?? {
			code: key === null ? 'mount-failed' : 'missing-key',
			reason,
			message: `cannot mount ${volume === null ? 'its volumes' : `volume ${volume}`}${key === null ? '' : `: key ${key} is missing`} (${reason})`,
			fix:
				key === null
					? 'Correct the volume, or repair its storage'
					: `Add key ${key}, or correct the volume's items`,
			podFields: ['volumes'],
			...(dependency !== undefined && {dependency}),
		}
	);
}

function classifyProbe({name, events}: ContainerContext, pattern: RegExp): PodFailure | null {
	const event = events.find(
		({reason, container, message}) =>
			reason === 'Unhealthy' && (container ?? name) === name && pattern.test(message),
	);
	if (event === undefined) {
		return null;
	}

	const probe = event.message.split(' ')[0]!.toLowerCase();
	const result = capture(/(statuscode: \d+|connection refused|deadline exceeded|timed out)/v, event.message);
	return {
		code: `${probe}-probe`,
		reason: 'Unhealthy',
		message: `fails its ${probe} probe${result === null ? '' : ` (${result.replace('statuscode:', 'HTTP')})`}`,
		fix: `Correct the ${probe}Probe, or fix what it checks`,
		containerFields: [`${probe}Probe`, 'startupProbe', 'ports'],
		isApplicationError: true,
	};
}

function classifyStartError(reason: string, text: string): PodFailure {
	const common = {code: 'container-start', reason};
	if (text.includes('runAsNonRoot')) {
		return {
			...common,
			message: `sets runAsNonRoot without a numeric non-root user (${reason})`,
			fix: 'Set a numeric runAsUser, or use a non-root image',
			containerFields: ['securityContext', 'image'],
			podFields: ['securityContext'],
		};
	}

	const command = capture(/exec: \\?"([^"\\]+)/v, text);
	return (
		classifyMissingReference(reason, text) ??
		(command === null
			? {
					...common,
					message: `cannot start its container (${reason})`,
					fix: "Correct the container's configuration",
					containerFields: [''],
					podFields: ['volumes', 'securityContext'],
				}
			: {
					...common,
					message: `cannot run command ${command} (${reason})`,
					fix: 'Correct the command or the image',
					containerFields: ['command', 'args', 'image'],
				})
	);
}

function classifyTermination(container: ContainerContext, terminated: ApiObject): PodFailure {
	const reason = getStringField(terminated, 'reason') ?? 'Error';
	if (reason === 'OOMKilled') {
		const limit = getStringField(getObjectField(getObjectField(container.spec, 'resources'), 'limits'), 'memory');
		return {
			code: 'oom-killed',
			reason,
			message:
				limit === null ? 'is OOMKilled without a memory limit' : `is OOMKilled at its ${limit} memory limit`,
			fix:
				limit === null ? 'Set a memory request that covers its usage' : `Raise the memory limit above ${limit}`,
			containerFields: [String.raw`resources(?:\.limits(?:\.memory)?)?$`],
			isApplicationError: true,
		};
	}

	if (reason === 'StartError' || reason === 'ContainerCannotRun') {
		return classifyStartError(reason, getStringField(terminated, 'message') ?? '');
	}

	const exitCode = getIntegerField(terminated, 'exitCode');
	// Probes also fail while a container crashes by itself. They are the cause only if the kubelet stopped it.
	const wasStopped = exitCode === null || [0, 2, 137, 143].includes(exitCode);
	const status = exitCode === null ? '' : ` with exit code ${exitCode}`;
	return (
		(wasStopped ? classifyProbe(container, /^(?:Liveness|Startup) probe/v) : null) ?? {
			...(container.restarts === 'never'
				? {code: 'container-failed', reason, message: `failed${status}`}
				: {
						code: 'crash-loop',
						reason: 'CrashLoopBackOff',
						message: `keeps ${exitCode === 0 ? 'exiting' : 'crashing'}${status} (CrashLoopBackOff)`,
					}),
			fix:
				exitCode === 0
					? 'Give the container a command that keeps running'
					: `Fix the error in the log of ${container.title}`,
			isApplicationError: true,
		}
	);
}

function classifyContainer(pod: ApiObject, container: ContainerContext, isCrashing: boolean): PodFailure | null {
	const state = getObjectField(container.status, 'state');
	const waiting = getObjectField(state, 'waiting');
	const reason = getStringField(waiting, 'reason') ?? '';
	const text = getStringField(waiting, 'message') ?? '';
	if (/Image|Registry|Signature/v.test(reason)) {
		return classifyImagePull(container, reason, text);
	}

	if (/Error$|CannotRun/v.test(reason)) {
		return classifyStartError(reason, text);
	}

	if ('terminated' in state || reason === 'CrashLoopBackOff' || isCrashing) {
		return classifyTermination(
			container,
			getObjectField('terminated' in state ? state : getObjectField(container.status, 'lastState'), 'terminated'),
		);
	}

	if (!('running' in state)) {
		return classifySetup(pod, container.events);
	}

	return container.isInit
		? {
				code: 'init-waiting',
				reason: 'PodInitializing',
				message: 'does not finish initializing',
				fix: `Provide what ${container.title} is waiting for`,
				isApplicationError: true,
			}
		: classifyProbe(container, /^(?:Readiness|Startup|Liveness) probe/v);
}

function classifyPodStatus(pod: ApiObject): PodFailure | null {
	const status = getResourceStatus(pod);
	const reason = getNonEmptyStringField(status, 'reason');
	const node = getStringField(getSpec(pod), 'nodeName') ?? 'unknown';
	if (reason === 'Evicted') {
		const text = getStringField(status, 'message') ?? '';
		const shortage = capture(/(?:low on resource: |had condition: \[)([\w\-]+)/v, text);
		return shortage === null
			? {
					code: 'evicted',
					reason,
					message: `has Evicted pods: ${text.trim().replace(/\.$/v, '')}`,
					fix: 'Raise the storage limit that the pods exceed',
					containerFields: ['resources'],
					podFields: ['volumes'],
				}
			: {
					code: 'evicted',
					reason,
					message: `has Evicted pods: node ${node} is under pressure (${shortage})`,
					fix: `Free resources on node ${node}, or raise the pods' requests`,
					containerFields: ['resources'],
				};
	}

	if ('deletionTimestamp' in getObjectField(pod, 'metadata')) {
		return {
			code: 'pod-terminating',
			reason: 'Terminating',
			message: 'has a pod stuck in Terminating',
			fix: `Check the pod's finalizers and node ${node}`,
		};
	}

	return status['phase'] === 'Failed' && reason !== null
		? {
				code: 'pod-failed',
				reason,
				message: `has failed pods (${reason})`,
				fix: `Resolve ${reason} on node ${node}`,
				containerFields: ['resources'],
				podFields: ['activeDeadlineSeconds', 'nodeName'],
			}
		: null;
}

function classifyReadiness(pod: ApiObject, events: readonly EventRecord[]): PodFailure {
	const reason = findConditionWithStatus(pod, 'Ready', 'False')?.reason ?? null;
	if (getResourceStatus(pod)['phase'] === 'Unknown' || events.some(event => event.reason === 'NodeNotReady')) {
		const node = getStringField(getSpec(pod), 'nodeName') ?? 'unknown';
		return {
			code: 'node-not-ready',
			reason: 'NodeNotReady',
			message: `runs on node ${node}, which is not ready`,
			fix: `Restore or drain node ${node}`,
		};
	}

	return reason === 'ReadinessGatesNotReady'
		? {
				code: 'readiness-gate',
				reason,
				message: 'is waiting for a readiness gate',
				fix: 'Check the controller that sets the readiness gate',
				podFields: ['readinessGates'],
			}
		: {
				code: 'pod-not-ready',
				reason,
				message: 'has pods that do not become ready',
				fix: "Fix what the pod's log and readiness probe report",
				isApplicationError: true,
			};
}

/** Classifies an unhealthy pod. `health` names the failing container, and whether its previous run crashed. */
export function classifyPod(
	pod: ApiObject,
	health: {readonly container: string | null; readonly previous: boolean},
	events: readonly EventRecord[],
): PodFailure {
	const containers = [initContainerRole, appContainerRole].flatMap(role => listContainers(pod, role, events, null));
	const container = containers.find(({name}) => name === health.container);
	const podFailure = classifyPodStatus(pod) ?? classifyScheduling(pod);
	if (podFailure !== null || container === undefined) {
		return podFailure ?? classifyReadiness(pod, events);
	}

	const failure = classifyContainer(pod, container, health.previous) ?? classifyReadiness(pod, events);
	return containers.length > 1 && failure.isApplicationError === true
		? {...failure, message: `${failure.message} in ${container.title}`}
		: failure;
}
