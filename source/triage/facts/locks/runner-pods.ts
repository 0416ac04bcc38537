import {
	getAllContainers,
	getAnnotations,
	getLabels,
	getName,
	listAt,
	textAt,
	timeAt,
} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {isApiObject, type JsonValue} from '../../../shared/json.ts';
import {findMaxOrNull} from '../../../shared/time.ts';
import type {RunnerMatchReason, RunnerPod} from './types.ts';

/** The pod details needed to decide whether it ran a Helm client. */
type PodFacts = {
	readonly namespace: string;
	readonly name: string;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
	readonly images: readonly string[];
	/** The command and arguments of each container, joined into one string. */
	readonly commands: readonly string[];
	readonly state: 'running' | 'ended';
	/** The earliest start of a running container, or else the pod's start, in epoch milliseconds. */
	readonly started: number | null;
	/** When the last container terminated. Null while the pod is running. */
	readonly ended: number | null;
};

/**
 * Returns null if the value is not an API object. Container start times take precedence over the pod's, because a
 * restarted container is a new process.
 */
const extractPodFacts = (pod: JsonValue): PodFacts | null => {
	if (!isApiObject(pod)) {
		return null;
	}

	const containers = getAllContainers(pod);
	const hasEnded = ['Succeeded', 'Failed'].includes(textAt(pod, 'status.phase') ?? '');
	const listTimes = (path: string): readonly number[] =>
		listAt(pod, 'status.containerStatuses').flatMap(status => timeAt(status, path) ?? []);
	const starts = listTimes('state.running.startedAt');
	const podStart = timeAt(pod, 'status.startTime') ?? timeAt(pod, 'metadata.creationTimestamp');
	return {
		namespace: textAt(pod, 'metadata.namespace') ?? '',
		name: getName(pod),
		labels: getLabels(pod),
		annotations: getAnnotations(pod),
		images: containers.map(container => textAt(container, 'image') ?? ''),
		commands: containers.map(container =>
			[...getStringList(container, 'command'), ...getStringList(container, 'args')].join(' '),
		),
		state: hasEnded ? 'ended' : 'running',
		started: starts.length > 0 ? Math.min(...starts) : podStart,
		ended: hasEnded ? findMaxOrNull(listTimes('state.terminated.finishedAt')) : null,
	};
};

/** A type of pod that can run a Helm client. */
type RunnerKind = {
	/** The display name, including its article: `a GitLab runner`. */
	readonly label: string;
	/** The namespaces where these pods usually run. */
	readonly namespaces: readonly string[];
	readonly is: (pod: PodFacts) => boolean;
	/** The prefix of a controller's field manager on release records. Absent for a pod that runs a single job. */
	readonly manager?: string;
};

const hasMetadataKeyPrefix = ({labels, annotations}: PodFacts, ...prefixes: readonly string[]): boolean =>
	[...Object.keys(labels), ...Object.keys(annotations)].some(key => prefixes.some(prefix => key.startsWith(prefix)));

const hasImage = (pod: PodFacts, pattern: RegExp): boolean => pod.images.some(image => pattern.test(image));

const getPodLabel = ({labels}: PodFacts, key: string): string => labels[key] ?? '';

/**
 * Known Helm runners, recognized by the labels, names and images in their documentation and charts. The first match
 * wins.
 * Controllers are always running, so only a restart after the record was created is useful evidence.
 */
