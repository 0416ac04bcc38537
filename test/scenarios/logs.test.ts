/** Checks that triage and explain agree on the errors that Helm printed in each recorded incident. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Triage} from '../../source/triage/types.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/scenarios');
const {signal} = new AbortController();

type Expected = {
	readonly row: string;
	readonly situation: string;
	readonly release: string;
	readonly refused: ReadonlyArray<{readonly stderr: string}>;
};

const names = readdirSync(folder).filter(name => name !== 'mixed-releases');
const readExpected = (name: string): Expected =>
	JSON.parse(readFileSync(path.join(folder, name, 'expected.json'), 'utf8')) as Expected;
const scenariosWithLogs = names.filter(name => readExpected(name).refused.length > 0);
const readLog = (name: string): string => readExpected(name).refused.at(-1)!.stderr;

const triageWithLog = async (name: string, log: string): Promise<Triage> => {
	const {triage} = await valueOf(
		triageRelease(
			await createRealSession({from: path.join(folder, name)}),
			{
				namespace: 'payments',
				name: readExpected(name).release,
				live: true,
				log: {name: 'helm.log', findings: explainLog(log)},
			},
			signal,
		),
	);
	return triage;
};

const diagnoses = new Map<string, Triage>();

async function triageWithOwnLog(name: string): Promise<Triage> {
	const triage = diagnoses.get(name) ?? (await triageWithLog(name, readLog(name)));
	diagnoses.set(name, triage);
	return triage;
}

describe('recorded Helm errors', () => {
	it('includes more than 70 logs', () => {
		expect(scenariosWithLogs.length).toBeGreaterThan(70);
	});

	it.each(scenariosWithLogs)('%s: reports the expected rule first', async name => {
		const {row, situation} = readExpected(name);
		const triage = await triageWithOwnLog(name);
		expect(triage.findings[0]?.row).toBe(row === 'none' ? situation : row);
	});

	it.each(scenariosWithLogs)('%s: cites every error in the log as evidence', async name => {
		const triage = await triageWithOwnLog(name);
		const evidenceSources = triage.findings.flatMap(({evidence}) => evidence.map(({where}) => where));
		const lines = explainLog(readLog(name))
			.filter(({row}, index, all) => all.findIndex(logError => logError.row === row) === index)
			.map(({line}) => `helm.log line ${line}`);
		expect(lines.length).toBeGreaterThan(0);
		expect(evidenceSources).toEqual(expect.arrayContaining(lines));
	});

	it.each(scenariosWithLogs)('%s: never reports certainty from the log alone', async name => {
		const triage = await triageWithOwnLog(name);
		const byLog = triage.findings.filter(({evidence}) =>
			evidence.every(({where, seen}) => !seen || where.startsWith('helm.log')),
		);
		expect(byLog.filter(({confidence}) => confidence === 'certain')).toEqual([]);
	});
});

/** Rules that triage may rank first because it also sees the history. */
const moreSpecificRules: Readonly<Record<string, readonly string[]>> = {'wait-timed-out': ['wrong-rollback-target']};

describe('the description of each failed revision', () => {
	const withFailure = names.filter(name => !name.startsWith('record-moved'));

	it.each(withFailure)('%s: explain and triage select the same rule', async name => {
		const session = await createRealSession({from: path.join(folder, name)});
		const query = {namespace: 'payments', name: readExpected(name).release};
		const loaded = await valueOf(loadHistory(session, query, signal)).catch(() => null);
		const last = loaded?.history.revisions.find(({revision}) => revision === loaded.history.helmView.last);
		const [explained] = last?.status === 'failed' ? explainLog(last.description ?? '') : [];
		if (explained === undefined) {
			return;
		}

		const {triage} = await valueOf(triageRelease(session, {...query, live: true}, signal));
		// An outage with its own cause ranks above the failed operation.
		const first = triage.findings.find(({row, impact}) => row !== 'not-ready' || impact?.level !== 'outage');
		expect([explained.row, ...explained.alternatives, ...(moreSpecificRules[explained.row] ?? [])]).toContain(
			first?.row,
		);
		expect(
			triage.findings
				.map(({row}) => row)
				.some(row => row === explained.row || explained.alternatives.includes(row)),
		).toBe(true);
	});
});

describe('unrelated logs', () => {
	it('raises no warning for another release or an unrecorded failure', async () => {
		const other = await triageWithLog('healthy-web-helm4', 'Upgrade "other" failed: context deadline exceeded');
		expect(other.findings).toEqual([]);
		const old = await triageWithLog(
			'healthy-web-helm4',
			'Upgrade "api" failed: pre-upgrade hooks failed: job api-migrate failed: BackoffLimitExceeded',
		);
		expect(old.findings[0]).toMatchObject({
			row: 'hook-failed',
			severity: 'info',
			confidence: 'cannot-tell',
			recommended: null,
		});
		expect(old.findings.filter(({severity}) => severity !== 'info')).toEqual([]);
	});

	it('reports a recovered failure as informational', async () => {
		const {findings} = await triageWithLog('upgrade-recovered-helm3', readLog('upgrade-recovered-helm3'));
		expect(findings).toMatchObject([
			{row: 'wait-timed-out', severity: 'info', confidence: 'likely', recommended: null},
			{row: 'upgrade-rolled-back', severity: 'info'},
		]);
	});
});

describe('errors that leave no release record', () => {
	it.each(['wrong-namespace-helm3', 'wrong-namespace-helm4'])(
		'%s: points to the correct namespace and recommends nothing',
		async name => {
			const {findings, recommended} = await triageWithOwnLog(name);
			expect(findings[0]).toMatchObject({
				row: 'no-deployed-release',
				severity: 'critical',
				confidence: 'likely',
				recommended: null,
			});
			expect(findings[0]?.meaning).toEqual(wording());
			expect(recommended).toBeNull();
		},
	);

	it.each(['owned-by-another-helm3', 'owned-by-another-helm4'])(
		'%s: recommends adopting an unowned resource',
		async name => {
			const {findings, recommended} = await triageWithOwnLog(name);
			expect(findings[0]).toMatchObject({row: 'ownership-refused', confidence: 'likely'});
			expect(recommended).toMatchObject({id: 'adopt', command: null});
		},
	);

	it.each(['owned-by-a-release-helm3', 'owned-by-a-release-helm4'])(
		"%s: does not recommend adopting another release's resource",
		async name => {
			const {findings, recommended} = await triageWithOwnLog(name);
			expect(findings[0]?.title).toEqual(wording('ConfigMap'));
			expect(recommended?.id).toBe('upgrade');
		},
	);

	it('diagnoses a failed atomic install from the log', async () => {
		const {findings} = await triageWithLog(
			'wrong-namespace-helm3',
			'Error: INSTALLATION FAILED: release api failed, and has been uninstalled due to atomic being set: context deadline exceeded',
		);
		expect(findings).toMatchObject([
			{row: 'wait-timed-out', severity: 'warning', confidence: 'likely', recommended: null},
		]);
	});
});
