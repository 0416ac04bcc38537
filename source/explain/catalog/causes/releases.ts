import type {CauseEntries} from '../types.ts';

/** Errors about the release history, and operations that ended without a rejected request. */
export const releaseCauses: CauseEntries = {
	'revision-exists': {
		label: 'concurrent write',
		title: 'Two operations tried to write the same revision',
		meaning:
			'Usually two deploys ran at once, and this one lost before it applied anything. If it fails on every ' +
			'run, the latest record is one that Helm cannot list or decode.',
		fix: 'Run one deploy of the release at a time, and retry; if it fails again, run triage',
		rules: ['operation-in-progress'],
		pattern: /release: already exists/iu,
	},
	'release-not-in-state': {
		label: 'not imported',
		title: 'The release exists, but is not in the state of the tool that installs it',
		meaning: 'An earlier install failed or was made another way, or the state was lost. Nothing was changed.',
		fix: 'Check with triage that it is the same application and is not pending, then import it',
	},
	'operation-canceled': {
		label: 'interrupted',
		title: 'Helm was interrupted',
		meaning:
			'It received a signal, or the tool that runs it gave up, as when a pipeline is canceled or times out. ' +
			'Some resources may have been applied.',
		fix: "Run triage to see what is live, and give the pipeline more time than Helm's --timeout",
		rules: ['failed-but-serving'],
		pattern: /context canceled/iu,
	},
	'waited-job-failed': {
		label: 'Job failed',
		title: 'A Job of the release failed while Helm waited for it',
		meaning: 'This is not a timeout. Everything was applied, and --wait-for-jobs ends when a Job fails.',
		fix: 'Read the logs of the Job',
		rules: ['wait-timed-out'],
		pattern: /job is failed: (?<subject>\S+\/[\w.-]+)/iu,
	},
	'progress-deadline': {
		label: 'rollout stuck',
		title: 'A Deployment made no progress within its deadline',
		meaning: 'Its new pods did not become ready within progressDeadlineSeconds. The message does not say why.',
		fix: 'Run triage, or read the events and logs of its newest pods',
		rules: ['not-ready'],
		pattern: /exceeded its progress deadline|has timed out progressing/iu,
	},
	'test-logs-missing': {
		label: 'no test logs',
		title: 'helm test cannot read the logs of a test',
		meaning: 'Its delete policy has removed the pod, or the hook is not a Pod. The test itself may have passed.',
		fix: 'Drop --logs, or drop hook-succeeded from the delete policy of the test',
		rules: ['hook-failed'],
		pattern: /unable to get pod (?:logs for )?(?<subject>[^\s:]+): pods "[^"]+" not found/iu,
	},
	'flags-conflict': {
		label: 'flag conflict',
		title: 'Helm does not accept these flags',
		meaning:
			'They exclude each other, or belong to another version: Helm 4 renamed and dropped some flags of Helm 3.',
		fix: 'Check helm version, and compare the command with its --help',
		rules: ['mixed-writers'],
		pattern:
			/none of the others can be|unknown (?:shorthand )?flag|invalid argument "|invalid wait input|unknown wait strategy|unknown release server-side apply method/iu,
		hasDetector: true,
	},
	'history-list-timeout': {
		label: 'list timed out',
		title: 'Listing the release records timed out',
		meaning: 'The history is very long or large, or the API server is overloaded. Nothing was applied.',
		fix: 'Retry; if it fails again, check the number of revisions and set --history-max',
		rules: ['huge-ledger'],
		pattern: /\b(?:list|query): failed to (?:list|query)|time allotted/iu,
	},
	'uninstall-rejected': {
		label: 'uninstall failed',
		title: 'Helm could not remove some resources of the release',
		meaning: 'The release stays uninstalling. Helm prints the reason only with --debug.',
		fix: 'Run triage to see what remains; a missing CRD or RBAC permission is the usual reason',
		rules: ['uninstall-stuck'],
		pattern: /failed to delete release/iu,
	},
};
