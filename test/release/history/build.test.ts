import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {buildHistory as readHistory} from '../../../source/release/history/build.ts';
import {evaluateLock} from '../../../source/release/history/lock.ts';
import {getLastRevision} from '../../../source/release/history/revisions.ts';
import {recommendRevision} from '../../../source/release/history/rollback-target.ts';
import {buildReleaseRows} from '../../../source/release/history/summaries.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {
	at,
	buildHistory,
	buildHistoryFromRecords,
	buildRecord,
	buildUnread,
	type RecordInput,
} from '../../support/builders/record.ts';
import {readRecordedRecords} from '../../support/builders/recording.ts';

const readRecordedHistory = (name: string) =>
	buildHistoryFromRecords(
		...readRecordedRecords(name).map(record => ({
			object: record.object,
			decoded: decodeRecord(record, {maxBytes: 64 * 1024 * 1024}),
		})),
	);

const getRevisionNumbers = (history: ReturnType<typeof buildHistoryFromRecords>): ReadonlyArray<number | null> =>
	history.revisions.map(({revision}) => revision);

describe('release history', () => {
	it('sorts revisions numerically, latest first', () => {
		expect(
			getRevisionNumbers(
				buildHistory({revision: 9, status: 'superseded'}, {revision: 10}, {revision: 2, status: 'superseded'}),
			),
		).toEqual([10, 9, 2]);
	});

	it('takes the release revision from the latest record', () => {
		expect(readRecordedHistory('healthy-web-helm4').release).toEqual({
			namespace: 'payments',
			name: 'api',
			revision: 2,
			driver: 'secret',
		});
	});

	it('combines the record body and metadata into a revision', () => {
		const [revision] = buildHistory({revision: 1, created: 10, written: 14}).revisions;
		expect(revision).toMatchObject({
			revision: 1,
			status: 'deployed',
			statusSource: 'body',
			description: 'Install complete',
			chart: 'web',
			chartVersion: '0.1.0',
			appVersion: '1.0',
			created: at(10),
			took: 4,
			writer: 'Helm',
			completed: true,
			abandoned: null,
			decodeError: null,
			mismatches: [],
		});
	});

	it('uses the status label when the body was not read', () => {
		const history = buildHistoryFromRecords(
			buildUnread({revision: 2}),
			buildRecord({revision: 1, status: 'superseded'}),
		);
		expect(history.complete).toBe(false);
		expect(history.revisions[0]).toMatchObject({
			status: 'deployed',
			statusSource: 'label',
			completed: null,
			description: null,
		});
		expect(history.helmView).toEqual({last: 2, deployed: 2});
	});

	it('falls back to the client time without a server timestamp', () => {
		const [revision] = buildHistory({revision: 1, created: null, lastDeployed: 77}).revisions;
		expect(revision).toMatchObject({created: at(77), took: null, writer: null});
	});

	it('ignores the createdAt and modifiedAt labels', () => {
		const [revision] = buildHistory({revision: 1, created: 5, labels: {createdAt: '1', modifiedAt: '2'}}).revisions;
		expect(revision).toMatchObject({created: at(5), took: 0});
	});
});

describe('history as seen by Helm', () => {
	it('selects the latest revision by body version, ignoring labels', () => {
		const history = buildHistoryFromRecords(
			buildRecord({revision: 2, labels: {version: '9'}}),
			buildRecord({revision: 3, status: 'failed', labels: {version: '1'}}),
		);
		expect(history.helmView.last).toBe(3);
	});

	it('selects the deployed revision by label, ignoring the body', () => {
		const history = buildHistoryFromRecords(
			buildRecord({revision: 1, status: 'superseded', labels: {status: 'deployed'}}),
			buildRecord({revision: 2, labels: {status: 'failed'}}),
		);
		expect(history.helmView).toEqual({last: 2, deployed: 1});
	});

	it('skips undecodable records but keeps them in the history', () => {
		const history = readRecordedHistory('newest-cut-helm4');
		expect(getRevisionNumbers(history)).toEqual([2, 1]);
		expect(history.helmView).toEqual({last: 1, deployed: null});
		expect(history.revisions[0]).toMatchObject({
			revision: 2,
			status: 'deployed',
			statusSource: 'label',
			completed: null,
		});
		expect(history.revisions[0]?.decodeError).not.toBeNull();
	});

	it('ignores records without owner=helm or with another name label', () => {
		const history = buildHistoryFromRecords(
			buildRecord({revision: 1}),
			buildRecord({revision: 2, labels: {owner: null}}),
			buildRecord({revision: 3, labels: {name: 'other'}}),
		);
		expect(history.helmView).toEqual({last: 1, deployed: 1});
		expect(getLastRevision(history)?.revision).toBe(1);
	});

	it('finds no revisions when no record decodes', () => {
		expect(buildHistory({revision: 1, payload: ''}).helmView).toEqual({last: null, deployed: null});
	});
});

describe('abandoned pending revisions', () => {
	it('links a pending revision to the revision that replaced it', () => {
		const history = readRecordedHistory('rolled-back-over-lock-helm4');
		expect(history.revisions.map(({abandoned}) => abandoned)).toEqual([null, {releasedBy: 3}, null]);
		expect(history.anomalies).toEqual([]);
	});

	it('skips intermediate pending revisions', () => {
		const history = buildHistory(
			{revision: 1, status: 'superseded'},
			{revision: 2, status: 'pending-upgrade'},
			{revision: 3, status: 'pending-rollback'},
			{revision: 4, status: 'superseded', description: 'Rollback to 1'},
			{revision: 5, description: 'Upgrade complete'},
		);
		expect(history.revisions.map(({abandoned}) => abandoned?.releasedBy ?? null)).toEqual([null, null, 4, 4, null]);
	});

	it('does not count a pending or unreadable revision as a replacement', () => {
		expect(
			buildHistory(
				{revision: 1},
				{revision: 2, status: 'pending-upgrade'},
				{revision: 3, status: 'pending-rollback'},
			).revisions.every(({abandoned}) => abandoned === null),
		).toBe(true);
		expect(
			buildHistory({revision: 2, status: 'pending-upgrade'}, {revision: 3, payload: ''}).revisions.every(
				({abandoned}) => abandoned === null,
			),
		).toBe(true);
	});
});

