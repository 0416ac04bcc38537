import {chmod, mkdir, mkdtemp, rm, symlink, utimes, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {gzipSync} from 'node:zlib';
import {zipSync} from 'fflate';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {openDirectory, type OpenedDump} from '../../../source/offline/files/open.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {encodeRelease} from '../../../source/release/record/encode.ts';
import type {ReleaseRecordListing} from '../../../source/release/storage/types.ts';
import {readInput} from '../../../source/shared/read-input.ts';
import {wording} from '../../support/wording.ts';

let folder: string;
beforeEach(async () => {
	folder = await mkdtemp(path.join(os.tmpdir(), 'dump-'));
});

afterEach(async () => {
	await rm(folder, {recursive: true, force: true});
});

const neverAborted = new AbortController().signal;

const buildReleaseJson = (name: string, version: number): string =>
	JSON.stringify({
		name,
		info: {status: 'deployed'},
		chart: {metadata: {name, version: '1.0.0'}},
		manifest: '',
		version,
		namespace: 'payments',
	});

const buildPayload = (name: string, version: number): string => {
	const encoded = encodeRelease(buildReleaseJson(name, version));
	return encoded.ok ? encoded.payload : '';
};

type MetadataOverrides = {readonly uid?: string; readonly creationTimestamp?: string; readonly namespace?: string};

const secret = (name: string, version: number, overrides: MetadataOverrides = {}): unknown => ({
	apiVersion: 'v1',
	kind: 'Secret',
	metadata: {
		name: `sh.helm.release.v1.${name}.v${version}`,
		namespace: 'payments',
		labels: {name, owner: 'helm', status: 'deployed', version: String(version)},
		...overrides,
	},
	type: 'helm.sh/release.v1',
	data: {release: Buffer.from(buildPayload(name, version)).toString('base64')},
});

const configMap = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'settings', namespace: 'payments', creationTimestamp: '2026-11-02T03:20:00Z'},
	data: {a: 'b'},
};

const put = async (name: string, content: string | Uint8Array): Promise<string> => {
	const file = path.join(folder, name);
	await mkdir(path.dirname(file), {recursive: true});
	await writeFile(file, content);
	return file;
};

const json = (value: unknown): string => JSON.stringify(value);

const openDump = async (dumpPath = folder, maxFileBytes = 1_000_000): Promise<OpenedDump> => {
	const directory = await openDirectory(dumpPath, {readInput, maxFileBytes, maxDecodedBytes: 1_000_000});
	if (!directory.ok) {
		throw new Error(directory.problem.message);
	}

	return directory.value;
};

const listRecords = async ({store}: OpenedDump): Promise<ReleaseRecordListing> => {
	const steps = store.list({namespace: null, name: null}, neverAborted);
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			if (!step.value.ok) {
				throw new Error(step.value.problem.message);
			}

			return step.value.value;
		}
	}
};

const writeAndOpen = async (name: string, content: string): Promise<OpenedDump> => openDump(await put(name, content));

const listAll = async (dumpPath = folder): Promise<ReleaseRecordListing> => listRecords(await openDump(dumpPath));

const formatNames = ({objects}: ReleaseRecordListing): readonly string[] =>
	objects.map(({name, origin}) => `${name} ${origin ?? ''}`);

