/** Builds the published bundle and runs it as a separate process. */
import {globSync, readFileSync, statSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {describe, expect, inject, it} from 'vitest';
import {stringify} from 'yaml';
import {version} from '../../source/cli/version.ts';
import {wording} from '../support/wording.ts';
import {runBundle, type ProcessOptions} from './bundle.ts';
import {createReleaseConfigMap, createReleaseSecret, encodeLayers, releaseText, service} from './records.ts';

const bundle = inject('bundle');

const run = async (argv: readonly string[], options: ProcessOptions = {}) => runBundle(bundle.cli, argv, options);

/** Writes a file into the bundle directory and returns its path. */
const file = (name: string, content: string | Uint8Array): string => {
	const target = path.join(bundle.folder, name);
	writeFileSync(target, content);
	return target;
};

type Graph = {readonly outputs: Readonly<Record<string, {readonly inputs: Readonly<Record<string, unknown>>}>>};

const graph = JSON.parse(readFileSync(path.join(bundle.folder, 'graph.json'), 'utf8')) as Graph;

/** Runs a command and returns the source files of every chunk that Node loaded for it. */
const listLoadedSources = async (
	argv: readonly string[],
	exitCode = 0,
	nodeOptions = '',
): Promise<readonly string[]> => {
	const hook = file(
		'log-imports.mjs',
		`import {registerHooks} from 'node:module';
		registerHooks({load(url, context, next) { console.error(url); return next(url, context); }});`,
	);
	const {code, stderr} = await run(argv, {
		environment: {
			NODE_OPTIONS: `--import=${pathToFileURL(hook).href} ${nodeOptions}`,
			NODE_DISABLE_COMPILE_CACHE: '1',
		},
	});
	expect(code, stderr).toBe(exitCode);
	const inputs = Object.entries(graph.outputs)
		.filter(([name]) => stderr.includes(name))
		.flatMap(([, output]) => Object.keys(output.inputs));
	expect(inputs).not.toEqual([]);
	return inputs;
};

const listPackages = (inputs: readonly string[]): readonly string[] => {
	const names = inputs
		.filter(input => input.includes('node_modules/'))
		.map(input => input.split('node_modules/').at(-1)!.split('/'))
		.map(([scope = '', name = '']) => (scope.startsWith('@') ? `${scope}/${name}` : scope));
	return [...new Set(names)].toSorted();
};

describe('lazy loading', () => {
	it('loads no package for --version', async () => {
		expect(listPackages(await listLoadedSources(['--version']))).toEqual([]);
	});

	it.each([
		[['history', 'missing'], /source\/(?:actions\/rollback|tui|triage\/rules)\//v],
		[['-n', 'shop', 'get', 'notes', 'missing'], /source\/(?:actions\/rollback|tui|triage\/rules)\//v],
		[['triage', 'missing'], /source\/tui\//v],
		[['-n', 'shop', 'triage', 'missing'], /source\/(?:actions\/rollback|tui)\//v],
	])('loads only what %j needs', async (argv, unneeded) => {
		const inputs = await listLoadedSources([...argv, '--from=fixtures/scenarios/argo-helm4'], 4);
		expect(inputs.filter(name => unneeded.test(name))).toEqual([]);
	});

	it.each([
		['decode', 'fixtures/records/orders-api.v7.deployed.secret.yaml', 0],
		['explain', 'fixtures/errors/logs/helm4.txt', 3],
	])('loads no UI, action, Kubernetes client or polyfill for %s', async (command, input, exitCode) => {
		const inputs = await listLoadedSources([command, input], exitCode);
		expect(
			inputs.filter(name =>
				/source\/(?:tui|actions\/rollback)\/|node_modules\/(?:ink|react|core-js|@kubernetes)\//v.test(name),
			),
		).toEqual([]);
	});
});

it('reuses the code cache of triage, and replaces a damaged one', {timeout: 60_000}, async () => {
	const environment = {XDG_CACHE_HOME: path.join(bundle.folder, 'code-cache')};
	const triage = async () => run(['triage', 'shop', '--from=fixtures/real/missing-driver'], {environment});
	const first = await triage();
	expect(first).toMatchObject({code: 3, stderr: ''});
	const [cache = ''] = globSync(`${environment.XDG_CACHE_HOME}/*/triage-main-*`);
	const {ino} = statSync(cache);
	expect(await triage()).toEqual(first);
	expect(statSync(cache).ino).toBe(ino);

	writeFileSync(cache, readFileSync(cache).fill(255, 1000));
	expect(await triage()).toEqual(first);
	expect(statSync(cache).ino).not.toBe(ino);
});

describe('explain', () => {
	it('reads a log from standard input, with no cluster and no environment', async () => {
		const {code, stdout, stderr} = await run(['explain', '-', '-o', 'json'], {
			input: '\u{1B}[31mError: UPGRADE FAILED: "api" has no deployed releases\u{1B}[0m\r\n',
		});
		expect({code, stderr}).toEqual({code: 3, stderr: ''});
		expect(JSON.parse(stdout)).toMatchObject({findings: [{row: 'no-deployed-release', release: 'api', line: 1}]});
	});
});

describe('bundled CLI', () => {
	it('prints the version for --version in any position', async () => {
		const {version: published} = JSON.parse(readFileSync('package.json', 'utf8')) as {version: string};
		expect(readFileSync('plugin.yaml', 'utf8')).toContain(`\nversion: ${version}\n`);
		expect(published).toBe(version);
		expect(await run(['--version'])).toEqual({code: 0, signal: null, stdout: `${version}\n`, stderr: ''});
		expect(await run(['list', '--demo', '--version'])).toMatchObject({code: 0, stdout: `${version}\n`});
	});

	it('rejects an unsupported Node version before loading other modules', async () => {
		const code = 'Object.defineProperty(process, "versions", {value: {...process.versions, node: "18.20.8"}})';
		const old = `data:text/javascript,${encodeURIComponent(code)}`;
		expect(await run(['list'], {environment: {NODE_OPTIONS: `--import=${old}`}})).toEqual({
			code: 2,
			signal: null,
			stdout: '',
			stderr: wording('20.18', '18.20.8'),
		});
		expect(await listLoadedSources(['list'], 2, `--import=${old}`)).toEqual([
			expect.stringMatching(/source\/cli\.ts$/v),
		]);
	});

	it('suggests the list command when there is no terminal', async () => {
		expect(await run([])).toEqual({
			code: 2,
			signal: null,
			stdout: '',
			stderr: wording('terminal', 'helm-triage list'),
		});
	});

	it('exits 0 silently when its output pipe closes', async () => {
		const many = stringify({
			apiVersion: 'v1',
			kind: 'List',
			items: Array.from({length: 300}, (_, index) =>
				createReleaseSecret(releaseText({version: index + 1}), {version: index + 1}),
			),
		});
		const result = await run(['decode', file('many.yaml', many)], {
			onStart(child) {
				child.stdout.once('data', () => {
					child.stdout.destroy();
				});
			},
		});
		expect(result).toMatchObject({code: 0, signal: null, stderr: ''});
	});

	it('exits 130 on Ctrl-C', async () => {
		const result = await run(['decode', '-'], {
			input: null,
			onStart(child) {
				// This exceeds the pipe buffer, so the callback fires only once the CLI is reading.
				child.stdin.write(Buffer.alloc(1_000_000, 'a'), () => {
					child.kill('SIGINT');
				});
			},
		});
		expect(result).toEqual({
			code: 130,
			signal: null,
			stdout: '',
			stderr: 'helm-triage: Reading standard input was interrupted.\n',
		});
	});
});

describe('decode', () => {
	const text = releaseText();
	const layers = encodeLayers(text);

	it.each([
		['a Secret as YAML', 'a.yaml', stringify(createReleaseSecret(text))],
		['a Secret as JSON', 'a.json', JSON.stringify(createReleaseSecret(text), null, 4)],
		['a ConfigMap', 'b.yaml', stringify(createReleaseConfigMap(text))],
		['a List', 'c.yaml', stringify({apiVersion: 'v1', kind: 'List', items: [createReleaseSecret(text)]})],
		['outer base64', 'd', layers.outer],
		['base64', 'e', layers.base64],
		['gzip', 'f', layers.gzip],
		['JSON', 'g', layers.json],
	])('reads %s', async (_, name, content) => {
		const {code, stdout, stderr} = await run(['decode', file(name, content), '-o', 'json']);
		expect({code, stderr}).toEqual({code: 0, stderr: ''});
		expect(JSON.parse(stdout)).toMatchObject({
			records: [
				{
					ok: true,
					fault: null,
					release: {name: 'api', version: 14, firstDeployed: '2026-11-01T07:00:00.123456789Z'},
				},
			],
			others: 0,
		});
	});

	it('reads standard input', async () => {
		const {code, stdout} = await run(['decode', '-'], {input: stringify(createReleaseSecret(text))});
		expect(code).toBe(0);
		expect(stdout).toContain(
			'Secret/payments/sh.helm.release.v1.api.v14  payments   api    14  deployed  api-2.4.0  ok',
		);
	});

	it('counts resources that are not release records', async () => {
		const documents = [
			service,
			createReleaseSecret(text),
			service,
			createReleaseConfigMap(releaseText({version: 13}), {version: 13}),
		]
			.map(value => stringify(value))
			.join('---\n');
		const result = await run(['decode', file('mixed.yaml', documents), '-o', 'json']);
		expect(result.code).toBe(0);
		expect(JSON.parse(result.stdout)).toMatchObject({
			records: [{driver: 'secret'}, {driver: 'configmap'}],
			others: 2,
		});
		expect(result.stderr).toBe('helm-triage: Skipped 2 other objects.\n');
	});

	it.each([
		['an empty file', file('empty', ''), 4, 'is empty'],
		[
			'a file without release records',
			file('other.yaml', stringify(service)),
			4,
			'contains no Helm record, only 1 other object',
		],
		['plain text', file('text', 'hello there\n'), 4, 'contains neither Kubernetes objects nor a release payload'],
		['a binary file', file('binary', Buffer.from([0, 1, 2, 255, 254, 0, 0, 137])), 4, 'is binary'],
		['a missing file', path.join(bundle.folder, 'missing'), 4, 'does not exist'],
		['a directory', bundle.folder, 2, 'is a directory'],
	])('rejects %s', async (_, target, code, message) => {
		const result = await run(['decode', target]);
		expect(result).toMatchObject({code, stdout: ''});
		expect(result.stderr).toContain(message);
		expect(result.stderr.split('\n')[0]).toMatch(/^helm-triage: /v);
	});

	it('rejects 10 MB of random bytes', async () => {
		let state = 1;
		const noise = Buffer.from(
			Uint8Array.from({length: 10_000_000}, () => {
				state = (state * 48_271) % 2_147_483_647;
				return state % 256;
			}),
		);
		expect(await run(['decode', file('noise', noise)])).toMatchObject({code: 4, stdout: ''});
	});

	it('reports the encoding layer and offset of a corrupt record', async () => {
		const release = Buffer.from(`${layers.base64.slice(0, 20)}!${layers.base64.slice(21)}`).toString('base64');
		const broken = file('broken.yaml', stringify({...createReleaseSecret(text), data: {release}}));
		const {code, stdout} = await run(['decode', broken, '-o', 'json']);
		expect(code).toBe(8);
		expect(JSON.parse(stdout)).toMatchObject({
			records: [{ok: false, release: null, fault: {code: 'bad-base64', layer: 'base64', offset: 20}}],
		});
	});

	it('stops decompressing at --max-decoded', async () => {
		const bomb = encodeLayers(' '.repeat(3_000_000)).gzip;
		const {code, stdout} = await run(['decode', file('bomb', bomb), '--max-decoded', '1MiB', '-o', 'json']);
		expect(code).toBe(8);
		expect(JSON.parse(stdout)).toMatchObject({records: [{fault: {code: 'too-big', layer: 'gzip'}}]});
	});
});
