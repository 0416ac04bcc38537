import {mkdir, mkdtemp, readdir, readFile, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {buildFieldChange} from '../../source/actions/plan/writes.ts';
import {defaultConfig} from '../../source/config/types.ts';
import {listReleases} from '../../source/session/list-releases.ts';
import type {Session} from '../../source/session/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {SessionOptions} from '../../source/shared/session-options.ts';
import {loadStandaloneConfig} from '../../source/startup/config.ts';
import {createLocalSession} from '../../source/startup/local.ts';
import {createSession} from '../../source/startup/session.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {createRealSession, sessionOptions} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';

let home: string;
beforeEach(async () => {
	home = await mkdtemp(path.join(os.tmpdir(), 'home-'));
});

afterEach(async () => {
	await rm(home, {recursive: true, force: true});
});

const neverAborted = new AbortController().signal;
const demoFolder = path.join(import.meta.dirname, '../../fixtures/scenarios/mixed-releases');

const optionsWith = (options: Partial<SessionOptions>): SessionOptions =>
	sessionOptions({environment: {HOME: home, HELM_TRIAGE_DEMO_DIR: demoFolder}, ...options});

const openSession = async (options: Partial<SessionOptions>): Promise<Session> =>
	createRealSession(optionsWith(options));

const listReleaseNames = async (session: Session): Promise<readonly string[]> => {
	const {rows} = await valueOf(listReleases(session, {namespace: null, check: false}, neverAborted));
	return rows.map(({namespace, name}) => `${namespace}/${name}`);
};

describe('a demo session', () => {
	it('opens a simulated cluster marked DEMO with its clock at the recording time', async () => {
		const session = await openSession({demo: true});
		expect(session).toMatchObject({
			backend: 'demo',
			driver: null,
			readOnly: false,
			location: {
				context: 'demo',
				server: 'https://demo.invalid:6443',
				namespace: 'payments',
				allNamespaces: true,
				mark: 'DEMO',
				helmFlags: [],
			},
		});
		expect(session.clock.now()).toBeGreaterThanOrEqual(Date.parse('2026-11-02T03:14:09Z'));
		expect(session.clock.now()).toBeLessThan(Date.parse('2026-11-02T03:15:00Z'));
		expect(await session.helm!.find(neverAborted)).toMatchObject({
			ok: true,
			value: {version: 'v4.3.1', supported: true},
		});
	});

	it('reads input files but writes nothing to disk', async () => {
		const {files} = await openSession({demo: true});
		expect(await files.backup('one', [{name: 'a', content: 'b'}])).toMatchObject({ok: true});
		expect(await readdir(home)).toEqual([]);
		await writeFile(path.join(home, 'input'), 'text');
		expect(await files.readInput(path.join(home, 'input'), 10, neverAborted)).toMatchObject({
			ok: true,
			value: {byteLength: 4},
		});
	});

	it('follows -n, --read-only, --driver, --stale-after and --client-dead', async () => {
		const session = await openSession({
			demo: true,
			namespace: 'shop',
			readOnly: true,
			driver: 'configmaps',
			staleAfter: 60,
			clientDead: 'the runner was killed',
		});
		expect(session).toMatchObject({
			driver: 'configmap',
			readOnly: true,
			staleAfter: 60,
			clientDead: 'the runner was killed',
			location: {namespace: 'shop', allNamespaces: false},
		});
		expect(await listReleaseNames(session)).toEqual(['kube-system/old-metrics', 'legacy/wiki']);
		const all = await openSession({demo: true, namespace: 'shop', allNamespaces: true});
		expect(all.location).toMatchObject({namespace: 'shop', allNamespaces: true});
	});

	it('uses the same secret fingerprints in every run', async () => {
		const one = await openSession({demo: true});
		const other = await openSession({demo: true});
		expect(one.redactor.fingerprint('orange')).toBe(other.redactor.fingerprint('orange'));
	});

	it('ignores HELM_DRIVER', async () => {
		const session = await openSession({demo: true, environment: {HOME: home, HELM_DRIVER: 'sql'}});
		expect(session.driver).toBeNull();
	});
});

describe('a session opened with --from', () => {
	it('opens a directory read-only', async () => {
		await writeFile(path.join(home, 'nothing.yaml'), '');
		const session = await openSession({from: home});
		expect(session).toMatchObject({
			backend: 'folder',
			readOnly: true,
			helm: null,
			location: {
				context: null,
				server: null,
				namespace: 'default',
				allNamespaces: true,
				mark: `snapshot of ${path.basename(home)}`,
			},
		});
	});

	it('provides the cluster identity and API discovery of a snapshot', async () => {
		const session = await openSession({from: demoFolder, namespace: 'shop'});
		expect(session).toMatchObject({
			backend: 'folder',
			readOnly: true,
			location: {context: 'demo', mark: 'snapshot of mixed-releases', allNamespaces: false},
		});
		expect(await session.cluster!.identity(neverAborted)).toMatchObject({
			ok: true,
			value: {context: 'demo', namespace: 'shop'},
		});
		const discovery = await session.cluster!.discover(neverAborted);
		expect(discovery.ok && discovery.value.kinds.some(({kind}) => kind === 'Deployment')).toBe(true);
	});

	it("shows one driver's records with --driver, and both without", async () => {
		const one = await openSession({from: demoFolder, driver: 'configmap'});
		expect(await listReleaseNames(one)).toEqual(['kube-system/old-metrics', 'legacy/wiki']);
		const both = await openSession({from: demoFolder});
		expect(await listReleaseNames(both)).toHaveLength(23);
	});

	it('opens a single file with a corrupt release record', async () => {
		const session = await openSession({
			from: path.join(demoFolder, 'resources/secrets/namespaces/legacy/sh.helm.release.v1.crm.v2.json'),
		});
		const {rows} = await valueOf(listReleases(session, {namespace: null, check: true}, neverAborted));
		expect(rows).toMatchObject([
			{namespace: 'legacy', name: 'crm', revision: 2, errors: [{code: 'truncated-base64'}]},
		]);
	});

	it('uses different secret fingerprints in every run', async () => {
		const one = await openSession({from: home});
		const other = await openSession({from: home});
		expect(one.redactor.fingerprint('orange')).not.toBe(other.redactor.fingerprint('orange'));
	});
});

describe('invalid session options', () => {
	it.each([
		['--demo together with --from', {demo: true, from: '.'}, 'usage'],
		['a --from path that does not exist', {from: '/nowhere/at/all'}, 'not-found'],
		['the SQL storage driver', {demo: true, driver: 'sql'}, 'driver-unsupported'],
		['an unknown storage driver', {from: '.', driver: 'Secret'}, 'driver-unsupported'],
		['an unwritable trace file', {demo: true, trace: '/nowhere/at/all/trace'}, 'usage'],
		['a cluster without a kubeconfig', {}, 'kubeconfig-invalid'],
		['a kubeconfig that does not exist', {kubeconfig: '/nowhere/at/all'}, 'kubeconfig-invalid'],
	] as const)('rejects %s', async (_what, options, code) => {
		expect(await createSession(optionsWith(options))).toMatchObject({ok: false, problem: {code}});
	});
});

describe('a cluster session', () => {
	it('opens without contacting the API server', async () => {
		const kubeconfig = path.join(home, 'config');
		await writeFile(
			kubeconfig,
			JSON.stringify({
				apiVersion: 'v1',
				kind: 'Config',
				'current-context': 'prod-eu',
				contexts: [{name: 'prod-eu', context: {cluster: 'eu', user: 'kim', namespace: 'payments'}}],
				clusters: [{name: 'eu', cluster: {server: 'https://127.0.0.1:1'}}],
				users: [{name: 'kim', user: {token: 'none'}}],
			}),
		);
		const session = await openSession({kubeconfig});
		expect(session).toMatchObject({
			backend: 'cluster',
			driver: 'secret',
			readOnly: false,
			location: {
				context: 'prod-eu',
				server: 'https://127.0.0.1:1',
				namespace: 'payments',
				allNamespaces: true,
				mark: null,
			},
		});
		expect(session.location.helmFlags).toContain(`--kubeconfig=${kubeconfig}`);
	});
});

describe('--trace', () => {
	it('logs each request and response with secrets redacted', async () => {
		const file = path.join(home, 'trace.jsonl');
		const session = await openSession({demo: true, trace: file});
		session.redactor.learn('orange-tractor-91');
		await valueOf(listReleases(session, {namespace: null, check: true}, neverAborted));
		await session.helm!.find(neverAborted);
		const api = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'payments', name: 'api'};
		await session.cluster!.identity(neverAborted);
		await session.cluster!.discover(neverAborted);
		await session.cluster!.read([api, {...api, name: 'gone'}], neverAborted);
		await session.cluster!.list(
			{apiVersion: 'v1', kind: 'Pod', namespace: 'nowhere', labelSelector: 'a=b', fieldSelector: null, limit: 3},
			neverAborted,
		);
		await session.cluster!.dryRunApply(
			{
				object: {
					apiVersion: 'apps/v1',
					kind: 'Deployment',
					metadata: {name: 'orange-tractor-91', namespace: 'payments'},
				},
				force: true,
				manager: 'helm',
			},
			neverAborted,
		);
		await session.cluster!.log(
			{namespace: 'payments', pod: 'api-1', container: 'api', previous: true, lines: 5, bytes: 100},
			neverAborted,
		);
		const run = session.helm!.run(['rollback', 'orange-tractor-91', '1'], neverAborted);
		for await (const line of run) {
			expect(line).toContain('Error');
		}

		await expect.poll(async () => readFile(file, 'utf8')).toContain('run helm rollback');
		const text = await readFile(file, 'utf8');
		const lines = text
			.trim()
			.split('\n')
			.map(
				line => JSON.parse(line) as {readonly time: string; readonly asked: string; readonly answered: string},
			);
		expect(lines[0]).toMatchObject({
			asked: wording('list'),
			answered: '70 records',
			time: expect.stringMatching(/Z$/v) as string,
		});
		expect(
			lines.some(
				({asked, answered}) =>
					asked.startsWith('read Secret sh.helm.release.v1.api.v2') &&
					/^\d+ characters of payload$/v.test(answered),
			),
		).toBe(true);
		for (const [asked, answered] of [
			['get cluster identity', /^[\d\-a-f]{36}$/v],
			['discover API resources', /^\d+ kinds$/v],
			['read 2 resources', /^1 here, 1 absent$/v],
			['list Pod (v1) in nowhere, with a=b, at most 3', /^0 resources$/v],
			['get logs of payments/api-1, container api, previous instance', /^none$/v],
		] as const) {
			expect(lines.find(line => line.asked === asked)?.answered).toMatch(answered);
		}

		expect(text).toContain('dry-run apply Deployment.apps/payments/');
		expect(text).toContain('exit code 1');
		expect(text).not.toContain('orange-tractor-91');
	});

	it('logs the target and result of each write but never its values', async () => {
		const file = path.join(home, 'trace.jsonl');
		const {cluster, objects, store, writer} = await openSession({demo: true, trace: file});
		const target = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'payments', name: 'api'};
		const live = async (): Promise<JsonValue> => {
			const [answer] = await cluster!.read([target], neverAborted);
			return answer?.ok === true && answer.value.found === 'here' ? answer.value.value : null;
		};

		const before = await live();
		const content = {
			changes: [buildFieldChange(before, ['metadata', 'annotations', 'note'], 'green-kettle-17')!],
			disowned: [],
			owned: [],
		};
		expect(await objects!.patch(before, content)).toMatchObject({ok: true});
		expect(await objects!.patch(before, content)).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect(await objects!.remove(before, 'Background')).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect(await objects!.remove(await live(), 'Background')).toEqual({ok: true, value: null});
		expect(await live()).toBeNull();

		const listed = await valueOf(store.list({namespace: 'payments', name: 'api'}, neverAborted));
		const object = listed.objects[0]!;
		const record = await store.read(object, neverAborted);
		expect(
			record.ok &&
				(await writer!.rewrite(record.value, {
					labels: {...object.labels, note: 'green-kettle-17'},
					payload: 'green-kettle-17',
				})),
		).toMatchObject({ok: true});
		expect(await writer!.remove(object)).toMatchObject({ok: false, problem: {code: 'moved'}});

		const lines = async () => {
			const text = await readFile(file, 'utf8');
			return text
				.trim()
				.split('\n')
				.map(line => JSON.parse(line) as {readonly asked: string; readonly answered: string})
				.filter(({asked}) => /^(?:patch|update|delete) /v.test(asked))
				.map(({asked, answered}) => `${asked} => ${answered.split(' ')[0]!}`);
		};

		await expect.poll(lines).toHaveLength(6);
		expect(await lines()).toEqual([
			'patch Deployment api in payments: metadata.annotations.note => done',
			'patch Deployment api in payments: metadata.annotations.note => moved:',
			'delete Deployment api in payments => moved:',
			'delete Deployment api in payments => done',
			`update Secret ${object.name} in payments => done`,
			`delete Secret ${object.name} in payments => moved:`,
		]);
		expect(await readFile(file, 'utf8')).not.toContain('green-kettle-17');
	});
});

