import type {RulePages} from '../types.ts';

export const operationRules = {
	'hook-leftover': {
		label: 'leftover hook',
		title: 'Leftover hook resource',
		severity: 'warning',
		meaning:
			'A hook Job from an earlier run still exists because its delete policy lacks before-hook-creation. ' +
			'Client-side apply fails because the Job already exists. Server-side apply fails because the Job is ' +
			'immutable.',
		impact:
			'The hook does not run, and every retry fails. With server-side apply, an unchanged finished Job counts ' +
			'as a success without running again.',
		evidence: "Check the revision description, the Job's age and conditions, and the hook's delete policies.",
		safe:
			'Once the Job has finished, save its logs, delete it by name and upgrade again. Add the ' +
			'before-hook-creation delete policy to the hook.',
		dangerous: 'Deleting a running Job. Skipping hooks.',
		sources: ['helm/helm issue 10720', 'pkg/action/hooks.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'hook-failed': {
		label: 'hook failed',
		title: 'A hook failed',
		severity: 'warning',
		meaning: 'A hook, usually a migration or check Job, failed or timed out, and Helm stopped.',
		impact:
			'After a failed pre hook, nothing was applied. After a failed post hook, everything was. In both cases ' +
			'the revision is marked failed.',
		evidence:
			"Check the hook's event, weight and delete policy, the Job's conditions, and the last state and logs of " +
			'its pods, unless the policy deleted them.',
		safe:
			'Read and save the logs, fix the cause, delete any finished leftover Job by name, then retry. Use ' +
			'--no-hooks only if you know that the hook is safe to skip.',
		dangerous: 'Skipping a database migration hook. Rolling back after a migration has run.',
		sources: [
			'helm/helm issues 9864, 10720 and 5674',
			'pkg/action/hooks.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'immutable-field': {
		label: 'immutable field',
		title: 'Immutable field changed',
		severity: 'warning',
		meaning:
			'The latest operation tried to change an immutable field, such as a selector, volumeClaimTemplates, a ' +
			"Job template, a roleRef or a PVC's storage class.",
		impact:
			'The operation failed. Helm continues after a rejected update, so other resources may have been ' +
			'applied. Resources removed from the chart were not deleted.',
		evidence:
			'The revision description names the resource and field. Check the live value and what depends on the ' +
			'resource.',
		safe:
			'Restore the old value in the chart or values, then upgrade. Recreate the resource only if you know the ' +
			'impact, as with a finished Job or a StatefulSet whose pods you orphan.',
		dangerous: 'Forcing replacement of all resources. Deleting PVCs.',
		sources: ['helm/helm issues 5006, 7082, 7725, 6378 and 11359', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'apply-conflict': {
		label: 'field conflict',
		title: 'Field manager conflict',
		severity: 'warning',
		meaning:
			'Helm 4 uses server-side apply. The API server rejects a change to a field that another field manager ' +
			'owns, such as an autoscaler, a manual edit, an operator or another release.',
		impact:
			'The operation failed. Resources without conflicts may have been applied. Resources removed from the ' +
			'chart were not deleted.',
		evidence:
			"For each conflicting field, check the field manager, the path, the live value and the chart's value.",
		safe: ({forceConflicts}) =>
			'If a controller or autoscaler owns the field, omit it from the chart. For a manual edit, find out who ' +
			'made it and why. Then copy the value into your values, or review every conflict and run once with ' +
			`${forceConflicts}.`,
		dangerous: 'Leaving --force-conflicts on permanently. Forcing server-side apply for every release.',
		sources: ['k3s-io/helm-controller issue 343', 'elastic/cloud-on-k8s issue 8975', 'verified on Helm 4.3.1'],
	},
	'cluster-blocks': {
		label: 'rejected',
		title: 'Blocked by the cluster',
		severity: 'warning',
		meaning:
			'The API server rejected a resource because a quota is exhausted, a webhook denied it or is ' +
			'unavailable, a policy denied it, the namespace is terminating, or the kind is not served.',
		impact:
			'The operation failed. Helm continues after a rejected update but stops at a rejected create. Nothing ' +
			'is deleted.',
		evidence:
			'The revision description names the quota, webhook or policy. In the cluster, look for quotas at their ' +
			"hard limit and webhook Services without ready endpoints. Also check the namespace's phase, conditions " +
			'and finalizers, which release records do not show.',
		safe:
			"Restore the webhook's pods, raise the quota or reduce usage, comply with the policy, or install the " +
			'missing CRDs. Then retry the upgrade.',
		dangerous: 'Deleting the webhook configurations of security tools. Rolling back, which faces the same check.',
		sources: [
			'prometheus-community/helm-charts issues 1041 and 3074',
			'fluxcd/flux2 issue 1462',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	forbidden: {
		label: 'RBAC denied',
		title: 'Missing RBAC permission',
		severity: 'warning',
		meaning: 'The API server rejected a request because the user or service account lacks an RBAC permission.',
		impact:
			'The operation failed, and earlier resources may have been applied. A forbidden list can look like an ' +
			'empty one.',
		evidence:
			'The revision description names the user, verb, resource and namespace. helm-triage checks your own ' +
			'permissions with a read-only SelfSubjectRulesReview and lists the checks it could not run.',
		safe:
			'Grant the minimal Role that helm-triage prints, or use an account that has the permission. Then retry ' +
			'the upgrade.',
		dangerous: 'Granting cluster-admin. Assuming that an empty list means no releases exist.',
		sources: ['helm/helm issues 8165 and 12821', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'object-invalid': {
		label: 'invalid resource',
		title: 'Template error or invalid resource',
		severity: 'warning',
		meaning:
			'A template fails to render, often because a value is missing or misspelled. Or the API server rejects ' +
			'a resource because of an unknown field, an invalid value, a duplicate key or invalid post-renderer ' +
			'output.',
		impact: 'The operation failed. Helm stops at a rejected create, and nothing is deleted.',
		evidence: 'The revision description names the resource and field, usually with the reason.',
		safe: 'Fix the chart or values, check the output of helm template, then upgrade.',
		dangerous: 'Forcing the upgrade. Editing the live resource instead.',
		sources: ['pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'name-in-use': {
		label: 'name in use',
		title: 'Release name in use',
		severity: 'warning',
		meaning:
			'helm install failed because the namespace has a release record with this name. Failed, pending and ' +
			'uninstalled records count too. Helm stores nothing, so the error appears only in logs.',
		impact: 'Nothing was changed. A pipeline that runs install instead of upgrade fails on every run.',
		evidence:
			'Check the status and age of all records with this name (helm list hides some on Helm 3), and look for ' +
			'resources from an earlier install.',
		safe:
			'Check the latest revision. If it is pending, clear the lock first. If it is deployed, failed or ' +
			'uninstalled, run helm upgrade --install, which continues the revision numbers. In Terraform or Pulumi, import ' +
			'the release.',
		dangerous: 'Deleting records while the resources exist. Installing under another name.',
		sources: [
			'k3s-io/helm-controller issue 90',
			'helm/helm issue 30487',
			'pkg/action/install.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'wrong-rollback-target': {
		label: 'bad rollback',
		title: 'Wrong rollback target',
		severity: 'warning',
		meaning:
			'Without a revision, helm rollback picks the previous one regardless of its status. After two failures ' +
			'in a row, that is a failed revision. By default Helm also prunes the history to ten revisions, which ' +
			'can delete the target.',
		impact:
			'The release returns to a state that never worked, or the intended revision is missing: "release has no ' +
			'2 version".',
		evidence:
			"Check each revision's outcome and chart, and how closely the live resources match it. See which " +
			'revisions remain and what the rollback reported.',
		safe:
			'Always specify the last successful revision, and pass --history-max=0 so that nothing is pruned. If ' +
			'the failed revision has since become fully applied and ready, do nothing.',
		dangerous: 'Running helm rollback without a revision after a failure.',
		sources: [
			'helm/helm issues 11712 and 1796',
			'kubermatic/kubermatic issue 13301',
			'pkg/action/rollback.go and pkg/storage/storage.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'sequence-stuck': {
		label: 'batch stuck',
		title: 'A batch of a sequenced release is stuck',
		severity: 'warning',
		meaning:
			'The release is deployed in ordered batches (HIP-0025), and one of them did not become ready. No ' +
			'released Helm implements this proposal.',
		impact: 'Later batches were not applied. Their resources do not exist yet or still run the previous revision.',
		evidence: ({viewSequence}) =>
			`${viewSequence} shows the batch, its readiness conditions with live values, and what waits on it.`,
		safe: 'Fix the resource or its readiness condition, then upgrade with a Helm that supports --wait=ordered.',
		dangerous:
			'Creating the waiting resources manually. Upgrading or rolling back with a released Helm, which ignores ' +
			'the order and sends an annotation that the API server rejects.',
		sources: ['HIP-0025', 'helm/helm pull request 32314'],
	},
	'wait-timed-out': {
		label: 'timed out',
		title: 'Timed out waiting for resources',
		severity: 'warning',
		meaning:
			'Helm applied everything, but the resources did not become ready within --timeout. The revision stays ' +
			'failed even if they become ready later.',
		impact: 'The new revision is applied but may be only partly ready. A failed revision does not block upgrades.',
		evidence:
			'Check which resources are still not ready and why: pod status, events, a missing image or a Pending ' +
			'PVC. The failed revision may have become ready since.',
		safe:
			'If everything is ready, do nothing. Otherwise fix the resource that is not ready and upgrade again. ' +
			'Roll back only for a specific reason.',
		dangerous:
			'Rolling back an upgrade that has since become healthy. Running helm rollback without a revision. ' +
			'Raising client rate limits for an ordinary timeout.',
		sources: [
			'helm/helm issues 12154, 30735, 31824 and 32615',
			'pkg/kube of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'failed-but-serving': {
		label: 'deploy failed',
		title: 'Failed, older revision deployed',
		severity: 'warning',
		meaning:
			'The latest operation failed, and Helm still lists an older revision as deployed. Typical causes are a ' +
			'rejected resource, a failed hook, a timeout or an interrupted client.',
		impact:
			'Upgrades still work. The cluster may run the old revision, the new one or a mix: Helm continues after ' +
			'a rejected update, and a timeout happens after everything is applied.',
		evidence:
			'Read the description of the failed revision. Check which resources are not ready and why, and which ' +
			'revision the live resources match.',
		safe:
			'Read the error. If everything is ready now, do nothing: a failed revision does not block upgrades. If ' +
			'a resource was rejected, fix the cause and upgrade again. Roll back only for a specific reason.',
		dangerous:
			'Rolling back an upgrade that has since become healthy. Running helm rollback without a revision, which ' +
			'picks the previous one.',
		sources: [
			'helm/helm issues 12154, 30735 and 7914',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'rollback-no-effect': {
		label: 'no-op rollback',
		title: 'A rollback changed nothing',
		severity: 'warning',
		meaning:
			'The latest revision is a rollback with the same manifest as the revision before it. Helm changed ' +
			'nothing and reported success.',
		impact:
			'The problem remains. Its cause is in external configuration or data, a CRD, a manually edited custom ' +
			'resource, or fields added outside Helm. Client-side apply does not send fields that are the same in ' +
			'both manifests.',
		evidence: 'Diff the two manifests, check for drift, and see which field managers changed the drifted fields.',
		safe:
			'Check for drift first. Revert individual fields, or change the value in the chart so that Helm patches ' +
			'it. Roll back further only if an older revision differs.',
		dangerous: 'Repeating the rollback. Relying on the success message. Forcing replacement of all resources.',
		sources: [
			'helm/helm issues 13346 and 10363',
			'pkg/kube/client.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'upgrade-rolled-back': {
		label: 'rolled back',
		title: 'A failed upgrade was rolled back',
		severity: 'info',
		meaning:
			'With --atomic or --rollback-on-failure, Helm undoes a failed upgrade and thereby deletes the failing ' +
			'pods.',
		impact: 'The release shows as deployed, but the intended change is not live.',
		evidence:
			'The failed revision keeps its error and manifest. Events of the deleted pods remain for an hour by ' +
			'default.',
		safe: 'Compare the failed revision with the last successful one, fix the change and upgrade again.',
		dangerous: 'Running helm rollback without a revision, which returns to the failed one.',
		sources: ['verified on Helm 3.22.0 and 4.3.1 with Kubernetes 1.37.2'],
	},
} satisfies RulePages;
