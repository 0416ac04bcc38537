import {describe, expect, it} from 'vitest';
import type {ObjectName} from '../../source/kubernetes/resource-name.ts';
import type {ResourceLookup} from '../../source/kubernetes/types.ts';
import type {Result} from '../../source/shared/result.ts';
import {failure, json} from '../support/contracts/api-replies.ts';
import type {ApiServer} from '../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../support/contracts/api-types.ts';
import {wording} from '../support/wording.ts';
import {createServerFactory, type ServedCluster} from './serve.ts';

const neverAborted = new AbortController().signal;

const deployments = {'apps/v1': [{kind: 'Deployment', plural: 'deployments', namespaced: true}]};
const serve = createServerFactory(deployments);

const configMap = (name: string, namespace = 'shop'): ObjectName => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	namespace,
	name,
});
const deployment = (name: string): ObjectName => ({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name});

const formatName = (index: number): string => `part-${String(index).padStart(3, '0')}`;
const configMaps = (count: number, from = 0): readonly ObjectName[] =>
	Array.from({length: count}, (_, index) => configMap(formatName(from + index)));

const put = ({put: store}: ApiServer, count: number, text = 'x'): void => {
	for (let index = 0; index < count; index++) {
		store({kind: 'ConfigMap', metadata: {namespace: 'shop', name: formatName(index)}, data: {text}});
	}
};

const toOutcomes = (results: ReadonlyArray<Result<ResourceLookup>>): readonly string[] =>
	results.map(result => (result.ok ? result.value.found : result.problem.code));

/** Reads the targets and returns the results along with the request paths, excluding discovery. */
const readAndTrace = async (
	{server, cluster}: ServedCluster,
	targets: readonly ObjectName[],
): Promise<{readonly found: readonly string[]; readonly asked: readonly string[]}> => {
	const before = server.requests.length;
	const found = toOutcomes(await cluster.read(targets, neverAborted));
	return {
		found,
		asked: server.requests
			.slice(before)
			.map(({path}) => path)
			.filter(path => path !== '/api' && path !== '/apis'),
	};
};

const allFound = (count: number): readonly string[] => Array.from({length: count}, () => 'here');

describe('reading resources of one kind and namespace', () => {
	it('gets a few resources individually', async () => {
		const served = await serve();
		put(served.server, 2);
		const {found, asked} = await readAndTrace(served, configMaps(2));
		expect(found).toEqual(allFound(2));
		expect(asked.toSorted()).toEqual([
			'/api/v1/namespaces/shop/configmaps/part-000',
			'/api/v1/namespaces/shop/configmaps/part-001',
		]);
	});

	it('lists many resources in one request', async () => {
		const served = await serve();
		put(served.server, 70);
		const {found, asked} = await readAndTrace(served, configMaps(70));
		expect(found).toEqual(allFound(70));
		expect(asked).toEqual(['/api/v1/namespaces/shop/configmaps']);
	});

	it('stops paging when individual requests would be cheaper', async () => {
		const served = await serve();
		put(served.server, 400);
		const {found, asked} = await readAndTrace(served, configMaps(3, 390));
		expect(found).toEqual(allFound(3));
		expect(asked.filter(path => path.endsWith('/configmaps')).length).toBeLessThanOrEqual(5);
		expect(asked.filter(path => path.includes('/configmaps/'))).toHaveLength(3);
	});

	it('stops paging when the resources are large', async () => {
		const served = await serve();
		put(served.server, 60, 'x'.repeat(50_000));
		const {found, asked} = await readAndTrace(served, configMaps(3, 50));
		expect(found).toEqual(allFound(3));
		expect(asked.filter(path => path.endsWith('/configmaps'))).toHaveLength(1);
	});

	it('excludes Helm release records when listing Secrets', async () => {
		const served = await serve();
		for (const name of ['a', 'b', 'c']) {
			served.server.put({kind: 'Secret', type: 'Opaque', metadata: {namespace: 'shop', name}});
			served.server.put({
				kind: 'Secret',
				type: 'helm.sh/release.v1',
				metadata: {namespace: 'shop', name: `sh.helm.release.v1.${name}.v1`},
			});
		}

		const secret = (name: string): ObjectName => ({...configMap(name), kind: 'Secret'});
		const {found} = await readAndTrace(
			served,
			['a', 'b', 'c', 'gone'].map(name => secret(name)),
		);
		expect(found).toEqual(['here', 'here', 'here', 'absent']);
		expect(served.server.requests.find(({path}) => path.endsWith('/secrets'))!.query.get('fieldSelector')).toBe(
			'type!=helm.sh/release.v1',
		);
		const record = await readAndTrace(
			served,
			['a', 'b', 'sh.helm.release.v1.a.v1'].map(name => secret(name)),
		);
		expect(record.found).toEqual(allFound(3));
	});

	it('falls back to individual requests when list is forbidden', async () => {
		const served = await serve({checkAccess: ({verb}) => verb === 'get'});
		put(served.server, 4);
		const {found, asked} = await readAndTrace(served, configMaps(5));
		expect(found).toEqual([...allFound(4), 'absent']);
		expect(asked).toHaveLength(6);
	});

	it('falls back to individual requests when list fails', async () => {
		const served = await serve({
			before: ({path}) =>
				path.endsWith('/configmaps') ? failure(500, 'InternalError', 'one of them cannot be decoded') : null,
		});
		put(served.server, 4);
		const {found} = await readAndTrace(served, configMaps(4));
		expect(found).toEqual(allFound(4));
	});
});

