import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {describeFinding} from '../../../source/explain/causes.ts';
import {explainLog} from '../../../source/explain/explain-log.ts';
import {formatResourceAddress} from '../../../source/manifest/address.ts';
import {stripControlCharacters} from '../../../source/shared/safe-text.ts';
import {messages} from '../../explain/messages.ts';
import {findLeaks} from '../../support/secrets/leaks.ts';
import {plantedDescription, plantedOutput} from '../../support/secrets/manifest.ts';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

const {folder, file, remove} = createFolder();
afterAll(remove);

const lock =
	'helm upgrade checkout ./checkout -n shop\nError: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress\n';
const locked = file('locked.log', lock);

type Json = Readonly<Record<string, unknown>>;

const json = async (name: string): Promise<readonly Json[]> => {
	const {stdout} = await runCli(['explain', name, '-o', 'json']);
	return (JSON.parse(stdout) as {readonly findings: readonly Json[]}).findings;
};

describe('explain', () => {
	it('prints the diagnosis, log line, mitigation and next command, and exits 3', async () => {
		const {code, stdout, stderr} = await runCli(['explain', locked]);
		expect({code, stderr}).toEqual({code: 3, stderr: ''});
		expect(stdout).toEqual(wording());
		expect(stdout).toContain('release checkout');
		expect(stdout).toEqual(wording());
		expect(stdout).toContain(`\n  helm-triage triage shop/checkout --log ${locked}\n`);
	});

	it('wraps everything except commands to the terminal width', async () => {
		const {stdout} = await runCli(['explain', locked], {terminal: true, columns: 60});
		const lines = stripControlCharacters(stdout)
			.split('\n')
			.filter(line => !line.startsWith('  helm-triage '));
		expect(Math.max(...lines.map(({length}) => length))).toBeLessThanOrEqual(60);
	});

	it('exits 0 with a caveat when no known error is found', async () => {
		expect(await runCli(['explain', file('fine.log', 'it went well\nand ended\n')])).toEqual({
			code: 0,
			stdout: wording(),
			stderr: '',
		});
		expect(await runCli(['explain', file('empty.log', '')])).toMatchObject({code: 0, stdout: wording()});
	});

	it.each([
		['a missing file', [path.join(folder, 'nowhere.log')], wording(), 4],
		['a directory', [folder], wording(), 2],
		['a binary file', [file('a.bin', Buffer.from([0, 1, 2, 3]))], wording(), 2],
		['a missing argument', [], wording(), 2],
		['two files', ['a', 'b'], wording(), 2],
	] as const)('rejects %s', async (_, line, message, exit) => {
		const result = await runCli(['explain', ...line]);
		expect(result).toMatchObject({code: exit, stdout: ''});
		expect(result.stderr).toEqual(message);
	});

	it('names the cause or runbook rule for every sample error', async () => {
		for (const message of messages) {
			const {code, stdout} = await runCli(['explain', file('sample.log', message.text)]);
			expect(code).toBe(3);
			expect(stdout).toContain(describeFinding(explainLog(message.text)[0]!, String)?.code ?? message.row);
		}
	});

	it('leads from a first-install ownership error to adopt', async () => {
		const log =
			'helm install web . -n shop\nError: Unable to continue with install: Service "web" in namespace "shop" exists and cannot be imported into the current release';
		const {stdout} = await runCli(['explain', file('owned.log', log)]);
		expect(stdout).toContain('helm-triage adopt shop/web Service/shop/web --dry-run');
		expect(stdout).toContain('helm-triage triage shop/web --log');
	});
});

describe('explain -o json', () => {
	it('prints the documented keys, with null for details missing from the log', async () => {
		expect(await json(locked)).toEqual([
			{
				row: 'stale-upgrade-lock',
				confidence: 'cannot-tell',
				alternatives: ['operation-in-progress', 'first-install-stuck', 'pending-rollback', 'final-write-lost'],
				release: 'checkout',
				namespace: 'shop',
				object: null,
				path: null,
				manager: null,
				text: 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
				line: 2,
				cause: null,
				reason: null,
				outcome: null,
			},
		]);
	});

	it('prints an empty list when there are no findings', async () => {
		expect(await runCli(['explain', file('fine.log', 'fine\n'), '-o', 'json'])).toEqual({
			code: 0,
			stdout: '{\n  "findings": []\n}\n',
			stderr: '',
		});
	});

	it('extracts the rule, release and resource from every sample error', async () => {
		for (const [index, {text, row, release, namespace, object, manager}] of messages.entries()) {
			const [first] = await json(file(`message-${index}.log`, text));
			expect(Object.keys(first!)).toEqual([
				'row',
				'confidence',
				'alternatives',
				'release',
				'namespace',
				'object',
				'path',
				'manager',
				'text',
				'line',
				'cause',
				'reason',
				'outcome',
			]);
			expect(first).toMatchObject({
				row,
				release,
				namespace,
				object: object && formatResourceAddress(object),
				manager,
			});
			expect(['certain', 'likely', 'cannot-tell']).toContain(first!['confidence']);
		}
	});
});

describe('redaction', () => {
	const log = file(
		'planted.log',
		[
			...plantedOutput,
			`Error: ${plantedDescription}`,
			JSON.stringify({level: 'error', msg: plantedDescription}),
			`time="2026-11-30T10:00:00Z" level=error msg=${JSON.stringify(plantedDescription)}`,
		].join('\n'),
	);

	it.each([[[]], [['-o', 'json']]])('leaks no secret from the log with flags %j', async flags => {
		for (const terminal of [true, false]) {
			const {code, stdout, stderr} = await runCli(['explain', log, ...flags], {terminal, columns: 80});
			expect(code).toBe(3);
			expect(stdout).toContain('planted-db');
			expect(findLeaks(`${stdout}\n${stderr}`)).toEqual([]);
		}
	});
});
