import type {PodFacts} from './pod-facts.ts';

/** A type of pod that can run a Helm client. */
export type RunnerKind = {
	/** The display name, including its article: `a GitLab runner`. */
	readonly label: string;
	/** The namespaces where these pods usually run. */
	readonly namespaces: readonly string[];
	readonly is: (pod: PodFacts) => boolean;
	/** The prefix of a controller's field manager on release records. Null for a pod that runs a single job. */
	readonly manager: string | null;
};

const hasMetadataKeyPrefix = ({labels, annotations}: PodFacts, ...prefixes: readonly string[]): boolean => [...Object.keys(labels), ...Object.keys(annotations)]
	.some(key => prefixes.some(prefix => key.startsWith(prefix)));

const hasImage = (pod: PodFacts, pattern: RegExp): boolean => pod.images.some(image => pattern.test(image));

const getPodLabel = ({labels}: PodFacts, key: string): string => labels[key] ?? '';

/**
 * Known Helm runners, recognized by the labels, names and images in their documentation and charts. The first match
 * wins.
 * Controllers are always running, so only a restart after the record was created is useful evidence.
 */
export const runnerKinds: readonly RunnerKind[] = [
	{
		label: 'a k3s Helm controller job', namespaces: ['kube-system'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'helmcharts.helm.cattle.io/chart'),
	},
	{
		label: 'Flux\'s helm-controller', namespaces: ['flux-system'], manager: 'helm-controller', is: pod => getPodLabel(pod, 'app') === 'helm-controller' || getPodLabel(pod, 'app.kubernetes.io/component') === 'helm-controller',
	},
	{
		label: 'a Rancher Helm operation', namespaces: ['cattle-system', 'cattle-fleet-system'], manager: null, is: pod => pod.name.startsWith('helm-operation-'),
	},
	{
		label: 'the Fleet agent', namespaces: ['cattle-fleet-system'], manager: 'fleetagent', is: pod => getPodLabel(pod, 'app') === 'fleet-agent',
	},
	{
		label: 'the Crossplane Helm provider', namespaces: ['crossplane-system'], manager: 'crossplane-helm-provider', is: pod => getPodLabel(pod, 'pkg.crossplane.io/provider').includes('provider-helm') || hasImage(pod, /\/provider-helm(?:-controller)?[:@]/v),
	},
	{
		label: 'a GitLab runner', namespaces: ['gitlab-runner', 'gitlab', 'gitlab-managed-apps'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'job.runner.gitlab.com/', 'project.runner.gitlab.com/', 'manager.runner.gitlab.com/') || /^runner-.+-project-\d+-concurrent-/v.test(pod.name),
	},
	{
		label: 'a GitHub Actions runner', namespaces: ['arc-runners', 'arc-systems', 'actions-runner-system'], manager: null, is: pod => getPodLabel(pod, 'app.kubernetes.io/component') === 'runner' || hasMetadataKeyPrefix(pod, 'actions-ephemeral', 'runner-deployment-name', 'runner-pod') || hasImage(pod, /\/actions-runner[:@]/v),
	},
	{
		label: 'a Terraform agent', namespaces: ['tfc-operator-system', 'tfc-agent', 'flux-system'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'infra.contrib.fluxcd.io/', 'tf.galleybytes.com/') || pod.name.endsWith('-tf-runner') || hasImage(pod, /(?:^|\/)(?:tfc-agent|terraform|opentofu|tf-runner|atlantis)[:@]/v),
	},
	{
		label: 'a Pulumi agent', namespaces: ['pulumi-kubernetes-operator'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'auto.pulumi.com/') || hasImage(pod, /(?:^|\/)pulumi(?:-[a-z]+)?[:@]/v),
	},
	{
		label: 'an Argo Workflows step', namespaces: ['argo'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'workflows.argoproj.io/workflow'),
	},
	{
		label: 'a Tekton task', namespaces: ['tekton-pipelines'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'tekton.dev/taskRun'),
	},
	{
		label: 'a Jenkins agent', namespaces: ['jenkins'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'jenkins/label') || getPodLabel(pod, 'jenkins') === 'slave' || getPodLabel(pod, 'jenkins') === 'agent',
	},
	{
		label: 'a Buildkite agent', namespaces: ['buildkite'], manager: null, is: pod => hasMetadataKeyPrefix(pod, 'buildkite.com/job-uuid'),
	},
	{
		label: 'a pod that runs Helm', namespaces: [], manager: null, is: pod => pod.commands.some(command => /(?:^|[\s"'\/;])helm(?:file|sman)?\s/v.test(command)) || hasImage(pod, /(?:^|\/)(?:helm|helm-kubectl|k8s|klipper-helm|helmfile|helmsman)[:@]/v),
	},
];

export const commonRunnerNamespaces: readonly string[] = [...new Set(runnerKinds.flatMap(({namespaces}) => namespaces))];