describe('reading a directory', () => {
	it('reads Lists, multi-document files, single resources and files without an extension', async () => {
		await put(
			'a/list.yaml',
			`apiVersion: v1\nkind: List\nitems:\n- ${json(secret('api', 1))}\n- ${json(configMap)}\n`,
		);
		await put('a/b/documents.yml', `---\n${json(secret('api', 2))}\n---\n${json(secret('api', 3))}\n`);
		await put('resources/secrets/namespaces/payments/sh.helm.release.v1.api.v4.json', json(secret('api', 4)));
		await put('sh.helm.release.v1.api.v5', json(secret('api', 5)));
		await put('dump', json(secret('api', 6)));
		const listing = await listAll();
		expect(formatNames(listing)).toEqual([
			'sh.helm.release.v1.api.v2 a/b/documents.yml#1',
			'sh.helm.release.v1.api.v3 a/b/documents.yml#2',
			'sh.helm.release.v1.api.v1 a/list.yaml#1/items[0]',
			'sh.helm.release.v1.api.v6 dump#1',
			'sh.helm.release.v1.api.v4 resources/secrets/namespaces/payments/sh.helm.release.v1.api.v4.json#1',
			'sh.helm.release.v1.api.v5 sh.helm.release.v1.api.v5#1',
		]);
		expect(listing).toMatchObject({others: 1, readErrors: [], serverTimeIsFloor: true});
	});

	it('reads each record body from its file and position', async () => {
		await put('list.json', json({kind: 'List', items: [secret('api', 1), secret('web', 7)]}));
		await put('documents.yaml', `${json(secret('api', 2))}\n---\n${json(secret('web', 8))}\n`);
		const directory = await openDump();
		const {objects} = await listRecords(directory);
		const bodies = await Promise.all(
			objects.map(async object => {
				const read = await directory.store.read(object, neverAborted);
				return read.ok ? decodeRecord(read.value, {maxBytes: 1_000_000}).release?.json : null;
			}),
		);
		expect(bodies).toEqual([
			buildReleaseJson('api', 2),
			buildReleaseJson('web', 8),
			buildReleaseJson('api', 1),
			buildReleaseJson('web', 7),
		]);
	});

	it('reads files with any extension and lists those it skips', async () => {
		await put('readme', 'Saved before the migration.\nNothing else: here\n');
		await put('notes.txt', json(secret('api', 1)));
		await put('.hidden.yaml', json(secret('api', 2)));
		await put('.git/config', '[core]\n');
		await put('program', new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 0, 0, 0, 0xff]));
		expect(await listAll()).toMatchObject({
			objects: [{origin: 'notes.txt#1'}],
			others: 0,
			readErrors: [],
			notes: [wording(), wording('.hidden.yaml'), wording('readme')],
		});
	});

	it('reports unreadable files and reads the rest', async () => {
		await put('broken.yaml', `kind: [\n---\n${json(secret('api', 1))}\n`);
		await put('archive.json', new Uint8Array([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0xff]));
		await put('large.yaml', `a: ${'x'.repeat(2000)}`);
		await symlink('nowhere.yaml', path.join(folder, 'dangling.yaml'));
		const listing = await listRecords(await openDump(folder, 2000));
		expect(listing.objects.map(({name}) => name)).toEqual(['sh.helm.release.v1.api.v1']);
		const messages = listing.readErrors.map(({message}) => message);
		expect(messages).toHaveLength(4);
		expect(messages).toEqual(wording('archive.json', '2000', 'dangling.yaml'));
	});

	it('lists the first 20 unreadable files and counts the rest', async () => {
		await Promise.all(
			Array.from({length: 50}, async (_, index) => put(`template-${index}.yaml`, 'kind: {{ .Values.kind }}{\n')),
		);
		await put('api.json', json(secret('api', 1)));
		const {readErrors} = await listAll();
		expect(readErrors).toHaveLength(21);
		expect(readErrors.at(-1)!.message).toContain('30 more');
	});

	// File permissions do not apply to root.
	it.skipIf(process.getuid?.() === 0)('reports files and directories without read permission', async () => {
		await chmod(await put('closed.yaml', ''), 0);
		await mkdir(path.join(folder, 'shut'), {mode: 0});
		await put('api.json', json(secret('api', 1)));
		const {readErrors} = await listAll();
		expect(readErrors.map(({message}) => message)).toEqual([
			expect.stringContaining('closed.yaml') as string,
			expect.stringContaining('shut') as string,
		]);
		await chmod(path.join(folder, 'shut'), 0o700);
	});

	it('follows each symbolic link once and stops at cycles', async () => {
		await put('real/one.yaml', json(secret('api', 1)));
		await symlink('../real', path.join(folder, 'real/again'));
		await symlink(folder, path.join(folder, 'real/up'));
		await symlink('real', path.join(folder, 'link'));
		await symlink('real/one.yaml', path.join(folder, 'two.yaml'));
		await symlink('loop.yaml', path.join(folder, 'loop.yaml'));
		const listing = await listAll();
		expect(listing.objects).toHaveLength(1);
		expect(listing.readErrors.map(({message}) => message)).toEqual([wording('loop.yaml')]);
	});

	it('lists a record twice when it is in two files', async () => {
		await put('monday.yaml', json(secret('api', 1, {uid: '0b61c1d2-7f1e-4f0f-9d0d-000000000001'})));
		await put('tuesday.yaml', json(secret('api', 1, {uid: '0b61c1d2-7f1e-4f0f-9d0d-000000000001'})));
		const all = await listAll();
		expect(formatNames(all)).toEqual([
			'sh.helm.release.v1.api.v1 monday.yaml#1',
			'sh.helm.release.v1.api.v1 tuesday.yaml#1',
		]);
	});

	it('reads a compressed dump and skips other compressed files', async () => {
		await put('records.yaml.gz', gzipSync(json(secret('api', 1))));
		await put('chart.tgz', gzipSync('a chart'));
		const {objects, readErrors} = await listAll();
		expect(objects).toMatchObject([{origin: 'records.yaml.gz#1'}]);
		expect(readErrors).toEqual([]);
	});

	it('skips a packaged chart, however many files precede its Chart.yaml', async () => {
		const files = Object.fromEntries(
			Array.from({length: 30}, (_, index) => [`web/files/${index}.txt`, Buffer.from('text')]),
		);
		const chart = {
			...files,
			'web/templates/broken.yaml': Buffer.from('apiVersion: v1\nkind: Secret\nmetadata:\n  name: [web\n'),
			'web/templates/config.yaml': Buffer.from(
				json({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'web'}}),
			),
			'web/Chart.yaml': Buffer.from('name: web\n'),
		};
		await put('records.json', json(secret('api', 1)));
		await put('web.tgz', gzipSync(zipSync(chart)));
		const {readErrors} = await listAll();
		expect(readErrors).toEqual([]);
	});

	it('skips the second copy that Velero writes of each object', async () => {
		await put('resources/secrets/namespaces/payments/one.json', json(secret('api', 1)));
		await put('resources/secrets/v1-preferredversion/namespaces/payments/one.json', json(secret('api', 1)));
		await put('v1/two.json', json(secret('api', 2)));
		const {objects} = await listAll();
		expect(objects.map(({name}) => name)).toEqual(['sh.helm.release.v1.api.v1', 'sh.helm.release.v1.api.v2']);
	});

	it('reads UTF-16 as Windows shells write it', async () => {
		const text = `\u{FEFF}${json(secret('api', 1))}`;
		await put('windows.json', Buffer.from(text, 'utf16le'));
		const {objects} = await listAll();
		expect(objects).toHaveLength(1);
	});

	it('picks up changed, added and removed files', async () => {
		const file = await put('api.yaml', json(secret('api', 1)));
		const directory = await openDump();
		const before = await listRecords(directory);
		await put('api.yaml', json(secret('api', 2)));
		await utimes(file, new Date(0), new Date(0));
		await put('more.yaml', json(secret('api', 3)));
		expect(await directory.store.read(before.objects[0]!, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'not-found'},
		});
		const after = await listRecords(directory);
		expect(formatNames(after)).toEqual([
			'sh.helm.release.v1.api.v2 api.yaml#1',
			'sh.helm.release.v1.api.v3 more.yaml#1',
		]);
		await rm(path.join(folder, 'api.yaml'));
		const {objects} = await listRecords(directory);
		expect(objects).toHaveLength(1);
	});

	it('reports progress and stops when aborted', async () => {
		await Promise.all(Array.from({length: 200}, async (_, index) => put(`${index}.json`, json(configMap))));
		const controller = new AbortController();
		const {store} = await openDump();
		const steps = store.list({namespace: null, name: null}, controller.signal);
		expect(await steps.next()).toMatchObject({done: false, value: {kind: 'progress', done: 64, total: null}});
		controller.abort();
		expect(await steps.next()).toMatchObject({done: true, value: {ok: false, problem: {code: 'interrupted'}}});
	});
});

