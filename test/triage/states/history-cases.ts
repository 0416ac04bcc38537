/** Test cases for rules based on release records, field managers and logs. */
import {expect} from 'vitest';
import type {SameNameRelease} from '../../../source/session/find-release.ts';
import {toKnown} from '../../../source/shared/result.ts';
import type {Facts, Finding} from '../../../source/triage/types.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {buildLive, buildLiveFacts, buildObject} from '../../support/builders/live.ts';
import {buildLog} from '../../support/builders/log.ts';
import {at, buildHistory, buildHistoryFromRecords, type RecordInput} from '../../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

type FactOverrides = Parameters<typeof buildFacts>[1];

const createFacts = (inputs: readonly RecordInput[], overrides: FactOverrides = {}): Facts =>
	buildFacts(buildHistory(...inputs), overrides);
const createFactsWithoutRecords = (overrides: FactOverrides): Facts => buildFacts(buildHistoryFromRecords(), overrides);
const healthy: readonly [string, Facts] = [
	'a healthy release',
	createFacts([{revision: 1, status: 'superseded'}, {revision: 2}]),
];

/** Returns text that is about the same length after gzip and base64 encoding. */
const createRandomText = (length: number): string => {
	const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-';
	let state = 7;
	return Array.from({length}, () => {
		state = (Math.imul(state, 1_664_525) + 1_013_904_223) % 4_294_967_296;
		return letters.at(state / 67_108_864)!;
	}).join('');
};

const createSizedRecord = (revision: number, length: number, status = 'deployed'): RecordInput => ({
	revision,
	status,
	config: {text: createRandomText(length)},
});
const tooLarge =
	'Error: UPGRADE FAILED: create: failed to create: Secret "sh.helm.release.v1.web.v2" is invalid: data: Too long: may not be more than 1048576 bytes';
const inUse = 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use';
const flagConflict =
	'Upgrade "web" failed: invalid client update option(s): forceConflicts enabled when serverSideApply disabled';
const timeoutDescription = 'Upgrade "web" failed: context deadline exceeded';

const createRevisions = (count: number, status = 'superseded'): readonly RecordInput[] => [
	...Array.from({length: count - 1}, (_, index) => ({
		revision: index + 1,
		status,
		...(status === 'failed' && {description: timeoutDescription}),
	})),
	{revision: count},
];

const twoFailedUpgrades: readonly RecordInput[] = [
	{revision: 1},
	{revision: 2, status: 'failed', description: timeoutDescription},
	{revision: 3, status: 'failed', description: timeoutDescription},
];

/** Returns a resource that Helm applied server-side and patched after the given delay. */
const createPatchedResource = (delaySeconds: number): Pick<Facts, 'drift' | 'health'> => {
	const write = (operation: string, time: number) => ({manager: 'helm', operation, time: at(time)});
	return buildLiveFacts(2, [
		{
			...buildObject('equal', 0),
			live: {
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				metadata: {name: 'web-0', managedFields: [write('Apply', 100), write('Update', 100 + delaySeconds)]},
			},
		},
	]);
};

const writtenBy = (manager: string, created: number): Pick<RecordInput, 'manager' | 'created'> => ({manager, created});

const elsewhere: SameNameRelease = {namespace: 'staging', driver: 'secret', revision: 4, status: 'deployed'};

