/** Without its key evidence, a rule must either not match or be inconclusive and say what is missing. */
import {describe, expect, it} from 'vitest';
import {toKnown} from '../../source/shared/result.ts';
import {runbookRules} from '../../source/triage/rules/registry.ts';
import type {Facts, Finding} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive, buildObject, forbidden, liveOf} from '../support/builders/live.ts';
import {buildLog} from '../support/builders/log.ts';
import {at, buildHistory, buildRecord, buildUnread, historyOf, type RecordInput} from '../support/builders/record.ts';
import {situations} from '../support/builders/situations.ts';
import {ledgerCases} from './ledger-cases.ts';
import {discovered, gone, other, owned, ownership} from './live-cases.ts';
import {upgradeCases} from './upgrade-cases.ts';

type Over = Parameters<typeof buildFacts>[1];

type Case = {
	/** The key evidence for the rule. */
	readonly keyEvidence: string;
	readonly withEvidence: Facts;
	readonly withoutEvidence: Facts;
	/** How the finding describes the missing evidence, or null if the rule does not match without it. */
	readonly missingEvidenceHint: RegExp | null;
};

const of = (inputs: readonly RecordInput[], over: Over = {}): Facts => buildFacts(buildHistory(...inputs), over);

const unread = (inputs: readonly RecordInput[], revisions: readonly number[], over: Over = {}): Facts => {
	const records = inputs.map(input => (revisions.includes(input.revision) ? buildUnread(input) : buildRecord(input)));
	return buildFacts(historyOf(...records), over);
};

const floor: Over = {now: 60, nowIsFloor: true};
const cut: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];
const cutRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];
const failed = (why: string): readonly RecordInput[] => [
	{revision: 1},
	{revision: 2, status: 'failed', description: `Upgrade "web" failed: ${why}`},
];
const twice: readonly RecordInput[] = [
	...failed('context deadline exceeded'),
	{revision: 3, status: 'failed', description: 'Upgrade "web" failed: context deadline exceeded'},
];

/** Creates a case whose evidence is the description in the latest record's body. */
const told = (why: string): Case => ({
	keyEvidence: 'the description of the failed record',
	withEvidence: of(failed(why)),
	withoutEvidence: unread(failed(why), [2]),
	missingEvidenceHint: null,
});

const firstOf = (
	table: Readonly<Record<string, {readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>}>>,
	row: string,
): Facts => table[row]!.fires[0]![1];

const olderUnread = (facts: Facts): Facts => {
	const newest = facts.history.believed.last;
	const records = facts.history.revisions.map(({revision, record}) =>
		revision === newest ? record : {...record, decoded: null},
	);
	return buildFacts(historyOf(...records.toReversed()), {});
};

const changed = (row: string): Case => ({
	keyEvidence: 'the previous revision',
	withEvidence: firstOf(upgradeCases, row),
	withoutEvidence: olderUnread(firstOf(upgradeCases, row)),
	missingEvidenceHint: null,
});

const leftover =
	'pre-upgrade hooks failed: warning: Hook pre-upgrade web/templates/h.yaml failed: 1 error occurred:\n\t* jobs.batch "web-migrate" already exists\n\n';
const nowhere = buildLog('Error: UPGRADE FAILED: "web" has no deployed releases');
const inUse = buildLog('Error: INSTALLATION FAILED: cannot re-use a name that is still in use');