describe('estimated server time', () => {
	it('uses the latest server-written timestamp of any resource', async () => {
		await put('one.json', json(secret('api', 1, {creationTimestamp: '2026-11-02T03:00:00Z'})));
		await put('other.json', json(configMap));
		await put(
			'certificate.json',
			json({
				apiVersion: 'cert-manager.io/v1',
				kind: 'Certificate',
				metadata: {
					name: 'tls',
					creationTimestamp: '2026-01-01T00:00:00Z',
					managedFields: [{manager: 'controller', time: '2026-11-02T03:21:00Z'}, {manager: 'old'}],
				},
				status: {notAfter: '2027-11-02T00:00:00Z'},
			}),
		);
		expect(await listAll()).toMatchObject({
			serverTime: Date.parse('2026-11-02T03:21:00Z'),
			serverTimeIsFloor: true,
		});
	});

	it('returns null when no resource has a server timestamp', async () => {
		await put('one.json', json(secret('api', 1)));
		expect(await listAll()).toMatchObject({serverTime: null});
	});
});

describe('reading a single file', () => {
	it.each(['record.yaml', 'record.txt', 'record', 'sh.helm.release.v1.api.v1'])(
		'reads a file named %s',
		async name => {
			const directory = await writeAndOpen(name, json(secret('api', 1)));
			const listing = await listRecords(directory);
			expect(listing.objects.map(object => object.name)).toEqual(['sh.helm.release.v1.api.v1']);
			expect(directory.name).toBe(name);
		},
	);

	it('counts each record that is read toward the limit of its file, once', async () => {
		const payload = gzipSync(json({manifest: 'a'.repeat(400_000)})).toString('base64');
		const data = {release: Buffer.from(payload).toString('base64')};
		const items = [1, 2, 3].map(revision => ({...(secret('crm', revision) as Record<string, unknown>), data}));
		const directory = await writeAndOpen('large.json', json({apiVersion: 'v1', kind: 'List', items}));
		const {objects} = await listRecords(directory);
		const outcomes = [];
		for (const index of [0, 0, 1, 2, 1]) {
			const read = await directory.store.read(objects[index]!, neverAborted);
			outcomes.push(read.ok || read.problem.code);
		}

		expect(outcomes).toEqual([true, true, true, 'input-unreadable', true]);
	});

	it('lists a corrupt record', async () => {
		const truncated = {
			...(secret('crm', 9) as Record<string, unknown>),
			data: {release: Buffer.from(buildPayload('crm', 9).slice(0, 101)).toString('base64')},
		};
		const directory = await writeAndOpen('broken.yaml', json(truncated));
		const {objects, readErrors} = await listRecords(directory);
		expect(readErrors).toEqual([]);
		const read = await directory.store.read(objects[0]!, neverAborted);
		expect(read.ok && decodeRecord(read.value, {maxBytes: 1_000_000})).toMatchObject({
			ok: false,
			decodeError: {layer: 'base64'},
		});
	});

	it.each([
		['double base64', (payload: string) => Buffer.from(payload).toString('base64')],
		['base64', (payload: string) => payload],
		['JSON', () => buildReleaseJson('api', 3)],
	])('reads a bare release payload as %s', async (_layer, encode) => {
		const directory = await writeAndOpen('payload.txt', encode(buildPayload('api', 3)));
		const {objects} = await listRecords(directory);
		expect(objects.map(({name}) => name)).toEqual(['sh.helm.release.v1.api.v3']);
		const read = await directory.store.read(objects[0]!, neverAborted);
		expect(read.ok && decodeRecord(read.value, {maxBytes: 1_000_000})).toMatchObject({
			release: {name: 'api', version: 3},
		});
	});

	it('reads a gzipped file', async () => {
		const dump = await put('dump.yaml.gz', gzipSync(json(secret('api', 1))));
		const {objects, readErrors} = await listAll(dump);
		expect(objects.map(({name}) => name)).toEqual(['sh.helm.release.v1.api.v1']);
		expect(readErrors).toEqual([]);
	});

	it('fails if it decompresses to unknown binary data', async () => {
		const archive = await put('dump.tar.gz', gzipSync(Buffer.alloc(2048, 'dump/secrets.yaml\0')));
		await expect(listAll(archive)).rejects.toThrow('dump.tar.gz is binary');
	});

	it('accepts a file without records but rejects binary data', async () => {
		const empty = await put('empty.yaml', '');
		expect(await listAll(empty)).toMatchObject({objects: [], others: 0, readErrors: []});
		const other = await put('other.yaml', json(configMap));
		expect(await listAll(other)).toMatchObject({objects: [], others: 1});
		const binary = await put('binary.yaml', Buffer.alloc(100_000, 'a9f3\0\u{FF}', 'latin1'));
		await expect(listAll(binary)).rejects.toThrow('binary.yaml is binary');
	});
});

