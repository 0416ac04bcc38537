/** Checks that no command prints a planted secret, in any format or on any stream. */
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {findLeaks} from '../support/secrets/leaks.ts';
import {plantedObject} from '../support/secrets/release.ts';
import {plantedSecrets} from '../support/secrets/values.ts';
import {createFolder} from './folder.ts';
import {runCli, type HostOptions} from './host.ts';

const {folder, file, remove} = createFolder();
afterAll(remove);

const objects = [plantedObject({version: 2, status: 'superseded'}), plantedObject({version: 3, status: 'failed'})];
const dump = file('planted.yaml', objects.map(object => stringify(object)).join('---\n'));

/** Truncates the latest record, so that error messages are checked too. */
const truncated = file('torn.yaml', stringify(objects[0]) + '---\n' + stringify(objects[1]).slice(0, -2000));

const parts = ['values', 'manifest', 'hooks', 'notes', 'metadata', 'record'];

const lines: readonly string[] = [
	...['', '--check', '-o wide', '-o json --check'].map(flags => `list ${flags}`),
	...['', '-o json'].flatMap(flags => [
		`history planted ${flags}`,
		`triage planted ${flags}`,
		`report planted ${flags}`,
	]),
	...parts.flatMap(part =>
		['--redacted', '-o json', '-o yaml --redacted', '--redacted --all'].map(
			flags => `show planted@3 ${part} ${flags}`,
		),
	),
	'show planted values --all --redacted',
	'show planted values --all -o json',
];

const run = async (line: string, source: string, options: HostOptions = {}): Promise<string> => {
	const {stdout, stderr} = await runCli([...line.split(' ').filter(word => word !== ''), '--from', source], options);
	expect(`${stdout}${stderr}`).not.toBe('');
	return `${stdout}\n${stderr}`;
};

it('plants at least 50 secrets in the test release', () => {
	expect(plantedSecrets.length).toBeGreaterThanOrEqual(50);
});

describe.each([
	['whole', dump],
	['torn', truncated],
])('redaction of a dump that is %s', (_, source) => {
	it.each(lines)('leaks no secret in %s', async line => {
		expect(findLeaks(await run(line, source))).toEqual([]);
		expect(findLeaks(await run(line, source, {terminal: true, columns: 80}))).toEqual([]);
	});

	it.each(['', '-o json'])('leaks no secret in decode %s', async flags => {
		const {stdout, stderr} = await runCli(['decode', source, ...flags.split(' ').filter(word => word !== '')]);
		expect(stdout).toContain('planted');
		expect(findLeaks(`${stdout}\n${stderr}`)).toEqual([]);
	});
});

it('prints secrets with --reveal and records that in the journal', async () => {
	const shown = await run('show planted@3 record --reveal', dump, {
		environment: {XDG_STATE_HOME: path.join(folder, 'state'), USER: 'ada'},
	});
	expect(findLeaks(shown).length).toBeGreaterThan(40);
	const journal = readFileSync(path.join(folder, 'state', 'helm-triage', 'journal.jsonl'), 'utf8');
	expect(findLeaks(journal)).toEqual([]);
	expect(JSON.parse(journal)).toMatchObject({
		person: 'ada',
		release: 'payments/planted',
		action: 'reveal',
		step: 'record of revision 3',
		result: 'shown',
	});
});

it('reveals nothing if the journal cannot be written', async () => {
	const result = await runCli(['show', 'planted', 'values', '--reveal', '--from', dump], {
		environment: {XDG_STATE_HOME: dump},
	});
	expect(result).toMatchObject({code: 9, stdout: ''});
});