describe('createLocalSession', () => {
	it('provides file access and a redactor without a cluster', async () => {
		const local = await createLocalSession(optionsWith({maxDecodedBytes: 7}));
		expect(local.maxDecodedBytes).toBe(7);
		expect(local.redactor.text('plain')).toBe('plain');
		expect(await local.files.readInput(home, 1, neverAborted)).toMatchObject({ok: false, problem: {code: 'usage'}});
	});
});

describe('the config file', () => {
	const write = async (name: string, content: string): Promise<string> => {
		const file = path.join(home, name);
		await mkdir(path.dirname(file), {recursive: true});
		await writeFile(file, content);
		return file;
	};

	const loadTestConfig = async (options: Partial<SessionOptions>) => loadStandaloneConfig(optionsWith(options));

	it('prefers --config, then XDG_CONFIG_HOME, then ~/.config', async () => {
		const named = await write('named.yaml', 'protected: {contexts: [named]}');
		await write('xdg/helm-triage/config.yaml', 'protected: {contexts: [xdg]}');
		await write('.config/helm-triage/config.yaml', 'protected: {contexts: [home]}');
		const environment = {XDG_CONFIG_HOME: path.join(home, 'xdg'), HOME: home};
		const chosen = async (options: Partial<SessionOptions>) => {
			const config = await loadTestConfig(options);
			return config.ok ? config.value.protection.also.contexts.map(({text}) => text) : config.problem;
		};

		expect(await chosen({config: named, environment})).toEqual(['named']);
		expect(await chosen({environment})).toEqual(['xdg']);
		expect(await chosen({environment: {HOME: home, XDG_CONFIG_HOME: 'xdg'}})).toEqual(['home']);
		expect(await chosen({demo: true, environment})).toEqual([]);
		expect(await chosen({demo: true, config: named, environment})).toEqual(['named']);
		const {config} = await openSession({demo: true, config: named});
		expect(config.file).toBe(named);
	});

	it('allows a missing default file but rejects an unreadable --config', async () => {
		const environment = {XDG_CONFIG_HOME: path.join(home, 'none')};
		expect(await loadTestConfig({environment})).toEqual({ok: true, value: defaultConfig});
		expect(await loadTestConfig({environment, config: path.join(home, 'none.yaml')})).toMatchObject({
			ok: false,
			problem: {code: 'config-invalid', message: wording(path.join(home, 'none.yaml'))},
		});
		expect(await loadTestConfig({environment, config: '-'})).toMatchObject({
			ok: false,
			problem: {code: 'config-invalid', message: wording()},
		});
		expect(await loadTestConfig({environment, config: home})).toMatchObject({
			ok: false,
			problem: {code: 'config-invalid', message: wording('directory')},
		});
		expect(await loadTestConfig({config: await write('large.yaml', '#'.repeat(300_000))})).toMatchObject({
			ok: false,
			problem: {code: 'config-invalid', message: expect.stringContaining('larger than 262144 bytes') as string},
		});
	});

	it('rejects an invalid config before opening any backend', async () => {
		const config = await write('wrong.yaml', 'drift: {ignore: 1}');
		for (const options of [{demo: true}, {from: path.join(home, 'nothing')}, {}]) {
			expect(await createSession(optionsWith({config, ...options}))).toMatchObject({
				ok: false,
				problem: {
					code: 'config-invalid',
					message: `${config}:1:17: drift.ignore is the number 1; expected a list`,
				},
			});
		}
	});
});

describe('connection flags', () => {
	it('carries --demo and --from into suggested commands', async () => {
		const [demo, folder] = await Promise.all([openSession({demo: true}), openSession({from: demoFolder})]);
		expect(demo.connectionFlags).toEqual(['--demo']);
		expect(folder.connectionFlags).toEqual([`--from=${demoFolder}`]);
	});
});

describe('names that also appear in a Secret', () => {
	it('does not redact context, namespace or release names', async () => {
		const session = await openSession({demo: true});
		const {redactor, location} = session;
		await valueOf(listReleases(session, {namespace: null, check: false}, neverAborted));
		for (const name of [location.context, location.namespace, 'monitoring', 'web-pr-1482']) {
			redactor.learn(name!);
		}

		redactor.learn('correct-horse-battery');
		expect(
			redactor.text(
				`helm rollback web-pr-1482 1 --kube-context=${location.context} --namespace=monitoring # correct-horse-battery`,
			),
		).toMatch(/^helm rollback web-pr-1482 1 --kube-context=demo --namespace=monitoring # ⟨#[0-9a-f]+⟩$/v);
	});
});
