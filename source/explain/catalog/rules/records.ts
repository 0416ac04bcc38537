import type {RulePages} from '../types.ts';

export const recordRules = {
	'corrupt-record': {
		label: 'corrupt record',
		title: 'Corrupt release record',
		severity: 'critical',
		meaning:
			'The payload of a release record is truncated, damaged, empty or not a release. Helm skips the record ' +
			'and reports it only in debug logs.',
		impact:
			'If the latest record is corrupt, helm list and helm history show an older revision as the latest, and ' +
			'every upgrade and rollback fails with "release: already exists". If the body has no info field, helm ' +
			'list panics for the whole namespace.',
		evidence:
			'Check the encoding layer and byte offset where decoding fails, who last modified the record, whether ' +
			'the other revisions are intact, and whether the Secret has a backup.',
		safe:
			'Restore the record from a backup, including its labels and type. Otherwise, if another revision is ' +
			'usable, check for resources that only the corrupt revision created, then back up and delete the record.',
		dangerous: 'Relying on helm list, which hides the record. Deleting all records of the release.',
		sources: [
			'helm/helm issues 8409, 8951 and 9912',
			'rancher/rancher issue 36214',
			'pkg/storage/driver of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'removed-api': {
		label: 'removed API',
		title: 'Manifest uses a removed API',
		severity: 'critical',
		meaning:
			'The stored manifest uses an API version that the cluster no longer serves: Kubernetes removed it, a ' +
			'CRD dropped the version, or the CRD was deleted. Live resources remain available under the replacement ' +
			'version.',
		impact:
			'Helm builds the latest and target manifests with their stored API versions. An upgrade fails with ' +
			'"unable to build kubernetes objects from current release manifest", a rollback stays pending-rollback, ' +
			'and an uninstall stays uninstalling.',
		evidence:
			'Run API discovery without a cache. Check which revisions use the API, which version replaces it, and ' +
			'whether the resources exist.',
		safe:
			'Back up the records and migrate the API version in their manifests and hooks, then upgrade to a chart ' +
			'that uses the new version. If a rollback is stuck and the deployed revision is not affected, mark the ' +
			'pending revision failed and upgrade. Check all releases before a cluster upgrade.',
		dangerous:
			'Rolling back, which adds a pending revision each time. Uninstalling. Editing a record without a ' +
			'backup. Trusting a stale discovery cache, which only delays the failure until Helm applies.',
		sources: [
			'helm/helm issues 7219, 11120, 12141, 12803 and 12516',
			'the Kubernetes deprecated API migration guide',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'no-deployed-release': {
		label: 'none deployed',
		title: 'No deployed release',
		severity: 'critical',
		meaning:
			'No revision is labeled deployed. This follows a failed first install, a rollback that failed to apply ' +
			'(it supersedes the latest revision first), an uninstall, or edited or deleted records.',
		impact:
			'If the latest revision is failed or superseded, an upgrade works and starts from it. Otherwise it ' +
			'fails with "has no deployed releases". A wrong namespace, context or storage driver gives the same ' +
			'error.',
		evidence:
			"Check each revision's status in both label and body, look for the release in other namespaces and " +
			'drivers, and see which revision best matches the live resources.',
		safe: ({runUpgrade}) =>
			'First check whether the release exists elsewhere. Then roll back to the last successful revision, or ' +
			`${runUpgrade}.`,
		dangerous:
			'Uninstalling in production to clean up. Editing a label manually. Running upgrade --install when the ' +
			'release is in another namespace, which installs a duplicate.',
		sources: [
			'helm/helm issues 5595, 3208, 7914, 9548 and 11553',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'ledger-mismatch': {
		label: 'record mismatch',
		title: 'Inconsistent release records',
		severity: 'warning',
		meaning:
			"A record's labels disagree with its body, usually after a manual edit, a script or a copy. Or several " +
			'revisions are marked deployed, usually after two Helm clients ran at once.',
		impact:
			'Helm reads the lock from the record body but finds the deployed revision by label. An upgrade ' +
			'supersedes only the highest deployed revision.',
		evidence:
			'Compare the name, labels and body of each record. Check who last modified it and which revision best ' +
			'matches the live resources.',
		safe:
			'Back up the records, then repair body and labels together so that the running revision stays deployed. ' +
			'If you do not know which one is running, leave them: upgrades still work.',
		dangerous: 'Editing only the label. Deleting the record of the running revision.',
		sources: [
			'helm/helm issues 11705, 2941, 7274 and 5595',
			'pkg/storage/storage.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'record-too-large': {
		label: 'record too large',
		title: 'Release record too large',
		severity: 'warning',
		meaning:
			'Helm compresses the chart files, values and manifest into one Secret. The API server limits a Secret ' +
			'to 1,048,576 bytes.',
		impact:
			'An install or upgrade with a larger record fails before anything is applied: "Too long: may not be ' +
			'more than 1048576 bytes". The release keeps running but cannot be upgraded with this chart.',
		evidence:
			'Check the size and growth of the records, and the largest parts of the latest one: chart files, ' +
			'templates, values, manifest, hooks or stray archives.',
		safe:
			'Exclude unneeded files with .helmignore, move dashboards and CRDs out of the chart, or split it. ' +
			'Limiting the history does not help, because the limit applies to each record.',
		dangerous: 'Changing HELM_DRIVER without migrating, which hides all existing releases from Helm.',
		sources: ['helm/helm issues 6711, 7126 and 9788', 'werf/werf issue 6275', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'history-hole': {
		label: 'history gap',
		title: 'Missing, copied or moved records',
		severity: 'warning',
		meaning:
			'Revisions are missing that pruning does not explain, resources exist without any release record, or ' +
			'records were restored, copied or moved by a backup tool, a namespace copy or a user.',
		impact:
			'You cannot roll back to a missing revision. A restored record looks newer than it is. With a record in ' +
			'the wrong namespace, Helm acts in that namespace and reports success.',
		evidence:
			"Compare revision numbers, creation times and last_deployed. Compare each record's namespace and name " +
			"with those in its body. Look for resources with this release's ownership metadata.",
		safe:
			'Leave gaps alone. If all records are missing but the resources exist, reinstall over them or restore ' +
			'the records. Restore only exact copies, including labels and type, and never as deployed if a newer ' +
			'revision exists. Do not run Helm on a moved record until it is back in its namespace.',
		dangerous:
			'Copying a record without updating its body, labels and name together. Running Helm on a moved record.',
		sources: [
			'helm/helm issues 10531, 12598 and 8247',
			'vmware-tanzu/velero issue 3029',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'huge-ledger': {
		label: 'large history',
		title: 'Release history too large',
		severity: 'warning',
		meaning:
			"The release has far more than Helm's default of ten revisions, or very large ones. --history-max=0 " +
			'keeps every revision, as do some deployment tools.',
		impact:
			'Every Helm command reads all records of the release, and helm list reads all in the namespace. ' +
			'Commands slow down and fail with "unable to return a response in the time allotted", and etcd fills up.',
		evidence:
			'Check the number and size of the records, the oldest and the largest, and how many recent revisions ' +
			'succeeded.',
		safe: ({repair}) =>
			`Back up and prune the oldest records with ${repair}, and set --history-max on the next upgrade. Keep ` +
			'at least three successful revisions. Never delete the latest revision, the deployed one or a rollback ' +
			'target.',
		dangerous: 'Deleting records in bulk by label. Setting --history-max=1.',
		sources: [
			'helm/helm issues 8008, 11875 and 7997',
			'derailed/k9s issue 1618',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
} satisfies RulePages;
