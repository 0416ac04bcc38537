import type {ErrorSignature} from '../types.ts';
import {
	buildCausePattern,
	chartRepositoryPattern,
	defineBroadSignature,
	defineCauseSignature,
	defineExactSignature,
	errorDepths,
	helmErrorPattern,
	helmOrGenericErrorPattern,
} from './pattern.ts';

const waitedKindsPattern =
	'(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Pod|Job|Service|PersistentVolumeClaim|CustomResourceDefinition)';

/**
 * A timeout of Helm's --wait. `kubectl wait` and `kubectl rollout` print the same text, but with a lowercase `error:`
 * or the resource name.
 */
const timeoutTextPattern = String.raw`(?:timed\s+out\s+waiting|context\s+deadline|client\s+rate)`;

const helmWaitTimeoutPattern = new RegExp(
	String.raw`${buildCausePattern(timeoutTextPattern)}|(?:^|\n)Error:\s+(?:1\s+error\s+occurred:\s+\*\s+)?${timeoutTextPattern}`,
	'u',
);

const nonHelmTimeoutPattern = new RegExp(
	String.raw`\bcondition\s+on\s+[a-z][\w.]{0,100}\/|\brpc\s+error:|\bhttps?:\/\/|Client\.Timeout|${chartRepositoryPattern.source}`,
	'u',
);

/** The prefix that Helm prints when it cannot create a hook resource. */
const hookCreationFailurePattern = String.raw`\b[Ww]arning:\s+[Hh]ook\s+[\w,\-]{1,60}\s+\S{1,300}\s+failed`;

/**
 * Hook, wait and uninstall errors (`pkg/action/hooks.go` and `pkg/kube/{ready,wait,statuswait}.go` in Helm 3 and 4).
 */
