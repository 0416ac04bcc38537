import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {Cluster} from '../../../source/kubernetes/types.ts';
import {openDirectory} from '../../../source/offline/files/open.ts';
import {readInput} from '../../../source/shared/read-input.ts';
import {buildRevisionRecord} from '../memory/recorded.ts';
import {wording} from '../../support/wording.ts';

const neverAborted = new AbortController().signal;
let folder: string;

beforeEach(async () => {
	folder = await mkdtemp(path.join(os.tmpdir(), 'live-'));
});

afterEach(async () => {
	await rm(folder, {recursive: true, force: true});
});

const save = async (files: Readonly<Record<string, string>>): Promise<void> => {
	for (const [file, text] of Object.entries(files)) {
		await writeFile(path.join(folder, file), text);
	}
};

const open = async (dumpPath = folder): Promise<Cluster> => {
	const opened = await openDirectory(dumpPath, {readInput, maxFileBytes: 1_000_000, maxDecodedBytes: 1_000_000});
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	return opened.value.cluster('shop');
};

const yaml = (kind: string, name: string, more = ''): string =>
	`apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${more}`;

/** Reads a resource, ConfigMap `a` by default. Returns the lookup status or error code if it is not found. */
const readResource = async (cluster: Cluster, target: Readonly<Record<string, string | null>>): Promise<unknown> => {
	const [result] = await cluster.read(
		[{apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'a', ...target}],
		neverAborted,
	);
	if (!result!.ok) {
		return result!.problem.code;
	}

	return result!.value.found === 'here' ? result!.value.value : result!.value.found;
};

describe('resources read from files', () => {
	it('matches a resource without a namespace in any namespace', async () => {
		await save({'a.yaml': yaml('ConfigMap', 'a')});
		const cluster = await open();
		expect(await readResource(cluster, {})).toMatchObject({metadata: {name: 'a'}});
		expect(await readResource(cluster, {namespace: 'payments'})).toMatchObject({metadata: {name: 'a'}});
		expect(await readResource(cluster, {namespace: 'payments', name: 'b'})).toBe('absent');
	});

	it('finds a custom resource of unknown scope', async () => {
		await save({'issuer.yaml': 'apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata:\n  name: main\n'});
		expect(
			await readResource(await open(), {apiVersion: 'cert-manager.io/v1', kind: 'ClusterIssuer', name: 'main'}),
		).toMatchObject({metadata: {name: 'main'}});
	});

	it('ignores the requested namespace for cluster-scoped kinds', async () => {
		await save({'namespace.yaml': yaml('Namespace', 'a')});
		expect(await readResource(await open(), {kind: 'Namespace'})).toMatchObject({kind: 'Namespace'});
		expect(await readResource(await open(), {kind: 'Namespace', name: 'b'})).toBe('absent');
	});

	it('resolves duplicates by requested API version, then by highest resourceVersion', async () => {
		const autoscaler = (version: string, resourceVersion: string): string =>
			`apiVersion: autoscaling/${version}\nkind: HorizontalPodAutoscaler\nmetadata:\n  name: a\n  namespace: shop\n  resourceVersion: "${resourceVersion}"\n`;
		await save({
			'1.yaml': autoscaler('v1', '10'),
			'2.yaml': autoscaler('v2', '9'),
			'3.yaml': yaml('ConfigMap', 'a', '  namespace: shop\n  resourceVersion: "12345678901234567890"\n'),
			'4.yaml': yaml('ConfigMap', 'a', '  namespace: shop\n  resourceVersion: "999"\n'),
			'5.yaml': yaml('ConfigMap', 'a', '  namespace: other\n  resourceVersion: "99999999999999999999999"\n'),
		});
		const cluster = await open();
		expect(
			await readResource(cluster, {apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler'}),
		).toMatchObject({apiVersion: 'autoscaling/v2'});
		expect(
			await readResource(cluster, {apiVersion: 'autoscaling/v2beta2', kind: 'HorizontalPodAutoscaler'}),
		).toMatchObject({apiVersion: 'autoscaling/v1'});
		expect(await readResource(cluster, {})).toMatchObject({metadata: {resourceVersion: '12345678901234567890'}});
		const listed = await cluster.list(
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				namespace: null,
				labelSelector: null,
				fieldSelector: null,
				limit: null,
			},
			neverAborted,
		);
		expect(listed.ok && listed.value).toHaveLength(2);
	});

	it('rereads a changed file', async () => {
		await save({'a.yaml': yaml('ConfigMap', 'a', 'data: {size: "1"}\n')});
		const cluster = await open();
		expect(await readResource(cluster, {})).toMatchObject({data: {size: '1'}});
		await save({'a.yaml': yaml('ConfigMap', 'a', 'data: {size: "200"}\n')});
		expect(await readResource(cluster, {})).toMatchObject({data: {size: '200'}});
		await save({'a.yaml': '# nothing\n'});
		expect(await readResource(cluster, {})).toBe('unseen');
	});

	it('reads a single file', async () => {
		await save({'all.yaml': `${yaml('ConfigMap', 'a')}---\n${yaml('ConfigMap', 'b')}`});
		expect(await readResource(await open(path.join(folder, 'all.yaml')), {name: 'b'})).toMatchObject({
			metadata: {name: 'b'},
		});
	});

	it('truncates excessively nested resources', async () => {
		await save({
			'a.json': `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"deep":${'['.repeat(5000)}${']'.repeat(5000)}}`,
		});
		const value = await readResource(await open(), {});
		expect(JSON.stringify(value).length).toBeLessThan(2000);
	});
});

describe('limits of a file dump', () => {
	it('cannot prove that a Secret is missing when the only Secrets are release records', async () => {
		await save({'record.json': buildRevisionRecord({revision: 1, status: 'deployed'}).raw});
		const cluster = await open();
		expect(await readResource(cluster, {kind: 'Secret', namespace: 'payments', name: 'password'})).toBe('unseen');
		await save({'other.yaml': yaml('Secret', 'other', '  namespace: payments\n')});
		expect(await readResource(cluster, {kind: 'Secret', namespace: 'payments', name: 'password'})).toBe('absent');
	});

	it('returns errors for dry runs, discovery, logs and kinds not in the dump', async () => {
		await save({'a.yaml': yaml('ConfigMap', 'a')});
		const cluster = await open();
		expect(await cluster.dryRunApply({object: {}, force: false, manager: 'helm'}, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'usage', message: wording(folder)},
		});
		expect(await cluster.discover(neverAborted)).toMatchObject({ok: false, problem: {code: 'not-found'}});
		expect(
			await cluster.log(
				{namespace: 'shop', pod: 'a', container: 'a', previous: false, lines: 1, bytes: 1},
				neverAborted,
			),
		).toMatchObject({ok: false, problem: {code: 'not-found'}});
		expect(
			await cluster.list(
				{
					apiVersion: 'v1',
					kind: 'Pod',
					namespace: 'shop',
					labelSelector: null,
					fieldSelector: null,
					limit: null,
				},
				neverAborted,
			),
		).toMatchObject({ok: false, problem: {message: wording(folder), hint: wording('kubectl get pod -n')}});
	});

	it('rejects invalid selectors', async () => {
		const cluster = await open();
		for (const selectors of [
			{labelSelector: 'a=(b', fieldSelector: null},
			{labelSelector: null, fieldSelector: 'a'},
		]) {
			expect(
				await cluster.list(
					{apiVersion: 'v1', kind: 'ConfigMap', namespace: null, limit: null, ...selectors},
					neverAborted,
				),
			).toMatchObject({ok: false, problem: {code: 'server-error'}});
		}
	});
});