export const historyCases: Readonly<Record<string, Case>> = {
	'record-too-large': {
		fires: [
			[
				'a record at 92 % of the limit',
				createFacts([createSizedRecord(1, 400_000, 'superseded'), createSizedRecord(2, 940_000)]),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'Revision 2 uses 92 % of the release record size limit.',
				},
			],
			[
				'a record at 75 % of the limit',
				createFacts([createSizedRecord(1, 790_000)]),
				{severity: 'info', recommended: null},
			],
			[
				'a size error in the log',
				createFacts([{revision: 1}], buildLog(tooLarge)),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'upgrade',
					title: 'Upgrade failed: its release record would exceed 1,048,576 bytes.',
				},
			],
			[
				'a size error in the log and a large record',
				createFacts([createSizedRecord(1, 800_000)], buildLog(tooLarge)),
				{confidence: 'certain'},
			],
			[
				'a size error in the log without any records',
				createFactsWithoutRecords(buildLog(tooLarge)),
				{confidence: 'likely', recommended: 'upgrade'},
			],
		],
		quiet: [
			healthy,
			['a record at 60 % of the limit', createFacts([createSizedRecord(1, 630_000)])],
			[
				'a log about another release',
				createFacts([{revision: 1}], buildLog(tooLarge.replace('v1.web', 'v1.other'))),
			],
		],
	},
	'huge-ledger': {
		fires: [
			[
				'101 revisions',
				createFacts(createRevisions(101)),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'repair',
					title: expect.stringMatching(/^This release has 101 revisions totaling .+\.$/v) as string,
				},
			],
			['12 revisions', createFacts(createRevisions(12)), {severity: 'info', recommended: null}],
			[
				'a long history of failed revisions',
				createFacts(createRevisions(101, 'failed')),
				{severity: 'warning', recommended: null},
			],
			[
				'a helm list timeout in the log',
				createFacts(
					createRevisions(3),
					buildLog(
						'Error: list: failed to list: the server was unable to return a response in the time allotted, but may still be processing the request',
					),
				),
				{severity: 'warning', confidence: 'likely'},
			],
		],
		quiet: [healthy, ['ten revisions', createFacts(createRevisions(10))]],
	},
	'name-in-use': {
		fires: [
			[
				'a name conflict with a deployed release',
				createFacts([{revision: 1}], buildLog(inUse)),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'The release name is in use: revision 1 is deployed.',
				},
			],
			[
				'a name conflict with an uninstalled release',
				createFacts([{revision: 1, status: 'uninstalled'}], buildLog(inUse)),
				{recommended: 'upgrade'},
			],
			[
				'a name conflict with a release uninstalled at revision 12',
				createFacts([{revision: 12, status: 'uninstalled'}], buildLog(inUse)),
				{recommended: 'upgrade'},
			],
			[
				'a name conflict with a pending install',
				createFacts([{revision: 1, status: 'pending-install'}], buildLog(inUse)),
				{recommended: null},
			],
			[
				'a name conflict without any records',
				createFactsWithoutRecords(buildLog(inUse)),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'a name that exists only in another namespace',
				createFactsWithoutRecords({...buildLog(inUse), elsewhere: toKnown([elsewhere])}),
				{confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			healthy,
			['a deployed release without a log', createFacts([{revision: 1}])],
			['an unrelated error in the log', createFacts([{revision: 1}], buildLog(tooLarge))],
		],
	},
	'wrong-rollback-target': {
		fires: [
			[
				'two failed upgrades with unready resources',
				createFacts(twoFailedUpgrades, buildLive({3: ['equal failed'], 1: ['differs']})),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'rollback',
					title: 'Revision 3 failed, and a plain rollback would pick revision 2, which also failed.',
				},
			],
			[
				'two failed upgrades while the last good revision is still live',
				createFacts(twoFailedUpgrades, buildLive({3: ['differs'], 1: ['equal']})),
				{confidence: 'likely', recommended: 'upgrade'},
			],
			[
				'two failed upgrades whose resources became ready',
				createFacts(twoFailedUpgrades, buildLive({3: ['equal'], 1: ['differs']})),
				{confidence: 'likely', recommended: null},
			],
			[
				'two failed upgrades with unchecked resources',
				createFacts(twoFailedUpgrades),
				{confidence: 'cannot-tell', recommended: null},
			],
			[
				'two failed upgrades after a pre-upgrade hook ran',
				createFacts(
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
				createFacts([{revision: 1}, {revision: 2, status: 'pending-upgrade'}, {revision: 3, status: 'failed'}]),
				{title: 'Revision 3 failed, and a plain rollback would pick revision 2, which did not complete.'},
			],
			[
				'a rollback that pruned its target',
				createFacts([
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
				createFacts(
					[{revision: 7, status: 'superseded'}, {revision: 8}],
					buildLog('Error: release has no 2 version'),
				),
				{confidence: 'certain', recommended: null, title: 'Rollback failed: revision 2 does not exist.'},
			],
			[
				'a missing revision error after a failed upgrade',
				createFacts(
					[{revision: 7}, {revision: 8, status: 'failed'}],
					buildLog('Error: release has no 2 version'),
				),
				{recommended: 'rollback'},
			],
			[
				'a missing revision error for a revision that exists',
				createFacts(
					[{revision: 2, status: 'superseded'}, {revision: 3}],
					buildLog('Error: release has no 2 version'),
				),
				{confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			healthy,
			['a single failed upgrade', createFacts([{revision: 1}, {revision: 2, status: 'failed'}])],
			[
				'two failures without a successful revision',
				createFacts([
					{revision: 1, status: 'failed'},
					{revision: 2, status: 'failed'},
				]),
			],
			[
				'a rollback whose target still exists',
				createFacts([
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'superseded'},
					{revision: 3, description: 'Rollback to 1'},
				]),
			],
			[
				'a successful upgrade after two failures',
				createFacts([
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
				createFacts([{revision: 1}], {
					owners: [{tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'record 1'}],
				}),
				{
					severity: 'info',
					confidence: 'certain',
					recommended: null,
					title: 'Flux manages this release: make changes in its source.',
				},
			],
			[
				'conflicting flags in the revision description',
				createFacts([{revision: 1}, {revision: 2, status: 'failed', description: flagConflict}]),
				{
					severity: 'warning',
					recommended: 'upgrade',
					title: 'Upgrade to revision 2 failed: --force-conflicts needs server-side apply.',
				},
			],
			[
				'conflicting flags in the log',
				createFacts(
					[{revision: 1}],
					buildLog(
						'Error: if any flags in the group [force-replace force-conflicts] are set none of the others can be; [force-conflicts force-replace] were all set',
					),
				),
				{confidence: 'likely', recommended: 'upgrade'},
			],
			[
				'a concurrent modification error',
				createFacts(
					[{revision: 1}],
					buildLog(
						'Error: UPGRADE FAILED: Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again',
					),
				),
				{title: 'Upgrade failed: a resource was modified concurrently.'},
			],
			[
				'two clients that wrote minutes apart',
				createFacts([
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
				createFacts([{revision: 1, status: 'superseded', applyMethod: 'ssa'}, {revision: 2}]),
				{confidence: 'certain', title: 'Helm 3 wrote revision 2 of a release previously applied by Helm 4.'},
			],
			[
				'Helm 3 patching resources that Helm 4 applied',
				createFacts([{revision: 1, status: 'superseded'}, {revision: 2}], createPatchedResource(60)),
				{confidence: 'likely', title: 'Helm 3 wrote revision 2 of a release previously applied by Helm 4.'},
			],
		],
		quiet: [
			healthy,
			[
				'a failed Flux release, whose other findings already name Flux',
				createFacts([{revision: 1}, {revision: 2, status: 'failed'}], {
					owners: [{tool: 'flux', mark: 'x', where: 'record 1'}],
				}),
			],
			[
				'two clients that wrote days apart',
				createFacts([
					{revision: 1, status: 'superseded', ...writtenBy('Helm', 0)},
					{revision: 2, ...writtenBy('helm-controller', 200_000)},
				]),
			],
			[
				'a Helm 4 revision after a Helm 3 revision',
				createFacts([
					{revision: 1, status: 'superseded'},
					{revision: 2, applyMethod: 'csa'},
				]),
			],
			[
				'resources that moved from patches to server-side apply',
				createFacts([{revision: 1, status: 'superseded'}, {revision: 2}], createPatchedResource(-60)),
			],
			[
				'a manually edited record',
				createFacts([
					{revision: 1, status: 'superseded'},
					{revision: 2, ...writtenBy('kubectl-edit', 60)},
				]),
			],
		],
	},
};
