import type {RulePages} from '../types.ts';

export const ownershipRules = {
	'stolen-object': {
		label: 'other owner',
		title: 'Resource owned by another release',
		severity: 'critical',
		meaning:
			"A resource in this release's manifest now belongs to another release or a controller, typically after " +
			'a chart split, --take-ownership or a manual edit. Two releases that include the same resource take it ' +
			'from each other on every upgrade.',
		impact:
			'Before Helm 4.3, uninstalling this release deletes the resource that the other one uses. An upgrade or ' +
			'rollback that includes the resource silently overwrites its content and ownership metadata.',
		evidence:
			"Check the live resource's ownership label and annotations, whether the other release's latest revision " +
			'includes it, and the Helm version. Uninstall reads the keep policy from the stored manifest; upgrade ' +
			'and rollback read it from the live resource.',
		safe: ({repair}) =>
			'Do not upgrade or roll back while the manifest includes the resource. To stop either from deleting it, ' +
			'annotate the live resource with exactly helm.sh/resource-policy: keep. To protect it from an ' +
			`uninstall, add that policy to the stored manifest with ${repair}, or use Helm 4.3 or later. Then ` +
			'remove it from one of the charts.',
		dangerous: 'Uninstalling the old release after a chart split. Upgrading the two releases alternately.',
		sources: ['helm/helm issues 31333, 32218, 12683 and 10983', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'gitops-failed': {
		label: 'GitOps failed',
		title: 'A GitOps controller cannot deploy the release',
		severity: 'warning',
		meaning:
			'The controller cannot fetch, render or apply the desired state. It may fail before Helm writes a ' +
			'revision.',
		impact: 'The latest change in Git is not live. The controller keeps retrying or has given up.',
		evidence: 'Read the conditions of the Application or HelmRelease, then those of its source and dependencies.',
		safe: 'Fix the first failing object in Git. Suspend the HelmRelease before a manual rollback.',
		dangerous: 'Resetting the retries while the spec still has the failing change.',
		sources: ['docs/guides/gitops.md'],
	},
	'ownership-refused': {
		label: 'other owner',
		title: 'Resource ownership conflict',
		severity: 'warning',
		meaning:
			'A resource in the chart already exists, and its Helm ownership metadata is missing or names another ' +
			'release.',
		impact: 'Helm rejects the operation or fails at this resource.',
		evidence:
			"Check the live resource's managed-by label, meta.helm.sh annotations, field managers and owner " +
			'references, and whether the other release still includes it.',
		safe:
			'If the resource has no owner, adopt it. If another release owns it, rename it, or set the keep policy ' +
			'in that release and move it. If a controller owns it, omit it from the chart.',
		dangerous: 'Leaving --take-ownership on permanently. Deleting a PVC, Service or CRD to recreate it.',
		sources: [
			'helm/helm issues 9125, 2730 and 31333',
			'helm/helm pull request 13439',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	drift: {
		label: 'drift',
		title: 'Live resources have drifted',
		severity: 'warning',
		meaning:
			'Resources of a deployed release were changed, deleted or left behind outside Helm. Helm does not read ' +
			'live resources until its next operation.',
		impact:
			'The next upgrade reverts the change, keeps it or fails. Server-side apply rejects a field that another ' +
			'field manager owns. Client-side apply overwrites it, except on custom resources.',
		evidence: ({viewDrift}) =>
			'Check which field changed, which field manager changed it and when, and what the next upgrade will do. ' +
			`${viewDrift} shows the values.`,
		safe:
			'Find out who made the change and why. Copy intended changes into your values, and revert other fields ' +
			'with a JSON patch that tests the old value. Then upgrade.',
		dangerous:
			'Assuming that an upgrade or rollback fixed the drift. Using --force-replace. Applying a partial ' +
			'resource as field manager helm, which removes its other fields.',
		sources: [
			'helm/helm issues 13346 and 10363',
			'databus23/helm-diff issues 455, 508 and 917',
			'each kind of edit verified on Helm 3.22.0 and 4.3.1, client-side and server-side',
		],
	},
	'gitops-suspended': {
		label: 'suspended',
		title: 'Reconciliation is suspended',
		severity: 'info',
		meaning: 'The HelmRelease has spec.suspend set, usually for a manual fix.',
		impact: 'Changes in Git are not deployed.',
		evidence: 'Compare the spec of the HelmRelease with the deployed revision.',
		safe: 'Make the fix in Git, then resume the HelmRelease.',
		dangerous: 'Resuming while the spec still has the failing change.',
		sources: ['docs/guides/gitops.md'],
	},
	'gitops-managed': {
		label: 'GitOps',
		title: 'Managed by GitOps, without Helm records',
		severity: 'info',
		meaning:
			'Argo CD applies rendered charts and writes no release records. ' +
			'Flux has none before its first install, or for another cluster.',
		impact: 'Helm commands cannot see or change it.',
		evidence: 'Read the status of the Application or HelmRelease.',
		safe: 'Change it in Git.',
		dangerous: 'Installing or adopting it with Helm.',
		sources: ['docs/guides/gitops.md'],
	},
	'mixed-writers': {
		label: 'mixed tools',
		title: 'Mixed tools or apply methods',
		severity: 'warning',
		meaning:
			'A controller or pipeline manages the release alongside the Helm CLI, Helm 3 and Helm 4 are both used ' +
			'on it, or flags of the two versions were mixed.',
		impact:
			"The tools overwrite each other's changes. Helm 3 permanently drops the apply method from Helm 4 " +
			'records. Conflicting flags are rejected only after a failed revision is created, and a dry run does ' +
			'not detect them.',
		evidence:
			'Look for metadata from Flux, Argo CD, Terraform, Rancher, Fleet or similar tools on records and ' +
			"resources. Check which programs wrote the latest records and when, each revision's apply method, and " +
			'resources with two helm entries in managedFields.',
		safe:
			'Pause the managing tool, fix its source configuration, then resume it. Use one Helm major version per ' +
			'release. To switch to server-side apply, upgrade once with --server-side=true.',
		dangerous:
			'Manually rolling back a release that a controller manages. Using --force-replace with server-side ' +
			'apply. Leaving --force-conflicts on permanently.',
		sources: [
			'kubermatic/kubermatic issue 16210',
			'microsoft/Docker-Provider issue 1698',
			'crossplane-contrib/provider-helm issue 403',
			'helm/helm issue 31516',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
} satisfies RulePages;
