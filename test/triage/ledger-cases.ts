/** Test cases for rules based on release records, field managers and logs. */
import {expect} from 'vitest';
import type {SameNameRelease} from '../../source/session/find-release.ts';
import {toKnown} from '../../source/shared/result.ts';
import type {Facts, Finding} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive, buildObject, liveOf} from '../support/builders/live.ts';
import {buildLog} from '../support/builders/log.ts';
import {at, buildHistory, historyOf, type RecordInput} from '../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

type Over = Parameters<typeof buildFacts>[1];

const of = (inputs: readonly RecordInput[], over: Over = {}): Facts => buildFacts(buildHistory(...inputs), over);
const none = (over: Over): Facts => buildFacts(historyOf(), over);
const healthy: readonly [string, Facts] = [
	'a healthy release',
	of([{revision: 1, status: 'superseded'}, {revision: 2}]),
];

/** Returns text that is about the same length after gzip and base64 encoding. */
const noise = (length: number): string => {
	const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-';
	let state = 7;
	return Array.from({length}, () => {
		state = (Math.imul(state, 1_664_525) + 1_013_904_223) % 4_294_967_296;
		return letters.at(state / 67_108_864)!;
	}).join('');
};

const sized = (revision: number, length: number, status = 'deployed'): RecordInput => ({
	revision,
	status,
	config: {text: noise(length)},
});
const tooLarge =
	'Error: UPGRADE FAILED: create: failed to create: Secret "sh.helm.release.v1.web.v2" is invalid: data: Too long: may not be more than 1048576 bytes';
const inUse = 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use';
const clash =
	'Upgrade "web" failed: invalid client update option(s): forceConflicts enabled when serverSideApply disabled';
const ranOut = 'Upgrade "web" failed: context deadline exceeded';

const many = (count: number, status = 'superseded'): readonly RecordInput[] => [
	...Array.from({length: count - 1}, (_, index) => ({
		revision: index + 1,
		status,
		...(status === 'failed' && {description: ranOut}),
	})),
	{revision: count},
];

const twice: readonly RecordInput[] = [
	{revision: 1},
	{revision: 2, status: 'failed', description: ranOut},
	{revision: 3, status: 'failed', description: ranOut},
];

/** Returns a resource that Helm applied server-side and patched after the given delay. */
const patched = (later: number): Pick<Facts, 'drift' | 'health'> => {
	const write = (operation: string, time: number) => ({manager: 'helm', operation, time: at(time)});
	return liveOf(2, [
		{
			...buildObject('equal', 0),
			live: {
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				metadata: {name: 'web-0', managedFields: [write('Apply', 100), write('Update', 100 + later)]},
			},
		},
	]);
};

const writtenBy = (manager: string, created: number): Pick<RecordInput, 'manager' | 'created'> => ({manager, created});

const elsewhere: SameNameRelease = {namespace: 'staging', driver: 'secret', revision: 4, status: 'deployed'};