describe('read errors', () => {
	it('names the missing permission and reads the remaining resources', async () => {
		const served = await serve({checkAccess: ({resource}) => resource !== 'deployments'});
		put(served.server, 4);
		const results = await served.cluster.read([...configMaps(4), deployment('api')], neverAborted);
		expect(toOutcomes(results)).toEqual([...allFound(4), 'forbidden']);
		expect(results.at(-1)).toMatchObject({
			problem: {message: wording('deployments.apps'), hint: wording('deployments.apps', '--context')},
		});
	});

	it('fails all reads early when the credentials are rejected', async () => {
		let isRefused = false;
		const {server, cluster} = await serve({
			before: () => (isRefused ? failure(401, 'Unauthorized', 'Unauthorized') : null),
		});
		put(server, 2);
		await cluster.discover(neverAborted);
		isRefused = true;
		const before = server.requests.length;
		expect(new Set(toOutcomes(await cluster.read([...configMaps(60), deployment('api')], neverAborted)))).toEqual(
			new Set(['unauthorized']),
		);
		expect(server.requests.length - before).toBeLessThanOrEqual(2);
	});

	const noResponse = Promise.withResolvers<null>().promise;

	it('waits for only one timeout per unresponsive kind', async () => {
		const {server, cluster} = await serve(
			{before: async ({path}) => (path.includes('deployments') ? noResponse : null)},
			{requestTimeout: 60},
		);
		put(server, 1);
		const results = await cluster.read(
			[...Array.from({length: 40}, (_, index) => deployment(`d-${index}`)), configMap(formatName(0))],
			neverAborted,
		);
		expect(toOutcomes(results)).toEqual([...Array.from({length: 40}, () => 'timed-out'), 'here']);
		expect(server.requests.filter(({path}) => path.includes('deployments'))).toHaveLength(1);
	});

	it('reports an error, not a missing resource, when the API group is unavailable', async () => {
		const {cluster} = await serve({groups: {'metrics.k8s.io/v1beta1': null}});
		const target = {...configMap('x'), apiVersion: 'metrics.k8s.io/v1beta1', kind: 'PodMetrics'};
		expect(
			toOutcomes(await cluster.read([target, {...target, apiVersion: 'metrics.k8s.io/v1'}], neverAborted)),
		).toEqual(['server-error', 'server-error']);
		expect(
			await cluster.list({...target, labelSelector: null, fieldSelector: null, limit: null}, neverAborted),
		).toMatchObject({ok: false, problem: {code: 'server-error'}});
	});

	it('reports an error when the response is not a resource', async () => {
		const {cluster} = await serve({before: ({path}) => (path.endsWith('/x') ? json({hello: 'portal'}) : null)});
		expect(toOutcomes(await cluster.read([configMap('x')], neverAborted))).toEqual(['server-error']);
	});

	it('stops reading when aborted', async () => {
		const controller = new AbortController();
		const {cluster} = await serve({
			before({path}) {
				if (path.includes('/configmaps/')) {
					controller.abort();
				}

				return null;
			},
		});
		expect(
			toOutcomes(await cluster.read([configMap('x', 'one'), configMap('x', 'two')], controller.signal)),
		).toEqual(['interrupted', 'interrupted']);
	});
});

