import {
	appContainerRole,
	initContainerRole,
	listContainers,
	type ContainerContext,
} from '../../../health/containers.ts';
import type {EventRecord} from '../../../health/types.ts';
import {
	findConditionWithStatus,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
} from '../../../kubernetes/object-fields.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../../../shared/json.ts';
import {getName, listAt, textAt} from '../../../kubernetes/fields.ts';
import {capture, classifyMissingReference, classifyScheduling} from './placement-failures.ts';
import type {PodFailure} from '../types.ts';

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
		...((why === undefined || why === 'not found') && {
			valueEdit: {key: /tag$/iv, from: image.split(':').at(-1)!, to: null},
		}),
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
			detail: message,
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
			...(key === null && {detail: message}),
			reason,
			message:
				`cannot mount ${volume === null ? 'its volumes' : `volume ${volume}`}` +
				`${key === null ? '' : `: key ${key} is missing`} (${reason})`,
			fix:
				key === null
					? 'Correct the volume, or repair its storage'
					: `Add key ${key}, or correct the volume's items`,
			podFields: ['volumes'],
			...(dependency !== undefined && {dependency}),
		}
	);
}

function suggestProbeFix(spec: ApiObject, field: string, error: string): string {
	const port =
		['httpGet', 'tcpSocket', 'grpc'].map(type => textAt(spec, `${field}.${type}.port`)).find(Boolean) ?? null;
	const declared = listAt(spec, 'ports').flatMap(item => [textAt(item, 'containerPort'), textAt(item, 'name')]);
	const isUnanswered = /refused|strconv|port .*not found/v.test(error);
	if (isUnanswered && port !== null && declared.length > 0 && !declared.includes(port)) {
		return `Correct the ${field}: it checks port ${port}, but the container declares ${declared[0]}`;
	}

	const fixes: ReadonlyArray<readonly [RegExp, string]> = [
		[/statuscode: 40[13]/v, `Point the ${field} at a path that needs no authentication`],
		[/statuscode: 404/v, `Point the ${field} at a path that the application serves`],
		[
			/statuscode: 400|HTTPS client|malformed HTTP/v,
			`Match the scheme and Host header of the ${field} to the application`,
		],
		[/deadline exceeded|timed out/v, `Raise timeoutSeconds of the ${field}, or give the container more CPU`],
		[
			/^(?:Liveness|Startup).*refused/v,
			'Allow more time with a startupProbe, or correct the port and address that the application listens on',
		],
	];
	return fixes.find(([pattern]) => pattern.test(error))?.[1] ?? `Correct the ${field}, or fix what it checks`;
}

function classifyProbe({name, events, spec}: ContainerContext, pattern: RegExp): PodFailure | null {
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
		...(result === null && {detail: event.message}),
		fix: suggestProbeFix(spec, `${probe}Probe`, event.message),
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
					detail: text,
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
			...(limit !== null && {
				valueEdit: {
					key: /^(?!.*request).*memory(?:Limit)?$/iv,
					from: limit,
					to: limit.replace(/^[\d.]+/v, amount => String(Number(amount) * 2)),
				},
			}),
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
	const hookEvent = container.events.find(
		event => event.reason === 'FailedPostStartHook' && (event.container ?? container.name) === container.name,
	);
	if (wasStopped && hookEvent !== undefined) {
		return classifyStartError(hookEvent.reason, hookEvent.message);
	}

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
			inspect: ['get', `pod/${getName(pod)}`, '--output=yaml'],
		};
	}

	return status['phase'] === 'Failed' && reason !== null
		? {
				code: 'pod-failed',
				detail: getStringField(status, 'message') ?? '',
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
	const statuses = getObjectList(getResourceStatus(pod), 'containerStatuses');
	// The node controller clears Ready without a reason, whereas the kubelet gives one. Events expire or go stale.
	const isNodeLost =
		statuses.length > 0 && statuses.every(({ready}) => ready === true)
			? reason === '' || reason === 'NodeNotReady'
			: events.some(event => event.reason === 'NodeNotReady');
	if (getResourceStatus(pod)['phase'] === 'Unknown' || isNodeLost) {
		const node = getStringField(getSpec(pod), 'nodeName') ?? 'unknown';
		return {
			code: 'node-not-ready',
			reason: 'NodeNotReady',
			message: `runs on node ${node}, which is not ready`,
			fix: `Restore or drain node ${node}`,
			inspect: ['describe', `node/${node}`],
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
