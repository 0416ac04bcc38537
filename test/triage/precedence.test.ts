/** When several rules match, the cause comes first and its symptoms are suppressed. */
import {describe, expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import type {ExternalOwner} from '../../source/triage/owners.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive} from '../support/builders/live.ts';
import {buildLog} from '../support/builders/log.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';
import {quotaError, timedOutUpgrade, withRejectedPods} from './states/live-cases.ts';

type FactOverrides = Parameters<typeof buildFacts>[1];

const getRuleIds = (inputs: readonly RecordInput[], overrides: FactOverrides = {}): readonly string[] =>
	triage(buildFacts(buildHistory(...inputs), overrides)).findings.map(({row}) => row);

const timeoutDescription = 'Upgrade "web" failed: timed out waiting for the condition';
const failed = (revision: number, description: string): RecordInput => ({revision, status: 'failed', description});
const hook = 'Upgrade "web" failed: pre-upgrade hooks failed: job web-migrate failed: BackoffLimitExceeded';
const flux: ExternalOwner = {tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'record 1'};
const createRevisions = (count: number): readonly RecordInput[] =>
	Array.from({length: count}, (_, index) => ({
		revision: index + 1,
		status: index + 1 === count ? 'deployed' : 'superseded',
	}));

describe('rule precedence', () => {
	it.each([
		[
			'ranks a pod quota before the timeout it caused',
			triage(withRejectedPods(quotaError, timedOutUpgrade)).findings.map(({row}) => row),
			['cluster-blocks', 'wait-timed-out'],
		],
		[
			'ranks a bad rollback target before the timeout after two failures',
			getRuleIds([{revision: 1}, failed(2, timeoutDescription), failed(3, timeoutDescription)]),
			['wrong-rollback-target', 'wait-timed-out'],
		],
		[
			'suppresses the generic failure finding after two failures',
			getRuleIds([{revision: 1}, failed(2, 'Upgrade "web" failed: x'), failed(3, 'Upgrade "web" failed: x')]),
			['wrong-rollback-target'],
		],
		[
			'ranks a failing hook before a bad rollback target',
			getRuleIds([{revision: 1}, failed(2, hook), failed(3, hook)]),
			['hook-failed', 'wrong-rollback-target'],
		],
		[
			'reports why a rollback failed instead of the lack of a deployed revision',
			getRuleIds([
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'superseded'},
				failed(
					3,
					'Rollback "web" failed: cannot patch "web" with kind Service: Service "web" is invalid: spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set',
				),
			]),
			['immutable-field'],
		],
		[
			'suppresses drift when the latest record is corrupt',
			getRuleIds([{revision: 1}, {revision: 2, payload: ''}], buildLive({1: ['differs']})),
			['corrupt-record'],
		],
		[
			'ranks a stale lock before a long history',
			getRuleIds([...createRevisions(25), {revision: 26, status: 'pending-upgrade'}]),
			['stale-upgrade-lock', 'huge-ledger'],
		],
		[
			'ranks an uninstall before a long history',
			getRuleIds([
				...createRevisions(12).map(input => ({...input, status: 'superseded'})),
				{revision: 13, status: 'uninstalled'},
			]),
			['uninstalled-kept', 'huge-ledger'],
		],
		[
			'ranks drift before Flux ownership',
			getRuleIds([{revision: 1}], {...buildLive({1: ['differs']}), owners: [flux]}),
			['drift', 'mixed-writers'],
		],
		[
			'reports a lock on a Flux release as one finding',
			getRuleIds([{revision: 1}, {revision: 2, status: 'pending-upgrade'}], {owners: [flux]}),
			['stale-upgrade-lock'],
		],
		[
			'reports a stuck install instead of the name conflict it causes',
			getRuleIds(
				[{revision: 1, status: 'pending-install'}],
				buildLog('Error: INSTALLATION FAILED: cannot re-use a name that is still in use'),
			),
			['first-install-stuck'],
		],
		[
			'reports an apply conflict on a selector as an immutable field',
			getRuleIds([
				{revision: 1},
				failed(
					2,
					'Upgrade "web" failed: conflict occurred while applying object shop/web apps/v1, Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl" using apps/v1: .spec.selector',
				),
			]),
			['immutable-field'],
		],
	])('%s', (_, found, expected) => {
		expect(found.filter(row => !row.endsWith('-alone'))).toEqual(expected);
	});
});
