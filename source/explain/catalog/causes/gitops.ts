import type {CauseEntries} from '../types.ts';

export const gitOpsCauses: CauseEntries = {
	'flux-values-missing': {
		label: 'values missing',
		title: 'Flux cannot read the values',
		meaning: 'A Secret, ConfigMap or key in spec.valuesFrom is missing or invalid.',
		fix: 'Provide it in the namespace of the HelmRelease',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
		rules: ['object-invalid'],
		pattern: /chart values reference/iu,
	},
	'flux-no-rollback-target': {
		label: 'Flux stalled',
		title: 'Flux is stalled with no successful release to roll back to',
		meaning: 'The upgrade failed and Flux cannot remediate it, so it has stopped retrying.',
		fix: 'Fix the error in the Released condition, then reconcile the HelmRelease with --force',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
		rules: ['no-deployed-release'],
		pattern: /missing target release|MissingRollbackTarget/iu,
	},
	'flux-retries-exhausted': {
		label: 'Flux stalled',
		title: 'Flux has stopped retrying',
		meaning: 'The HelmRelease used all its retries. This message does not say why they failed.',
		fix: 'Fix the error in the Released condition, then reconcile the HelmRelease with --reset',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
		rules: ['failed-but-serving'],
		pattern: /retries|attempt\(s\)/iu,
	},
	'flux-dependency': {
		label: 'Flux dependency',
		title: 'Flux is waiting for a dependency',
		meaning: 'An entry in spec.dependsOn is not ready, so Helm has not run.',
		fix: 'Triage the dependency that the message names',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
		rules: ['not-ready'],
		pattern: /dependency \S+ is not ready/iu,
	},
	'flux-source': {
		label: 'Flux source',
		title: 'Flux cannot fetch the chart',
		meaning: 'The source has no artifact, so Helm has not run.',
		fix: 'Check the chart name, version and repository credentials',
		check: ['flux', 'get', 'sources', 'all', '--all-namespaces'],
		rules: ['not-ready'],
		pattern: /(?:HelmChart|OCIRepository) \S+ is not ready/iu,
	},
	'flux-release-failed': {
		label: 'Flux failed',
		title: 'Flux fails before Helm writes a revision',
		fix: 'Fix the template, value or post-renderer that the error names',
	},
	'flux-retry-loop': {
		label: 'Flux retry loop',
		title: 'Flux keeps retrying a failing change',
		fix: 'Suspend the HelmRelease, then revert the change in Git',
	},
	'flux-not-reconciling': {
		label: 'not reconciled',
		title: 'helm-controller has not processed a change',
		fix: 'Make sure that the controller is running',
	},
	'flux-suspended': {
		label: 'Flux suspended',
		title: 'The HelmRelease is suspended',
		fix: 'Resume it once Git has the intended state',
	},
	'flux-no-records': {
		label: 'no record',
		title: 'A HelmRelease has no records in this cluster',
		fix: 'Wait for the install, or triage the cluster that it deploys to',
	},
	'argo-application': {
		label: 'Argo CD error',
		title: 'Argo CD manages the workloads',
		fix: 'Make the change in Git or Argo CD',
	},
};
