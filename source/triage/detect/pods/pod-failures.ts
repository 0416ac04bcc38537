/** Describes each problem that the pod classifier reports, with the fields that can cause it. */
import {listEdges} from '../../../graph/graph.ts';
import type {LogEntry} from '../../../health/logs/entries.ts';
import type {EvaluatedPod} from '../../../health/pods.ts';
import type {ContainerContext, PodProblem} from '../../../health/types.ts';
import {getAnnotations, getContainerStatuses, listAt, textAt} from '../../../kubernetes/fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import type {PodFailure} from '../../causes/types.ts';
import {capture, classifyMissingReference, describeSchedulingFailure} from './placement-failures.ts';
import {describeProbeFailure, suggestPort} from './probe-failures.ts';

/** A description may refine the code of its problem. */
type Description = Omit<PodFailure, 'code' | 'reason'> & {readonly code?: string};

type FailureContext = PodProblem & {
	readonly pod: ApiObject;
	readonly node: string;
	/** The unhealthy container, or the first one if the problem concerns the whole pod. */
	readonly container: ContainerContext;
	readonly log: readonly LogEntry[];
};

const pullErrors: ReadonlyArray<readonly [pattern: RegExp, label: string]> = [
	[/toomanyrequests|too many requests|rate limit/iu, 'rate limited'],
	[/no match for platform|no matching manifest/iu, "not built for the node's platform"],
	[/unauthorized|denied|forbidden|authoriz|no basic auth/iu, 'access denied'],
	[/x509|HTTP response to HTTPS/u, 'TLS error'],
	[/no such host|i\/o timeout|connection refused|dial tcp/u, 'registry unreachable'],
	[/not ?found|manifest unknown/iu, 'not found'],
];

function describeImagePull({container: {name, spec, events}, reason, detail}: FailureContext): Description {
	const image = textAt(spec, 'image') ?? '';
	const details = [detail, ...events.filter(event => event.reason === 'Failed').map(({message}) => message)]
		.join('\n')
		.replaceAll(image, '');
	const [, label] = pullErrors.find(([pattern]) => pattern.test(details)) ?? [];
	const secret =
		label === 'not found'
			? null
			: capture(
					/\(([\w.-]+)/u,
					events.find(event => event.reason === 'FailedToRetrieveImagePullSecret')?.message ?? '',
				);
	const why = secret === null ? label : `pull Secret ${secret} is missing`;
	return {
		message: `cannot pull image ${image}${why === undefined ? '' : `: ${why}`} (${reason})`,
		// The reason alternates between ErrImagePull and ImagePullBackOff.
		groupKey: `${image} ${why}`,
		containerFields: ['image'],
		...(why === 'not found' && {
			fix: {
				title: 'Set an image that exists',
				edits: [{key: /tag$/iu, container: name, field: 'image', from: image.split(':').at(-1)!, to: null}],
			},
		}),
		podFields: label === 'not found' ? [] : ['imagePullSecrets', 'serviceAccount'],
		...(secret !== null && {
			dependency: {kind: 'Secret', name: secret},
			fix: {title: `Create the image pull Secret ${secret}`, edits: []},
		}),
	};
}

function describeMountFailure({pod, reason, detail = ''}: FailureContext): Description {
	const volume = capture(/for volume "([^"]+)"/u, detail);
	const key = capture(/non-existent (?:config|secret) key: (\S+)/u, detail);
	const {secret, configMap} = listAt(pod, 'spec.volumes').find(({name}) => name === volume) ?? {};
	const target = listEdges(pod, 'config').find(({source}) => source === (secret ?? configMap))?.to;
	const message = `cannot mount ${volume === null ? 'its volumes' : `volume ${volume}`}`;
	return (
		classifyMissingReference(reason, detail) ?? {
			...(key === null
				? {message: `${message} (${reason})`, detail}
				: {
						code: 'missing-key',
						message: `${message}: key ${key} is missing (${reason})`,
						fix: {title: `Add key ${key}, or correct the volume's items`, edits: []},
					}),
			podFields: ['volumes'],
			...(target && {dependency: {kind: target.kind, name: target.name}}),
		}
	);
}

function describeStartError({reason, detail = ''}: FailureContext): Description {
	if (detail.includes('runAsNonRoot')) {
		return {
			message: `sets runAsNonRoot without a numeric non-root user (${reason})`,
			fix: {title: 'Set a numeric runAsUser, or use a non-root image', edits: []},
			containerFields: ['securityContext', 'image'],
			podFields: ['securityContext'],
		};
	}

	const command = capture(/exec: \\?"([^"\\]+)/u, detail);
	if (command !== null) {
		const why = capture(/(not found|no such file|permission denied|is a directory)/u, detail);
		return {
			message: `cannot run command ${command}${why === null ? '' : `: ${why}`} (${reason})`,
			containerFields: ['command', 'args', 'image'],
		};
	}

	return (
		classifyMissingReference(reason, detail) ?? {
			message: `cannot start its container (${reason})`,
			detail,
			containerFields: [''],
			podFields: ['volumes', 'securityContext'],
		}
	);
}

