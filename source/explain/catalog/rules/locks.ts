import type {RulePages} from '../types.ts';

export const lockRules = {
	'operation-in-progress': {
		label: 'locked',
		title: 'An operation may be running',
		severity: 'info',
		meaning:
			'The latest revision is pending or uninstalling, and a Helm client may still be working on it. It is ' +
			"newer than --stale-after or three times Helm's timeout, whichever is longer, or there are signs of " +
			'activity: a change while it was watched, a write by Helm within the last timeout period, or a running ' +
			'client pod or local Helm process.',
		impact: 'Helm rejects other upgrades until the operation finishes. This is the purpose of the lock.',
		evidence: ({watchLock}) =>
			"Check the record's age by the server's clock, Helm's latest write, and the hook Jobs. Watch for " +
			`changes ${watchLock}. Find the pod, CI job, controller or colleague that started the operation.`,
		safe: ({confirmClientDead}) =>
			'Wait until the operation finishes or becomes stale, or ask whoever started it. If you know that the ' +
			`client has exited, ${confirmClientDead}.`,
		dangerous: 'Rolling back while the client is running: both commands succeed and leave two deployed revisions.',
		sources: [
			'helm/helm issues 8987 and 11863',
			'helm/helm pull request 7322',
			'verified on Helm 3.22.0 and 4.3.1: a waiting client writes nothing',
		],
	},
	'final-write-lost': {
		label: 'still pending',
		title: 'Finished, but still pending',
		severity: 'critical',
		meaning:
			'The upgrade applied everything, its resources are ready and its hooks finished, but Helm could not ' +
			'mark the revision deployed. A token expired, the API server was unreachable, or the client can create ' +
			'release records but not update them.',
		impact: 'Helm rejects every further upgrade, although the new revision is running correctly.',
		evidence:
			'Check that every resource matches the pending manifest and is ready. Check the post-upgrade hook Jobs ' +
			'in the cluster, because Helm records their completion only with its next write. Compare with the ' +
			'previous revision, and see whether it was superseded after the upgrade began.',
		safe:
			'Back up the records, mark the pending revision deployed, then mark the previous one superseded, in ' +
			'both body and label. Alternatively, mark it failed and upgrade. Neither status change affects live ' +
			'resources.',
		dangerous:
			'Rolling back, which reverts a working release. Marking the revision deployed if a post-upgrade hook ' +
			'never ran.',
		sources: [
			'rancher/rancher issue 53134',
			'helm/helm issues 4558 and 9843',
			'reproduced on Helm 3.22.0 and 4.3.1 with a client that cannot update Secrets',
		],
	},
	'stale-upgrade-lock': {
		label: 'stale lock',
		title: 'Upgrade interrupted',
		severity: 'critical',
		meaning:
			'Helm marks a revision pending-upgrade before it applies anything and updates the status at the end. ' +
			'The revision stays pending if the client is killed, loses its connection or its token expires.',
		impact:
			'Every further upgrade fails with "another operation (install/upgrade/rollback) is in progress". Helm ' +
			'checks only the latest revision, regardless of its age. The cluster may run the old revision, the new ' +
			'one or a mix.',
		evidence: ({watchLock}) =>
			"Check the record's age in server time and Helm's last write to the record, hooks and resources. Look " +
			`for CI runner or controller pods from that time, and watch for activity ${watchLock}. Check the hook ` +
			'Jobs, how much of the manifest is applied, and which images are in use. A waiting client writes ' +
			'nothing, so only a terminated pod or your own confirmation proves that it has stopped.',
		safe:
			'Once the client has stopped, roll back to the last successful revision by number, with ' +
			'--history-max=0. A rollback ignores the lock. If a hook ran, a PVC would be deleted or an API was ' +
			'removed, mark the revision failed instead, which leaves live resources unchanged. If the new revision ' +
			'is fully applied and ready, mark it deployed.',
		dangerous:
			'Rolling back while the client is running, which leaves two deployed revisions. Deleting the latest ' +
			'release Secret, which makes Helm lose track of what was applied. Changing only the status label, which ' +
			'has no effect.',
		sources: [
			'helm/helm issues 7476, 8987, 4558 and 11863',
			'helm/helm pull request 7322, which introduced the lock',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'first-install-stuck': {
		label: 'install stuck',
		title: 'First install interrupted',
		severity: 'critical',
		meaning:
			"The release's only revision is pending-install: the Helm client exited before it could record the " +
			'result.',
		impact:
			'helm install fails because the name is in use. helm upgrade fails because of the lock, even with ' +
			"--install. Some of the chart's resources may exist.",
		evidence:
			'Check the age of the record in server time, which resources exist, whether they include PVCs, CRDs or ' +
			'namespaces, and the state of the hooks.',
		safe:
			'Back up the record, mark it failed, then upgrade. Existing resources are kept. A rollback to revision ' +
			'1 also clears the lock and reapplies the same manifest.',
		dangerous:
			'Uninstalling if the manifest has PVCs, CRDs or namespaces, which are deleted with their contents. ' +
			'Deleting the namespace. Deleting only the release record.',
		sources: [
			'helm/helm issues 5595 and 4174',
			'jupyterhub/zero-to-jupyterhub-k8s issue 2690',
			'pkg/action/install.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'pending-rollback': {
		label: 'rollback stuck',
		title: 'Rollback stuck pending',
		severity: 'critical',
		meaning:
			'Helm creates the rollback revision before it builds any manifest, and does not clean it up. It stays ' +
			'pending-rollback if a manifest uses a removed API, a rollback hook fails, or the client is stopped ' +
			'(helm rollback does not handle signals).',
		impact: 'Upgrades are rejected. The cluster runs the previous state or a partly applied target.',
		evidence:
			'Check whether every API in the latest and target manifests is still served, whether a rollback hook ' +
			'failed, how much of the target is applied, and which images are in use.',
		safe:
			'Fix the cause, then roll back to the same revision again. If a hook started or an API was removed, ' +
			'mark the revision failed and upgrade. If the live resources match the target, mark the revision ' +
			'deployed.',
		dangerous:
			'Retrying without fixing the cause. Running helm rollback without a revision, which picks the previous ' +
			'one. Deleting several release Secrets.',
		sources: [
			'helm/helm issue 12516',
			'kubermatic/kubermatic issue 13301',
			'pkg/action/rollback.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'uninstall-stuck': {
		label: 'uninstall stuck',
		title: 'An uninstall did not finish',
		severity: 'critical',
		meaning:
			'Helm sets the status to uninstalling before it deletes anything. The status remains if a pre-delete ' +
			'hook fails, a resource cannot be deleted, or the client is interrupted.',
		impact:
			'The release is not locked, but upgrades fail with "has no deployed releases" unless an older record is ' +
			'still labeled deployed, and installs fail because the name is in use. Some resources may already be ' +
			'deleted.',
		evidence:
			"Check the pre-delete hook's Job, resources with a deletionTimestamp and their finalizers, and whether " +
			'the controllers for those finalizers are running.',
		safe:
			'To remove the release, restore any controller that a finalizer depends on, then uninstall again. Use ' +
			'--no-hooks only if a hook is the sole blocker and you know what it does. To restore the release when ' +
			'no resources are missing, run helm-triage uninstall --bring-back, which only updates the record. ' +
			'Otherwise roll back to the last working revision, which recreates deleted resources.',
		dangerous:
			'Removing all finalizers. Deleting the release record, which orphans its resources. Deleting CRDs first.',
		sources: [
			'helm/helm issues 11513, 10113 and 8380',
			'projectsveltos/addon-controller issue 1632',
			'pkg/action/uninstall.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'uninstalled-kept': {
		label: 'uninstalled',
		title: 'Uninstalled, history kept',
		severity: 'info',
		meaning: 'The release was uninstalled with --keep-history. Its resources were deleted, but its records remain.',
		impact:
			'A plain upgrade fails with "has no deployed releases", and a plain install with "cannot re-use a name ' +
			'that is still in use".',
		evidence: 'The latest revision has status uninstalled. Resources with the keep policy may still exist.',
		safe:
			'To restore the release, run helm upgrade --install, which continues the revision numbers, or roll back ' +
			'to a successful revision. To delete the records, uninstall again without --keep-history.',
		dangerous: "Expecting a rollback to restore data: the chart's PVCs were deleted.",
		sources: [
			'helm/helm issues 5595 and 10550',
			'pkg/action/uninstall.go and cmd/helm/upgrade.go',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'unattended-action': {
		label: 'check action',
		title: 'An action ended unattended or unfinished',
		severity: 'warning',
		meaning:
			'helm-triage was killed or lost its terminal while Helm ran, or an action stopped after only some of ' +
			'its changes.',
		impact:
			'Nobody saw the result. If Helm failed before it wrote a revision, the release history shows no trace ' +
			'of the attempt. A resource that --recreate deleted may be missing.',
		evidence:
			'The journal and the saved Helm output on this machine. Shown for 24 hours, or until the next action or ' +
			'deploy. A deleted resource is reported until it is back.',
		safe: 'Read the Helm output and fix the cause of any error. Then repeat the command, or undo its changes.',
		dangerous: 'Assuming that the action completed because it was confirmed.',
		sources: ['docs/reference/safety.md'],
	},
} satisfies RulePages;
