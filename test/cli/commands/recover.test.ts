import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';

const folder = createFolder();
afterAll(folder.remove);

const environment = {XDG_STATE_HOME: path.join(folder.folder, 'state'), USER: 'ada'};
const scenario = (name: string): string => path.join(import.meta.dirname, '../../../fixtures/scenarios', name);
const show = async (...more: readonly string[]) =>
	runCli(['show', 'payments/api@1', ...more, '--from', scenario('values-lost-helm4')], {environment});

describe('show --recover', () => {
	it.each(['values-lost-helm3', 'values-lost-helm4'])('recovers lost values to a private file in %s', async name => {
		const file = path.join(folder.folder, `${name}.yaml`);
		const ran = await runCli(['show', 'payments/api@1', 'values', `--recover=${file}`, '--from', scenario(name)], {
			environment,
		});
		expect(ran).toMatchObject({
			code: 0,
			stderr: '',
			stdout: `payments/api: wrote the values of revision 1 (3 keys) to ${file}. The file is unredacted and readable only by you.\n`,
		});
		expect(parse(readFileSync(file, 'utf8'))).toMatchObject({
			mode: 'green',
			replicas: 4,
			password: expect.stringContaining('not-a-real-password') as string,
		});
		expect(statSync(file).mode % 0o1000).toBe(0o600);
	});

	it('keeps the values out of the output and the journal', async () => {
		const file = path.join(folder.folder, 'json.yaml');
		const {code, stdout} = await show('values', '--recover', file, '-o', 'json');
		expect(code).toBe(0);
		expect(JSON.parse(stdout)).toEqual({
			release: {namespace: 'payments', name: 'api', revision: 1, driver: 'secret'},
			part: 'values',
			file,
			keys: 3,
		});
		const journal = readFileSync(path.join(folder.folder, 'state/helm-triage/journal.jsonl'), 'utf8');
		expect(journal).toContain('"action":"recover"');
		expect(journal).not.toMatch(/green|not-a-real/v);
	});

	it('overwrites an existing file only with --overwrite', async () => {
		const file = folder.file('mine.yaml', 'mine: true\n');
		expect(await show('values', '--recover', file)).toMatchObject({
			code: 2,
			stdout: '',
			stderr: expect.stringContaining(`${file} already exists and was not overwritten.`) as string,
		});
		expect(readFileSync(file, 'utf8')).toBe('mine: true\n');
		expect(await show('values', '--recover', file, '--overwrite')).toMatchObject({code: 0});
		expect(parse(readFileSync(file, 'utf8'))).toMatchObject({replicas: 4});
	});

	it('writes no file with --demo', async () => {
		const file = path.join(folder.folder, 'demo.yaml');
		const {code, stdout} = await runCli(['show', 'payments/api', 'values', '--recover', file, '--demo'], {
			environment,
		});
		expect(code).toBe(0);
		expect(stdout).toContain('keys) to demo memory, ');
		expect(existsSync(file)).toBe(false);
	});

	it.each([
		[['manifest', '--recover', 'f'], '--recover applies only to values, not to manifest.'],
		[
			['values', '--all', '--recover', 'f'],
			'--recover writes the user-supplied values as stored, so it cannot be combined with --all.',
		],
		[
			['values', '--redacted', '--recover', 'f'],
			'--recover writes the user-supplied values as stored, so it cannot be combined with --redacted.',
		],
		[['values', '--overwrite'], '--overwrite requires --recover FILE.'],
		[['values', '--recover=-'], '--recover cannot write to standard output.'],
	])('rejects %j with a usage error', async (line, message) => {
		expect(await show(...line)).toMatchObject({
			code: 2,
			stdout: '',
			stderr: expect.stringContaining(message) as string,
		});
	});
});
