import type {CauseEntries} from '../types.ts';

export const rolloutCauses: CauseEntries = {
	'pod-stuck-on-old-revision': {
		label: 'old pod stuck',
		title: 'An unready StatefulSet pod is left from an earlier template',
		fix: 'Run helm-triage delete-pod',
	},
	'on-delete-pods-outdated': {
		label: 'outdated pods',
		title: 'A StatefulSet or DaemonSet with OnDelete runs old pods',
		fix: 'Run helm-triage delete-pod, one at a time',
	},
	'partition-holds-pods': {
		label: 'outdated pods',
		title: 'A partition keeps pods on the old template. A healthy canary is only information',
		fix: 'Patch the partition to 0',
	},
	'deployment-paused': {
		label: 'rollout paused',
		title: 'A paused Deployment has an unfinished rollout',
		fix: 'Run kubectl rollout resume',
	},
	'rollout-deadlock': {
		label: 'rollout deadlock',
		title: 'A new pod needs a port, node or volume that an old pod uses',
		fix: 'Patch maxUnavailable',
	},
	'awaited-service-missing': {
		label: 'Service missing',
		title: 'An init container waits for a Service that does not exist',
		fix: 'Correct the host',
	},
	'sidecar-blocks-job': {
		label: 'Job never ends',
		title: "A Job's work is done, but a proxy or agent keeps its pod running",
		fix: 'Disable it, or use a native sidecar',
	},
	'scaled-to-zero': {label: 'scaled to 0', title: 'A workload was scaled to 0 outside Helm', fix: 'Revert the edit'},
	'daemonset-no-nodes': {
		label: 'no matching node',
		title: 'Changed scheduling constraints match no node',
		fix: 'Correct the values',
	},
	'config-not-reloaded': {
		label: 'stale config',
		title: 'A revision changed a ConfigMap or Secret key after a container read it',
		fix: 'Run helm-triage restart',
	},
	'config-empty': {
		label: 'empty config',
		title: 'The application fails on a mounted file that is empty',
		fix: 'Put the content into the values',
	},
	'config-overwritten': {
		label: 'edit overwritten',
		title: 'The application fails since Helm overwrote a manual edit of its configuration',
		fix: 'Put the edit into the values',
	},
	'field-not-in-crd': {
		label: 'unknown field',
		title: 'A custom resource sets a field that no known CRD defines',
		fix: 'Correct the field, or update the CRD from its own chart',
	},
	'secret-regenerated': {
		label: 'Secret changed',
		title: 'A random value changed while pods or volumes depend on the old one',
		fix: 'Roll back, then pin the value',
	},
	'hook-deadlock': {
		label: 'hook deadlock',
		title: 'Pods wait for a post hook, which --wait runs only once they are ready',
		fix: 'Run helm-triage upgrade --wait=hookOnly',
	},
	'duplicate-resource': {
		label: 'rendered twice',
		title: 'A create failed because the chart renders the resource twice',
		fix: 'Rename or disable one',
	},
	'duplicate-env': {
		label: 'duplicate env',
		title: 'A repeated env name made an apply fail',
		fix: 'Remove the duplicate',
	},
	'duplicate-env-erased': {
		label: 'env erased',
		title: 'Removing one duplicate deleted both',
		fix: 'Apply the revision again',
	},
	'resource-deleted': {
		label: 'resource deleted',
		title: 'A workload, Service or Ingress was deleted outside Helm',
		fix: 'Apply the revision again',
	},
	'unfinished-plan': {
		label: 'partial action',
		title: 'An action of helm-triage made only some of its changes',
		fix: 'Finish it or undo it',
	},
	'resource-not-ready': {
		label: 'not ready',
		title: 'A resource without pods reports an error',
		fix: 'Resolve the quoted status',
	},
};
