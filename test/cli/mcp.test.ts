/** Drives the bundled server with the SDK's client. */
import {writeFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {Client, type VersionNegotiationMode} from '@modelcontextprotocol/client';
import {StdioClientTransport} from '@modelcontextprotocol/client/stdio';
import {afterAll, describe, expect, inject, it, onTestFinished} from 'vitest';
import {loadCommands} from '../../source/cli/command.ts';
import {inspectCommands} from '../../source/cli/mcp/inspect-commands.ts';
import {allCommands} from '../../source/cli/registry.ts';
import {getCommandFlags} from '../../source/cli/usage.ts';
import {wording} from '../support/wording.ts';
import {runBundle} from './bundle.ts';
import {createReleaseSecret, releaseText} from './records.ts';

const bundle = inject('bundle');

const connect = async (flag: string, mode: VersionNegotiationMode = 'legacy') => {
	const client = new Client({name: 'test', version: '1.0.0'}, {versionNegotiation: {mode}});
	await client.connect(
		new StdioClientTransport({
			command: process.execPath,
			args: [bundle.cli, 'mcp', flag],
			env: {HOME: bundle.folder},
		}),
	);
	return client;
};

const demo = await connect('--demo');
afterAll(async () => {
	await demo.close();
});

const call = async (name: string, input: Record<string, unknown>, client = demo) => {
	const {content, isError} = await client.callTool({name, arguments: input});
	const texts = (content as Array<{text: string}>).map(({text}) => text);
	return {isError, texts, text: texts.join('\n')};
};

describe('tools', () => {
	it('offers diagnoses and previews, but no command that writes files or runs programs', async () => {
		const {tools} = await demo.listTools();
		const names = tools.map(({name}) => name);
		expect(names).toEqual(expect.arrayContaining(['list', 'triage', 'scan', 'show', 'preview-rollback']));
		expect(names.filter(name => /^rollback|snapshot|watch|decode|undo|mcp/v.test(name))).toEqual([]);
	});

	it('offers no flag that takes a path', async () => {
		const [{tools}, commands] = await Promise.all([demo.listTools(), loadCommands(allCommands)]);
		const offered = tools.flatMap(tool =>
			getCommandFlags(
				[...commands, ...inspectCommands].find(({name}) => name === tool.name.replace('preview-', ''))!,
			).filter(({name}) => name !== 'log' && name in tool.inputSchema.properties!),
		);
		expect(offered.map(({name}) => name)).toContain('namespace');
		expect(offered.filter(({value}) => /FILE|PATH|DIR|SNAPSHOT/v.test(value ?? ''))).toEqual([]);
	});

	it('reports a finding as an answer and a missing release as an error', async () => {
		const [found, missing] = await Promise.all([
			call('triage', {arguments: ['fraud'], namespace: 'payments'}),
			call('history', {arguments: ['payments/nothing']}),
		]);
		expect([found.isError, missing.isError]).toEqual([false, true]);
		expect(found.text).toMatch(/OOMKilled.*\nFailing .*\nLog .*\nTimeline /sv);
		expect(missing.text).toContain('Release nothing not found');
	});

	it('returns the end of the log of a failing container, and names the other containers', async () => {
		const release = {arguments: ['payments/fraud']};
		const {text} = await call('logs', {...release, tail: 2});
		const [, pod] = /^== (\S+)\/.*Deployment\/fraud.* run\n(?:\d{4}-.*\n){2}==/v.exec(text) ?? [];
		expect(pod).toMatch(/^fraud-/v);
		expect(text.split('\n')).toContainEqual(wording('pod or container'));
		const longer = await call('logs', {...release, pod});
		expect(longer.text.match(/^\d{4}-/gmv)?.length).toBeGreaterThan(2);
	});

	it('lists the newest events and says how many there are', async () => {
		const {text} = await call('events', {arguments: ['payments/fraud'], warnings: true, max: 1});
		expect(text).toMatch(/^Showing 1 of \d+ events\.\n\S+ Warning BackOff Pod\/fraud-.*\n$/v);
	});

	it('lists one namespace', async () => {
		const {text} = await call('list', {namespace: 'search'});
		expect(text).toContain('indexer');
		expect(text).not.toContain('fraud');
	});

	it('previews a rollback without running it', async () => {
		const history = {arguments: ['payments/fraud'], output: 'json'};
		const before = await call('history', history);
		const {text} = await call('preview-rollback', {arguments: ['payments/fraud']});
		expect(text).toContain('helm rollback fraud 3');
		expect(await call('history', history)).toEqual(before);
	});

	it('reads a log as text, never as a path', async () => {
		const log = 'Error: UPGRADE FAILED: "api" has no deployed releases';
		const file = path.join(bundle.folder, 'deploy.log');
		writeFileSync(file, log);
		const [asText, asPath] = await Promise.all([call('explain', {log}), call('explain', {log: file})]);
		expect(asText.text).toContain('has no deployed releases');
		expect(asPath.text).not.toContain('has no deployed releases');
	});

	it.each(['values', 'record'])('redacts the %s', async part => {
		const {text} = await call('show', {arguments: ['payments/api', part]});
		expect(text).toMatch(/DATABASE_PASSWORD"?: "?⟨#/v);
		expect(text).not.toContain('demo-only-');
	});

	it.each([
		['show', {arguments: ['payments/api', 'values'], reveal: true}, 'reveal'],
		['show', {arguments: ['payments/api', 'values', '--reveal']}, 'Unexpected argument'],
		['logs', {arguments: ['payments/fraud'], tail: 5000}, 'from 1 to 1000'],
		['logs', {arguments: ['payments/fraud'], pod: 'of-another-release'}, 'No container of the release'],
		['list', {kubeconfig: 'other.yaml'}, 'kubeconfig'],
		['preview-rollback', {arguments: ['payments/fraud'], confirm: 'fraud'}, 'confirm'],
		['preview-upgrade', {arguments: ['payments/fraud'], chart: './chart'}, 'chart'],
		['preview-upgrade', {arguments: ['payments/fraud'], set: ['note={{ .Values }}']}, 'Braces'],
	])('rejects %s with %j', async (name, input, reason) => {
		const {isError, text} = await call(name, input);
		expect(isError).toBe(true);
		expect(text).toContain(reason);
	});

	it('returns a long answer in pages', async () => {
		const manifest = `kind: ConfigMap\ndata:\n${Array.from({length: 4000}, (_, index) => `  line${index}: text\n`).join('')}`;
		const file = path.join(bundle.folder, 'large.json');
		writeFileSync(file, JSON.stringify(createReleaseSecret(releaseText({manifest}))));
		const client = await connect(`--from=${file}`);
		onTestFinished(async () => client.close());

		const first = await call('show', {arguments: ['api', 'manifest']}, client);
		const second = await call('show', {arguments: ['api', 'manifest'], offset: 40_000}, client);
		expect(first.texts[1]).toEqual(wording('40000'));
		expect(first.texts[0]! + second.texts[0]!).toBe(manifest);
	});
});

describe('process', () => {
	it('serves a client that speaks only protocol 2026-07-28', async () => {
		const client = await connect('--demo', {pin: '2026-07-28'});
		onTestFinished(async () => client.close());
		const {text} = await call('list', {namespace: 'search'}, client);
		expect(text).toContain('indexer');
	});

	it('answers a call that is still running when its input ends', async () => {
		const clientInfo = {name: 'test', version: '1.0.0'};
		const input = [
			{method: 'initialize', params: {protocolVersion: '2025-06-18', capabilities: {}, clientInfo}},
			{method: 'tools/call', params: {name: 'triage', arguments: {arguments: ['payments/fraud']}}},
		]
			.map((request, id) => `${JSON.stringify({jsonrpc: '2.0', id, ...request})}\n`)
			.join('');
		const {code, stdout} = await runBundle(bundle.cli, ['mcp', '--demo'], {input});
		expect(code).toBe(0);
		expect(stdout).toContain('OOMKilled');
	});

	it('exits silently when the client closes its input', async () => {
		expect(await runBundle(bundle.cli, ['mcp', '--demo'])).toMatchObject({code: 0, stdout: '', stderr: ''});
	});

	it('rejects --from -', async () => {
		const {code, stderr} = await runBundle(bundle.cli, ['mcp', '--from=-']);
		expect(code).toBe(2);
		expect(stderr).toEqual(wording('standard input'));
	});
});
