import {describe, expect, it} from 'vitest';
import {runbookRules} from '../../../source/explain/catalog/runbook.ts';
import {formatNeeds} from '../../../source/triage/prerequisites.ts';
import type {Facts, Finding, LiveHook} from '../../../source/triage/types.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {
	buildLive,
	buildLiveFacts,
	buildObject,
	forbidden,
	handEdit,
	type LiveInput,
} from '../../support/builders/live.ts';
import {at, buildHistory, type RecordInput} from '../../support/builders/record.ts';
import {detectState} from '../detect-state.ts';
import {failureCases} from './failure-cases.ts';
import {historyCases} from './history-cases.ts';
import {additionalLiveCases, liveCases} from './live-cases.ts';
import {sequenceCases} from './sequence-cases.ts';
import {upgradeCases} from './upgrade-cases.ts';

const facts = (...inputs: readonly RecordInput[]): Facts => buildFacts(buildHistory(...inputs));
const createRecentFacts = (...inputs: readonly RecordInput[]): Facts => buildFacts(buildHistory(...inputs), {now: 60});
const createDumpFacts = (...inputs: readonly RecordInput[]): Facts =>
	buildFacts(buildHistory(...inputs), {now: 60, nowIsFloor: true, target: null});

const interruptedUpgrade: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];

const rejected: readonly RecordInput[] = [
	{revision: 1},
	{
		revision: 2,
		status: 'failed',
		description: 'Upgrade "web" failed: cannot patch "web" with kind Deployment: field is immutable',
	},
];
const timedOut: readonly RecordInput[] = [
	{revision: 1},
	{
		revision: 2,
		status: 'failed',
		description:
			'Upgrade "web" failed: resource Deployment/shop/web not ready. status: InProgress, message: Available: 0/2 context deadline exceeded',
	},
];
const interruptedRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];
const hook = (event: string, phase = 'Running') => ({name: 'migrate', events: [event], phase, startedAt: at(5)});

const createLiveFacts = (
	inputs: readonly RecordInput[],
	scores: LiveInput,
	hooks: readonly LiveHook[] = [],
	time: Parameters<typeof buildFacts>[1] = {},
): Facts => buildFacts(buildHistory(...inputs), {...buildLive(scores, hooks), ...time});
const liveHook = (event: string, outcome: LiveHook['outcome']): LiveHook => ({
	kind: 'Job',
	name: 'migrate',
	events: [event],
	outcome,
	created: outcome === 'absent' ? null : Date.parse(at(5)),
});

/** The base for `settling`: a progressing Deployment whose existing pods are all ready. */
const failing = buildObject('equal failed', 0);
const settling = {
	...failing,
	health: {
		...failing.health!,
		status: 'progressing' as const,
		pods: failing.health!.pods.map(pod => ({...pod, status: 'ready' as const, reason: null})),
	},
};

