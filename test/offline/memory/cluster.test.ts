import {describe, expect, it} from 'vitest';
import {createMemoryBackend} from '../../../source/offline/memory/backend.ts';
import {createRecordedCluster} from '../../../source/offline/memory/cluster.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {coreKinds} from '../../support/contracts/api-discovery.ts';
import type {ApiObject} from '../../support/contracts/api-types.ts';
import {objectWriterContract} from '../../support/contracts/object-writer.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';

const scenarioObject = (object: ApiObject) => ({
	apiVersion: 'v1',
	kind: object.kind,
	namespace: object.metadata.namespace ?? null,
	name: object.metadata.name,
	value: object as unknown as JsonValue,
});

const createBackend = (objects: readonly ApiObject[]) =>
	createMemoryBackend(
		{
			...emptyScenario,
			kinds: coreKinds.map(kind => ({apiVersion: 'v1', ...kind})),
			objects: objects.map(object => scenarioObject(object)),
		},
		{clock: stoppedClock(0), namespace: 'shop', driver: null},
	);

objectWriterContract('memory', async objects => {
	const {cluster, objects: writer, live} = createBackend(objects);
	return {
		objects: writer,
		cluster,
		async touch(object) {
			const {value, ...target} = scenarioObject(object);
			live.write(target, value);
		},
		async remove(object) {
			live.remove(scenarioObject(object));
		},
		async close() {
			// There is nothing to clean up.
		},
	};
});

describe('in-memory deletion', () => {
	const {signal} = new AbortController();
	const parentAndChild = (): readonly ApiObject[] => [
		{kind: 'ConfigMap', metadata: {name: 'parent', namespace: 'shop', uid: 'parent-uid', resourceVersion: '1'}},
		{
			kind: 'ConfigMap',
			metadata: {
				name: 'child',
				namespace: 'shop',
				uid: 'child-uid',
				resourceVersion: '2',
				ownerReferences: [{kind: 'ConfigMap', name: 'parent', uid: 'parent-uid'}],
			},
		},
	];

	it.each([
		['Background', 0],
		['Orphan', 1],
	] as const)('deletes with %s propagation and leaves %i dependents', async (propagation, remaining) => {
		const {cluster, objects} = createBackend(parentAndChild());
		const [result] = await cluster.read(
			[{apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'parent'}],
			signal,
		);
		const parent = result?.ok === true && result.value.found === 'here' ? result.value.value : null;
		expect(await objects.remove(parent, propagation)).toEqual({ok: true, value: null});
		const listed = await cluster.list(
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				namespace: 'shop',
				labelSelector: null,
				fieldSelector: null,
				limit: null,
			},
			signal,
		);
		expect(listed).toMatchObject({ok: true, value: {length: remaining}});
	});
});

const neverAborted = new AbortController().signal;

const target = {apiVersion: 'v1', kind: 'ConfigMap', namespace: null, name: 'settings'};

const objects = [
	{
		...target,
		namespace: 'payments',
		value: {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'settings', namespace: 'payments'}},
	},
];

describe('a recorded cluster', () => {
	it('loads once, on first use', async () => {
		let loaded = 0;
		const cluster = createRecordedCluster(async () => {
			loaded += 1;
			return ok({...emptyScenario, objects});
		}, null);
		expect(loaded).toBe(0);
		expect(await cluster.read([target], neverAborted)).toEqual([
			{ok: true, value: {found: 'here', value: objects[0]!.value}},
		]);
		await cluster.identity(neverAborted);
		expect(loaded).toBe(1);
	});

	it('reports a resource as absent only if its kind and namespace were recorded', async () => {
		const cluster = createRecordedCluster(async () => ok({...emptyScenario, objects}), null);
		expect(
			await cluster.read(
				[
					{...target, name: 'gone'},
					{...target, namespace: 'shop'},
					{...target, kind: 'Secret'},
				],
				neverAborted,
			),
		).toEqual(['absent', 'unseen', 'unseen'].map(found => ({ok: true, value: {found}})));
	});

	it('reports a resource as absent if its kind and namespace were fully listed', async () => {
		const listed = [
			{apiVersion: 'v1', kind: 'Secret', namespaces: ['payments']},
			{apiVersion: 'apps/v1beta1', kind: 'Deployment', namespaces: ['payments']},
		];
		const cluster = createRecordedCluster(async () => ok({...emptyScenario, objects, listed}), null);
		const query = [
			{kind: 'Secret'},
			{kind: 'Secret', namespace: 'shop'},
			{kind: 'Secret', apiVersion: 'example.test/v1'},
			{kind: 'Deployment', apiVersion: 'apps/v1'},
			{kind: 'Node'},
		];
		expect(
			await cluster.read(
				query.map(each => ({...target, ...each})),
				neverAborted,
			),
		).toEqual(['absent', 'unseen', 'unseen', 'absent', 'unseen'].map(found => ({ok: true, value: {found}})));
	});

	it('returns an empty list only for kinds that were recorded', async () => {
		const query = {labelSelector: null, fieldSelector: null, limit: null};
		const unlisted = createRecordedCluster(async () => ok({...emptyScenario, objects}), null);
		expect(await unlisted.list({...target, kind: 'Secret', ...query}, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'not-found'},
		});
		expect(await unlisted.read([{...target, kind: 'Secret'}], neverAborted)).toMatchObject([
			{value: {found: 'unseen'}},
		]);
		expect(
			await unlisted.list({...target, namespace: 'payments', ...query, labelSelector: 'app=other'}, neverAborted),
		).toEqual({ok: true, value: []});
		expect(await unlisted.read([{...target, namespace: 'payments', name: 'gone'}], neverAborted)).toMatchObject([
			{value: {found: 'absent'}},
		]);
		const fullyListed = createRecordedCluster(
			async () =>
				ok({...emptyScenario, objects, listed: [{apiVersion: 'v1', kind: 'Secret', namespaces: ['payments']}]}),
			null,
		);
		expect(
			await fullyListed.list({...target, kind: 'Secret', namespace: 'payments', ...query}, neverAborted),
		).toEqual({ok: true, value: []});
	});

	it('rejects a server-side dry run', async () => {
		const cluster = createRecordedCluster(async () => ok(emptyScenario), null);
		expect(await cluster.dryRunApply({object: {}, force: false, manager: 'helm'}, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'usage'},
		});
		expect(
			await cluster.log(
				{namespace: 'payments', pod: 'a', container: 'a', previous: false, lines: 1, bytes: 1},
				neverAborted,
			),
		).toEqual({ok: true, value: null});
	});

	it('fails every read when the recording cannot be loaded', async () => {
		const cluster = createRecordedCluster(async () => fail('input-unreadable', 'It is broken.'), null);
		expect(await cluster.read([target, target], neverAborted)).toMatchObject([
			{ok: false, problem: {code: 'input-unreadable'}},
			{ok: false},
		]);
		expect(
			await cluster.list({...target, labelSelector: null, fieldSelector: null, limit: null}, neverAborted),
		).toMatchObject({ok: false, problem: {code: 'input-unreadable'}});
	});
});