export const ledgerCases: Readonly<Record<string, Case>> = {
	'record-too-large': {
		fires: [
			[
				'a record at 92 % of the limit',
				of([sized(1, 400_000, 'superseded'), sized(2, 940_000)]),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'Revision 2 uses 92 % of the release record size limit.',
				},
			],
			['a record at 75 % of the limit', of([sized(1, 790_000)]), {severity: 'info', recommended: null}],
			[
				'a size error in the log',
				of([{revision: 1}], buildLog(tooLarge)),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'upgrade',
					title: 'Upgrade failed: its release record would exceed 1,048,576 bytes.',
				},
			],
			[
				'a size error in the log and a large record',
				of([sized(1, 800_000)], buildLog(tooLarge)),
				{confidence: 'certain'},
			],
			[
				'a size error in the log without any records',
				none(buildLog(tooLarge)),
				{confidence: 'likely', recommended: 'upgrade'},
			],
		],
		quiet: [
			healthy,
			['a record at 60 % of the limit', of([sized(1, 630_000)])],
			['a log about another release', of([{revision: 1}], buildLog(tooLarge.replace('v1.web', 'v1.other')))],
		],
	},
	'huge-ledger': {
		fires: [
			[
				'101 revisions',
				of(many(101)),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'repair',
					title: expect.stringMatching(/^This release has 101 revisions totaling .+\.$/v) as string,
				},
			],
			['12 revisions', of(many(12)), {severity: 'info', recommended: null}],
			['a long history of failed revisions', of(many(101, 'failed')), {severity: 'warning', recommended: null}],
			[
				'a helm list timeout in the log',
				of(
					many(3),
					buildLog(
						'Error: list: failed to list: the server was unable to return a response in the time allotted, but may still be processing the request',
					),
				),
				{severity: 'warning', confidence: 'likely'},
			],
		],
		quiet: [healthy, ['ten revisions', of(many(10))]],
	},
	'name-in-use': {
		fires: [
			[
				'a name conflict with a deployed release',
				of([{revision: 1}], buildLog(inUse)),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'The release name is in use: revision 1 is deployed.',
				},
			],
			[
				'a name conflict with an uninstalled release',
				of([{revision: 1, status: 'uninstalled'}], buildLog(inUse)),
				{recommended: 'upgrade'},
			],
			[
				'a name conflict with a release uninstalled at revision 12',
				of([{revision: 12, status: 'uninstalled'}], buildLog(inUse)),
				{recommended: null},
			],
			[
				'a name conflict with a pending install',
				of([{revision: 1, status: 'pending-install'}], buildLog(inUse)),
				{recommended: null},
			],
			[
				'a name conflict without any records',
				none(buildLog(inUse)),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'a name that exists only in another namespace',
				none({...buildLog(inUse), elsewhere: toKnown([elsewhere])}),
				{confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			healthy,
			['a deployed release without a log', of([{revision: 1}])],
			['an unrelated error in the log', of([{revision: 1}], buildLog(tooLarge))],
		],
	},
	'wrong-rollback-target': {
		fires: [
			[
				'two failed upgrades with unready resources',
				of(twice, buildLive({3: ['equal failed'], 1: ['differs']})),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'rollback',
					title: 'Revision 3 failed, and a plain rollback would pick revision 2, which also failed.',
				},
			],
			[
				'two failed upgrades while the last good revision is still live',
				of(twice, buildLive({3: ['differs'], 1: ['equal']})),
				{confidence: 'likely', recommended: 'upgrade'},
			],
			[
				'two failed upgrades whose resources became ready',
				of(twice, buildLive({3: ['equal'], 1: ['differs']})),
				{confidence: 'likely', recommended: null},
			],
			['two failed upgrades with unchecked resources', of(twice), {confidence: 'cannot-tell', recommended: null}],
			[
				'two failed upgrades after a pre-upgrade hook ran',
				of(
					[
						{revision: 1},
						{revision: 2, status: 'failed'},
						{
							revision: 3,
							status: 'failed',
							hooks: [{name: 'migrate', events: ['pre-upgrade'], phase: 'Succeeded', startedAt: at(5)}],
						},
					],
					buildLive({3: ['equal failed']}),
				),
				{recommended: null},
			],
			[
				'a failed revision after an interrupted upgrade',
				of([{revision: 1}, {revision: 2, status: 'pending-upgrade'}, {revision: 3, status: 'failed'}]),
				{title: 'Revision 3 failed, and a plain rollback would pick revision 2, which did not complete.'},
			],
			[
				'a rollback that pruned its target',
				of([
					{revision: 8, status: 'superseded'},
					{revision: 9, status: 'superseded'},
					{revision: 10, description: 'Rollback to 2'},
				]),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: null,
					title: 'Rollback to revision 2 pruned that revision from the history.',
				},
			],
			[
				'a missing revision error in the log',
				of([{revision: 7, status: 'superseded'}, {revision: 8}], buildLog('Error: release has no 2 version')),
				{confidence: 'certain', recommended: null, title: 'Rollback failed: revision 2 does not exist.'},
			],
			[
				'a missing revision error after a failed upgrade',
				of([{revision: 7}, {revision: 8, status: 'failed'}], buildLog('Error: release has no 2 version')),
				{recommended: 'rollback'},
			],
			[
				'a missing revision error for a revision that exists',
				of([{revision: 2, status: 'superseded'}, {revision: 3}], buildLog('Error: release has no 2 version')),
				{confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			healthy,
			['a single failed upgrade', of([{revision: 1}, {revision: 2, status: 'failed'}])],
			[
				'two failures without a successful revision',
				of([
					{revision: 1, status: 'failed'},
					{revision: 2, status: 'failed'},
				]),
			],
			[
				'a rollback whose target still exists',
				of([
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'superseded'},
					{revision: 3, description: 'Rollback to 1'},
				]),
			],
			[
				'a successful upgrade after two failures',
				of([
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'failed'},
					{revision: 3, status: 'failed'},
					{revision: 4},
				]),
			],
		],
	},
	'mixed-writers': {
		fires: [
			[
				'a healthy release managed by Flux',
				of([{revision: 1}], {owners: [{tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'record 1'}]}),
				{
					severity: 'info',
					confidence: 'certain',
					recommended: null,
					title: 'Flux manages this release: manual changes will be reverted.',
				},
			],
			[
				'conflicting flags in the revision description',
				of([{revision: 1}, {revision: 2, status: 'failed', description: clash}]),
				{
					severity: 'warning',
					recommended: 'upgrade',
					title: 'Upgrade to revision 2 failed: its flags conflict or do not suit this Helm version.',
				},
			],
			[
				'conflicting flags in the log',
				of(
					[{revision: 1}],
					buildLog(
						'Error: if any flags in the group [force-replace force-conflicts] are set none of the others can be; [force-conflicts force-replace] were all set',
					),
				),
				{confidence: 'likely', recommended: 'upgrade'},
			],
			[
				'a concurrent modification error',
				of(
					[{revision: 1}],
					buildLog(
						'Error: UPGRADE FAILED: Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again',
					),
				),
				{title: 'Upgrade failed: a resource was modified concurrently.'},
			],
			[
				'two clients that wrote minutes apart',
				of([
					{revision: 1, status: 'superseded', ...writtenBy('Helm', 0)},
					{revision: 2, ...writtenBy('helm-controller', 120)},
				]),
				{
					confidence: 'certain',
					title: 'Two programs write this release: Helm and helm-controller, 2 min apart.',
				},
			],
			[
				'a Helm 3 revision after a Helm 4 revision',
				of([{revision: 1, status: 'superseded', applyMethod: 'ssa'}, {revision: 2}]),
				{confidence: 'certain', title: 'Helm 3 wrote revision 2 of a release previously applied by Helm 4.'},
			],
			[
				'Helm 3 patching resources that Helm 4 applied',
				of([{revision: 1, status: 'superseded'}, {revision: 2}], patched(60)),
				{confidence: 'likely', title: 'Helm 3 wrote revision 2 of a release previously applied by Helm 4.'},
			],
		],
		quiet: [
			healthy,
			[
				'a failed Flux release, whose other findings already name Flux',
				of([{revision: 1}, {revision: 2, status: 'failed'}], {
					owners: [{tool: 'flux', mark: 'x', where: 'record 1'}],
				}),
			],
			[
				'two clients that wrote days apart',
				of([
					{revision: 1, status: 'superseded', ...writtenBy('Helm', 0)},
					{revision: 2, ...writtenBy('helm-controller', 200_000)},
				]),
			],
			[
				'a Helm 4 revision after a Helm 3 revision',
				of([
					{revision: 1, status: 'superseded'},
					{revision: 2, applyMethod: 'csa'},
				]),
			],
			[
				'resources that moved from patches to server-side apply',
				of([{revision: 1, status: 'superseded'}, {revision: 2}], patched(-60)),
			],
			[
				'a manually edited record',
				of([
					{revision: 1, status: 'superseded'},
					{revision: 2, ...writtenBy('kubectl-edit', 60)},
				]),
			],
		],
	},
};
