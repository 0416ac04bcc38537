/** Without its key evidence, a rule must either not match or be inconclusive and say what is missing. */
import {describe, expect, it} from 'vitest';
import {detectState} from './detect-state.ts';
import {toKnown} from '../../source/shared/result.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import type {Facts, Finding} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive, buildLiveFacts, buildObject, forbidden} from '../support/builders/live.ts';
import {buildLog} from '../support/builders/log.ts';
import {
	at,
	buildHistory,
	buildHistoryFromRecords,
	buildRecord,
	buildUnread,
	type RecordInput,
} from '../support/builders/record.ts';
import {detectedSituations, situations} from '../support/builders/situations.ts';
import {historyCases} from './states/history-cases.ts';
import {
	createOwnedResource,
	createRemovedApi,
	otherReleaseOwner,
	withDiscovery,
	withOwnership,
} from './states/live-cases.ts';
import {upgradeCases} from './states/upgrade-cases.ts';

type FactOverrides = Parameters<typeof buildFacts>[1];

type Case = {
	/** The key evidence for the rule. */
	readonly keyEvidence: string;
	readonly withEvidence: Facts;
	readonly withoutEvidence: Facts;
	/** How the finding describes the missing evidence, or null if the rule does not match without it. */
	readonly missingEvidenceHint: RegExp | null;
};

const createFacts = (inputs: readonly RecordInput[], overrides: FactOverrides = {}): Facts =>
	buildFacts(buildHistory(...inputs), overrides);

const withUnreadBodies = (
	inputs: readonly RecordInput[],
	revisions: readonly number[],
	overrides: FactOverrides = {},
): Facts => {
	const records = inputs.map(input => (revisions.includes(input.revision) ? buildUnread(input) : buildRecord(input)));
	return buildFacts(buildHistoryFromRecords(...records), overrides);
};

const unknownAge: FactOverrides = {now: 60, nowIsFloor: true};
const interruptedUpgrade: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];
const interruptedRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];
const failed = (why: string): readonly RecordInput[] => [
	{revision: 1},
	{revision: 2, status: 'failed', description: `Upgrade "web" failed: ${why}`},
];
const twoFailedUpgrades: readonly RecordInput[] = [
	...failed('context deadline exceeded'),
	{revision: 3, status: 'failed', description: 'Upgrade "web" failed: context deadline exceeded'},
];

/** Creates a case whose evidence is the description in the latest record's body. */
const createFailureCase = (why: string): Case => ({
	keyEvidence: 'the description of the failed record',
	withEvidence: createFacts(failed(why)),
	withoutEvidence: withUnreadBodies(failed(why), [2]),
	missingEvidenceHint: null,
});

const getFirstCaseFacts = (
	table: Readonly<Record<string, {readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>}>>,
	rule: string,
): Facts => table[rule]!.fires[0]![1];

const withOlderBodiesUnread = (facts: Facts): Facts => {
	const newest = facts.history.helmView.last;
	const records = facts.history.revisions.map(({revision, record}) =>
		revision === newest ? record : {...record, decoded: null},
	);
	return buildFacts(buildHistoryFromRecords(...records.toReversed()), {});
};

const createChangeCase = (rule: string): Case => ({
	keyEvidence: 'the previous revision',
	withEvidence: getFirstCaseFacts(upgradeCases, rule),
	withoutEvidence: withOlderBodiesUnread(getFirstCaseFacts(upgradeCases, rule)),
	missingEvidenceHint: null,
});

const leftover =
	'pre-upgrade hooks failed: warning: Hook pre-upgrade web/templates/h.yaml failed: 1 error occurred:\n\t* jobs.batch "web-migrate" already exists\n\n';
const noReleaseLog = buildLog('Error: UPGRADE FAILED: "web" has no deployed releases');
const inUse = buildLog('Error: INSTALLATION FAILED: cannot re-use a name that is still in use');

const mixed = buildLiveFacts(2, [
	{
		...buildObject('equal', 0),
		live: {
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			metadata: {
				name: 'web-0',
				managedFields: [
					{manager: 'helm', operation: 'Apply', time: at(1)},
					{manager: 'helm', operation: 'Update', time: at(60)},
				],
			},
		},
	},
]);
const pair: readonly RecordInput[] = [{revision: 1, status: 'superseded'}, {revision: 2}];

