import {describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {loadCommands} from '../../source/cli/command.ts';
import {allCommands, runWithAllCommands} from '../../source/cli/registry.ts';
import {getCommandFlags} from '../../source/cli/usage.ts';
import {loadStandaloneConfig} from '../../source/startup/config.ts';
import {createLocalSession} from '../../source/startup/local.ts';
import {createSession} from '../../source/startup/session.ts';
import {wording} from '../support/wording.ts';
import {createHost, runCli} from './host.ts';

const run = async (line: string) => runCli([...line.split(' '), '--demo']);

describe('Helm spellings', () => {
	it.each([
		['ls -aq', 'list -q'],
		['list -aq --failed', 'list -q'],
		['hist shop/web', 'history shop/web'],
		['version --short', '--version'],
		['status shop/catalog', 'triage shop/catalog'],
		['shop/catalog', 'triage shop/catalog'],
		['status payments/api --revision 1', 'show payments/api@1 metadata'],
		['payments/api@1 -ojson', 'show payments/api@1 metadata -o json'],
		['get values api -n payments -a --redacted', 'show payments/api values --all --redacted'],
		['get manifest payments/api --revision 1 --redacted', 'show payments/api@1 manifest --redacted'],
		['get hooks payments/api@1 -ojson', 'show payments/api@1 hooks -ojson'],
		['get notes payments/api --revision 0 -ojson', 'show payments/api notes -ojson'],
		['get all payments/api --redacted', 'show payments/api record --redacted'],
		['show metadata payments/api', 'show payments/api metadata'],
		['diff shop/web@23 shop/web@24', 'diff shop/web 23 24'],
		['diff shop/web --revision 23', 'diff shop/web 23'],
		['drift payments/api --revision 2', 'drift payments/api@2'],
	])('`%s` equals `%s`', async (line, equivalent) => {
		const result = await run(line);
		expect(result.stdout).not.toBe('');
		expect(result).toEqual(await run(equivalent));
	});

	it.each([
		['-n shop --failed', 'recommend\n'],
		['-n data --pending', 'archive\npostgres\nkafka\n'],
		['-n shop --failed --pending', 'recommend\ncart\n'],
		['-A --uninstalled -o yaml', '- reports\n'],
		['-n data --failed', ''],
	])('list -q %s prints matching names', async (flags, stdout) => {
		expect(await run(`list -q ${flags}`)).toEqual({code: 0, stdout, stderr: ''});
	});

	it.each([
		['shop/web --max 2', [25, 24]],
		['shop/web@23 --max 2', [23, 22]],
		['payments/api --max 0', [2, 1]],
	])('history %s lists %j', async (line, revisions) => {
		const {stdout} = await run(`history ${line} -o json`);
		expect(JSON.parse(stdout)).toMatchObject({revisions: revisions.map(revision => ({revision}))});
	});

	it('triages the whole release for NAME@REVISION, and says so', async () => {
		const {code, stderr} = await run('triage payments/api@1');
		expect(code).toBe(3);
		expect(stderr).toEqual(wording());
	});
});

describe('-o yaml', () => {
	it('is offered wherever JSON is', async () => {
		const commands = await loadCommands(allCommands);
		const flags = commands
			.flatMap(command => getCommandFlags(command))
			.filter(({choices}) => choices.includes('json'));
		expect(new Set(flags.map(({choices}) => choices.includes('yaml')))).toEqual(new Set([true]));
	});

	it.each([
		'list',
		'history shop/web',
		'triage search/indexer',
		'diff shop/web',
		'drift payments/api',
		'runbook drift',
		'explain fixtures/errors/logs/helm4.txt',
		'rollback search/indexer --dry-run',
	])('has the same data as JSON for %s', async line => {
		const [json, yaml] = [await run(`${line} -o json`), await run(`${line} -o yaml`)];
		expect(yaml.code).toBe(json.code);
		expect(yaml.stdout).toMatch(/^\w+:/v);
		expect(parse(yaml.stdout, {version: '1.1'})).toEqual(JSON.parse(json.stdout));
	});
});

describe('mistakes', () => {
	it.each([
		['triage shop/chekout', 4, wording('shop/checkout')],
		['history Grafana', 4, wording('monitoring/grafana')],
		['indxer', 2, wording('search/indexer')],
		['search/indxer', 4, wording('search/indexer')],
		['histroy shop/web', 2, wording()],
		['lsit --check', 2, wording()],
		['history shop/web --max many', 2, wording('--max')],
		['history shop/web@99', 4, wording('revision 99')],
		['get notes shop/web@2 --revision 3', 2, wording('revision 3')],
		['uninstall shop/web@3 --dry-run', 2, wording()],
		['rollback shop/web --force-conflict', 2, wording('--force-conflicts')],
	])('%s exits %i', async (line, code, message) => {
		const result = await run(line);
		expect(result).toMatchObject({code, stdout: ''});
		expect(result.stderr).toEqual(message);
	});

	it.each([
		'rollback web --force',
		'rollback web --force-replace',
		'rollback web --hooks',
		'rollback web --create-namespace',
		'triage web --all',
		'triage web --revision',
		'list --confirm',
		'list --ns',
	])('suggests no flag with another meaning for %s', async line => {
		const {code, stderr} = await run(line);
		expect(code).toBe(2);
		expect(stderr).toEqual(wording());
	});
});

describe('a release name on a terminal', () => {
	it.each([
		['web -n shop', null],
		['shop/web@24', 24],
		['-n shop -- web', null],
	])('%s opens it in the UI', async (line, revision) => {
		const opened: unknown[] = [];
		await runWithAllCommands(['--demo', ...line.split(' ')], createHost({terminal: true}).host, {
			compose: createSession,
			composeLocal: createLocalSession,
			composeConfig: loadStandaloneConfig,
			async startInterface(_session, {release}) {
				opened.push(release);
				return 0;
			},
		});
		expect(opened).toEqual([{namespace: 'shop', name: 'web', revision, isRecord: false}]);
	});
});
