import {evaluateCauses} from '../causes/findings.ts';
import type {Rule} from '../types.ts';

const pages: ReadonlyArray<Omit<Rule, 'evaluate'>> = [
	{
		id: 'traffic-blocked',
		title: 'Traffic does not reach the pods',
		severity: 'critical',
		page: {
			meaning:
				'A Service, Ingress, route or webhook points at pods, a port or another resource that does not ' +
				'exist, or a NetworkPolicy blocks it.',
			impact: 'Requests fail although the pods are ready and Helm reports success.',
			evidence:
				'Compare the Service selector with the pod labels, its targetPort with the container ports, ' +
				'and each backend with the Services.',
			safe: 'Roll back if the latest revision broke the reference. Otherwise patch it and correct the chart.',
			dangerous: 'Restarting pods, or changing the immutable selector of a Deployment to match the Service.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'storage-unavailable',
		title: 'A PersistentVolumeClaim is not usable',
		severity: 'critical',
		page: {
			meaning: 'A claim is Pending, Lost, being deleted or cannot be resized.',
			impact: 'Pods that mount an unbound claim cannot start.',
			evidence: 'Check the events of the claim, its StorageClass and the claimRef of its volume.',
			safe: 'Provide the missing class or volume. To change the class, delete the claim while it is still Pending.',
			dangerous: 'Deleting a Bound claim, which can delete its data.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'rollout-stalled',
		title: 'A rollout does not reach the pods',
		severity: 'warning',
		page: {
			meaning:
				'Helm updated the pod template, but a stuck StatefulSet pod, OnDelete, a partition or a pause keeps the old pods.',
			impact: 'The pods do not run the revision that Helm reports.',
			evidence: 'Compare the images and controller-revision-hash of the pods with their workload.',
			safe: 'Delete outdated pods one at a time, lower the partition or resume the Deployment.',
			dangerous: 'Repeating the rollback, or deleting all pods of a quorum at once.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'secret-regenerated',
		title: 'The chart regenerated a Secret',
		severity: 'warning',
		page: {
			meaning:
				'A template generates a random value each time it is rendered, so an upgrade replaced a credential.',
			impact: 'New pods use the new value, while databases and running pods expect the old one.',
			evidence: 'The Secret differs between two revisions although no value supplies the new data.',
			safe: 'Roll back to restore the Secret, then pin the value or use an existing Secret.',
			dangerous:
				'Upgrading until the revision with the original value is pruned, or deleting the volume of the database.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'crd-outdated',
		title: 'A CRD is older than the chart',
		severity: 'warning',
		page: {
			meaning: 'Helm installs the crds/ directory once and never upgrades it.',
			impact: 'Server-side apply rejects new fields. With client-side apply, the API server drops them.',
			evidence: 'Compare the output of helm-triage show NAME crds with the installed CRDs.',
			safe: 'Apply the new CRDs with kubectl apply --server-side, then apply the custom resources again.',
			dangerous: 'Deleting a CRD, which deletes all of its resources in every namespace.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'duplicate-env',
		title: 'An environment variable is listed twice',
		severity: 'warning',
		page: {
			meaning: 'Kubernetes accepts duplicate env names, but merges the list by name.',
			impact: 'An upgrade fails, or removing one entry deletes both from the live workload.',
			evidence: 'Compare env in the previous manifest, the latest manifest and the live workload.',
			safe: 'Remove the duplicate. If the variable disappears, apply the same revision again.',
			dangerous:
				'Rolling back to the revision with the duplicate, which repeats the problem on the next upgrade.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'stale-config',
		title: 'Configuration changed without a restart',
		severity: 'warning',
		page: {
			meaning: 'A revision changed a ConfigMap or Secret but not the pod template, so no pod was replaced.',
			impact: 'Pods keep the old environment variables and subPath files until they restart.',
			evidence: 'The containers started before the revision that changed a key they read.',
			safe: 'Restart the rollout, and add a checksum annotation to the pod template.',
			dangerous: 'Assuming that the new configuration works: no pod has started with it yet.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'resource-misconfigured',
		title: 'A policy or schedule does not work as intended',
		severity: 'warning',
		page: {
			meaning:
				'A NetworkPolicy or PodDisruptionBudget selects no pods, a budget allows no evictions, ' +
				'a CronJob was suspended, or the chart ignores a misspelled value.',
			impact: 'Pods are unprotected, node drains hang or Jobs do not run.',
			evidence: 'Compare the selector with the pod labels, and check the status of the resource.',
			safe: 'Correct the chart or values, or resume the CronJob.',
			dangerous: 'Resuming a CronJob without asking why it was suspended: a missed Job can start at once.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
	{
		id: 'upgrade-rolled-back',
		title: 'A failed upgrade was rolled back',
		severity: 'info',
		page: {
			meaning:
				'With --atomic or --rollback-on-failure, Helm undoes a failed upgrade and thereby deletes the failing pods.',
			impact: 'The release shows as deployed, but the intended change is not live.',
			evidence:
				'The failed revision keeps its error and manifest. Events of the deleted pods remain for an hour by default.',
			safe: 'Compare the failed revision with the last successful one, fix the change and upgrade again.',
			dangerous: 'Running helm rollback without a revision, which returns to the failed one.',
			sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
		},
	},
];

/** Rules whose findings come only from detectors. */
export const detectedCauseRules: readonly Rule[] = pages.map(page => ({...page, evaluate: evaluateCauses(page.id)}));
