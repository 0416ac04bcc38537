/** Contract tests that every `Cluster` implementation must pass. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {ObjectName} from '../../../source/kubernetes/resource-name.ts';
import type {Cluster, ListQuery, ResourceLookup} from '../../../source/kubernetes/types.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import type {Result} from '../../../source/shared/result.ts';
import type {ApiKind} from './api-types.ts';

/** A resource as the API server returns it. */
export type ResourceFixture = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {
		readonly name: string;
		readonly namespace?: string;
		readonly uid: string;
		readonly resourceVersion: string;
		readonly creationTimestamp: string;
		readonly labels: Readonly<Record<string, string>>;
		readonly managedFields: ReadonlyArray<Readonly<Record<string, JsonValue>>>;
	};
	readonly [key: string]: JsonValue;
};

export type ClusterFixture = {
	readonly cluster: Cluster;
	/** Whether this is a file dump, which may be incomplete. */
	readonly isFolder: boolean;
	/** The expected username, or null if the implementation has none. */
	readonly person: string | null;
	readonly close: () => Promise<void>;
};

/** The non-core kinds that the cluster under test must serve. */
export const servedGroups: Readonly<Record<string, readonly ApiKind[]>> = {
	'apps/v1': [{kind: 'Deployment', plural: 'deployments', namespaced: true}],
	'rbac.authorization.k8s.io/v1': [{kind: 'ClusterRole', plural: 'clusterroles', namespaced: false}],
};

/** The default namespace for lookups. */
export const sessionNamespace = 'shop';

const neverAborted = new AbortController().signal;
let count = 0;

type Content = Readonly<Record<string, JsonValue>> & {readonly labels?: Readonly<Record<string, string>>};

/** Builds a resource from a type such as `v1 ConfigMap` and a NAMESPACE/NAME address. */
const object = (
	type: string,
	address: string,
	{labels = {}, ...more}: Content = {},
	...[manager, operation]: readonly [manager: string, operation: string] | readonly []
): ResourceFixture => {
	const [apiVersion, kind] = type.split(' ') as [string, string];
	const [namespace, name] = address.split('/');
	count += 1;
	return {
		apiVersion,
		kind,
		metadata: {
			name: name!,
			...(namespace !== '' && {namespace}),
			uid: `0b61c1d2-7f1e-4f0f-9d0d-${String(count).padStart(12, '0')}`,
			resourceVersion: String(7000 + count),
			creationTimestamp: '2026-11-02T03:00:00Z',
			labels,
			managedFields: [
				{
					manager: manager ?? 'helm',
					operation: operation ?? 'Apply',
					apiVersion,
					time: '2026-11-02T03:04:05Z',
					fieldsType: 'FieldsV1',
					fieldsV1: {'f:data': {'f:size': {}}},
				},
			],
		},
		...more,
	};
};

const helm = {'app.kubernetes.io/managed-by': 'Helm'};

const deployment = (address: string): ResourceFixture =>
	object('apps/v1 Deployment', address, {
		spec: {replicas: 2, template: {spec: {containers: [{name: 'api', image: 'registry.example.test/api:1.4.0'}]}}},
		labels: {...helm, app: 'api'},
	});

const many = Array.from({length: 30}, (_, index) =>
	object('v1 ConfigMap', `many/part-${String(index).padStart(2, '0')}`, {data: {size: String(index)}}),
);

/** A ConfigMap with a field that kubectl edit took over from Helm. */
export const contested = object('v1 ConfigMap', 'shop/contested', {data: {size: '7'}}, 'kubectl-edit', 'Update');

const objects: readonly ResourceFixture[] = [
	deployment('shop/api'),
	deployment('payments/api'),
	object('v1 ConfigMap', 'shop/settings', {
		data: {'app.properties': 'a=1\nb=2\n', size: '10'},
		immutable: true,
		labels: {...helm, tier: 'front'},
	}),
	object('v1 ConfigMap', 'shop/limits', {data: {size: '11'}, count: 9_007_199_254_740_991, labels: {tier: 'back'}}),
	object('v1 ConfigMap', 'payments/settings', {data: {size: '12'}, labels: {tier: 'front'}}),
	object('rbac.authorization.k8s.io/v1 ClusterRole', '/viewer', {
		rules: [{apiGroups: [''], resources: ['pods'], verbs: ['get']}],
		labels: helm,
	}),
	object('v1 Event', 'shop/api.17', {
		type: 'Warning',
		reason: 'Failed',
		message: 'pull failed',
		involvedObject: {kind: 'Pod', name: 'api-1'},
	}),
	object('v1 Event', 'shop/api.18', {
		type: 'Normal',
		reason: 'Pulled',
		message: 'pulled',
		involvedObject: {kind: 'Pod', name: 'api-2'},
	}),
	contested,
	...many,
];

