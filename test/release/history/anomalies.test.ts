import {describe, expect, it} from 'vitest';
import type {AnomalyCode, ReleaseRecord} from '../../../source/release/history/types.ts';
import {
	at,
	buildHistory,
	buildHistoryFromRecords,
	buildRecord,
	type RecordInput,
} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';

const getAnomalyCodes = (...inputs: readonly RecordInput[]): readonly AnomalyCode[] =>
	buildHistory(...inputs).anomalies.map(({code}) => code);

const expectSingleAnomaly = (
	code: AnomalyCode,
	...inputs: readonly RecordInput[]
): {readonly revisions: readonly number[]; readonly message: string} => {
	const {anomalies} = buildHistory(...inputs);
	expect(anomalies.map(anomaly => anomaly.code)).toEqual([code]);
	return anomalies[0]!;
};

const withPayloadSize = (record: ReleaseRecord, payload: number): ReleaseRecord => ({
	...record,
	decoded: {...record.decoded!, sizes: {payload, json: 1, parts: {manifest: 700, values: 200, files: 90, notes: 10}}},
});

describe('normal Helm histories', () => {
	it.each<[string, readonly RecordInput[]]>([
		[
			'a healthy history',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'superseded', description: 'ticket 7'},
				{revision: 3, description: 'Rollback to 1'},
			],
		],
		['a pending upgrade', [{revision: 1}, {revision: 2, status: 'pending-upgrade'}]],
		['a pending first install', [{revision: 1, status: 'pending-install'}]],
		['a first install that failed', [{revision: 1, status: 'failed', description: 'Release "web" failed: x'}]],
		[
			'failed upgrades after a deployed revision',
			[{revision: 1}, {revision: 2, status: 'failed'}, {revision: 3, status: 'failed'}],
		],
		[
			'the moment between the last two writes of an upgrade',
			[
				{revision: 1, status: 'superseded', written: 60},
				{revision: 2, status: 'pending-upgrade', created: 30},
			],
		],
		[
			'a rollback whose apply failed',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'superseded'},
				{revision: 3, status: 'failed', description: 'Rollback "web" failed: x'},
			],
		],
		[
			'a superseded failure after a deployed revision',
			[
				{revision: 1},
				{revision: 2, status: 'superseded', description: 'Upgrade "web" failed: x'},
				{revision: 3, status: 'failed', description: 'Rollback "web" failed: x'},
			],
		],
		[
			'a rollback after an uninstall',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'uninstalled'},
				{revision: 3, description: 'Rollback to 1'},
			],
		],
		[
			'an install after an uninstall',
			[
				{revision: 1, status: 'superseded', description: 'superseded by new release'},
				{revision: 2, description: 'Install complete'},
			],
		],
		[
			'an install after a failed install',
			[
				{revision: 1, status: 'failed', description: 'Release "web" failed: x'},
				{revision: 2, description: 'Install complete'},
			],
		],
		[
			'an uninstalled release',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'uninstalled'},
			],
		],
		[
			'an unlock by Flux',
			[
				{revision: 1},
				{revision: 2, status: 'failed', description: "Release unlocked from stale 'pending-upgrade' state"},
			],
		],
		['a pruned history', [{revision: 7, status: 'superseded'}, {revision: 8}]],
		[
			'a deployed revision spared by pruning',
			[{revision: 2}, {revision: 5, status: 'failed'}, {revision: 6, status: 'failed'}],
		],
		[
			'a spared revision that was later superseded',
			[
				{revision: 2, status: 'superseded', created: 0, written: 900},
				{revision: 5, status: 'failed', created: 700},
				{revision: 6, created: 800},
			],
		],
		['a release name that ends like a revision', [{revision: 1, name: 'a.v1', namespace: 'n'}]],
	])('reports no anomaly for %s', (_, inputs) => {
		expect(getAnomalyCodes(...inputs)).toEqual([]);
	});
});

describe('label-mismatch', () => {
	it('reports the body and label values and how Helm uses each', () => {
		const {revisions, message} = expectSingleAnomaly('label-mismatch', {revision: 1, labels: {status: 'failed'}});
		expect(revisions).toEqual([1]);
		expect(message).toMatchInlineSnapshot(
			`"Revision 1: the body has status \`deployed\` and the label has \`failed\`. Helm checks the body for a pending operation, but finds the deployed revision by label."`,
		);
	});

	it('reports missing owner and status labels', () => {
		expect(
			expectSingleAnomaly('label-mismatch', {revision: 1, labels: {owner: null}}).message,
		).toMatchInlineSnapshot(`"Revision 1 has no owner=helm label, so Helm ignores it."`);
		expect(expectSingleAnomaly('label-mismatch', {revision: 1, labels: {status: null}}).message).toEqual(wording());
	});
});

