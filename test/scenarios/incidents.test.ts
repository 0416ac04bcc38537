/** Checks each recorded incident against Helm's own output and the expected rule. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {listReleases} from '../../source/session/list-releases.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import type {Session} from '../../source/session/types.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/scenarios');
const {signal} = new AbortController();

type HelmRevision = {
	readonly revision: number;
	readonly status: string;
	readonly chart: string;
	readonly app_version: string;
	readonly description: string;
};
type HelmRelease = {readonly name: string; readonly revision: string; readonly status: string; readonly chart: string};
type HelmOutput = {
	readonly major: 3 | 4;
	readonly history: readonly HelmRevision[] | {readonly error: string};
	readonly list: readonly HelmRelease[];
};
type Expected = {readonly row: string; readonly release: string; readonly helm: HelmOutput};

const names = readdirSync(folder).filter(name => name !== 'mixed-releases');
const readExpected = (name: string): Expected =>
	JSON.parse(readFileSync(path.join(folder, name, 'expected.json'), 'utf8')) as Expected;

const open = async (name: string): Promise<Session> => createRealSession({from: path.join(folder, name)});

const ruleIds = new Set<string>(runbookRules.map(({id}) => id));

/** Scenarios without release records that can be diagnosed from live resources. */
const leftoverOnlyScenarios = new Set([
	'records-deleted-helm3',
	'records-deleted-helm4',
	'uninstall-finalizer-helm3',
	'uninstall-finalizer-helm4',
]);

describe('recorded incidents', () => {
	it('includes more than 40 recordings', () => {
		expect(names.length).toBeGreaterThan(40);
	});

	it.each(names)('%s: matches helm history', async name => {
		const {release, helm} = readExpected(name);
		const reading = valueOf(loadHistory(await open(name), {namespace: 'payments', name: release}, signal));
		if ('error' in helm.history) {
			await expect(reading).rejects.toThrow('not-found');
			return;
		}

		const {history} = await reading;
		const actual = history.revisions
			.filter(({decodeError}) => decodeError === null)
			.map(({revision, status, description, chart, chartVersion, appVersion}) => ({
				revision,
				status,
				description,
				chart: `${chart}-${chartVersion}`,
				app_version: appVersion,
			}));
		expect(actual.toReversed()).toEqual(
			helm.history.map(({revision, status, description, chart, app_version}) => ({
				revision,
				status,
				description,
				chart,
				app_version,
			})),
		);
	});

	it.each(names)('%s: matches helm list and also shows corrupt records', async name => {
		const {helm} = readExpected(name);
		const {rows: actual} = await valueOf(
			listReleases(await open(name), {namespace: 'payments', check: true}, signal),
		);
		expect(actual.length).toBeGreaterThanOrEqual(helm.list.length);
		for (const {name: helmName, revision, status} of helm.list) {
			const row = actual.find(candidate => candidate.name === helmName);
			if (row?.errors.length === 0) {
				expect({revision: String(row.revision), status: row.status}).toEqual({revision, status});
			} else {
				// Helm skips the broken record and shows an older one as the last.
				expect(row?.revision).toBeGreaterThanOrEqual(Number(revision));
			}
		}
	});

	it.each(
		names.filter(
			name =>
				ruleIds.has(readExpected(name).row) &&
				(leftoverOnlyScenarios.has(name) || Array.isArray(readExpected(name).helm.history)),
		),
	)('%s: reports the expected rule first', async name => {
		const {release, row} = readExpected(name);
		const namespace = name.startsWith('record-moved') ? 'payments-copy' : 'payments';
		const session = await open(name);
		const {triage} = await valueOf(triageRelease(session, {namespace, name: release, live: true}, signal));
		// A folder gives only a lower bound for the current time, so a recent lock is inconclusive.
		const first = triage.findings[0];
		expect({row: first?.row, confidence: first?.confidence}).toEqual(
			row === 'operation-in-progress'
				? {row: 'stale-upgrade-lock', confidence: 'cannot-tell'}
				: {row, confidence: expect.any(String) as string},
		);
	});

	it.each(names.filter(name => name.startsWith('healthy-')))(
		'%s: reports no warnings, drift or unready resources',
		async name => {
			const {triage} = await valueOf(
				triageRelease(await open(name), {namespace: 'payments', name: 'api', live: true}, signal),
			);
			expect(triage.findings.filter(({severity}) => severity !== 'info')).toEqual([]);
			expect(triage.live).toMatchObject({differs: 0});
			expect(triage.live?.ready).toBe(triage.live?.objects);
		},
	);

	it.each(names.filter(name => name.startsWith('lost-final-write')))(
		'%s: recommends marking the revision deployed and ranks rollback last',
		async name => {
			const {triage} = await valueOf(
				triageRelease(await open(name), {namespace: 'payments', name: 'api', live: true}, signal),
			);
			expect(triage).toMatchObject({verdict: 'final-write-lost', recommended: {id: 'complete', command: null}});
			expect(triage.findings[0]?.options.map(({id, risk}) => [id, risk])).toEqual([
				['complete', 'medium'],
				['mark-failed', 'medium'],
				['rollback', 'high'],
			]);
			expect(triage.findings[0]?.evidence.map(({what}) => what)).toEqual(wording('revision 2'));
		},
	);

	it.each(
		names.filter(
			name =>
				name.startsWith('stolen-object') ||
				name.startsWith('taken-by-release') ||
				name.startsWith('removed-api'),
		),
	)("%s: offers no rollback involving a removed API or another release's resource", async name => {
		const {triage} = await valueOf(
			triageRelease(await open(name), {namespace: 'payments', name: 'api', live: true}, signal),
		);
		expect(triage.findings[0]).toMatchObject({severity: 'critical'});
		expect(triage.recommended).toMatchObject({
			id: name.startsWith('removed-api-helm')
				? 'mark-failed'
				: name.startsWith('stolen-object')
					? 'adopt'
					: 'repair',
			command: null,
		});
		expect(triage.findings[0]?.options.map(({id}) => id)).not.toContain('rollback');
	});

	it.each(names.filter(name => name.startsWith('upgrade-killed-helm')))(
		'%s: recommends rolling back an applied but unready upgrade',
		async name => {
			const {triage} = await valueOf(
				triageRelease(await open(name), {namespace: 'payments', name: 'api', live: true}, signal),
			);
			expect(triage).toMatchObject({verdict: 'stale', recommended: {id: 'rollback', revision: 1, risk: 'low'}});
			expect(triage.findings[0]?.evidence.map(({what}) => what).join('\n')).toEqual(wording());
			expect(triage.findings[0]?.cause).toMatchObject({
				code: 'pod-not-ready',
				resource: {kind: 'Deployment', name: 'api'},
			});
		},
	);

	it.each(names.filter(name => name.startsWith('rolled-back-over-lock')))(
		'%s: needs no action for the abandoned pending revision',
		async name => {
			const {triage, history} = await valueOf(
				triageRelease(await open(name), {namespace: 'payments', name: 'api', live: true}, signal),
			);
			expect(triage).toMatchObject({findings: [], lock: null});
			const interrupted = history.revisions.find(({revision}) => revision === 2);
			expect(interrupted).toMatchObject({status: 'pending-upgrade', abandoned: {releasedBy: 3}});
		},
	);
});