type Case = {
	/** Facts that match the rule, with the expected finding. */
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	/** Similar facts that must not match. */
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

const healthy: readonly [string, Facts] = [
	'a healthy release',
	facts({revision: 1, status: 'superseded'}, {revision: 2}),
];

const cases: Readonly<Record<string, Case>> = {
	...upgradeCases,
	...sequenceCases,
	...liveCases,
	...failureCases,
	...historyCases,
	'unattended-action': {
		fires: [
			[
				'a rollback that failed after helm-triage was killed',
				buildFacts(buildHistory({revision: 1}), {
					localRun: {
						known: true,
						value: {
							started: 0,
							seen: 60_000,
							person: 'kim',
							action: 'rollback',
							helm: null,
							outcome: {result: 'failed', message: 'Helm failed: timeout', logFile: null},
						},
					},
				}),
				{severity: 'warning', meaning: 'Helm failed: timeout'},
			],
		],
		quiet: [healthy],
	},
	'stale-upgrade-lock': {
		fires: [
			[
				'an old pending upgrade',
				facts(...interruptedUpgrade),
				{
					severity: 'critical',
					confidence: 'likely',
					recommended: 'rollback',
					title: 'Upgrade to revision 2 was interrupted: pending for 1 h.',
				},
			],
			[
				'a recent lock with --client-dead',
				buildFacts(buildHistory(...interruptedUpgrade), {now: 60, clientDead: 'runner gone'}),
				{confidence: 'certain', recommended: 'rollback', title: 'Upgrade to revision 2 was interrupted.'},
			],
			[
				"a dump in which the operation's age is unknown",
				createDumpFacts(...interruptedUpgrade),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'a pending upgrade whose pre-upgrade hook ran',
				facts({revision: 1}, {revision: 2, status: 'pending-upgrade', hooks: [hook('pre-upgrade')]}),
				{recommended: 'mark-failed'},
			],
			[
				'a pending upgrade without a successful revision',
				facts({revision: 1, status: 'failed'}, {revision: 2, status: 'pending-upgrade'}),
				{recommended: 'mark-failed'},
			],
			[
				'a partly applied upgrade',
				createLiveFacts(interruptedUpgrade, {2: ['equal', 'differs'], 1: ['equal', 'missing']}),
				{recommended: 'rollback', title: 'Upgrade to revision 2 was interrupted: pending for 1 h.'},
			],
			[
				'a fully applied upgrade with an unready resource',
				createLiveFacts(interruptedUpgrade, {2: ['equal', 'equal progressing']}),
				{recommended: 'rollback'},
			],
			[
				'a ready upgrade whose post-upgrade hook never ran',
				createLiveFacts(
					[
						{revision: 1},
						{revision: 2, status: 'pending-upgrade', hooks: [{name: 'migrate', events: ['post-upgrade']}]},
					],
					{2: ['equal']},
					[liveHook('post-upgrade', 'absent')],
				),
				{recommended: 'mark-failed'},
			],
			[
				'forbidden live resources',
				buildFacts(buildHistory(...interruptedUpgrade), forbidden),
				{
					confidence: 'cannot-tell',
					recommended: null,
					title: 'Upgrade to revision 2 is pending: cannot determine whether it finished.',
				},
			],
			[
				'an applied upgrade with one unreadable resource',
				createLiveFacts(interruptedUpgrade, {2: ['equal', 'unknown']}),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'one unreadable and one drifted resource',
				createLiveFacts(interruptedUpgrade, {2: ['differs', 'unknown']}),
				{confidence: 'likely', recommended: 'rollback'},
			],
		],
		quiet: [
			healthy,
			['a recent pending upgrade', createRecentFacts(...interruptedUpgrade)],
			[
				'a pending upgrade that is fully applied and ready',
				createLiveFacts(interruptedUpgrade, {2: ['equal', 'equal']}),
			],
			[
				'an abandoned pending revision followed by a rollback',
				facts(
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'pending-upgrade'},
					{revision: 3, description: 'Rollback to 1'},
				),
			],
			['a pending rollback', facts(...interruptedRollback)],
		],
	},
	'final-write-lost': {
		fires: [
			[
				'a pending upgrade that is fully applied and ready',
				createLiveFacts(interruptedUpgrade, {2: ['equal', 'equal'], 1: ['equal', 'differs']}),
				{
					severity: 'critical',
					confidence: 'likely',
					recommended: 'complete',
					title: 'Upgrade to revision 2 finished, but its status is still pending.',
				},
			],
			[
				'a recent lock with --client-dead',
				createLiveFacts(interruptedUpgrade, {2: ['equal']}, [], {now: 60, clientDead: 'runner gone'}),
				{confidence: 'certain', recommended: 'complete'},
			],
			[
				'a post-upgrade hook whose live Job succeeded',
				createLiveFacts(
					[{revision: 1}, {revision: 2, status: 'pending-upgrade', hooks: [hook('post-upgrade')]}],
					{2: ['equal']},
					[liveHook('post-upgrade', 'succeeded')],
				),
				{recommended: 'complete'},
			],
			[
				'an upgrade that already superseded the previous revision',
				facts(
					{revision: 1, status: 'superseded', created: 0, written: 200},
					{revision: 2, status: 'pending-upgrade', created: 100},
				),
				{recommended: 'complete'},
			],
		],
		quiet: [
			healthy,
			['unchecked live resources', facts(...interruptedUpgrade)],
			[
				'a recent upgrade that is fully applied',
				createLiveFacts(interruptedUpgrade, {2: ['equal']}, [], {now: 60}),
			],
			[
				'a dump in which the lock age is unknown',
				createLiveFacts(interruptedUpgrade, {2: ['equal']}, [], {now: 60, nowIsFloor: true}),
			],
			['a drifted resource', createLiveFacts(interruptedUpgrade, {2: ['equal', 'differs']})],
			['an unready resource', createLiveFacts(interruptedUpgrade, {2: ['equal', 'equal failed']})],
			['an unreadable resource', createLiveFacts(interruptedUpgrade, {2: ['equal', 'unknown']})],
			['a resource with unknown health', createLiveFacts(interruptedUpgrade, {2: ['equal', 'equal unknown']})],
			['an empty manifest', createLiveFacts(interruptedUpgrade, {2: []})],
			[
				'a running post-upgrade hook',
				createLiveFacts(
					[{revision: 1}, {revision: 2, status: 'pending-upgrade', hooks: [hook('post-upgrade')]}],
					{2: ['equal']},
					[liveHook('post-upgrade', 'running')],
				),
			],
			[
				'a post-upgrade Job from an earlier run',
				createLiveFacts(
					[
						{revision: 1},
						{revision: 2, status: 'pending-upgrade', created: 100, hooks: [hook('post-upgrade', '')]},
					],
					{2: ['equal']},
					[{...liveHook('post-upgrade', 'succeeded'), created: Date.parse(at(50))}],
				),
			],
			['a fully applied pending rollback', createLiveFacts(interruptedRollback, {3: ['equal']})],
			['a deployed revision', createLiveFacts([{revision: 1}], {1: ['equal']})],
		],
	},
	'wait-timed-out': {
		fires: [
			[
				'a timeout with unchecked resources',
				facts(...timedOut),
				{
					severity: 'warning',
					confidence: 'cannot-tell',
					recommended: null,
					title: 'Timed out waiting for revision 2.',
				},
			],
			[
				'the Helm 3 timeout message',
				facts(
					{revision: 1},
					{
						revision: 2,
						status: 'failed',
						description: 'Upgrade "web" failed: timed out waiting for the condition',
					},
				),
				{recommended: null},
			],
			[
				'a first install',
				createLiveFacts(
					[{revision: 1, status: 'failed', description: 'Release "web" failed: context deadline exceeded'}],
					{1: ['equal failed']},
				),
				{recommended: 'upgrade'},
			],
			[
				'a timeout whose resources became ready',
				createLiveFacts(timedOut, {2: ['equal', 'equal'], 1: ['differs', 'equal']}),
				{
					confidence: 'likely',
					recommended: null,
					title: 'Timed out waiting for revision 2, but it is now fully applied and ready.',
				},
			],
			[
				'a timeout with a resource that is still not ready',
				createLiveFacts(timedOut, {2: ['equal', 'equal failed']}),
				{
					confidence: 'likely',
					recommended: 'upgrade',
					title: 'Timed out waiting for revision 2: 1 resource is not ready.',
				},
			],
			[
				'a timeout with an unreadable resource',
				createLiveFacts(timedOut, {2: ['equal', 'unknown']}),
				{confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			healthy,
			[
				'an apply conflict',
				facts(
					{revision: 1},
					{revision: 2, status: 'failed', description: 'Upgrade "web" failed: conflict occurred'},
				),
			],
			[
				'a hook timeout',
				facts(
					{revision: 1},
					{
						revision: 2,
						status: 'failed',
						description:
							'Upgrade "web" failed: pre-upgrade hooks failed: timed out waiting for the condition',
					},
				),
			],
			[
				'a timeout followed by a successful revision',
				facts(
					{revision: 1, status: 'failed', description: 'Release "web" failed: context deadline exceeded'},
					{revision: 2},
				),
			],
		],
	},
	'not-ready': {
		fires: [
			[
				'a failing resource',
				createLiveFacts([{revision: 1, status: 'superseded', manifest: '# one'}, {revision: 2}], {
					2: ['equal', 'equal failed'],
				}),
				{
					severity: 'warning',
					recommended: null,
					title: 'Revision 2 is deployed, but Deployment/web-1 is not ready.',
				},
			],
			[
				'a stalled rollout',
				createLiveFacts([{revision: 1}], {1: ['equal progressing', 'equal progressing']}),
				{severity: 'warning', title: 'Revision 1 is deployed, but 2 resources are not ready.'},
			],
			[
				'a rollout that started a minute ago',
				createLiveFacts([{revision: 1}], {1: ['equal progressing']}, [], {now: 60}),
				{severity: 'info', recommended: null},
			],
		],
		quiet: [
			healthy,
			['ready resources', createLiveFacts([{revision: 1}], {1: ['equal']})],
			['forbidden health checks', buildFacts(buildHistory({revision: 1}), forbidden)],
			[
				'a rollout whose pods are all ready',
				buildFacts(buildHistory({revision: 1}), buildLiveFacts(1, [settling])),
			],
			['a manually edited resource', createLiveFacts([{revision: 1}], {1: ['differs failed']})],
			['a failed revision', createLiveFacts(timedOut, {2: ['equal failed']})],
		],
	},
	drift: {
		fires: [
			[
				'an edit that the next upgrade reverts',
				createLiveFacts([{revision: 1}], {1: ['equal', 'differs']}),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: null,
					title: '1 resource drifted from revision 1: the next upgrade reverts the change.',
				},
			],
			[
				'an edit that makes the next upgrade fail',
				buildFacts(
					buildHistory({revision: 1}),
					buildLiveFacts(1, [buildObject('differs', 0, [handEdit('restored'), handEdit('fails')])]),
				),
				{title: '1 resource drifted from revision 1: the next upgrade will fail.'},
			],
			[
				'a missing resource',
				createLiveFacts([{revision: 1}], {1: ['missing', 'unknown']}),
				{
					confidence: 'likely',
					title: '1 resource of revision 1 is missing: the effect of the next upgrade is unknown.',
				},
			],
			[
				'a resource that is not in the manifest',
				createLiveFacts([{revision: 1}], {1: ['equal', 'unlisted']}),
				{title: '1 resource of this release exists but is not in revision 1.'},
			],
			[
				'a resource whose kind is absent from the dump',
				createLiveFacts([{revision: 1}], {1: ['equal', 'unseen']}),
				{
					severity: 'info',
					confidence: 'cannot-tell',
					recommended: null,
					title: 'Cannot determine whether 1 resource of revision 1 exists.',
				},
			],
			[
				'a resource owned by another release',
				createLiveFacts([{revision: 1}], {1: ['foreign']}),
				{title: "1 resource of revision 1 has another release's ownership metadata."},
			],
		],
		quiet: [
			healthy,
			['resources that match the manifest', createLiveFacts([{revision: 1}], {1: ['equal']})],
			['forbidden live resources', buildFacts(buildHistory({revision: 1}), forbidden)],
			['resources in an unknown state', createLiveFacts([{revision: 1}], {1: ['unknown']})],
			['a failed revision', createLiveFacts(timedOut, {2: ['differs']})],
		],
	},
	'operation-in-progress': {
		fires: [
			[
				'a recent pending upgrade',
				createRecentFacts(...interruptedUpgrade),
				{
					severity: 'info',
					recommended: null,
					title: 'The upgrade (revision 2) started 1 min ago and may still be running.',
				},
			],
			[
				'an uninstall that started a minute ago',
				createRecentFacts({revision: 1, status: 'uninstalling'}),
				{title: 'The uninstall started 1 min ago and may still be running.'},
			],
		],
		quiet: [
			healthy,
			['a stale lock', facts(...interruptedUpgrade)],
			["a dump in which the operation's age is unknown", createDumpFacts(...interruptedUpgrade)],
			['an old uninstall', facts({revision: 1, status: 'uninstalling'})],
		],
	},
	'first-install-stuck': {
		fires: [
			[
				'an old pending install',
				facts({revision: 1, status: 'pending-install'}),
				{severity: 'critical', recommended: 'mark-failed'},
			],
			[
				"a dump in which the operation's age is unknown",
				createDumpFacts({revision: 1, status: 'pending-install'}),
				{recommended: null, confidence: 'cannot-tell'},
			],
		],
		quiet: [
			healthy,
			['a recent pending install', createRecentFacts({revision: 1, status: 'pending-install'})],
			['a pending upgrade', facts(...interruptedUpgrade)],
		],
	},
	'pending-rollback': {
		fires: [
			[
				'an interrupted rollback',
				facts(...interruptedRollback),
				{
					severity: 'critical',
					recommended: 'rollback',
					title: 'Rollback to revision 1 did not finish: pending for 1 h.',
				},
			],
			[
				'a rollback with an unfinished hook',
				facts(
					{revision: 1, status: 'superseded'},
					{revision: 2},
					{revision: 3, status: 'pending-rollback', hooks: [hook('pre-rollback')]},
				),
				{recommended: 'mark-failed'},
			],
			[
				'two consecutive pending rollbacks',
				facts(
					{revision: 1},
					{revision: 2, status: 'pending-rollback'},
					{revision: 3, status: 'pending-rollback'},
				),
				{recommended: 'mark-failed'},
			],
			[
				'a pending rollback without a usable target',
				facts({revision: 1, status: 'failed'}, {revision: 2, status: 'pending-rollback'}),
				{recommended: 'mark-failed'},
			],
		],
		quiet: [
			healthy,
			['a recent pending rollback', createRecentFacts(...interruptedRollback)],
			[
				'an abandoned pending revision followed by a rollback',
				facts(
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'pending-rollback'},
					{revision: 3, description: 'Rollback to 1'},
				),
			],
		],
	},
	'uninstall-stuck': {
		fires: [
			[
				'an old uninstalling record',
				facts({revision: 1, status: 'uninstalling'}),
				{severity: 'critical', recommended: null, confidence: 'likely'},
			],
			[
				"a dump in which the operation's age is unknown",
				createDumpFacts({revision: 1, status: 'uninstalling'}),
				{confidence: 'cannot-tell'},
			],
			[
				'a recent uninstall with --client-dead',
				buildFacts(buildHistory({revision: 1, status: 'uninstalling'}), {now: 60, clientDead: 'I stopped it'}),
				{confidence: 'certain'},
			],
		],
		quiet: [
			healthy,
			['an uninstall that started a minute ago', createRecentFacts({revision: 1, status: 'uninstalling'})],
			['an uninstall followed by a newer revision', facts({revision: 1, status: 'uninstalling'}, {revision: 2})],
		],
	},
	'no-deployed-release': {
		fires: [
			[
				'a first install that failed',
				facts({revision: 1, status: 'failed', description: 'Release "web" failed: x'}),
				{
					severity: 'critical',
					recommended: 'upgrade',
					title: 'Revision 1, the only revision, failed: nothing was ever deployed. Helm reported: x.',
				},
			],
			[
				'a rollback whose apply failed',
				facts(
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'failed', description: 'Rollback "web" failed: x'},
				),
				{recommended: 'rollback'},
			],
			['a deleted latest record', facts({revision: 1, status: 'superseded'}), {recommended: 'upgrade'}],
			[
				'a deleted latest record when the previous revision is live',
				createLiveFacts([{revision: 1, status: 'superseded'}], {1: ['equal']}),
				{recommended: 'rollback'},
			],
		],
		quiet: [
			healthy,
			['a failed upgrade after a deployed revision', facts({revision: 1}, {revision: 2, status: 'failed'})],
			['a pending install', facts({revision: 1, status: 'pending-install'})],
			['a deployed revision labeled failed', facts({revision: 1, labels: {status: 'failed'}})],
		],
	},
	'ledger-mismatch': {
		fires: [
			[
				'two deployed revisions',
				facts({revision: 1}, {revision: 2}),
				{severity: 'warning', recommended: null, title: '2 revisions are marked deployed: 1, 2.'},
			],
			[
				'a status label that contradicts the body',
				facts({revision: 1, labels: {status: 'failed'}}),
				{title: 'Labels and body disagree in a release record.'},
			],
			[
				'two deployed revisions when the latest is live',
				createLiveFacts([{revision: 1}, {revision: 2}], {2: ['equal']}),
				{recommended: 'repair'},
			],
			[
				'two deployed revisions when the latest is not live',
				createLiveFacts([{revision: 1}, {revision: 2}], {2: ['differs']}),
				{recommended: null},
			],
			[
				'a superseded revision labeled deployed',
				createLiveFacts([{revision: 1, status: 'superseded', labels: {status: 'deployed'}}, {revision: 2}], {
					2: ['equal'],
				}),
				{recommended: null},
			],
		],
		quiet: [
			healthy,
			['a failed upgrade after a deployed revision', facts({revision: 1}, {revision: 2, status: 'failed'})],
		],
	},
	'corrupt-record': {
		fires: [
			[
				'an unreadable newest record',
				facts({revision: 1, status: 'superseded'}, {revision: 2, payload: ''}),
				{severity: 'critical', recommended: 'set-aside', confidence: 'certain'},
			],
			[
				'an unreadable older record',
				facts({revision: 1, payload: ''}, {revision: 2}),
				{severity: 'warning', recommended: null},
			],
			[
				'an unreadable older record without orphaned resources',
				createLiveFacts([{revision: 1, payload: ''}, {revision: 2}], {2: ['equal']}),
				{severity: 'warning', recommended: 'set-aside'},
			],
			[
				'an unreadable older record with an orphaned resource',
				createLiveFacts([{revision: 1, payload: ''}, {revision: 2}], {2: ['equal', 'unlisted']}),
				{severity: 'warning', recommended: null},
			],
			[
				'a release without any readable record',
				facts({revision: 1, payload: ''}),
				{severity: 'critical', recommended: null},
			],
			[
				'a body without info',
				facts({revision: 1, withoutInfo: true}),
				{severity: 'critical', title: 'The record of revision 1 has no info field, which crashes helm list.'},
			],
			['a status that Helm does not know', facts({revision: 1, status: 'odd'}), {severity: 'warning'}],
		],
		quiet: [healthy, ['a failed revision', facts({revision: 1}, {revision: 2, status: 'failed'})]],
	},
	'history-hole': {
		fires: [
			[
				'a gap in revision numbers',
				facts({revision: 1, status: 'superseded'}, {revision: 3, status: 'superseded'}, {revision: 4}),
				{severity: 'warning', recommended: null, title: 'Revisions are missing in the middle of the history.'},
			],
			[
				'a restored record',
				facts({revision: 1, status: 'superseded', created: 500}, {revision: 2, created: 10}),
				{confidence: 'likely'},
			],
			[
				'a moved record',
				facts({revision: 1, objectNamespace: 'copy'}),
				{title: 'A release record was moved or copied from another location.'},
			],
		],
		quiet: [healthy, ['a pruned history', facts({revision: 7, status: 'superseded'}, {revision: 8})]],
	},
	'uninstalled-kept': {
		fires: [
			[
				'an uninstalled release',
				facts({revision: 1, status: 'superseded'}, {revision: 2, status: 'uninstalled'}),
				{severity: 'info', recommended: null},
			],
		],
		quiet: [
			healthy,
			[
				'an uninstalled release restored by a rollback',
				facts({revision: 1, status: 'uninstalled'}, {revision: 2, description: 'Rollback to 1'}),
			],
			['an unfinished uninstall', facts({revision: 1, status: 'uninstalling'})],
		],
	},
	'failed-but-serving': {
		fires: [
			[
				'a failed upgrade after a deployed revision',
				facts(...rejected),
				{
					severity: 'warning',
					confidence: 'cannot-tell',
					recommended: null,
					title: 'Upgrade to revision 2 failed; revision 1 is still deployed.',
				},
			],
			[
				'a failed upgrade that is fully applied and ready',
				createLiveFacts(rejected, {2: ['equal'], 1: ['differs']}),
				{
					confidence: 'likely',
					recommended: null,
					title: 'Upgrade to revision 2 failed, but it is fully applied and ready.',
				},
			],
			[
				'a failed upgrade while the deployed revision is still live',
				createLiveFacts(rejected, {2: ['differs'], 1: ['equal']}),
				{
					confidence: 'likely',
					recommended: 'upgrade',
					title: 'Upgrade to revision 2 failed; revision 1 is still deployed and ready.',
				},
			],
			[
				'a partly applied failed upgrade',
				createLiveFacts(rejected, {2: ['differs', 'equal'], 1: ['equal', 'differs']}),
				{confidence: 'likely', recommended: 'upgrade'},
			],
			[
				'forbidden live resources',
				buildFacts(buildHistory(...rejected), forbidden),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'a failed rollback',
				facts(
					{revision: 1},
					{revision: 2, status: 'failed', description: 'Release "web" failed: x', rollbackRevision: 1},
				),
				{title: 'Rollback to revision 1 failed as revision 2; revision 1 is still deployed. Helm reported: x.'},
			],
		],
		quiet: [
			healthy,
			['a failed first install', facts({revision: 1, status: 'failed'})],
			['a pending upgrade', facts(...interruptedUpgrade)],
		],
	},
};