describe('input paths', () => {
	it('reports a missing path', async () => {
		expect(
			await openDirectory(path.join(folder, 'nothing'), {readInput, maxFileBytes: 1, maxDecodedBytes: 1}),
		).toMatchObject({ok: false, problem: {code: 'not-found'}});
	});

	it('reads standard input once for repeated listings', async () => {
		let reads = 0;
		const directory = await openDirectory('-', {
			async readInput() {
				reads += 1;
				return {ok: true, value: Buffer.from(json(secret('api', 1)))};
			},
			maxFileBytes: 1_000_000,
			maxDecodedBytes: 1_000_000,
		});
		if (!directory.ok) {
			throw new Error(directory.problem.message);
		}

		const {objects} = await listRecords(directory.value);
		await listRecords(directory.value);
		expect(await directory.value.store.read(objects[0]!, neverAborted)).toMatchObject({ok: true});
		expect(objects[0]!.origin).toBe('standard input#1');
		expect(reads).toBe(1);
	});
});

describe('a directory with scenario.json', () => {
	const facts = {
		name: 'demo',
		serverTime: '2026-11-02T03:14:09Z',
		context: 'demo',
		server: 'https://demo.invalid:6443',
		namespace: 'payments',
		clusterUid: '5d3e6a1a-8a0a-4f8f-8a43-0d6b1c5f4e21',
		helmVersion: 'v4.3.1',
		kubernetesVersion: 'v1.37.2',
		kinds: [{apiVersion: 'v1', kind: 'ConfigMap', plural: 'configmaps', namespaced: true}],
		logs: [{namespace: 'payments', pod: 'api-1', container: 'api', previous: true, lines: ['starting', 'fatal']}],
		listed: [{apiVersion: 'apps/v1', kind: 'Deployment', namespaces: ['payments']}],
	};

	it('loads a recorded cluster with its server time', async () => {
		await put('scenario.json', json(facts));
		await put('one.yaml', json(secret('api', 1)));
		await put('other.yaml', json(configMap));
		const directory = await openDump();
		expect(await listRecords(directory)).toMatchObject({
			serverTime: Date.parse(facts.serverTime),
			serverTimeIsFloor: true,
			others: 1,
		});
		expect(directory.recording?.facts).toEqual({...facts, serverTime: Date.parse(facts.serverTime)});
		expect(await directory.recording?.load(neverAborted)).toMatchObject({
			ok: true,
			value: {
				name: 'demo',
				records: [{object: {name: 'sh.helm.release.v1.api.v1'}}],
				objects: [
					{apiVersion: 'v1', kind: 'ConfigMap', namespace: 'payments', name: 'settings', value: configMap},
				],
			},
		});
	});

	it('defaults the "listed" field to empty', async () => {
		const {listed: _, ...withoutListed} = facts;
		await put('scenario.json', json(withoutListed));
		const directory = await openDump();
		expect(directory.recording?.facts.listed).toEqual([]);
	});

	it.each([
		['invalid JSON', '{', wording()],
		['an invalid serverTime', json({...facts, serverTime: 'yesterday'}), wording('serverTime')],
		['an incomplete kind', json({...facts, kinds: [{kind: 'ConfigMap'}]}), wording()],
		['a listed kind without namespaces', json({...facts, listed: [{apiVersion: 'v1', kind: 'Secret'}]}), wording()],
		['a missing kindsFrom file', json({...facts, kindsFrom: 'gone.json'}), wording('kindsFrom')],
		['an incomplete log', json({...facts, logs: [{pod: 'api-1'}]}), wording()],
	])('rejects a scenario.json with %s', async (_what, content, message) => {
		await put('scenario.json', content);
		expect(await openDirectory(folder, {readInput, maxFileBytes: 1, maxDecodedBytes: 1})).toMatchObject({
			ok: false,
			problem: {code: 'input-unreadable', message},
		});
	});

	it('fails to load the cluster when any file is unreadable', async () => {
		await put('scenario.json', json(facts));
		await put('broken.yaml', 'kind: [\n');
		const {recording} = await openDump();
		expect(await recording?.load(neverAborted)).toMatchObject({
			ok: false,
			problem: {message: expect.stringContaining('broken.yaml') as string},
		});
	});
});