export const operationErrorSignatures: readonly ErrorSignature[] = [
	defineExactSignature('hook-failed', errorDepths.hook, ['hooks failed'], {
		needs: /\b(?:pre|post)-(?:install|upgrade|rollback|delete)\s+hooks\s+failed(?:\s*["',:\]}]|\s*$)/u,
	}),
	defineExactSignature(
		'hook-failed',
		errorDepths.hook,
		[
			'failed pre-install',
			'failed post-install',
			'failed pre-upgrade',
			'failed post-upgrade',
			'failed pre-delete',
			'failed post-delete',
		],
		{needs: /(?:^|\n|:\s+|\[)(?:Error:\s+)?failed\s+(?:pre|post)-(?:install|upgrade|delete)(?::|\s*$)/u},
	),
	// A hook resource is left over from an earlier run. Client-side apply reports that it already exists; server-side
	// apply reports an immutable field or a field manager conflict (verified on Helm 3.22.0 and 4.3.1).
	defineExactSignature('hook-failed', errorDepths.leftover, ['already exists'], {
		needs: new RegExp(String.raw`${hookCreationFailurePattern}[\s\S]{0,300}"\s+already\s+exists`, 'u'),
		alternatives: ['hook-leftover'],
	}),
	defineExactSignature(
		'hook-leftover',
		errorDepths.leftover,
		['field is immutable', 'conflict occurred while applying'],
		{needs: new RegExp(hookCreationFailurePattern, 'u'), alternatives: ['hook-failed']},
	),
	defineExactSignature('hook-failed', errorDepths.hook, ['warning: hook'], {
		needs: new RegExp(hookCreationFailurePattern, 'u'),
	}),
	// Rollback and uninstall print hook failures without a prefix, while their wait errors start with the release name
	// (verified on Helm 4.3.1).
	defineExactSignature('hook-failed', errorDepths.hook, ['not ready. status: failed'], {
		confidence: 'likely',
		needs: /(?:^|\n)Error:\s+resource\s+(?:Job|Pod)\/\S{1,320}\s+not\s+ready\.\s+status:\s+Failed/u,
		alternatives: ['wait-timed-out', 'pending-rollback', 'uninstall-stuck'],
	}),
	defineExactSignature(
		'hook-failed',
		errorDepths.hook,
		['backofflimitexceeded', 'deadlineexceeded', 'podfailurepolicy', 'failedindexes'],
		{
			needs: /\bjobs?\s+(?:\S{1,253}\s+)?failed:\s+(?:BackoffLimitExceeded|DeadlineExceeded|PodFailurePolicy|(?:Max)?FailedIndexes)/u,
		},
	),
	defineBroadSignature('hook-failed', errorDepths.hook, ['already exists'], {
		confidence: 'likely',
		needs: /\bjobs\.batch\s+"[^"]{1,253}"\s+already\s+exists/u,
		unless: /Error\s+from\s+server/u,
		alternatives: ['hook-leftover'],
	}),
	defineExactSignature('hook-failed', errorDepths.hook, ['error: pod', 'failed: pod', '* pod'], {
		confidence: 'likely',
		needs: /(?:Error:|FAILED:|\*)\s+pod\s+[0-9a-z][-.0-9a-z]{0,252}\s+failed(?:\s|$)/u,
	}),
	defineExactSignature('hook-failed', errorDepths.hook, ['has reached the specified backoff limit'], {
		confidence: 'likely',
		needs: /synchronization\s+tasks?\s+(?:are\s+not\s+valid|completed\s+unsuccessfully)/u,
	}),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['not ready. status:'], {
		needs: /\bresource\s+\S{1,400}\s+not\s+ready\.\s+status:/u,
	}),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['timed out waiting for the condition'], {
		needs: helmWaitTimeoutPattern,
		unless: nonHelmTimeoutPattern,
	}),
	// Tools that wrap Helm reword its message.
	defineExactSignature('wait-timed-out', errorDepths.wait, ['time out waiting for', 'timeout waiting for'], {
		confidence: 'likely',
		needs: /(?:upgrade|install|installation)\s+failed:\s+time\s?out\s+waiting\s+for\s+(?:the\s+)?condition/iu,
	}),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['context deadline exceeded'], {
		needs: helmWaitTimeoutPattern,
		unless: nonHelmTimeoutPattern,
	}),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['client rate limiter wait returned an error'], {
		confidence: 'likely',
		needs: helmWaitTimeoutPattern,
		alternatives: ['cluster-blocks'],
	}),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['reporter failed to start: event funnel closed']),
	defineBroadSignature(
		'wait-timed-out',
		errorDepths.end,
		['due to atomic being set', 'due to rollback-on-failure being set'],
		{
			confidence: 'cannot-tell',
			needs: /has\s+been\s+(?:rolled\s+back|uninstalled)\s+due\s+to/u,
			alternatives: ['hook-failed'],
		},
	),
	defineBroadSignature(
		'wait-timed-out',
		errorDepths.end,
		['was created but has a failed status', 'but failed to initialize completely'],
		{confidence: 'likely', needs: helmErrorPattern, alternatives: ['hook-failed', 'failed-but-serving']},
	),
	defineBroadSignature('wait-timed-out', errorDepths.end, ['an error occurred while rolling back the release'], {
		confidence: 'cannot-tell',
		isWeak: true,
	}),
	// Progress messages that Helm prints while waiting, including in successful runs.
	defineExactSignature(
		'wait-timed-out',
		errorDepths.wait,
		['is not ready:', 'is not bound:', 'is not completed:', 'does not have load balancer ingress ip address:'],
		{
			confidence: 'likely',
			isWeak: true,
			needs: new RegExp(
				String.raw`\b${waitedKindsPattern}\s+(?:is\s+not\s+(?:ready|bound|completed)|does\s+not\s+have\s+load\s+balancer\s+ingress\s+IP\s+address):\s+[^\s\/:]{1,63}\/\S`,
				'u',
			),
			alternatives: ['not-ready'],
		},
	),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['waiting for resource'], {
		confidence: 'likely',
		isWeak: true,
		needs: /\bwaiting\s+for\s+resource\s[\s\S]{0,600}?expectedStatus=/u,
		alternatives: ['not-ready'],
	}),
	defineBroadSignature(
		'hook-failed',
		errorDepths.act,
		[
			'failed to stream pod logs for pod:',
			'failed to copy io from logs for pod:',
			'failed to close reader for pod:',
		],
		{confidence: 'cannot-tell'},
	),
	defineCauseSignature('waited-job-failed', errorDepths.hook, ['job is failed:']),
	defineCauseSignature('test-logs-missing', errorDepths.hook, ['unable to get pod']),
	defineCauseSignature('operation-canceled', errorDepths.act, ['context canceled'], {
		confidence: 'likely',
		needs: new RegExp(buildCausePattern(String.raw`context\s+canceled`), 'u'),
		unless: chartRepositoryPattern,
	}),
	// Uninstall.
	defineExactSignature('uninstall-stuck', errorDepths.uninstall, [
		'deletion in progress (or silently failed)',
		'uninstallation completed with',
		'failed to delete release',
	]),
	defineBroadSignature('uninstall-stuck', errorDepths.schema, ['object is being deleted:'], {
		confidence: 'likely',
		alternatives: ['cluster-blocks'],
	}),
	defineExactSignature('uninstall-stuck', errorDepths.uninstall, ['is already deleted'], {
		needs: /\bthe\s+release\s+named\s+"[^"]{1,253}"\s+is\s+already\s+deleted/u,
		alternatives: ['uninstalled-kept'],
	}),
	defineExactSignature('uninstall-stuck', errorDepths.uninstall, ['still exists. status:'], {
		needs: /\bresource\s+\S{1,400}\s+still\s+exists\.\s+status:/u,
	}),
	defineExactSignature(
		'uninstall-stuck',
		errorDepths.uninstall,
		['unable to determine state for release with status'],
		{confidence: 'likely', needs: /status\s+"uninstalling"/u},
	),
	defineBroadSignature('uninstall-stuck', errorDepths.uninstall, ['failed to delete resource'], {
		confidence: 'likely',
		needs: helmOrGenericErrorPattern,
		alternatives: ['forbidden', 'cluster-blocks'],
	}),
];