describe('elsewhere', () => {
	it('reports different namespaces in metadata and body', () => {
		expect(expectSingleAnomaly('elsewhere', {revision: 1, objectNamespace: 'copy'}).message).toMatchInlineSnapshot(
			`"Revision 1 was moved or copied: namespace is \`copy\` in its metadata but \`shop\` in its body. Helm would apply its manifest in the namespace where the record is now stored."`,
		);
	});

	it('detects a record named after another revision', () => {
		expect(getAnomalyCodes({revision: 2, objectName: 'sh.helm.release.v1.web.v5'})).toEqual(['elsewhere']);
	});
});

describe('several-deployed', () => {
	it('lists the deployed revisions and the one that Helm uses', () => {
		const {revisions, message} = expectSingleAnomaly(
			'several-deployed',
			{revision: 2},
			{revision: 3, description: 'Rollback to 1'},
		);
		expect(revisions).toEqual([3, 2]);
		expect(message).toMatchInlineSnapshot(
			`"Revisions 2 and 3 are marked deployed at the same time. Helm treats revision 3 as deployed."`,
		);
	});

	it('counts a deployed status in either label or body', () => {
		expect(
			getAnomalyCodes({revision: 2, status: 'superseded', labels: {status: 'deployed'}}, {revision: 3}),
		).toEqual(['several-deployed', 'label-mismatch']);
	});
});

describe('none-deployed', () => {
	it('reports a superseded latest revision', () => {
		expect(
			expectSingleAnomaly(
				'none-deployed',
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'superseded'},
			).message,
		).toEqual(wording('revision 2'));
	});

	it('reports only the unreadable record when that is the cause', () => {
		expect(getAnomalyCodes({revision: 1, status: 'superseded'}, {revision: 2, payload: ''})).toEqual([
			'newest-undecodable',
		]);
	});
});

describe('gap', () => {
	it('lists missing revisions', () => {
		expect(
			expectSingleAnomaly(
				'gap',
				{revision: 1, status: 'superseded'},
				{revision: 3, status: 'superseded'},
				{revision: 4},
			),
		).toMatchObject({revisions: [2], message: wording('revision 2')});
	});

	it('detects a gap after the oldest record that pruning cannot explain', () => {
		expect(getAnomalyCodes({revision: 1, status: 'superseded', written: 5}, {revision: 3, created: 100})).toEqual([
			'gap',
		]);
	});

	it('limits the list of missing revisions for a huge gap', () => {
		const history = buildHistory(
			{revision: 1, status: 'superseded'},
			{revision: 5, status: 'superseded'},
			{revision: 900_000_000},
		);
		expect(history.anomalies[0]?.revisions.length).toBeLessThan(2100);
	});
});

describe('impossible-transition', () => {
	it.each<[string, readonly RecordInput[], string]>([
		[
			'a manually changed status',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, description: 'Preparing upgrade'},
			],
			wording(),
		],
		[
			'an upgrade after a pending revision',
			[{revision: 1}, {revision: 2, status: 'pending-upgrade'}, {revision: 3, status: 'failed'}],
			wording(),
		],
		['an install after a deployed revision', [{revision: 1}, {revision: 2, status: 'pending-install'}], wording()],
		['an upgrade without a predecessor', [{revision: 1, status: 'pending-upgrade'}], wording()],
		[
			'a rollback to itself',
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, description: 'Rollback to 2'},
			],
			wording(),
		],
		[
			'a deployed revision that should have been superseded',
			[{revision: 1}, {revision: 2, status: 'superseded'}, {revision: 3, status: 'failed'}],
			wording(),
		],
	])('detects %s', (_, inputs, expected) => {
		expect(expectSingleAnomaly('impossible-transition', ...inputs).message).toEqual(expected);
	});
});

describe('unreadable records', () => {
	it('distinguishes the latest record from older ones', () => {
		const history = buildHistory(
			{revision: 1, payload: '!!'},
			{revision: 2, status: 'superseded'},
			{revision: 3},
			{revision: 4, payload: 'SDRzS'},
		);
		expect(history.anomalies.map(({code, revisions}) => [code, revisions])).toEqual([
			['newest-undecodable', [4]],
			['undecodable', [1]],
		]);
		expect(history.anomalies[0]?.message).toEqual(wording());
	});

	it('does not flag Helm 2 records', () => {
		const {object} = buildRecord({
			revision: 1,
			labels: {
				name: null,
				owner: null,
				status: null,
				version: null,
				OWNER: 'TILLER',
				NAME: 'web',
				STATUS: 'DEPLOYED',
				VERSION: '1',
			},
		});
		expect(buildHistoryFromRecords({object, decoded: null}).anomalies).toEqual([]);
	});

	it('flags a record without an info field', () => {
		expect(getAnomalyCodes({revision: 1, withoutInfo: true})).toContain('no-info');
	});

	it.each(['unknown', 'Deployed', ''])('flags the unknown status %j', status => {
		expect(getAnomalyCodes({revision: 1, status})).toContain('unknown-status');
	});
});