const cases: Readonly<Record<(typeof situations)[number], Case>> = {
	'stale-upgrade-lock': {
		keyEvidence: 'the age of the lock',
		withEvidence: createFacts(interruptedUpgrade),
		withoutEvidence: createFacts(interruptedUpgrade, unknownAge),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'first-install-stuck': {
		keyEvidence: 'the age of the lock',
		withEvidence: createFacts([{revision: 1, status: 'pending-install'}]),
		withoutEvidence: createFacts([{revision: 1, status: 'pending-install'}], unknownAge),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'no-deployed-release': {
		keyEvidence: 'a search of other namespaces',
		withEvidence: buildFacts(buildHistoryFromRecords(), {...noReleaseLog, elsewhere: toKnown([])}),
		withoutEvidence: buildFacts(buildHistoryFromRecords(), {
			...noReleaseLog,
			elsewhere: {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'},
		}),
		missingEvidenceHint: /missing permission: list secrets in all namespaces/v,
	},
	'wait-timed-out': {
		keyEvidence: 'resource health',
		withEvidence: createFacts(failed('context deadline exceeded'), buildLive({2: ['equal failed']})),
		withoutEvidence: createFacts(failed('context deadline exceeded'), forbidden),
		missingEvidenceHint: /whether revision 2 is applied and ready/v,
	},
	'ownership-refused': createFailureCase(
		'Unable to continue with update: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata',
	),
	'apply-conflict': createFailureCase(
		'conflict occurred while applying object shop/web apps/v1, Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl" using apps/v1: .spec.replicas',
	),
	'name-in-use': {
		keyEvidence: 'an existing record with the same name',
		withEvidence: createFacts([{revision: 1}], inUse),
		withoutEvidence: buildFacts(buildHistoryFromRecords(), inUse),
		missingEvidenceHint: /whether release web exists elsewhere/v,
	},
	'removed-api': {
		keyEvidence: 'discovery',
		withEvidence: withDiscovery({gone: [createRemovedApi([2, 1])]}),
		withoutEvidence: buildFacts(buildHistory(...pair), {apis: {known: false, why: 'failed'}}),
		missingEvidenceHint: null,
	},
	'immutable-field': createFailureCase(
		'cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
	),
	'hook-failed': createFailureCase('pre-upgrade hooks failed: job web-migrate failed: BackoffLimitExceeded'),
	'pending-rollback': {
		keyEvidence: 'the age of the lock',
		withEvidence: createFacts(interruptedRollback),
		withoutEvidence: createFacts(interruptedRollback, unknownAge),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'uninstall-stuck': {
		keyEvidence: 'the age of the uninstall',
		withEvidence: createFacts([{revision: 1, status: 'uninstalling'}]),
		withoutEvidence: createFacts([{revision: 1, status: 'uninstalling'}], unknownAge),
		missingEvidenceHint: /./v,
	},
	'record-too-large': {
		keyEvidence: 'the size of the record',
		withEvidence: getFirstCaseFacts(historyCases, 'record-too-large'),
		withoutEvidence: withUnreadBodies(pair, [1, 2]),
		missingEvidenceHint: null,
	},
	'wrong-rollback-target': {
		keyEvidence: 'resource health',
		withEvidence: createFacts(twoFailedUpgrades, buildLive({3: ['equal failed']})),
		withoutEvidence: createFacts(twoFailedUpgrades, forbidden),
		missingEvidenceHint: /whether revision 3 is applied and ready/v,
	},
	drift: {
		keyEvidence: 'the live resource',
		withEvidence: createFacts([{revision: 1}], buildLive({1: ['equal', 'missing']})),
		withoutEvidence: createFacts([{revision: 1}], buildLive({1: ['equal', 'unseen']})),
		missingEvidenceHint: /check with kubectl get/v,
	},
	'stolen-object': {
		keyEvidence: "the other release's manifest",
		withEvidence: withOwnership([createOwnedResource(otherReleaseOwner('yes'))]),
		withoutEvidence: withOwnership([createOwnedResource(otherReleaseOwner('unknown'))]),
		missingEvidenceHint: /until you have checked its latest revision/v,
	},
	'final-write-lost': {
		keyEvidence: 'the drift and health of live resources',
		withEvidence: createFacts(interruptedUpgrade, buildLive({2: ['equal']})),
		withoutEvidence: createFacts(interruptedUpgrade, forbidden),
		missingEvidenceHint: null,
	},
	forbidden: createFailureCase(
		'cannot patch "web" with kind Deployment: deployments.apps "web" is forbidden: User "ci" cannot patch resource "deployments" in API group "apps" in the namespace "shop"',
	),
	'huge-ledger': {
		keyEvidence: 'the records',
		withEvidence: getFirstCaseFacts(historyCases, 'huge-ledger'),
		withoutEvidence: createFacts([{revision: 25}]),
		missingEvidenceHint: null,
	},
	'ledger-mismatch': {
		keyEvidence: 'the record body',
		withEvidence: createFacts([{revision: 1, labels: {status: 'failed'}}]),
		withoutEvidence: withUnreadBodies([{revision: 1, labels: {status: 'failed'}}], [1]),
		missingEvidenceHint: null,
	},
	'values-lost': createChangeCase('values-lost'),
	'corrupt-record': {
		keyEvidence: 'the record body',
		withEvidence: createFacts([
			{revision: 1, status: 'superseded'},
			{revision: 2, payload: ''},
		]),
		withoutEvidence: withUnreadBodies([{revision: 1, status: 'superseded'}, {revision: 2}], [2]),
		missingEvidenceHint: null,
	},
	'history-hole': {
		keyEvidence: 'the ages of the records',
		withEvidence: createFacts([
			{revision: 1, status: 'superseded', created: 500},
			{revision: 2, created: 10},
		]),
		withoutEvidence: createFacts([
			{revision: 1, status: 'superseded', created: null, lastDeployed: 500},
			{revision: 2, created: null, lastDeployed: 10},
		]),
		missingEvidenceHint: null,
	},
	'cluster-blocks': createFailureCase(
		'failed to create resource: configmaps "web" is forbidden: exceeded quota: small, requested: configmaps=1, used: configmaps=2, limited: configmaps=2',
	),
	'mixed-writers': {
		keyEvidence: 'the field managers of live resources',
		withEvidence: createFacts(pair, mixed),
		withoutEvidence: createFacts(pair, forbidden),
		missingEvidenceHint: null,
	},
	'operation-in-progress': {
		keyEvidence: 'the age of the lock',
		withEvidence: createFacts(interruptedUpgrade, {now: 60}),
		withoutEvidence: createFacts(interruptedUpgrade, {now: null}),
		missingEvidenceHint: null,
	},
	'rollback-no-effect': createChangeCase('rollback-no-effect'),
	'objects-deleted-by-upgrade': createChangeCase('objects-deleted-by-upgrade'),
	'failed-but-serving': {
		keyEvidence: 'which revision is live',
		withEvidence: createFacts(failed('x'), buildLive({2: ['differs'], 1: ['equal']})),
		withoutEvidence: createFacts(failed('x'), forbidden),
		missingEvidenceHint: /./v,
	},
	'uninstalled-kept': {
		keyEvidence: 'the status',
		withEvidence: createFacts([{revision: 1, status: 'uninstalled'}]),
		withoutEvidence: withUnreadBodies([{revision: 1, status: 'uninstalled', labels: {status: null}}], [1]),
		missingEvidenceHint: null,
	},
	'unattended-action': {
		keyEvidence: 'the local journal',
		withEvidence: createFacts([{revision: 1}], {
			localRun: toKnown({
				started: 0,
				seen: 60_000,
				person: 'kim',
				action: 'rollback',
				helm: null,
				outcome: {result: 'failed', message: 'Helm failed: timeout', logFile: null},
			}),
		}),
		withoutEvidence: createFacts([{revision: 1}], {localRun: {known: false, why: 'failed'}}),
		missingEvidenceHint: null,
	},
	'hook-leftover': createFailureCase(leftover),
	'image-changed-alone': createChangeCase('image-changed-alone'),
	'values-changed-alone': createChangeCase('values-changed-alone'),
	'chart-changed-alone': createChangeCase('chart-changed-alone'),
	'not-ready': {
		keyEvidence: 'resource health',
		withEvidence: createFacts([{revision: 1}], buildLive({1: ['equal failed']})),
		withoutEvidence: createFacts([{revision: 1}], forbidden),
		missingEvidenceHint: null,
	},
	'object-invalid': createFailureCase(
		'failed to create resource: Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"',
	),
};

/** Joins the title, meaning, unchecked evidence and warnings of a finding. */
const getFindingText = ({
	title,
	meaning,
	evidence,
	avoid,
}: Pick<Finding, 'title' | 'meaning' | 'evidence' | 'avoid'>): string =>
	[title, meaning, ...evidence.filter(({seen}) => !seen).map(({what}) => what), ...avoid].join('\n');

describe.each(runbookRules.filter(({id}) => !detectedSituations.includes(id)))('$id', rule => {
	const testCase = cases[rule.id as keyof typeof cases];

	it(`reaches a conclusion based on ${testCase?.keyEvidence ?? '(missing test case)'}`, () => {
		expect(detectState(rule.id, testCase.withEvidence)).toMatchObject({row: rule.id});
		expect(detectState(rule.id, testCase.withEvidence)?.confidence).not.toBe('cannot-tell');
	});

	it('draws no conclusion without its key evidence', () => {
		const finding = detectState(rule.id, testCase.withoutEvidence);
		if (testCase.missingEvidenceHint === null) {
			expect(finding).toBeNull();
		} else {
			expect(finding).toMatchObject({confidence: 'cannot-tell', recommended: null});
			expect(getFindingText(finding!)).toMatch(testCase.missingEvidenceHint);
			expect(
				finding!.evidence.some(({seen}) => !seen) || /check with kubectl get/v.test(getFindingText(finding!)),
			).toBe(true);
		}
	});
});

describe('rule coverage', () => {
	it('has a rule and a test case for every known situation', () => {
		expect(runbookRules.map(({id}) => id).toSorted()).toEqual([...situations, ...detectedSituations].toSorted());
		expect(Object.keys(cases).toSorted()).toEqual([...situations].toSorted());
	});
});