const name = (apiVersion: string, kind: string, namespace: string | null, resourceName: string): ObjectName => ({
	apiVersion,
	kind,
	namespace,
	name: resourceName,
});

const configMap = (namespace: string | null, resourceName: string): ObjectName =>
	name('v1', 'ConfigMap', namespace, resourceName);

/** Reduces each result to its lookup status or error code. */
const toOutcomes = (results: ReadonlyArray<Result<ResourceLookup>>): readonly string[] =>
	results.map(result => (result.ok ? result.value.found : result.problem.code));

const getFoundValue = (result: Result<ResourceLookup> | undefined): JsonValue =>
	result?.ok === true && result.value.found === 'here' ? result.value.value : null;

export const clusterContract = (
	adapter: string,
	setUp: (fixture: readonly ResourceFixture[]) => Promise<ClusterFixture>,
): void => {
	describe(`Cluster contract (${adapter})`, () => {
		let fixture: ClusterFixture;

		beforeEach(async () => {
			fixture = await setUp(objects);
		});

		afterEach(async () => {
			await fixture.close();
		});

		const list = async (query: Partial<ListQuery>): Promise<readonly string[] | string> => {
			const listed = await fixture.cluster.list(
				{
					apiVersion: 'v1',
					kind: 'ConfigMap',
					namespace: 'shop',
					labelSelector: null,
					fieldSelector: null,
					limit: null,
					...query,
				},
				neverAborted,
			);
			return listed.ok
				? listed.value
						.map(value => {
							const {metadata} = value as ResourceFixture;
							return `${metadata.namespace ?? ''}/${metadata.name}`;
						})
						.toSorted()
				: listed.problem.code;
		};

		describe('read', () => {
			it('returns full resources in request order, including duplicates', async () => {
				const results = await fixture.cluster.read(
					[
						configMap('shop', 'settings'),
						name('apps/v1', 'Deployment', 'shop', 'api'),
						configMap('shop', 'limits'),
						configMap('shop', 'settings'),
					],
					neverAborted,
				);
				expect(results.map(result => getFoundValue(result))).toEqual([
					objects[2],
					objects[0],
					objects[3],
					objects[2],
				]);
			});

			it('returns many resources of one kind and namespace', async () => {
				const results = await fixture.cluster.read(
					many.toReversed().map(({metadata}) => configMap('many', metadata.name)),
					neverAborted,
				);
				expect(results.map(result => getFoundValue(result))).toEqual(many.toReversed());
			});

			it('distinguishes resources with the same name by kind and namespace', async () => {
				const results = await fixture.cluster.read(
					[
						configMap('payments', 'settings'),
						name('apps/v1', 'Deployment', 'payments', 'api'),
						configMap('shop', 'api'),
					],
					neverAborted,
				);
				expect(results.map(result => getFoundValue(result))).toEqual([objects[4], objects[1], null]);
			});

			it('defaults to the session namespace and ignores it for cluster-scoped kinds', async () => {
				const results = await fixture.cluster.read(
					[
						configMap(null, 'settings'),
						name('rbac.authorization.k8s.io/v1', 'ClusterRole', 'shop', 'viewer'),
					],
					neverAborted,
				);
				expect(results.map(result => getFoundValue(result))).toEqual([objects[2], objects[5]]);
			});

			it.each(['apps/v1beta2', 'extensions/v1beta1'])('reads %s through the served version', async stored => {
				const [result] = await fixture.cluster.read([name(stored, 'Deployment', 'shop', 'api')], neverAborted);
				expect(getFoundValue(result)).toMatchObject({
					apiVersion: 'apps/v1',
					kind: 'Deployment',
					metadata: {name: 'api'},
				});
			});

			it('reports a resource as absent only when that is certain', async () => {
				const results = await fixture.cluster.read(
					[
						configMap('shop', 'gone'),
						name('apps/v1', 'Deployment', 'shop', 'gone'),
						configMap('empty', 'settings'),
						name('apps/v1', 'Deployment', 'many', 'api'),
						name('widgets.example.test/v1', 'Widget', 'shop', 'api'),
					],
					neverAborted,
				);
				const uncoveredStatus = fixture.isFolder ? 'unseen' : 'absent';
				expect(toOutcomes(results)).toEqual([
					'absent',
					'absent',
					uncoveredStatus,
					uncoveredStatus,
					uncoveredStatus,
				]);
			});

			it('reports an invalid name as absent', async () => {
				const results = await fixture.cluster.read(
					[configMap('shop', '..'), configMap('shop', 'a/b'), configMap('shop', '')],
					neverAborted,
				);
				expect(toOutcomes(results)).toEqual(['absent', 'absent', 'absent']);
			});

			it('returns an empty list for no targets', async () => {
				expect(await fixture.cluster.read([], neverAborted)).toEqual([]);
			});

			it('stops when the signal aborts', async () => {
				expect(
					toOutcomes(
						await fixture.cluster.read(
							[configMap('shop', 'settings'), configMap('shop', 'limits')],
							AbortSignal.abort(),
						),
					),
				).toEqual(['interrupted', 'interrupted']);
			});
		});

		describe('list', () => {
			it('returns full resources of one kind and namespace', async () => {
				const listed = await fixture.cluster.list(
					{
						apiVersion: 'apps/v1',
						kind: 'Deployment',
						namespace: 'shop',
						labelSelector: null,
						fieldSelector: null,
						limit: null,
					},
					neverAborted,
				);
				expect(listed).toEqual({ok: true, value: [objects[0]]});
			});

			it('lists across namespaces and lists cluster-scoped resources', async () => {
				expect(await list({apiVersion: 'apps/v1', kind: 'Deployment', namespace: null})).toEqual([
					'payments/api',
					'shop/api',
				]);
				expect(
					await list({apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', namespace: null}),
				).toEqual(['/viewer']);
			});

			it('filters by label selector', async () => {
				expect(await list({labelSelector: 'tier=front'})).toEqual(['shop/settings']);
				expect(await list({labelSelector: 'tier!=front'})).toEqual(['shop/contested', 'shop/limits']);
				expect(await list({labelSelector: 'tier,app.kubernetes.io/managed-by=Helm', namespace: null})).toEqual([
					'shop/settings',
				]);
				expect(await list({labelSelector: 'tier=none'})).toEqual([]);
			});

			it('filters by field selector', async () => {
				expect(await list({kind: 'Event', fieldSelector: 'type=Warning'})).toEqual(['shop/api.17']);
				expect(await list({kind: 'Event', fieldSelector: 'involvedObject.name=api-2,type!=Warning'})).toEqual([
					'shop/api.18',
				]);
				expect(await list({fieldSelector: 'metadata.name=limits'})).toEqual(['shop/limits']);
			});

			it('honors the limit', async () => {
				expect(await list({namespace: 'many', limit: 7})).toHaveLength(7);
				expect(await list({namespace: 'many', limit: 30})).toHaveLength(30);
				expect(await list({namespace: 'many', limit: 0})).toEqual([]);
				expect(await list({namespace: 'many'})).toHaveLength(30);
			});

			it('returns an empty list when nothing exists, or an error for a file dump', async () => {
				const nothing = fixture.isFolder ? 'not-found' : [];
				expect(await list({namespace: 'empty'})).toEqual(nothing);
				expect(await list({apiVersion: 'widgets.example.test/v1', kind: 'Widget'})).toEqual(nothing);
			});

			it('stops when the signal aborts', async () => {
				expect(
					await fixture.cluster.list(
						{
							apiVersion: 'v1',
							kind: 'ConfigMap',
							namespace: null,
							labelSelector: null,
							fieldSelector: null,
							limit: null,
						},
						AbortSignal.abort(),
					),
				).toMatchObject({ok: false, problem: {code: 'interrupted'}});
			});
		});

		describe('dryRunApply', () => {
			const desired = (resourceName: string, size: string): JsonValue => ({
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {name: resourceName, namespace: 'shop'},
				data: {size},
			});
			const dryRun = async (query: JsonValue, force = false): Promise<unknown> => {
				const result = await fixture.cluster.dryRunApply({object: query, force, manager: 'helm'}, neverAborted);
				return result.ok ? result.value : result.problem.code;
			};

			/** A file dump cannot run a dry run, so it returns a usage error. */
			const orUsage = (result: object): unknown =>
				fixture.isFolder ? 'usage' : (expect.objectContaining(result) as unknown);

			it('returns the applied resource without storing it', async () => {
				expect(await dryRun(desired('limits', '12'))).toEqual(
					orUsage({kind: 'applied', value: expect.objectContaining({data: {size: '12'}}) as unknown}),
				);
				const [result] = await fixture.cluster.read([configMap('shop', 'limits')], neverAborted);
				expect(getFoundValue(result)).toEqual(objects[3]);
			});

			it('reports field conflicts and overrides them when forced', async () => {
				expect(await dryRun(desired('contested', '8'))).toEqual(
					orUsage({
						kind: 'conflict',
						conflicts: [{manager: 'kubectl-edit', subresource: null, apiVersion: 'v1', path: '.data.size'}],
						message: 'Apply failed with 1 conflict: conflict with "kubectl-edit" using v1: .data.size',
					}),
				);
				expect(await dryRun(desired('contested', '8'), true)).toEqual(
					orUsage({kind: 'applied', value: expect.objectContaining({data: {size: '8'}}) as unknown}),
				);
				expect(await dryRun(desired('contested', '7'))).toEqual(orUsage({kind: 'applied'}));
			});

			it('rejects an API version that is not served', async () => {
				expect(
					await dryRun({
						apiVersion: 'apps/v1beta2',
						kind: 'Deployment',
						metadata: {name: 'api', namespace: 'shop'},
					}),
				).toEqual(
					orUsage({
						kind: 'refused',
						code: 'not-found',
						message: 'no matches for kind "Deployment" in version "apps/v1beta2"',
					}),
				);
			});
		});

		describe('checkAccess', () => {
			const permissions = [
				{verb: 'list', group: '', resource: 'pods', namespace: 'shop'},
				{verb: 'patch', group: 'apps', resource: 'deployments', namespace: 'payments'},
				{verb: 'get', group: 'rbac.authorization.k8s.io', resource: 'clusterroles', namespace: null},
			] as const;

			it('returns one result per permission, or an error for a file dump', async () => {
				const access = await fixture.cluster.checkAccess(permissions, neverAborted);
				expect(access).toMatchObject(
					fixture.isFolder
						? {ok: false, problem: {code: 'not-found'}}
						: {ok: true, value: [true, true, true]},
				);
			});

			it('stops when the signal aborts', async () => {
				expect(await fixture.cluster.checkAccess(permissions, AbortSignal.abort())).toMatchObject({
					ok: false,
					problem: {code: fixture.isFolder ? 'not-found' : 'interrupted'},
				});
			});
		});

		describe('whoAmI', () => {
			it('returns the username or null, or an error for a file dump', async () => {
				const person = await fixture.cluster.whoAmI(neverAborted);
				expect(person).toEqual(
					fixture.isFolder
						? {ok: false, problem: expect.objectContaining({code: 'not-found'}) as unknown}
						: {ok: true, value: fixture.person},
				);
			});

			it('stops when the signal aborts', async () => {
				expect(await fixture.cluster.whoAmI(AbortSignal.abort())).toMatchObject({
					ok: false,
					problem: {code: fixture.isFolder ? 'not-found' : 'interrupted'},
				});
			});
		});

		describe('discovery and identity', () => {
			it('returns served APIs and a cluster uid, except for a file dump', async () => {
				const discovery = await fixture.cluster.discover(neverAborted);
				expect(discovery).toMatchObject(
					fixture.isFolder
						? {ok: false, problem: {code: 'not-found'}}
						: {ok: true, value: {unavailableGroups: []}},
				);
				expect(await fixture.cluster.identity(neverAborted)).toMatchObject({
					ok: true,
					value: {namespace: sessionNamespace, uid: fixture.isFolder ? null : (expect.any(String) as string)},
				});
			});
		});
	});
};
