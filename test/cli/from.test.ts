import {stripVTControlCharacters} from 'node:util';
import {afterAll, describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {wording} from '../support/wording.ts';
import {createFolder, stuckRelease} from './folder.ts';
import {runCli, type HostOptions} from './host.ts';
import {createReleaseSecret, releaseText} from './records.ts';

const {file, remove} = createFolder();
afterAll(remove);

const dump = file('api.yaml', stuckRelease());
const secret = createReleaseSecret(releaseText());
const broken = file(
	'broken.yaml',
	[
		stringify({...secret, data: {release: Buffer.from('H4sIAAAA').toString('base64')}}),
		stringify(createReleaseSecret(releaseText({version: 13}), {version: 13, status: 'superseded'})),
	].join('---\n'),
);
const run = async (line: string, options: HostOptions = {}) => runCli([...line.split(' '), '--from', dump], options);

describe('list', () => {
	it('prints one line per release', async () => {
		expect(await run('list')).toEqual({
			code: 0,
			stdout: [
				'NAMESPACE  NAME  REV  STATUS           UPDATED               READY  DETAILS',
				'payments   api    14  pending-upgrade  2026-11-02T08:00:00Z      ·  locked, last good rev 12',
				'',
			].join('\n'),
			stderr: '',
		});
	});

	it('adds the chart, app version and description with -o wide', async () => {
		const {stdout} = await run('list -o wide');
		expect(stdout.split('\n')[1]).toMatchInlineSnapshot(
			`"payments   api    14  pending-upgrade  2026-11-02T08:00:00Z  api-2.4.0  1.9.0            ·  locked, last good rev 12  Preparing upgrade"`,
		);
	});

	it('fits the terminal width', async () => {
		const {stdout} = await run('list -o wide', {terminal: true, columns: 100});
		expect(
			Math.max(
				...stripVTControlCharacters(stdout)
					.split('\n')
					.map(({length}) => length),
			),
		).toBeLessThanOrEqual(100);
	});

	it('uses color only on a terminal and honors --no-color and NO_COLOR', async () => {
		const {stdout} = await run('list', {terminal: true});
		expect(stdout).toContain('\u{1B}[38;5;136mpending-upgrade');
		const plain = await Promise.all([
			run('list'),
			run('list --no-color', {terminal: true}),
			run('list', {terminal: true, environment: {NO_COLOR: '1'}}),
		]);
		expect(plain.map(({stdout: text}) => text.includes('\u{1B}'))).toEqual([false, false, false]);
	});

	it('prints only the header and a notice for an empty namespace', async () => {
		expect(await run('list -n nowhere')).toEqual({code: 0, stdout: wording(), stderr: wording()});
	});
});

describe('history', () => {
	it('prints each revision, the deployed revision and the lock', async () => {
		const {code, stdout, stderr} = await run('history api');
		expect({code, stderr}).toEqual({code: 0, stderr: ''});
		expect(stdout.split('\n').slice(0, 6)).toMatchInlineSnapshot(`
			[
			  "REV  HELM             RESULT               CREATED  CHANGES",
			  " 14  pending-upgrade  locked  2026-11-02T08:00:00Z  no changes",
			  " 13  failed                   2026-11-02T07:00:00Z  no changes",
			  " 12  deployed                 2026-11-02T06:00:00Z  no earlier record to compare",
			  "",
			  "Locked by revision 14 since 2026-11-02T08:00:00Z: may be active or stale.",
			]
		`);
		expect(stdout).toEqual(wording('revision 14', '2026-11-02T08:00:00Z'));
	});

	it('shows the decode error of a corrupt record', async () => {
		const {code, stdout} = await runCli(['history', 'api', '-o', 'wide', '--from', broken]);
		expect(code).toBe(0);
		expect(stdout).toContain('unreadable: truncated-gzip');
		expect(stdout).toContain('newest-undecodable: ');
	});

	it.each([
		['history', 2, wording()],
		['history a b', 2, wording()],
		['history a/b/c', 2, wording('a/b/c')],
		['history nobody', 4, wording()],
		['history shop/api', 4, wording()],
		['history api -n shop', 4, wording()],
	])('%s exits %d', async (line, code, message) => {
		const result = await run(line);
		expect(result).toMatchObject({code, stdout: ''});
		expect(result.stderr).toEqual(message);
	});

	it('suggests the namespace that contains the release', async () => {
		const {stderr} = await run('history shop/api');
		expect(stderr).toContain('payments/api');
	});
});

describe('show', () => {
	it.each(['values', 'manifest', 'hooks', 'record'])('requires --reveal or --redacted to pipe %s', async part => {
		const result = await run(`show api ${part}`);
		expect(result).toMatchObject({code: 2, stdout: ''});
		expect(result.stderr).toContain('--reveal');
		expect(result.stderr).toContain('--redacted');
		expect(await run(`show api ${part} -o yaml`)).toMatchObject({code: 2});
		expect(await run(`show api ${part} -o json`)).toMatchObject({code: 0});
		expect(await run(`show api ${part} --redacted`)).toMatchObject({code: 0});
		expect(await run(`show api ${part}`, {terminal: true})).toMatchObject({code: 0});
	});

	it('prints user-supplied values, or computed values with --all', async () => {
		expect(await run('show api values --redacted')).toEqual({code: 0, stdout: 'replicas: 3\n', stderr: ''});
		expect(await run('show api@12 values --all --redacted')).toEqual({
			code: 0,
			stdout: 'replicas: 3\n',
			stderr: '',
		});
	});

	it('defaults to the latest readable revision, as Helm does', async () => {
		const {stdout} = await runCli(['show', 'api', 'metadata', '--from', broken]);
		expect(stdout).toContain('revision: 13\n');
	});

	it('exits 8 with the cause for a corrupt record', async () => {
		const result = await runCli(['show', 'api@14', 'manifest', '--redacted', '--from', broken]);
		expect(result).toMatchObject({code: 8, stdout: ''});
		expect(result.stderr).toEqual(wording('revision 14', 'sh.helm.release.v1.api.v14'));
	});

	it.each([
		['show api', 2, wording()],
		['show api valuse --redacted', 2, wording()],
		['show api@99 values --redacted', 4, wording('revision 99', '14', '13', '12')],
		['show api@x values --redacted', 2, wording()],
		['show api notes --all', 2, wording('--all')],
		['show api values --reveal --redacted', 2, wording()],
	])('%s exits %d', async (line, code, message) => {
		const result = await run(line);
		expect(result).toMatchObject({code, stdout: ''});
		expect(result.stderr).toEqual(message);
	});
});

describe('skipped files', () => {
	const mixed = createFolder();
	afterAll(mixed.remove);
	mixed.file('api.yaml', stuckRelease());
	mixed.file('todo.txt', 'Call the database team.\n');

	it.each(['list', 'triage api', 'api'])('are reported once by `%s`', async line => {
		const {stderr} = await runCli([...line.split(' '), '--from', mixed.folder]);
		expect(stderr.match(/todo\.txt/gv)).toHaveLength(1);
	});
});

describe('invalid arguments', () => {
	it.each([
		['lsit', 'Unknown command "lsit".\n  Did you mean list?'],
		['frobnicate', 'Unknown command "frobnicate".\n  `helm-triage help` lists the commands.'],
		['list --chekc', 'Unknown flag --chekc.\n  Did you mean --check?'],
		['list --reveal', 'Unknown flag --reveal.'],
		['list -o xml', 'Invalid value "xml" for --output.\n  Valid values: table, json, wide, yaml.'],
		['list extra', 'Unexpected argument "extra" for list.'],
	])('%s exits 2', async (line, message) => {
		const result = await run(line);
		expect(result).toMatchObject({code: 2, stdout: ''});
		expect(result.stderr).toContain(`helm-triage: ${message}`);
	});

	it('exits 4 if the --from path does not exist', async () => {
		expect(await runCli(['list', '--from', `${dump}.missing`])).toMatchObject({code: 4, stdout: ''});
	});
});

describe('flags before the command', () => {
	it('behave the same as flags after it', async () => {
		expect(await runCli(['--from', dump, '-o', 'json', 'list'])).toEqual(await run('list -o json'));
	});
});
