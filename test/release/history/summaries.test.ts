import {describe, expect, it} from 'vitest';
import {buildReleaseRows, getReleaseUrgency} from '../../../source/release/history/summaries.ts';
import {at, buildRecord, buildUnread, start, type RecordInput} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';

const clock = {now: start + 3_600_000, nowIsFloor: false, staleAfter: 900};
const getSortedNames = (...inputs: readonly RecordInput[]): readonly string[] =>
	buildReleaseRows(
		inputs.map(input => buildUnread(input)),
		clock,
	).map(({name}) => name);

describe('buildReleaseRows', () => {
	it('groups records by namespace, name and driver', () => {
		const rows = buildReleaseRows(
			[
				buildUnread({revision: 1, status: 'superseded'}),
				buildUnread({revision: 2, created: 50, written: 60}),
				buildUnread({revision: 1, namespace: 'other'}),
				buildUnread({revision: 1, driver: 'configmap'}),
			],
			clock,
		);
		expect(
			rows.map(({namespace, driver, revision, revisions}) => [namespace, driver, revision, revisions]),
		).toEqual([
			['other', 'secret', 1, 1],
			['shop', 'configmap', 1, 1],
			['shop', 'secret', 2, 2],
		]);
		expect(rows[2]).toMatchObject({
			status: 'deployed',
			source: 'label',
			updated: at(60),
			created: at(50),
			writer: 'Helm',
			lastGood: 1,
			errors: [],
			chart: null,
			description: null,
		});
	});

	it('prefers the record body to labels', () => {
		const [row] = buildReleaseRows(
			[buildRecord({revision: 2, status: 'failed', labels: {status: 'deployed'}})],
			clock,
		);
		expect(row).toMatchObject({
			revision: 2,
			status: 'failed',
			source: 'record',
			chart: 'web',
			chartVersion: '0.1.0',
			description: wording(),
		});
		expect(row?.errors).toEqual([{code: 'label-mismatch', message: wording()}]);
	});

	it('finds the latest and last good revisions from labels', () => {
		const [row] = buildReleaseRows(
			[9, 10, 8, 11].map(revision =>
				buildUnread({
					revision,
					status: {11: 'pending-upgrade', 10: 'failed', 9: 'deployed'}[revision] ?? 'superseded',
				}),
			),
			clock,
		);
		expect(row).toMatchObject({revision: 11, lastGood: 9});
	});

	it('includes undecodable records with their error', () => {
		const [row] = buildReleaseRows([buildRecord({revision: 3, payload: ''})], clock);
		expect(row).toMatchObject({revision: 3, status: 'deployed', source: 'label'});
		expect(row?.errors.map(({code}) => code)).toEqual(['empty-payload']);
	});

	it.each<[string, RecordInput, string, string]>([
		[
			'a mismatched name label',
			{revision: 1, labels: {name: 'db'}},
			'db',
			wording('name=db', 'sh.helm.release.v1.web.v1'),
		],
		[
			'a mismatched version label',
			{revision: 1, labels: {version: '4'}},
			'web',
			wording('version=4', 'sh.helm.release.v1.web.v1'),
		],
		['no owner', {revision: 1, labels: {owner: null}}, 'web', wording('owner=helm')],
		['no name label', {revision: 1, labels: {name: null}}, 'web', wording()],
		['no status label', {revision: 1, labels: {status: null}}, 'web', wording()],
		['an unknown status', {revision: 1, status: 'odd'}, 'web', wording()],
		[
			'an invalid record name',
			{revision: 1, objectName: 'my-token', labels: {name: null}},
			'my-token',
			wording('my-token'),
		],
	])('flags a Secret with %s', (_, input, name, message) => {
		const [row] = buildReleaseRows([buildUnread(input)], clock);
		expect(row?.name).toBe(name);
		expect(row?.errors.map(error => error.message)).toEqual(message);
	});

	it('flags multiple deployed revisions', () => {
		const [row] = buildReleaseRows(
			[buildUnread({revision: 2}), buildUnread({revision: 3}), buildUnread({revision: 1, status: 'superseded'})],
			clock,
		);
		expect(row?.errors).toEqual([{code: 'several-deployed', message: wording()}]);
	});

	it('lists Helm 2 records', () => {
		const [row] = buildReleaseRows(
			[
				buildUnread({
					revision: 3,
					objectName: 'old.v3',
					objectNamespace: 'kube-system',
					labels: {
						name: null,
						owner: null,
						status: null,
						version: null,
						OWNER: 'TILLER',
						NAME: 'old',
						STATUS: 'DEPLOYED',
						VERSION: '3',
					},
				}),
			],
			clock,
		);
		expect(row).toMatchObject({name: 'old', revision: 3, status: 'deployed', errors: [{code: 'helm2'}]});
		expect(getReleaseUrgency(row!, clock)).toBe('fine');
	});
});

describe('sort order', () => {
	it('sorts broken releases first, then running, deployed and uninstalled ones', () => {
		expect(
			getSortedNames(
				{name: 'gone', revision: 1, status: 'uninstalled'},
				{name: 'b-fine', revision: 1},
				{name: 'a-fine', revision: 1},
				{name: 'running', revision: 2, status: 'pending-upgrade', created: 3000},
				{name: 'leaving', revision: 1, status: 'uninstalling'},
				{name: 'failed', revision: 2, status: 'failed'},
				{name: 'odd', revision: 2, labels: {version: '7'}},
				{name: 'stale', revision: 2, status: 'pending-upgrade'},
				{name: 'broken', revision: 2, status: 'strange'},
			),
		).toEqual(['stale', 'failed', 'broken', 'leaving', 'odd', 'running', 'a-fine', 'b-fine', 'gone']);
	});

	it('does not depend on record order', () => {
		const inputs: readonly RecordInput[] = ['c', 'a', 'd', 'b'].flatMap(name => [
			{name, revision: 1, status: 'superseded'},
			{name, revision: 2},
		]);
		expect(getSortedNames(...inputs)).toEqual(getSortedNames(...inputs.toReversed()));
	});

	it('ranks a lock of unknown age as broken', () => {
		const rows = buildReleaseRows([buildUnread({revision: 1, status: 'pending-upgrade', created: 3590})], {
			...clock,
			nowIsFloor: true,
		});
		expect(getReleaseUrgency(rows[0]!, {...clock, nowIsFloor: true})).toBe('broken');
		expect(getReleaseUrgency(rows[0]!, clock)).toBe('running');
	});

	it("measures an uninstall's age from the last write", () => {
		const [row] = buildReleaseRows(
			[buildUnread({revision: 1, status: 'uninstalling', created: 0, written: 3500})],
			clock,
		);
		expect(getReleaseUrgency(row!, clock)).toBe('running');
	});
});

describe('large clusters', () => {
	it('groups 20,000 records into 2,000 releases', () => {
		const objects = Array.from({length: 20_000}, (_, index) =>
			buildUnread({
				name: `r${index % 2000}`,
				revision: 1 + Math.floor(index / 2000),
				status: index < 18_000 ? 'superseded' : 'deployed',
			}),
		);
		const rows = buildReleaseRows(objects, clock);
		expect(rows).toHaveLength(2000);
		expect(
			rows.every(({revisions, revision, lastGood}) => revisions === 10 && revision === 10 && lastGood === 9),
		).toBe(true);
	});
});