const mixed = liveOf(2, [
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
		withEvidence: of(cut),
		withoutEvidence: of(cut, floor),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'first-install-stuck': {
		keyEvidence: 'the age of the lock',
		withEvidence: of([{revision: 1, status: 'pending-install'}]),
		withoutEvidence: of([{revision: 1, status: 'pending-install'}], floor),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'no-deployed-release': {
		keyEvidence: 'a search of other namespaces',
		withEvidence: buildFacts(historyOf(), {...nowhere, elsewhere: toKnown([])}),
		withoutEvidence: buildFacts(historyOf(), {
			...nowhere,
			elsewhere: {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'},
		}),
		missingEvidenceHint: /missing permission: list secrets in all namespaces/v,
	},
	'wait-timed-out': {
		keyEvidence: 'resource health',
		withEvidence: of(failed('context deadline exceeded'), buildLive({2: ['equal failed']})),
		withoutEvidence: of(failed('context deadline exceeded'), forbidden),
		missingEvidenceHint: /whether revision 2 is applied and ready/v,
	},
	'ownership-refused': told(
		'Unable to continue with update: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata',
	),
	'apply-conflict': told(
		'conflict occurred while applying object shop/web apps/v1, Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl" using apps/v1: .spec.replicas',
	),
	'name-in-use': {
		keyEvidence: 'an existing record with the same name',
		withEvidence: of([{revision: 1}], inUse),
		withoutEvidence: buildFacts(historyOf(), inUse),
		missingEvidenceHint: /whether release web exists elsewhere/v,
	},
	'removed-api': {
		keyEvidence: 'discovery',
		withEvidence: discovered({gone: [gone([2, 1])]}),
		withoutEvidence: buildFacts(buildHistory(...pair), {apis: {known: false, why: 'failed'}}),
		missingEvidenceHint: null,
	},
	'immutable-field': told(
		'cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
	),
	'hook-failed': told('pre-upgrade hooks failed: job web-migrate failed: BackoffLimitExceeded'),
	'pending-rollback': {
		keyEvidence: 'the age of the lock',
		withEvidence: of(cutRollback),
		withoutEvidence: of(cutRollback, floor),
		missingEvidenceHint: /live resources and hook Jobs/v,
	},
	'uninstall-stuck': {
		keyEvidence: 'the age of the uninstall',
		withEvidence: of([{revision: 1, status: 'uninstalling'}]),
		withoutEvidence: of([{revision: 1, status: 'uninstalling'}], floor),
		missingEvidenceHint: /./v,
	},
	'record-too-large': {
		keyEvidence: 'the size of the record',
		withEvidence: firstOf(ledgerCases, 'record-too-large'),
		withoutEvidence: unread(pair, [1, 2]),
		missingEvidenceHint: null,
	},
	'wrong-rollback-target': {
		keyEvidence: 'resource health',
		withEvidence: of(twice, buildLive({3: ['equal failed']})),
		withoutEvidence: of(twice, forbidden),
		missingEvidenceHint: /whether revision 3 is applied and ready/v,
	},
	drift: {
		keyEvidence: 'the live resource',
		withEvidence: of([{revision: 1}], buildLive({1: ['equal', 'missing']})),
		withoutEvidence: of([{revision: 1}], buildLive({1: ['equal', 'unseen']})),
		missingEvidenceHint: /check with kubectl get/v,
	},
	'stolen-object': {
		keyEvidence: "the other release's manifest",
		withEvidence: ownership([owned(other('yes'))]),
		withoutEvidence: ownership([owned(other('unknown'))]),
		missingEvidenceHint: /until you have checked its latest revision/v,
	},
	'final-write-lost': {
		keyEvidence: 'the drift and health of live resources',
		withEvidence: of(cut, buildLive({2: ['equal']})),
		withoutEvidence: of(cut, forbidden),
		missingEvidenceHint: null,
	},
	forbidden: told(
		'cannot patch "web" with kind Deployment: deployments.apps "web" is forbidden: User "ci" cannot patch resource "deployments" in API group "apps" in the namespace "shop"',
	),
	'huge-ledger': {
		keyEvidence: 'the records',
		withEvidence: firstOf(ledgerCases, 'huge-ledger'),
		withoutEvidence: of([{revision: 25}]),
		missingEvidenceHint: null,
	},
	'ledger-mismatch': {
		keyEvidence: 'the record body',
		withEvidence: of([{revision: 1, labels: {status: 'failed'}}]),
		withoutEvidence: unread([{revision: 1, labels: {status: 'failed'}}], [1]),
		missingEvidenceHint: null,
	},
	'values-lost': changed('values-lost'),
	'corrupt-record': {
		keyEvidence: 'the record body',
		withEvidence: of([
			{revision: 1, status: 'superseded'},
			{revision: 2, payload: ''},
		]),
		withoutEvidence: unread([{revision: 1, status: 'superseded'}, {revision: 2}], [2]),
		missingEvidenceHint: null,
	},
	'history-hole': {
		keyEvidence: 'the ages of the records',
		withEvidence: of([
			{revision: 1, status: 'superseded', created: 500},
			{revision: 2, created: 10},
		]),
		withoutEvidence: of([
			{revision: 1, status: 'superseded', created: null, lastDeployed: 500},
			{revision: 2, created: null, lastDeployed: 10},
		]),
		missingEvidenceHint: null,
	},
	'cluster-blocks': told(
		'failed to create resource: configmaps "web" is forbidden: exceeded quota: small, requested: configmaps=1, used: configmaps=2, limited: configmaps=2',
	),
	'mixed-writers': {
		keyEvidence: 'the field managers of live resources',
		withEvidence: of(pair, mixed),
		withoutEvidence: of(pair, forbidden),
		missingEvidenceHint: null,
	},
	'operation-in-progress': {
		keyEvidence: 'the age of the lock',
		withEvidence: of(cut, {now: 60}),
		withoutEvidence: of(cut, {now: null}),
		missingEvidenceHint: null,
	},
	'rollback-no-effect': changed('rollback-no-effect'),
	'objects-deleted-by-upgrade': changed('objects-deleted-by-upgrade'),
	'failed-but-serving': {
		keyEvidence: 'which revision is live',
		withEvidence: of(failed('x'), buildLive({2: ['differs'], 1: ['equal']})),
		withoutEvidence: of(failed('x'), forbidden),
		missingEvidenceHint: /./v,
	},
	'uninstalled-kept': {
		keyEvidence: 'the status',
		withEvidence: of([{revision: 1, status: 'uninstalled'}]),
		withoutEvidence: unread([{revision: 1, status: 'uninstalled', labels: {status: null}}], [1]),
		missingEvidenceHint: null,
	},
	'unattended-action': {
		keyEvidence: 'the local journal',
		withEvidence: of([{revision: 1}], {
			localRun: toKnown({
				started: 0,
				seen: 60_000,
				person: 'kim',
				action: 'rollback',
				helm: null,
				outcome: {result: 'failed', message: 'Helm failed: timeout', logFile: null},
			}),
		}),
		withoutEvidence: of([{revision: 1}], {localRun: {known: false, why: 'failed'}}),
		missingEvidenceHint: null,
	},
	'hook-leftover': told(leftover),
	'image-changed-alone': changed('image-changed-alone'),
	'values-changed-alone': changed('values-changed-alone'),
	'chart-changed-alone': changed('chart-changed-alone'),
	'not-ready': {
		keyEvidence: 'resource health',
		withEvidence: of([{revision: 1}], buildLive({1: ['equal failed']})),
		withoutEvidence: of([{revision: 1}], forbidden),
		missingEvidenceHint: null,
	},
	'object-invalid': told(
		'failed to create resource: Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"',
	),
};

/** Joins the title, meaning, unchecked evidence and warnings of a finding. */
const wordsOf = ({title, meaning, evidence, avoid}: Finding): string =>
	[title, meaning, ...evidence.filter(({seen}) => !seen).map(({what}) => what), ...avoid].join('\n');

describe.each(runbookRules)('$id', row => {
	const found = cases[row.id as keyof typeof cases];

	it(`reaches a conclusion based on ${found?.keyEvidence ?? '(missing test case)'}`, () => {
		expect(row.evaluate(found.withEvidence)).toMatchObject({row: row.id});
		expect(row.evaluate(found.withEvidence)?.confidence).not.toBe('cannot-tell');
	});

	it('draws no conclusion without its key evidence', () => {
		const finding = row.evaluate(found.withoutEvidence);
		if (found.missingEvidenceHint === null) {
			expect(finding).toBeNull();
		} else {
			expect(finding).toMatchObject({confidence: 'cannot-tell', recommended: null});
			expect(wordsOf(finding!)).toMatch(found.missingEvidenceHint);
			expect(finding!.evidence.some(({seen}) => !seen) || /check with kubectl get/v.test(wordsOf(finding!))).toBe(
				true,
			);
		}
	});
});

describe('rule coverage', () => {
	it('has a rule and a test case for every known situation', () => {
		expect(runbookRules.map(({id}) => id).toSorted()).toEqual([...situations].toSorted());
		expect(Object.keys(cases).toSorted()).toEqual([...situations].toSorted());
	});
});