const runnerKinds: readonly RunnerKind[] = [
	{
		label: 'a k3s Helm controller job',
		namespaces: ['kube-system'],
		is: pod => hasMetadataKeyPrefix(pod, 'helmcharts.helm.cattle.io/chart'),
	},
	{
		label: "Flux's helm-controller",
		namespaces: ['flux-system'],
		manager: 'helm-controller',
		is: pod =>
			getPodLabel(pod, 'app') === 'helm-controller' ||
			getPodLabel(pod, 'app.kubernetes.io/component') === 'helm-controller',
	},
	{
		label: 'a Rancher Helm operation',
		namespaces: ['cattle-system', 'cattle-fleet-system'],
		is: pod => pod.name.startsWith('helm-operation-'),
	},
	{
		label: 'the Fleet agent',
		namespaces: ['cattle-fleet-system'],
		manager: 'fleetagent',
		is: pod => getPodLabel(pod, 'app') === 'fleet-agent',
	},
	{
		label: 'the Crossplane Helm provider',
		namespaces: ['crossplane-system'],
		manager: 'crossplane-helm-provider',
		is: pod =>
			getPodLabel(pod, 'pkg.crossplane.io/provider').includes('provider-helm') ||
			hasImage(pod, /\/provider-helm(?:-controller)?[:@]/u),
	},
	{
		label: 'a GitLab runner',
		namespaces: ['gitlab-runner', 'gitlab', 'gitlab-managed-apps'],
		is: pod =>
			hasMetadataKeyPrefix(
				pod,
				'job.runner.gitlab.com/',
				'project.runner.gitlab.com/',
				'manager.runner.gitlab.com/',
			) || /^runner-.+-project-\d+-concurrent-/u.test(pod.name),
	},
	{
		label: 'a GitHub Actions runner',
		namespaces: ['arc-runners', 'arc-systems', 'actions-runner-system'],
		is: pod =>
			getPodLabel(pod, 'app.kubernetes.io/component') === 'runner' ||
			hasMetadataKeyPrefix(pod, 'actions-ephemeral', 'runner-deployment-name', 'runner-pod') ||
			hasImage(pod, /\/actions-runner[:@]/u),
	},
	{
		label: 'a Terraform agent',
		namespaces: ['tfc-operator-system', 'tfc-agent', 'flux-system'],
		is: pod =>
			hasMetadataKeyPrefix(pod, 'infra.contrib.fluxcd.io/', 'tf.galleybytes.com/') ||
			pod.name.endsWith('-tf-runner') ||
			hasImage(pod, /(?:^|\/)(?:tfc-agent|terraform|opentofu|tf-runner|atlantis)[:@]/u),
	},
	{
		label: 'a Pulumi agent',
		namespaces: ['pulumi-kubernetes-operator'],
		is: pod => hasMetadataKeyPrefix(pod, 'auto.pulumi.com/') || hasImage(pod, /(?:^|\/)pulumi(?:-[a-z]+)?[:@]/u),
	},
	{
		label: 'an Argo Workflows step',
		namespaces: ['argo'],
		is: pod => hasMetadataKeyPrefix(pod, 'workflows.argoproj.io/workflow'),
	},
	{
		label: 'a Tekton task',
		namespaces: ['tekton-pipelines'],
		is: pod => hasMetadataKeyPrefix(pod, 'tekton.dev/taskRun'),
	},
	{
		label: 'a Jenkins agent',
		namespaces: ['jenkins'],
		is: pod =>
			hasMetadataKeyPrefix(pod, 'jenkins/label') ||
			getPodLabel(pod, 'jenkins') === 'slave' ||
			getPodLabel(pod, 'jenkins') === 'agent',
	},
	{
		label: 'a Buildkite agent',
		namespaces: ['buildkite'],
		is: pod => hasMetadataKeyPrefix(pod, 'buildkite.com/job-uuid'),
	},
	{
		label: 'a pod that runs Helm',
		namespaces: [],
		is: pod =>
			pod.commands.some(command => /(?:^|[\s"'/;])helm(?:file|sman)?\s/u.test(command)) ||
			hasImage(pod, /(?:^|\/)(?:helm|helm-kubectl|k8s|klipper-helm|helmfile|helmsman)[:@]/u),
	},
];

export const commonRunnerNamespaces: readonly string[] = [
	...new Set(runnerKinds.flatMap(({namespaces}) => namespaces)),
];

/** Identifies the pending record whose Helm client to find. `since` is its creation time in epoch milliseconds. */
export type HelmClientQuery = {
	readonly release: string;
	readonly namespace: string | null;
	readonly since: number | null;
	readonly writer: string | null;
};

/** Allows for skew between node and API server clocks, and for timestamps with one-second precision. */
const clockSkewToleranceMs = 2000;

const k3sChartLabel = 'helmcharts.helm.cattle.io/chart';

const mutatingHelmCommands: ReadonlySet<string> = new Set(['upgrade', 'install', 'rollback', 'uninstall']);

/** Helm 3 and 4 flags that consume the next argument. */
const helmFlagsWithValue: ReadonlySet<string> = new Set([
	'-n',
	'--namespace',
	'--kube-context',
	'--kubeconfig',
	'--kube-token',
	'--kube-apiserver',
	'--kube-as-user',
	'-f',
	'--values',
	'--set',
	'--set-string',
	'--set-file',
	'--set-json',
	'--timeout',
	'--version',
	'--repo',
	'--history-max',
	'--description',
	'--labels',
	'-l',
	'--post-renderer',
	'--username',
	'--password',
	'--cascade',
	'-o',
	'--output',
]);

const findFirstPositional = (tokens: readonly string[]): string | null =>
	tokens.find((token, index) => !token.startsWith('-') && !helmFlagsWithValue.has(tokens[index - 1] ?? '')) ?? null;

/** Whether a shell command runs Helm to modify this release. */
const isHelmCommandForRelease = (call: string, release: string): boolean => {
	const tokens = call.split(/[\s"']+/u).filter(token => token !== '');
	const helm = tokens.findIndex(token => token === 'helm' || token.endsWith('/helm'));
	const verb = helm === -1 ? -1 : tokens.findIndex((token, index) => index > helm && mutatingHelmCommands.has(token));
	return verb !== -1 && findFirstPositional(tokens.slice(verb + 1)) === release;
};

/** Whether a pod names the release in a Helm command or in the k3s Helm controller's label. */
const podTargetsRelease = ({commands, labels}: PodFacts, {release}: HelmClientQuery): boolean =>
	labels[k3sChartLabel] === release ||
	commands.some(command => command.split(/\n|;|&+|\|+/u).some(call => isHelmCommandForRelease(call, release)));

const wasRunningAt = ({started, ended}: PodFacts, createdAt: number): boolean =>
	started !== null &&
	started <= createdAt + clockSkewToleranceMs &&
	(ended === null || ended >= createdAt - clockSkewToleranceMs);

const getRunnerMatchReason = (
	pod: PodFacts,
	{manager}: RunnerKind,
	query: HelmClientQuery,
): RunnerMatchReason | null => {
	const {since: createdAt, writer} = query;
	if (manager !== undefined) {
		return writer?.startsWith(manager) === true && pod.state === 'running' ? 'writer' : null;
	}

	if (createdAt === null || !wasRunningAt(pod, createdAt)) {
		return null;
	}

	return podTargetsRelease(pod, query) ? 'release' : 'time';
};

/**
 * Finds the pods that may have run the Helm client that created a pending record. A job pod must have been running at
 * that time; a controller must be the record's field manager. Pod specs are not included in the result.
 */
export const findRunners = (pods: readonly JsonValue[], query: HelmClientQuery): readonly RunnerPod[] =>
	pods.flatMap((value): readonly RunnerPod[] => {
		const pod = extractPodFacts(value);
		const kind = pod === null ? undefined : runnerKinds.find(({is: matches}) => matches(pod));
		const matchReason = pod === null || kind === undefined ? null : getRunnerMatchReason(pod, kind, query);
		return pod === null || kind === undefined || matchReason === null
			? []
			: [
					{
						label: kind.label,
						namespace: pod.namespace,
						pod: pod.name,
						tie: matchReason,
						state: pod.state,
						started: pod.started,
						ended: pod.ended,
					},
				];
	});

/** If a controller started after the record was created, the process that created the record is gone. */
export const startedAfterRecord = ({started}: Pick<RunnerPod, 'started'>, createdAt: number): boolean =>
	started !== null && started > createdAt + clockSkewToleranceMs;
