import type {RulePages} from '../types.ts';

export const changeRules = {
	'values-lost': {
		label: 'values lost',
		title: 'Values were lost',
		severity: 'warning',
		meaning:
			'The latest revision omits values that the last successful one set, so the chart defaults apply. If an ' +
			'upgrade receives any value or --reset-values, Helm discards all previous values.',
		impact:
			'The release runs with unintended settings, such as fewer replicas, a different image or a disabled ' +
			'feature. Helm still reports success.',
		evidence:
			'Compare the user-supplied values and chart versions of the latest and the last successful revision. ' +
			'Check whether the computed values fell back to chart defaults.',
		safe: ({restoreValues}) =>
			`${restoreValues}, which restores the missing values and keeps the intended change. Then correct the ` +
			'values in your pipeline.',
		dangerous:
			'Using --reuse-values across chart versions, which ignores new defaults and can break templates. Using ' +
			'--reset-then-reuse-values, which reuses the incomplete values. Passing only some values again.',
		sources: [
			'helm/helm issues 8085 and 6899',
			'cilium/cilium issue 18115',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	'values-ineffective': {
		label: 'ignored values',
		title: 'Values do not have the intended effect',
		severity: 'warning',
		meaning:
			'The chart ignores a supplied value, a supplied list replaced the default one, or --reuse-values kept ' +
			'the defaults of an older chart.',
		impact: 'The release runs with unintended settings. Helm still reports success.',
		evidence: 'Render the chart with and without the value, and compare the manifests.',
		safe: 'Use the key that the chart reads. Prefer --reset-then-reuse-values when the chart version changes.',
		dangerous: 'Assuming that Helm rejects unknown values.',
		sources: ['docs/guides/values.md'],
	},
	'objects-deleted-by-upgrade': {
		label: 'resource deleted',
		title: 'An upgrade deleted resources',
		severity: 'warning',
		meaning:
			'The latest manifest omits resources that the last successful one had. Helm deletes them at the end of ' +
			'the upgrade, unless the live resource has helm.sh/resource-policy: keep.',
		impact:
			'A disabled feature, a renamed template or a lost value can delete a Service, a PodDisruptionBudget or ' +
			'a PVC with its data. Helm still reports success.',
		evidence:
			'Compare the resources in both manifests by group, kind, namespace and name. Check the stored and live ' +
			'keep policy, and which older revisions have the resource.',
		safe:
			'Check whether the removal was intended. If not, upgrade with the resource restored, or roll back to a ' +
			'revision that has it. For a PVC, check its volume first: a retained volume still has the data.',
		dangerous:
			'Deleting a Released PersistentVolume. Expecting a rollback to restore data: it creates an empty PVC.',
		sources: ['pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	'image-changed-alone': {
		label: 'image changed',
		title: 'Only images changed',
		severity: 'info',
		meaning:
			'The latest manifest differs from the last successful one only in its images. This is context for ' +
			'another finding, not a problem by itself.',
		impact:
			'If the upgrade failed, the likely cause is the image: it cannot be pulled, does not start or behaves ' +
			'differently.',
		evidence: 'Diff the two manifests and check the pod statuses.',
		safe:
			'First check that the new image can be pulled and starts. To revert only the image, roll back or ' +
			'upgrade with the previous image.',
		dangerous: 'Debugging the chart or other values, which did not change.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	'values-changed-alone': {
		label: 'values changed',
		title: 'Only values changed',
		severity: 'info',
		meaning:
			'The latest revision has the same chart and version as the last successful one, but different values. ' +
			'This is context for another finding, not a problem by itself.',
		impact: 'If the upgrade failed, the likely cause is one of the changed values.',
		evidence: 'Diff the user-supplied values of the two revisions.',
		safe: 'Review the changed keys. To revert only one, upgrade the same chart with its old value.',
		dangerous:
			'Changing the chart version while you investigate the values, which makes the cause harder to isolate.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	'chart-changed-alone': {
		label: 'chart changed',
		title: 'Only the chart changed',
		severity: 'info',
		meaning:
			'The latest revision has the same values as the last successful one, but a different chart or chart ' +
			'version. This is context for another finding, not a problem by itself.',
		impact: "If the upgrade failed, the likely cause is in the new chart's templates, defaults or hooks.",
		evidence: 'Compare the chart names and versions, and diff the two manifests.',
		safe: "Read the chart's changelog. To revert only the chart, upgrade to the old version with the same values.",
		dangerous: 'Using --reuse-values with a different chart version, which ignores the new defaults.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
} satisfies RulePages;
