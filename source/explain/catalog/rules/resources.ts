import type {RulePages} from '../types.ts';

export const resourceRules = {
	'dependency-failed': {
		label: 'dependency',
		title: 'A dependency is down or has changed',
		severity: 'critical',
		meaning: 'The application cannot use a Service that it depends on. The Service may belong to another release.',
		impact: 'The application fails although nothing is wrong with its own revision.',
		evidence:
			'Resolve the host in the error to its Service, and check the endpoints and history of the owning ' +
			'release.',
		safe: 'Repair or roll back the dependency. Restart clients that do not reconnect.',
		dangerous: 'Rolling back the client, which does not restore the dependency.',
		sources: ['docs/guides/triage.md'],
	},
	'traffic-blocked': {
		label: 'traffic blocked',
		title: 'Traffic does not reach the pods',
		severity: 'critical',
		meaning:
			'A Service, Ingress, route or webhook points at pods, a port or another resource that does not exist, ' +
			'or a NetworkPolicy blocks it.',
		impact: 'Requests fail although the pods are ready and Helm reports success.',
		evidence:
			'Compare the Service selector with the pod labels, its targetPort with the container ports, and each ' +
			'backend with the Services.',
		safe: 'Roll back if the latest revision broke the reference. Otherwise patch it and correct the chart.',
		dangerous: 'Restarting pods, or changing the immutable selector of a Deployment to match the Service.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'storage-unavailable': {
		label: 'PVC unusable',
		title: 'A PersistentVolumeClaim is not usable',
		severity: 'critical',
		meaning: 'A claim is Pending, Lost, being deleted or cannot be resized.',
		impact: 'Pods that mount an unbound claim cannot start.',
		evidence: 'Check the events of the claim, its StorageClass and the claimRef of its volume.',
		safe: 'Provide the missing class or volume. To change the class, delete the claim while it is still Pending.',
		dangerous: 'Deleting a Bound claim, which can delete its data.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'rollout-stalled': {
		label: 'rollout stuck',
		title: 'A rollout does not reach the pods',
		severity: 'warning',
		meaning:
			'Helm updated the pod template, but a stuck StatefulSet pod, OnDelete, a partition or a pause keeps the ' +
			'old pods.',
		impact: 'The pods do not run the revision that Helm reports.',
		evidence: 'Compare the images and controller-revision-hash of the pods with their workload.',
		safe: 'Delete outdated pods one at a time, lower the partition or resume the Deployment.',
		dangerous: 'Repeating the rollback, or deleting all pods of a quorum at once.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'secret-regenerated': {
		label: 'Secret changed',
		title: 'The chart regenerated a Secret',
		severity: 'warning',
		meaning: 'A template generates a random value each time it is rendered, so an upgrade replaced a credential.',
		impact: 'New pods use the new value, while databases and running pods expect the old one.',
		evidence: 'The Secret differs between two revisions although no value supplies the new data.',
		safe: 'Roll back to restore the Secret, then pin the value or use an existing Secret.',
		dangerous:
			'Upgrading until the revision with the original value is pruned, or deleting the volume of the database.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'crd-outdated': {
		label: 'outdated CRD',
		title: 'A CRD is older than the chart',
		severity: 'warning',
		meaning: 'Helm installs the crds/ directory once and never upgrades it.',
		impact: 'Server-side apply rejects new fields. With client-side apply, the API server drops them.',
		evidence: ({storedCrds}) => `Compare ${storedCrds} with the installed CRDs.`,
		safe: 'Apply the new CRDs with kubectl apply --server-side, then apply the custom resources again.',
		dangerous: 'Deleting a CRD, which deletes all of its resources in every namespace.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'duplicate-env': {
		label: 'duplicate env',
		title: 'An environment variable is listed twice',
		severity: 'warning',
		meaning: 'Kubernetes accepts duplicate env names, but merges the list by name.',
		impact: 'An upgrade fails, or removing one entry deletes both from the live workload.',
		evidence: 'Compare env in the previous manifest, the latest manifest and the live workload.',
		safe: 'Remove the duplicate. If the variable disappears, apply the same revision again.',
		dangerous: 'Rolling back to the revision with the duplicate, which repeats the problem on the next upgrade.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'stale-config': {
		label: 'stale config',
		title: 'Configuration changed without a restart',
		severity: 'warning',
		meaning: 'A revision changed a ConfigMap or Secret but not the pod template, so no pod was replaced.',
		impact: 'Pods keep the old environment variables and subPath files until they restart.',
		evidence: 'The containers started before the revision that changed a key they read.',
		safe: 'Restart the rollout, and add a checksum annotation to the pod template.',
		dangerous: 'Assuming that the new configuration works: no pod has started with it yet.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'resource-misconfigured': {
		label: 'misconfigured',
		title: 'A value, policy or schedule does not work as intended',
		severity: 'warning',
		meaning:
			'A NetworkPolicy or PodDisruptionBudget selects no pods, a budget allows no evictions, a CronJob was ' +
			'suspended, or the chart ignores a misspelled value.',
		impact: "Pods are unprotected, node drains hang, Jobs do not run or the chart's default applies.",
		evidence:
			'Compare the selector with the pod labels, and check the status of the resource. For a value, render ' +
			'the chart with and without it.',
		safe: 'Correct the chart or values, or resume the CronJob.',
		dangerous: 'Resuming a CronJob without asking why it was suspended: a missed Job can start at once.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
	'not-ready': {
		label: 'not ready',
		title: 'Deployed, but not ready',
		severity: 'warning',
		meaning:
			'The latest revision is deployed, but some of its resources are not ready. Without --wait, Helm exits ' +
			'as soon as everything is applied, and it never checks again.',
		impact: 'The service may be down or degraded while helm list shows deployed.',
		evidence:
			'For each resource that is not ready, check the status, events and recent logs of its least healthy pod.',
		safe:
			'Fix the problem that the pod reports. If the latest revision caused it, roll back to a revision with a ' +
			'different manifest.',
		dangerous: 'Rolling back for a cause outside the release, such as a node, quota, PVC or database.',
		sources: [
			'kstatus in kubernetes-sigs/cli-utils',
			'verified on Helm 3.22.0 and 4.3.1: an upgrade without --wait reports deployed',
		],
	},
	'log-errors': {
		label: 'errors in log',
		title: 'Ready pods log errors',
		severity: 'warning',
		meaning: 'The pods pass their probes, but keep logging errors or 5xx responses.',
		impact: 'Requests may fail although Helm and Kubernetes report success.',
		evidence: 'Find the first error, and compare its rate with older pods or the time before the latest change.',
		safe: 'Undo the change after which the errors began, or repair the dependency that they name.',
		dangerous: 'Restarting the pods before you have saved their logs.',
		sources: ['docs/guides/triage.md'],
	},
} satisfies RulePages;
