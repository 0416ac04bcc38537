import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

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
		expect(ran).toMatchObject({code: 0, stderr: '', stdout: wording('revision 1', 'payments/api', file)});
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
		expect(await show('values', '--recover', file)).toMatchObject({code: 2, stdout: '', stderr: wording(file)});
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
		expect(stdout).toEqual(wording());
		expect(existsSync(file)).toBe(false);
	});

	it.each([
		[['manifest', '--recover', 'f'], wording('--recover')],
		[['values', '--all', '--recover', 'f'], wording('--recover', '--all')],
		[['values', '--redacted', '--recover', 'f'], wording('--recover', '--redacted')],
		[['values', '--overwrite'], wording('--overwrite requires --recover FILE.')],
		[['values', '--recover=-'], wording('--recover')],
	])('rejects %j with a usage error', async (line, message) => {
		expect(await show(...line)).toMatchObject({code: 2, stdout: '', stderr: message});
	});
});