/** The other rules are covered by detectors.test.ts. */
const standaloneRules = runbookRules.filter(rule => rule.id in cases);

describe.each(runbookRules)('$id', rule => {
	const all = [cases[rule.id], additionalLiveCases[rule.id]].filter(found => found !== undefined);
	const fires = all.flatMap(found => found.fires);
	const quiet = all.flatMap(found => found.quiet);

	it.each(fires)('matches %s', (_, given, expected) => {
		const finding = detectState(rule.id, given);
		expect(finding).toMatchObject({row: rule.id, ...expected});
		expect(finding?.title.length).toBeLessThan(100);
	});

	it.each(quiet)('does not match %s', (_, given) => {
		expect(detectState(rule.id, given)).toBeNull();
	});

	it('recommends only offered options and explains options without a command', () => {
		for (const [, given] of fires) {
			const finding = detectState(rule.id, given)!;
			expect(finding.recommended === null || finding.options.some(({id}) => id === finding.recommended)).toBe(
				true,
			);
			expect(
				finding.options.filter(({command, needs}) => command === null && formatNeeds(needs) === null),
			).toEqual([]);
			expect(finding.evidence.filter(({seen}) => seen).length).toBeGreaterThan(0);
		}
	});

	it('has a complete runbook page', () => {
		const {meaning, impact, evidence, safe, dangerous, sources} = rule.page;
		for (const text of [rule.title, meaning, impact, evidence, safe, dangerous, ...sources]) {
			expect(text.trim().length).toBeGreaterThan(5);
			expect(text).not.toMatch(/!/v);
		}

		expect(sources.length).toBeGreaterThan(0);
	});
});

describe('rule registry', () => {
	it('has matching and non-matching test cases for every rule', () => {
		expect(Object.keys(cases).toSorted()).toEqual(standaloneRules.map(({id}) => id).toSorted());
		expect(Object.values(cases).filter(({fires, quiet}) => fires.length === 0 || quiet.length === 0)).toEqual([]);
	});

	it('recommends nothing for inconclusive findings', () => {
		for (const {fires} of Object.values(cases)) {
			for (const [, given] of fires) {
				const found = runbookRules
					.map(rule => detectState(rule.id, given))
					.filter(finding => finding?.confidence === 'cannot-tell');
				expect(found.map(finding => finding?.recommended)).toEqual(found.map(() => null));
			}
		}
	});
});
