/** Checks histories that were recorded from real Helm. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {buildReleaseRows} from '../../../source/release/history/summaries.ts';
import type {AnomalyCode, History, ReleaseRecord, ReleaseRow} from '../../../source/release/history/types.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {findExternalOwners} from '../../../source/triage/ownership/gitops.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {buildHistoryFromRecords, start} from '../../support/builders/record.ts';

const folder = path.join(import.meta.dirname, '../../../fixtures/ledgers');

type Expected = {
	/** Newest first: revision, status, and whether it completed. */
	readonly revisions: ReadonlyArray<readonly [number, string, boolean | null]>;
	readonly helmView: readonly [number | null, number | null];
	readonly anomalies?: readonly AnomalyCode[];
	readonly findings?: readonly string[];
	readonly target: number | null;
	/** The option recommended by the first finding, if any. */
	readonly recommended?: string;
	readonly scars?: ReadonlyArray<number | null>;
};

const expected: Readonly<Record<string, Expected>> = {
	healthy: {
		revisions: [
			[4, 'deployed', true],
			[3, 'superseded', true],
			[2, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [4, 4],
		target: 3,
	},
	'killed-upgrade': {
		revisions: [
			[2, 'pending-upgrade', false],
			[1, 'deployed', true],
		],
		helmView: [2, 1],
		findings: ['stale-upgrade-lock'],
		target: 1,
		recommended: 'rollback',
	},
	'rollback-over-pending': {
		revisions: [
			[4, 'deployed', true],
			[3, 'superseded', true],
			[2, 'pending-upgrade', false],
			[1, 'superseded', true],
		],
		helmView: [4, 4],
		target: 3,
		scars: [null, null, 3, null],
	},
	'failed-rollback': {
		revisions: [
			[3, 'failed', false],
			[2, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [3, null],
		findings: ['immutable-field'],
		target: 2,
		recommended: 'upgrade',
	},
	'failed-rollback-then-upgrade': {
		revisions: [
			[4, 'deployed', true],
			[3, 'superseded', false],
			[2, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [4, 4],
		findings: ['values-lost', 'objects-deleted-by-upgrade', 'values-changed-alone'],
		target: 2,
		recommended: 'upgrade',
	},
	'failed-install': {
		revisions: [[1, 'failed', false]],
		helmView: [1, null],
		findings: ['no-deployed-release', 'wait-timed-out'],
		target: null,
		recommended: 'upgrade',
	},
	'failed-install-then-upgrade': {
		revisions: [
			[2, 'deployed', true],
			[1, 'superseded', false],
		],
		helmView: [2, 2],
		target: null,
	},
	'uninstalled-kept': {
		revisions: [
			[2, 'uninstalled', false],
			[1, 'superseded', true],
		],
		helmView: [2, null],
		findings: ['uninstalled-kept'],
		target: 1,
	},
	'uninstalled-after-success': {
		revisions: [
			[2, 'uninstalled', false],
			[1, 'superseded', true],
		],
		helmView: [2, null],
		findings: ['uninstalled-kept'],
		target: 2,
	},
	'uninstalled-then-rollback': {
		revisions: [
			[3, 'deployed', true],
			[2, 'uninstalled', false],
			[1, 'superseded', true],
		],
		helmView: [3, 3],
		target: null,
	},
	'uninstalled-then-install': {
		revisions: [
			[2, 'deployed', true],
			[1, 'superseded', null],
		],
		helmView: [2, 2],
		target: 1,
	},
	'pending-install': {
		revisions: [[1, 'pending-install', false]],
		helmView: [1, null],
		findings: ['first-install-stuck'],
		target: null,
		recommended: 'mark-failed',
	},
	'two-deployed': {
		revisions: [
			[3, 'deployed', true],
			[2, 'deployed', true],
			[1, 'superseded', true],
		],
		helmView: [3, 3],
		anomalies: ['several-deployed'],
		findings: ['ledger-mismatch'],
		target: 2,
	},
	'pruned-failures': {
		revisions: [
			[6, 'failed', false],
			[5, 'failed', false],
			[2, 'deployed', true],
		],
		helmView: [6, 2],
		findings: ['immutable-field', 'wrong-rollback-target', 'values-changed-alone'],
		target: 2,
		recommended: 'upgrade',
	},
	uninstalling: {
		revisions: [[1, 'uninstalling', false]],
		helmView: [1, null],
		anomalies: ['uninstalling-left-behind'],
		findings: ['uninstall-stuck'],
		target: 1,
	},
	'uninstalling-then-rollback': {
		revisions: [
			[3, 'deployed', true],
			[2, 'superseded', true],
			[1, 'uninstalling', false],
		],
		helmView: [3, 3],
		findings: ['values-lost', 'values-changed-alone'],
		anomalies: ['uninstalling-left-behind'],
		target: null,
		recommended: 'upgrade',
	},
	'pending-rollback': {
		revisions: [
			[3, 'pending-rollback', false],
			[2, 'deployed', true],
			[1, 'superseded', true],
		],
		helmView: [3, 2],
		findings: ['pending-rollback'],
		target: 1,
		recommended: 'rollback',
	},
	'rollback-failed-over-pending': {
		revisions: [
			[5, 'deployed', true],
			[4, 'failed', false],
			[3, 'pending-rollback', false],
			[2, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [5, 5],
		findings: ['values-lost', 'values-changed-alone'],
		target: 2,
		recommended: 'upgrade',
		scars: [null, null, 4, null, null],
	},
	'rollback-hook-failed': {
		revisions: [
			[3, 'pending-rollback', false],
			[2, 'deployed', true],
			[1, 'superseded', true],
		],
		helmView: [3, 2],
		findings: ['pending-rollback'],
		target: 1,
		recommended: 'mark-failed',
	},
	'hook-failed': {
		revisions: [
			[2, 'failed', false],
			[1, 'deployed', true],
		],
		helmView: [2, 1],
		findings: ['hook-failed', 'values-changed-alone'],
		target: 1,
		recommended: 'upgrade',
	},
	'wait-failed': {
		revisions: [
			[2, 'failed', false],
			[1, 'deployed', true],
		],
		helmView: [2, 1],
		findings: ['wait-timed-out', 'values-changed-alone'],
		target: 1,
	},
	'cut-record': {
		revisions: [
			[2, 'deployed', null],
			[1, 'superseded', true],
		],
		helmView: [1, null],
		anomalies: ['newest-undecodable'],
		findings: ['corrupt-record'],
		target: 1,
		recommended: 'set-aside',
	},
	'last-write-lost': {
		revisions: [
			[2, 'pending-upgrade', false],
			[1, 'superseded', true],
		],
		helmView: [2, null],
		findings: ['final-write-lost'],
		target: 1,
		recommended: 'complete',
	},
	'restored-record': {
		revisions: [
			[3, 'deployed', true],
			[2, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [3, 3],
		anomalies: ['restored-copy'],
		findings: ['history-hole', 'values-changed-alone'],
		target: 2,
	},
	'moved-record': {
		revisions: [[2, 'superseded', true]],
		helmView: [2, 2],
		anomalies: ['elsewhere', 'label-mismatch'],
		findings: ['history-hole', 'ledger-mismatch'],
		target: null,
	},
	'deleted-record': {
		revisions: [
			[4, 'deployed', true],
			[3, 'superseded', true],
			[1, 'superseded', true],
		],
		helmView: [4, 4],
		anomalies: ['gap'],
		findings: ['history-hole', 'values-changed-alone'],
		target: 3,
	},
	'edited-label': {
		revisions: [
			[2, 'deployed', true],
			[1, 'superseded', true],
		],
		helmView: [2, null],
		anomalies: ['label-mismatch'],
		findings: ['ledger-mismatch', 'values-changed-alone'],
		recommended: 'repair',
		target: 1,
	},
	tested: {revisions: [[1, 'deployed', true]], helmView: [1, 1], target: null},
	configmaps: {
		revisions: [
			[2, 'deployed', true],
			[1, 'superseded', true],
		],
		helmView: [2, 2],
		target: 1,
	},
};

const read = (name: string): {readonly history: History; readonly row: ReleaseRow; readonly created: number} => {
	const {records} = parseObjectDump(readFileSync(path.join(folder, name), 'utf8'), name);
	const decodedRecords: readonly ReleaseRecord[] = records.map(record => ({
		object: record.object,
		decoded: decodeRecord(record, {maxBytes: 64 * 1024 * 1024}),
	}));
	return {
		history: buildHistoryFromRecords(...decodedRecords),
		row: buildReleaseRows(decodedRecords)[0]!,
		created: Math.max(...records.map(({object}) => Date.parse(object.createdAt ?? ''))),
	};
};

const files = readdirSync(folder).filter(file => file.endsWith('.yaml'));

describe.each(files)('%s', file => {
	const expectation = expected[file.replace(/\.helm[34]\.yaml$/v, '')];
	const {history, row, created} = read(file);

	it("reads the revisions, anomalies and Helm's view of the history", () => {
		expect(history.revisions.map(({revision, status, completed}) => [revision, status, completed])).toEqual(
			expectation?.revisions,
		);
		expect([history.helmView.last, history.helmView.deployed]).toEqual(expectation?.helmView);
		expect(history.revisions.map(({abandoned}) => abandoned?.releasedBy ?? null)).toEqual(
			expectation?.scars ?? history.revisions.map(() => null),
		);
		expect(history.anomalies.map(({code}) => code)).toEqual(expectation?.anomalies ?? []);
	});

	it('summarizes the release from its latest record', () => {
		expect(row).toMatchObject({
			name: 'web',
			revision: expectation?.revisions[0]?.[0],
			status: expectation?.revisions[0]?.[1],
			revisions: expectation?.revisions.length,
		});
	});

	it('reports the expected findings an hour later', () => {
		const found = triage({
			...buildFacts(history, {now: (created - start) / 1000 + 3600}),
			owners: findExternalOwners(history),
		});
		expect(found.findings.map(({row: id}) => id)).toEqual(expectation?.findings ?? []);
		expect(found.recommended?.id).toBe(expectation?.recommended);
		expect(found.target.revision).toBe(expectation?.target);
	});

	it('reports plausible revision durations', () => {
		const times = history.revisions.map(({took}) => took).filter(took => took !== null);
		expect(times.filter(took => took < 0 || took > 60)).toEqual([]);
	});
});

describe('recorded histories', () => {
	it('has a Helm 3 and a Helm 4 recording for every case', () => {
		expect(files.toSorted()).toEqual(
			Object.keys(expected)
				.flatMap(name => [`${name}.helm3.yaml`, `${name}.helm4.yaml`])
				.toSorted(),
		);
	});

	it('derives revision durations from record timestamps', () => {
		expect(read('wait-failed.helm3.yaml').history.revisions[0]?.took).toBe(4);
		expect(read('two-deployed.helm4.yaml').history.revisions[1]?.took).toBe(3);
	});
});
