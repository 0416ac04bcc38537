import {readFileSync} from 'node:fs';
import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {findLeaks} from '../../support/secrets/leaks.ts';
import {plantedOutput} from '../../support/secrets/manifest.ts';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

const {folder, file, remove} = createFolder();
afterAll(remove);

const scenario = (name: string): string => path.join(import.meta.dirname, '../../../fixtures/scenarios', name);

const writeScenarioLog = (name: string): string => {
	const {refused} = JSON.parse(readFileSync(path.join(scenario(name), 'expected.json'), 'utf8')) as {
		readonly refused: ReadonlyArray<{readonly stderr: string}>;
	};
	return file(`${name}.log`, refused.at(-1)!.stderr);
};

type Finding = {
	readonly row: string;
	readonly severity: string;
	readonly evidence: ReadonlyArray<{readonly where: string}>;
};
type Json = {readonly recommended: {readonly id: string} | null; readonly findings: readonly Finding[]};

const json = async (name: string, log: string): Promise<{readonly code: number; readonly value: Json}> => {
	const {code, stdout} = await runCli(['triage', 'api', '--from', scenario(name), '--log', log, '-o', 'json']);
	return {code, value: JSON.parse(stdout) as Json};
};

describe('triage --log', () => {
	it('diagnoses a failure that left no release record and exits 3', async () => {
		const {code, value} = await json('name-in-use-helm3', writeScenarioLog('name-in-use-helm3'));
		expect(code).toBe(3);
		expect(value.findings.map(({row}) => row)).toEqual(['name-in-use']);
		expect(value.recommended?.id).toBe('upgrade');
	});

	it('cites the log line as evidence', async () => {
		const log = writeScenarioLog('record-too-large-helm4');
		const {value} = await json('record-too-large-helm4', log);
		expect(value.findings[0]?.evidence[0]?.where).toMatch(/record-too-large-helm4\.log line \d$/v);
		const {stdout} = await runCli(['triage', 'api', '--from', scenario('record-too-large-helm4'), '--log', log]);
		expect(stdout).toEqual(wording());
	});

	it('recommends nothing when the release exists only in another namespace', async () => {
		const {code, value} = await json('wrong-namespace-helm4', writeScenarioLog('wrong-namespace-helm4'));
		expect({code, recommended: value.recommended}).toEqual({code: 3, recommended: null});
		expect(value.findings[0]?.row).toBe('no-deployed-release');
	});

	it('exits 4 if the release is in neither the records nor the log', async () => {
		const result = await runCli([
			'triage',
			'payments/api',
			'--from',
			scenario('wrong-namespace-helm4'),
			'--log',
			file('nothing.log', 'Upgrade "other" failed: context deadline exceeded\n'),
		]);
		expect(result).toMatchObject({code: 4, stdout: ''});
		expect(result.stderr).toEqual(wording());
	});

	it('ignores a log without errors for this release', async () => {
		const without = await runCli(['triage', 'api', '--from', scenario('healthy-web-helm4')]);
		expect(
			await runCli([
				'triage',
				'api',
				'--from',
				scenario('healthy-web-helm4'),
				'--log',
				file('fine.log', 'it went well\n'),
			]),
		).toEqual(without);
		expect(
			await runCli([
				'triage',
				'api',
				'--from',
				scenario('healthy-web-helm4'),
				'--log',
				file('other.log', 'Upgrade "other" failed: timed out waiting for the condition\n'),
			]),
		).toEqual(without);
	});

	it.each([
		[
			'api',
			'failed to fetch https://charts.test/api-1.0.0.tgz : 404 Not Found',
			'lists an archive that is not there',
		],
		[
			'new',
			'failed to fetch https://charts.test/new-1.0.0.tgz : 404 Not Found',
			'lists an archive that is not there',
		],
		['api', 'the flux capacitor is empty', 'not recognized, so the diagnosis does not use it'],
	])('reports an error that is not about the state of release %s: %s', async (name, error, expected) => {
		const log = file('early.log', `Pulling\nError: UPGRADE FAILED: ${error}\n`);
		const {stderr} = await runCli(['triage', name, '--from', scenario('healthy-web-helm4'), '--log', log]);
		expect(stderr.replaceAll(/\s+/gv, ' ')).toMatch(new RegExp(`early.log line 2: .*${expected}`, 'v'));
	});

	it('recommends an install when Helm refuses to upgrade an uninstalled release', async () => {
		const {value} = await json('uninstalled-after-ten-helm4', writeScenarioLog('uninstalled-after-ten-helm4'));
		expect(value.recommended?.id).toBe('upgrade');
	});

	it('does not dismiss an error beside a fresh lock, which Helm may have left behind', async () => {
		const log = file(
			'hook.log',
			'Error: UPGRADE FAILED: pre-upgrade hooks failed: job migrate failed: BackoffLimitExceeded\n',
		);
		const {value} = await json('upgrade-under-way-helm4', log);
		expect(JSON.stringify(value.findings)).toEqual(wording('stale-upgrade-lock'));
	});

	it('counts a terminating resource once after an uninstall', async () => {
		const name = 'uninstall-finalizer-helm4';
		const {stdout} = await runCli(['triage', 'api', '--from', scenario(name), '--log', writeScenarioLog(name)]);
		expect(stdout).toEqual(wording());
	});

	it('downgrades a log error to info when the release is healthy', async () => {
		const {code, value} = await json(
			'healthy-web-helm4',
			file(
				'old.log',
				'Error: UPGRADE FAILED: pre-upgrade hooks failed: job api-migrate failed: BackoffLimitExceeded\n',
			),
		);
		expect({code, first: value.findings[0]}).toMatchObject({
			code: 0,
			first: {row: 'hook-failed', severity: 'info'},
		});
	});

	it.each([
		['a missing file', path.join(folder, 'nowhere.log'), wording(), 4],
		['a directory', folder, wording(), 2],
		['a binary file', file('a.bin', Buffer.from([0, 1, 2, 3])), wording(), 2],
	] as const)('rejects %s', async (_, log, message, exit) => {
		const result = await runCli(['triage', 'api', '--from', scenario('healthy-web-helm4'), '--log', log]);
		expect(result).toMatchObject({code: exit, stdout: ''});
		expect(result.stderr).toEqual(message);
	});

	it('redacts secrets in the log', async () => {
		const log = file(
			'planted.log',
			[
				...plantedOutput,
				'Error: UPGRADE FAILED: failed to create resource: Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 8',
			].join('\n'),
		);
		const {stdout, stderr} = await runCli(['triage', 'api', '--from', scenario('healthy-web-helm4'), '--log', log]);
		expect(findLeaks(stdout + stderr)).toEqual([]);
	});
});