/** A VerticalPodAutoscaler annotates the pods that it changes, and an in-place resize has its own subresource. */
const wasResized = (pod: ApiObject): boolean =>
	'vpaUpdates' in getAnnotations(pod) ||
	listAt(pod, 'metadata.managedFields').some(({subresource}) => subresource === 'resize');

function describeOomKill({pod, container: {name, memoryLimit: limit}}: FailureContext): Description {
	const fields = [String.raw`resources(?:\.limits(?:\.memory)?)?$`];
	const common = {containerFields: fields, podFields: fields, isApplicationError: true};
	if (limit === null) {
		return {...common, message: 'is OOMKilled without a memory limit'};
	}

	if (wasResized(pod)) {
		return {isApplicationError: true, message: `is OOMKilled at a ${limit} memory limit in a resized pod`};
	}

	const doubled = limit.replace(/^[\d.]+/u, amount => String(Number(amount) * 2));
	return {
		...common,
		message: `is OOMKilled at its ${limit} memory limit`,
		fix: {
			title: `Raise the memory limit to ${doubled}`,
			isGuess: true,
			edits: [
				{
					key: /^(?!.*request).*memory(?:Limit)?$/iu,
					container: name,
					field: 'resources.limits.memory',
					from: limit,
					to: doubled,
				},
			],
		},
	};
}

function describeExit({code, container: {lastRun}}: FailureContext): Description {
	const exitCode = lastRun?.exitCode ?? null;
	const status = exitCode === null ? '' : ` with exit code ${exitCode}`;
	return {
		message:
			code === 'container-failed'
				? `failed${status}`
				: `keeps ${exitCode === 0 ? 'exiting' : 'crashing'}${status} (CrashLoopBackOff)`,
		isApplicationError: true,
	};
}

function describeEviction({node, detail = ''}: FailureContext): Description {
	const shortage = capture(/(?:low on resource: |had condition: \[)([\w-]+)/u, detail);
	return shortage === null
		? {
				message: `has Evicted pods: ${detail}`,
				...(detail.includes('EmptyDir')
					? {podFields: ['volumes']}
					: {containerFields: [String.raw`resources(?:\.limits(?:\.ephemeral-storage)?)?$`]}),
			}
		: {message: `has Evicted pods: node ${node} is under pressure (${shortage})`, containerFields: ['resources']};
}

const describeProbe = (context: FailureContext): Description =>
	describeProbeFailure(context, context.container, context.log);

const descriptions: Readonly<Record<PodProblem['code'], (context: FailureContext) => Description>> = {
	'image-pull': describeImagePull,
	'mount-failed': describeMountFailure,
	'container-start': describeStartError,
	'oom-killed': describeOomKill,
	'crash-loop': describeExit,
	'container-failed': describeExit,
	'startup-probe': describeProbe,
	'liveness-probe': describeProbe,
	'readiness-probe': describeProbe,
	evicted: describeEviction,
	unschedulable: context => describeSchedulingFailure(context, context.pod),
	'awaiting-node': ({detail = ''}) => ({
		code: 'unschedulable',
		message: 'is waiting for a new node from the autoscaler',
		detail,
	}),
	'scheduling-gated': ({detail}) => ({message: `is waiting for ${detail}`, podFields: ['schedulingGates']}),
	'pod-sandbox': ({reason, detail = ''}) => ({
		message: `cannot set up its pod sandbox or network (${reason})`,
		detail,
		podFields: ['runtimeClassName', 'hostNetwork', 'securityContext'],
	}),
	'multi-attach': () => ({
		message: 'needs a volume that is attached to another node (Multi-Attach error)',
		podFields: ['volumes', 'replicas', 'strategy'],
	}),
	'init-waiting': () => ({message: 'keeps waiting', isApplicationError: true}),
	'pod-terminating': () => ({message: 'has a pod stuck in Terminating'}),
	'pod-failed': ({reason, detail = ''}) => ({
		message: `has failed pods (${reason})`,
		detail,
		containerFields: ['resources'],
		podFields: ['activeDeadlineSeconds', 'nodeName'],
	}),
	'node-not-ready': ({node}) => ({message: `runs on node ${node}, which is not ready`}),
	'readiness-gate': () => ({message: 'is waiting for a readiness gate', podFields: ['readinessGates']}),
	'pod-not-ready': ({pod, container, log}) => ({
		message: 'has pods that do not become ready',
		// Probe events can be late, expired or unreadable.
		...(getContainerStatuses(pod).length > 0 &&
			container.startedAt !== null && {fix: suggestPort(container, 'readiness', log)}),
		isApplicationError: true,
	}),
};

export function describePodFailure(
	{live, containers, container: name}: EvaluatedPod,
	problem: PodProblem,
	log: readonly LogEntry[] = [],
): PodFailure {
	const container = containers.find(item => item.name === name) ?? containers[0]!;
	const node = textAt(live, 'spec.nodeName') ?? 'unknown';
	const {code, reason} = problem;
	const failure = {code, reason, ...descriptions[code]({...problem, pod: live, node, container, log})};
	return containers.length > 1 && name !== null && failure.isApplicationError === true
		? {...failure, message: `${failure.message} in ${container.title}`}
		: failure;
}