describe('API changes between reads', () => {
	it('refreshes discovery and uses another version when one is removed', async () => {
		const groups: Record<string, ApiServerOptions['groups'][string]> = {'apps/v1beta1': deployments['apps/v1']};
		const {server, cluster} = await serve({groups});
		server.put({kind: 'Deployment', apiVersion: 'apps/v1beta1', metadata: {namespace: 'shop', name: 'api'}});
		expect(
			toOutcomes(await cluster.read([{...deployment('api'), apiVersion: 'apps/v1beta1'}], neverAborted)),
		).toEqual(['here']);
		delete groups['apps/v1beta1'];
		groups['apps/v1'] = deployments['apps/v1'];
		expect(await cluster.read([{...deployment('api'), apiVersion: 'apps/v1beta1'}], neverAborted)).toMatchObject([
			{ok: true, value: {found: 'here', value: {apiVersion: 'apps/v1'}}},
		]);
	});

	it('reports resources as absent when their kind is removed', async () => {
		const groups: Record<string, ApiServerOptions['groups'][string]> = {...deployments};
		const {cluster} = await serve({groups});
		await cluster.discover(neverAborted);
		delete groups['apps/v1'];
		expect(
			toOutcomes(
				await cluster.read(
					[deployment('api'), deployment('web'), deployment('db'), deployment('cache')],
					neverAborted,
				),
			),
		).toEqual(['absent', 'absent', 'absent', 'absent']);
	});
});

describe('requests', () => {
	it('limits concurrency to 32 requests across all callers', async () => {
		let running = 0;
		let peakConcurrency = 0;
		const full = Promise.withResolvers<undefined>();
		const {server, cluster} = await serve({
			async before({path}) {
				if (!path.includes('/configmaps/')) {
					return null;
				}

				running += 1;
				peakConcurrency = Math.max(peakConcurrency, running);
				if (running === 32) {
					full.resolve(undefined);
				}

				await full.promise;
				running -= 1;
				return null;
			},
		});
		await Promise.all(
			Array.from({length: 4}, async () =>
				cluster.read(
					Array.from({length: 20}, (_, index) => configMap('x', `n-${index}`)),
					neverAborted,
				),
			),
		);
		expect(peakConcurrency).toBe(32);
		expect(server.connections()).toBeLessThanOrEqual(34);
	});

	it('shares one discovery request between concurrent callers', async () => {
		const {server, cluster} = await serve();
		await Promise.all([
			cluster.read([configMap('x')], neverAborted),
			cluster.read([deployment('x')], neverAborted),
		]);
		expect(server.requests.filter(({path}) => path === '/apis')).toHaveLength(1);
	});
});

describe('listing', () => {
	const query = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		namespace: 'shop',
		labelSelector: null,
		fieldSelector: null,
		limit: null,
	};

	it('follows pagination to the end', async () => {
		const {server, cluster} = await serve();
		put(server, 1100);
		const listed = await cluster.list(query, neverAborted);
		expect(listed.ok && listed.value).toHaveLength(1100);
		expect(
			server.requests
				.filter(({path}) => path.endsWith('/configmaps'))
				.map(({query: asked}) => asked.get('limit')),
		).toEqual(['500', '500', '500']);
	});

	it('passes the limit to the server', async () => {
		const {server, cluster} = await serve();
		put(server, 30);
		const listed = await cluster.list({...query, limit: 12}, neverAborted);
		expect(listed.ok && listed.value).toHaveLength(12);
		expect(server.requests.at(-1)!.query.get('limit')).toBe('12');
	});

	it('restarts when the continue token expires', async () => {
		const {server, cluster} = await serve({
			before({query: asked}, index) {
				if (asked.has('continue') && index < 6) {
					server.expireTokens();
				}

				return null;
			},
		});
		put(server, 700);
		const listed = await cluster.list(query, neverAborted);
		const all = listed.ok ? listed.value.map(value => JSON.stringify(value)) : [];
		expect(all).toHaveLength(700);
		expect([...new Set(all)]).toEqual(all);
	});

	it('names the missing permission', async () => {
		const {cluster} = await serve({checkAccess: () => false});
		expect(await cluster.list({...query, apiVersion: 'apps/v1', kind: 'Deployment'}, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', message: wording('deployments.apps')},
		});
	});
});
