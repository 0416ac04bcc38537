import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {createFolder} from '../folder.ts';
import {runCli, type CliResult} from '../host.ts';
import {createReleaseSecret, releaseText} from '../records.ts';

let folder: ReturnType<typeof createFolder>;
beforeEach(() => {
	folder = createFolder();
});

afterEach(() => {
	folder.remove();
});

const password = 'correct-horse-battery';
const run = async (...line: string[]): Promise<CliResult> =>
	runCli(line, {environment: {XDG_STATE_HOME: folder.folder}});
const read = (name: string): string => readFileSync(path.join(folder.folder, name), 'utf8');
const save = (changes = {}): string =>
	folder.file('api.yaml', stringify(createReleaseSecret(releaseText({config: {replicas: 3, password}, ...changes}))));
const revision = (version: number, status: string): string =>
	stringify(createReleaseSecret(releaseText({version, info: {status}}), {version, status}));

describe('decode', () => {
	it('shows the description, redacted values and resources', async () => {
		const {code, stdout} = await run('decode', save());
		expect(code).toBe(0);
		expect(stdout).toMatch(/Description: Upgrade complete.*replicas: 3.*ConfigMap\/api/sv);
		expect(stdout).not.toContain(password);
	});

	it.each(['values', 'manifest', 'hooks', 'notes', 'metadata', 'record'])('prints %s as show does', async part => {
		const {stdout} = await run('show', 'payments/api', part, '--reveal', '--from', save());
		expect(await run('decode', save(), part, '--reveal')).toMatchObject({code: 0, stdout});
	});

	it('requires --reveal or --redacted for a pipe, and journals --reveal', async () => {
		expect(await run('decode', save(), 'values')).toMatchObject({code: 2, stdout: ''});
		const {stdout} = await run('decode', save(), 'values', '--redacted');
		expect(stdout).toContain('replicas: 3');
		expect(stdout).not.toContain(password);
		await run('decode', save(), 'values', '--reveal');
		expect(JSON.parse(read('helm-triage/journal.jsonl'))).toMatchObject({
			action: 'reveal',
			release: 'payments/api',
		});
	});

	it('selects one of several records by Secret name', async () => {
		const file = folder.file('all.txt', revision(1, 'deployed') + revision(2, 'failed'));
		const {stdout} = await run('decode', 'sh.helm.release.v1.api.v1', 'metadata', '--from', file);
		expect(stdout).toContain('status: deployed');
		expect(await run('decode', file, 'metadata')).toMatchObject({code: 2});
		expect(await run('decode', 'sh.helm.release.v1.api.v3', '--from', file)).toMatchObject({code: 4});
	});

	it('extracts private files, never outside the directory or over existing files', async () => {
		const file = save({
			chart: {
				metadata: {name: 'api'},
				templates: [
					{name: 'templates/a.yaml', data: 'YQ=='},
					{name: '../../escaped', data: 'YQ=='},
				],
			},
		});
		const directory = path.join(folder.folder, 'out');
		const {code, stderr} = await run('decode', file, '--extract', directory);
		expect(code).toBe(8);
		expect(stderr).toMatch(/subcharts.*escaped/sv);
		expect(read('out/values.yaml')).toContain(password);
		expect(read('out/chart/templates/a.yaml')).toBe('a');
		expect(statSync(path.join(directory, 'manifest.yaml')).mode % 0o1000).toBe(0o600);
		expect(existsSync(path.join(folder.folder, 'escaped'))).toBe(false);
		expect(await run('decode', file, '--extract', directory)).toMatchObject({code: 2});
	});

	it.each([
		[
			'kubectl describe',
			'Name:  sh.helm.release.v1.api.v2\nNamespace:  shop\n\nData\n====\nrelease:  1500 bytes\n',
		],
		['helm list', '[{"name":"api","revision":"2","app_version":""}]'],
		['helm list', 'NAME\tNAMESPACE\tREVISION\napi\tshop\t2\n'],
	])('recognizes the output of %s, as --from does', async (command, text) => {
		const file = folder.file('output', text);
		const expected = {
			code: 4,
			stderr: expect.stringMatching(new RegExp(`${command}.*kubectl get secret`, 'sv')) as string,
		};
		expect(await run('decode', file)).toMatchObject(expected);
		expect(await run('list', '--from', file)).toMatchObject(expected);
	});
});

it('reports skipped files and stripped text once for --from', async () => {
	folder.file('api.txt', `$ kubectl get secret -o yaml\n${revision(1, 'deployed')}`);
	folder.file('todo.md', 'Ask the platform team.');
	const {stderr} = await run('triage', 'api', '--from', folder.folder);
	expect(stderr.match(/shell prompts|todo\.md/gv)).toEqual(['shell prompts', 'todo.md']);
});

describe('partial input', () => {
	const triage = async (text: string): Promise<unknown> => {
		const {stdout} = await run('triage', 'payments/api', '-o', 'json', '--from', folder.file('input', text));
		return JSON.parse(stdout);
	};

	const status = releaseText({
		chart: undefined,
		info: {status: 'deployed', last_deployed: '2026-11-02T08:00:00Z', resources: {'v1/Pod': [{kind: 'Pod'}]}},
	});

	it.each([
		['a bare payload', createReleaseSecret(releaseText()).data.release],
		['helm status -o json', status],
		['helm status -o yaml', stringify(JSON.parse(status))],
		['revisions with a gap', revision(1, 'superseded') + revision(2, 'superseded') + revision(5, 'deployed')],
	])('finds nothing wrong in %s', async (_name, text) => {
		expect(await triage(text)).toMatchObject({findings: []});
	});

	it.each([
		[2, 'failed', 'cannot-tell'],
		[1, 'superseded', 'cannot-tell'],
		[1, 'failed', 'certain'],
	])('rates a lone revision %d that is %s as %s', async (version, state, confidence) => {
		expect(await triage(revision(version, state))).toMatchObject({
			findings: [{row: 'no-deployed-release', confidence}],
		});
	});

	it.each([
		[
			'a stray NUL',
			'a\0b\nError: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress\n',
			'stale-upgrade-lock',
		],
		[
			'a template error on a first install',
			'Error: INSTALLATION FAILED: template: a/templates/b.yaml:1:13: nil pointer evaluating interface {}.tag\n',
			'object-invalid',
		],
		[
			'a multi-line template error from Helm 4',
			'Error: INSTALLATION FAILED: a/templates/b.yaml:1:13\n  executing "a/templates/b.yaml" at <.Values.a.b>:\n    nil pointer evaluating interface {}.b\n',
			'object-invalid',
		],
	])('explains a log with %s', async (_name, log, row) => {
		const {stdout} = await run('explain', folder.file('ci.log', log), '-o', 'json');
		expect(JSON.parse(stdout)).toMatchObject({findings: [{row}]});
	});
});