describe('revision duration', () => {
	const getDurations = (...inputs: RecordInput[]): ReadonlyArray<number | null> =>
		buildHistory(...inputs).revisions.map(revision => revision.took);

	it("derives the end of a superseded revision from its predecessor's last write", () => {
		expect(
			getDurations(
				{revision: 1, status: 'superseded', created: 0, written: 130},
				{revision: 2, status: 'superseded', created: 100, written: 530},
				{revision: 3, created: 500, written: 531},
			),
		).toEqual([31, 30, null]);
	});

	it('reports no duration for a superseded failure', () => {
		expect(
			getDurations(
				{revision: 1, status: 'superseded', created: 0, written: 300},
				{revision: 2, status: 'superseded', description: 'Upgrade "web" failed: x', created: 100, written: 300},
				{revision: 3, created: 200, written: 301},
			),
		).toEqual([101, null, null]);
	});

	it('reports no duration for pending, uninstalled or unlocked revisions', () => {
		for (const status of ['pending-upgrade', 'uninstalling', 'uninstalled']) {
			expect(getDurations({revision: 1, status, created: 0, written: 50})).toEqual([null]);
		}

		expect(
			getDurations({
				revision: 2,
				status: 'failed',
				description: "Release unlocked from stale 'pending-upgrade' state",
				created: 0,
				written: 9000,
				manager: 'helm-controller',
			}),
		).toEqual([null]);
	});

	it('excludes manual edits, test runs and later operations', () => {
		const edit = {manager: 'kubectl-edit', operation: 'Update', subresource: null, time: at(9000)};
		expect(getDurations({revision: 1, created: 0, written: 20, writers: [edit]})).toEqual([20]);
		expect(
			getDurations({
				revision: 1,
				created: 0,
				written: 20,
				hooks: [{name: 'probe', events: ['test'], phase: 'Succeeded', startedAt: at(500)}],
			}),
		).toEqual([null]);
		expect(
			getDurations(
				{revision: 1, created: 0, written: 700},
				{revision: 2, status: 'failed', created: 600, written: 705},
			),
		).toEqual([105, null]);
	});

	it('counts writes by Helm SDK clients', () => {
		expect(
			getDurations({revision: 1, created: 0, written: 20, manager: 'terraform-provider-helm_v2.13.0_x5'}),
		).toEqual([20]);
	});
});

const status = fc.constantFrom(
	'deployed',
	'superseded',
	'failed',
	'pending-install',
	'pending-upgrade',
	'pending-rollback',
	'uninstalling',
	'uninstalled',
	'unknown',
	'odd',
	'',
);

const input: fc.Arbitrary<RecordInput> = fc
	.record(
		{revision: fc.integer({min: 1, max: 14}), status, created: fc.option(fc.integer({min: 0, max: 5000}))},
		{requiredKeys: ['revision']},
	)
	.chain(base =>
		fc
			.record(
				{
					description: fc.constantFrom(
						'Install complete',
						'Upgrade complete',
						'Rollback to 2',
						'Rollback "web" failed: x',
						'Preparing upgrade',
						'x',
					),
					payload: fc.constantFrom(null, '', 'SDRzS', '!!'),
					labels: fc.dictionary(
						fc.constantFrom('name', 'owner', 'status', 'version'),
						fc.option(fc.constantFrom('web', 'helm', 'deployed', '3', '-1', '999999999')),
						{maxKeys: 2},
					),
					objectName: fc.constantFrom(
						'sh.helm.release.v1.web.v3',
						'web.v3',
						'odd',
						'sh.helm.release.v1.web.v3.v',
					),
					namespace: fc.constantFrom('shop', 'other'),
					objectNamespace: fc.option(fc.constantFrom('shop', 'other')),
					rollbackRevision: fc.integer({min: 1, max: 20}),
					withoutInfo: fc.boolean(),
				},
				{requiredKeys: []},
			)
			.map(rest => ({...base, ...rest})),
	);

describe('arbitrary records', () => {
	it('never throws and does not depend on record order', () => {
		fc.assert(
			fc.property(fc.array(fc.tuple(input, fc.boolean()), {maxLength: 8}), inputs => {
				const records = inputs.map(([recordInput, read], index) =>
					read
						? buildRecord({...recordInput, uid: `u${index}`})
						: buildUnread({...recordInput, uid: `u${index}`}),
				);
				const reference = {namespace: 'shop', name: 'web', revision: null, driver: 'secret'} as const;
				const history = readHistory(reference, records);
				const reversed = readHistory(reference, records.toReversed());
				expect(history.revisions).toHaveLength(records.length);
				expect(history.helmView).toEqual(reversed.helmView);
				expect(history.anomalies.map(({code}) => code).toSorted()).toEqual(
					reversed.anomalies.map(({code}) => code).toSorted(),
				);
				evaluateLock(history, {now: null, nowIsFloor: true, staleAfter: 900, clientDead: null});
				const {revision} = recommendRevision(history);
				expect(revision === null || history.revisions.some(candidate => candidate.revision === revision)).toBe(
					true,
				);
				expect(buildReleaseRows(records).reduce((sum, row) => sum + row.revisions, 0)).toBe(records.length);
			}),
			{numRuns: 300},
		);
	});
});