describe('restored-copy', () => {
	it('detects a record created after a newer revision', () => {
		expect(
			expectSingleAnomaly(
				'restored-copy',
				{revision: 1, status: 'superseded', created: 0},
				{revision: 2, status: 'superseded', created: 500, lastDeployed: 10, manager: 'kubectl-create'},
				{revision: 3, created: 20},
			).revisions,
		).toEqual([2]);
	});

	it('detects a last_deployed time that long predates the record and its predecessor', () => {
		expect(
			expectSingleAnomaly(
				'restored-copy',
				{revision: 1, status: 'superseded', created: 5000},
				{revision: 2, created: 9000, lastDeployed: 100},
			).revisions,
		).toEqual([2]);
	});

	it.each<[string, readonly RecordInput[]]>([
		[
			'records created within a second of each other',
			[
				{revision: 1, status: 'superseded', created: 11},
				{revision: 2, created: 10},
			],
		],
		[
			'a history restored all at once',
			[
				{revision: 1, status: 'superseded', created: 9000, lastDeployed: 0},
				{revision: 2, created: 9000, lastDeployed: 50},
			],
		],
		[
			'slight client clock skew',
			[
				{revision: 1, status: 'superseded', created: 100, lastDeployed: 400},
				{revision: 2, created: 200, lastDeployed: 200},
			],
		],
		[
			'a client whose clock is far ahead',
			[
				{revision: 1, status: 'superseded', created: 100, lastDeployed: 9000},
				{revision: 2, created: 200, lastDeployed: 200},
			],
		],
		[
			'records without server timestamps',
			[
				{revision: 1, status: 'superseded', created: null, lastDeployed: 100},
				{revision: 2, created: null, lastDeployed: 0},
			],
		],
	])('ignores %s', (_, inputs) => {
		expect(getAnomalyCodes(...inputs)).toEqual([]);
	});
});

describe('uninstalling-left-behind', () => {
	it('warns that an uninstall of the latest revision may still be running', () => {
		expect(expectSingleAnomaly('uninstalling-left-behind', {revision: 1, status: 'uninstalling'}).message).toEqual(
			wording(),
		);
	});

	it('reports an older revision that is stuck in uninstalling', () => {
		expect(
			expectSingleAnomaly(
				'uninstalling-left-behind',
				{revision: 1, status: 'uninstalling'},
				{revision: 2, description: 'Rollback to 1'},
			).message,
		).toEqual(wording());
	});
});

describe('size-near-limit', () => {
	it('reports the percentage used and the largest parts', () => {
		const history = buildHistoryFromRecords(withPayloadSize(buildRecord({revision: 1}), 740_000));
		expect(history.anomalies).toEqual([
			{code: 'size-near-limit', revisions: [1], message: wording('revision 1', '1048576', '70%', '700', '200')},
		]);
	});

	it('warns from 70% and escalates from 90%', () => {
		expect(
			buildHistoryFromRecords(withPayloadSize(buildRecord({revision: 1}), 943_719)).anomalies[0]?.message,
		).toEqual(wording());
		expect(buildHistoryFromRecords(withPayloadSize(buildRecord({revision: 1}), 734_004)).anomalies).toHaveLength(1);
		expect(buildHistoryFromRecords(withPayloadSize(buildRecord({revision: 1}), 734_003)).anomalies).toEqual([]);
	});
});

describe('duplicate-revision', () => {
	it('names both records', () => {
		const {anomalies} = buildHistoryFromRecords(
			buildRecord({revision: 1, origin: 'a.yaml', uid: null}),
			buildRecord({revision: 1, origin: 'b.yaml', uid: null}),
		);
		const duplicate = anomalies.find(({code}) => code === 'duplicate-revision');
		expect(duplicate?.message).toEqual(wording('revision 1', 'sh.helm.release.v1.web.v1', 'a.yaml', 'b.yaml'));
	});
});

describe('several anomalies', () => {
	it('lists anomalies that block all actions first', () => {
		expect(
			getAnomalyCodes(
				{revision: 1, status: 'superseded', created: 40},
				{revision: 3, objectNamespace: 'copy', status: 'uninstalling', created: 10},
			),
		).toEqual(['elsewhere', 'uninstalling-left-behind', 'restored-copy', 'gap']);
		expect(at(0)).toBe('2026-11-30T02:00:00Z');
	});
});