/**
 * Causes of a lock other than an interrupted upgrade. Helm's error gives neither the age of the lock nor the pending
 * operation.
 */
const alternativeLockRules = [
	'operation-in-progress',
	'first-install-stuck',
	'pending-rollback',
	'final-write-lost',
] as const;

/**
 * Errors about pending operations and missing revisions (`pkg/action/{upgrade,install,rollback}.go` in Helm 3 and 4).
 */
export const lockErrorSignatures: readonly ErrorSignature[] = [
	defineExactSignature(
		'stale-upgrade-lock',
		errorDepths.schema,
		['another operation (install/upgrade/rollback) is in progress'],
		{confidence: 'cannot-tell', alternatives: alternativeLockRules},
	),
	// The status of the latest revision, as printed by `helm history` and `helm status`.
	defineExactSignature('stale-upgrade-lock', errorDepths.ledger, ['status: pending-upgrade'], {
		confidence: 'cannot-tell',
		alternatives: alternativeLockRules.filter(
			rule => rule === 'operation-in-progress' || rule === 'final-write-lost',
		),
	}),
	defineExactSignature('first-install-stuck', errorDepths.ledger, ['status: pending-install'], {
		confidence: 'cannot-tell',
		alternatives: ['operation-in-progress'],
	}),
	defineExactSignature('pending-rollback', errorDepths.ledger, ['status: pending-rollback'], {
		confidence: 'cannot-tell',
		alternatives: ['operation-in-progress'],
	}),
	defineExactSignature('uninstall-stuck', errorDepths.ledger, ['status: uninstalling'], {
		confidence: 'likely',
		alternatives: ['operation-in-progress'],
	}),
	defineExactSignature('no-deployed-release', errorDepths.schema, ['has no deployed releases'], {
		alternatives: ['uninstall-stuck', 'ledger-mismatch'],
	}),
	defineExactSignature(
		'no-deployed-release',
		errorDepths.wait,
		['unable to find a previously successful release when attempting to rollback'],
		{confidence: 'likely', alternatives: ['first-install-stuck']},
	),
	defineExactSignature('name-in-use', errorDepths.schema, ['a name that is still in use'], {
		needs: /use\s+a\s+name/u,
		alternatives: ['first-install-stuck', 'uninstalled-kept'],
	}),
	defineExactSignature('name-in-use', errorDepths.schema, ['a release named'], {
		needs: /a\s+release\s+named\s+\S{1,60}\s+(?:already\s+exists|is\s+in\s+use)/u,
	}),
	defineBroadSignature('history-hole', errorDepths.ledger, ['not found'], {
		confidence: 'likely',
		needs: /\brelease:\s+"[^"]{1,63}"\s+not\s+found/u,
	}),
	defineExactSignature('wrong-rollback-target', errorDepths.ledger, ['release has no'], {
		needs: /\brelease\s+has\s+no\s+\d{1,9}\s+version/u,
	}),
	defineExactSignature('wrong-rollback-target', errorDepths.ledger, ['invalid release revision'], {
		confidence: 'likely',
	}),
	defineBroadSignature('history-hole', errorDepths.ledger, ['release not found'], {
		confidence: 'likely',
		needs: new RegExp(buildCausePattern(String.raw`release\s+not\s+found`), 'u'),
		alternatives: ['no-deployed-release'],
	}),
	defineBroadSignature('history-hole', errorDepths.ledger, ['release: not found'], {
		confidence: 'likely',
		needs: /(?:^|[\s:])release:\s+not\s+found/u,
		alternatives: ['no-deployed-release', 'wrong-rollback-target'],
	}),
];
