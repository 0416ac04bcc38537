/** Replays the recordings that `RECORD=1` saves from `test/node/incidents.test.ts`. */
import {expect, it} from 'vitest';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {ok} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Triage} from '../../source/triage/types.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {runCli} from '../cli/host.ts';
import {expectAnswer} from '../node/incidents/expect-answer.ts';
import {incidents} from '../node/incidents/incidents.ts';
import {wording} from '../support/wording.ts';

it.each(Object.entries(incidents))('diagnoses %s from real containers', async (name, incident) => {
	const {code, stdout, stderr} = await runCli([
		'triage',
		'payments/shop',
		`--from=fixtures/real/${name}`,
		'-o',
		'json',
	]);
	expect(code, stderr).toBe(3);
	expectAnswer(stdout, incident);
});

async function diagnoseWithLogs(name: string, edit: (lines: readonly string[]) => readonly string[]): Promise<Triage> {
	const session = await createRealSession({from: `fixtures/real/${name}`});
	const log: Cluster['log'] = async (query, signal) => {
		const result = await session.cluster!.log(query, signal);
		return result.ok && result.value !== null ? ok(edit(result.value)) : result;
	};

	const query = {namespace: 'payments', name: 'shop', live: true};
	const {triage} = await valueOf(
		triageRelease({...session, cluster: {...session.cluster!, log}}, query, new AbortController().signal),
	);
	return triage;
}

it('does not recommend a rollback after a new image has logged a migration', async () => {
	const {findings} = await diagnoseWithLogs('missing-driver', lines => ['Applying migration 0042', ...lines]);
	expect(findings[0]?.recommended).toBe('upgrade');
	expect(findings[0]?.options.find(({id}) => id === 'rollback')?.risk).toBe('high');
});

it('rolls back past a failed migration only if the new version lacks its schema', async () => {
	const {recommended} = await diagnoseWithLogs('migration-job-fails', lines => lines);
	expect(recommended).toMatchObject({id: 'rollback', risk: 'medium'});
	expect(recommended?.effect).toEqual(wording());

	const {findings} = await diagnoseWithLogs('migration-job-fails', lines =>
		lines.filter(line => !line.includes('does not exist')),
	);
	expect(findings.map(finding => finding.recommended)).not.toContain('rollback');
});

it('does not recommend a restart for errors from before the server was ready', async () => {
	const {findings} = await diagnoseWithLogs('worker-never-reconnects', lines =>
		lines.map(line => line.replace(/T03:1[2-9]:\d\d/v, 'T03:11:58')),
	);
	expect(findings.map(({recommended}) => recommended)).not.toContain('restart');
});
