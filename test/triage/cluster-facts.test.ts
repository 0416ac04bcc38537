/** Collects related cluster state from recordings, with some responses denied or replaced. */
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import type {Cluster, PermissionQuery} from '../../source/kubernetes/types.ts';
import {createCachedSession} from '../../source/session/cache.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import type {Session} from '../../source/session/types.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {
	readOrphanedResources,
	readRelatedClusterFacts,
	type RelatedClusterFacts,
} from '../../source/triage/collect/cluster.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();

const open = async (name: string): Promise<Session> =>
	createRealSession({from: path.join(import.meta.dirname, '../../fixtures/scenarios', name)});

/** Presents a recording as a live cluster and overrides some of its methods. */
const withClusterOverrides = (session: Session, cluster: Partial<Cluster> = {}): Session => ({
	...session,
	backend: 'cluster',
	cluster: {...session.cluster!, ...cluster},
});

const collectClusterFacts = async (session: Session, name = 'api'): Promise<RelatedClusterFacts> =>
	readRelatedClusterFacts(
		createCachedSession(session),
		await valueOf(loadHistory(session, {namespace: 'payments', name}, signal)),
		signal,
	);

const forbidden = fail('forbidden', 'You may not.');

describe('ownership', () => {
	it("checks whether the other release's latest revision includes the resource", async () => {
		const {ownership} = await collectClusterFacts(await open('taken-by-release-helm4'));
		expect(ownership).toMatchObject({
			known: true,
			value: [
				{name: 'api-config', owner: {kind: 'this-release'}},
				{
					name: 'shared',
					revisions: [1],
					owner: {kind: 'other-release', namespace: 'payments', name: 'other', lists: 'yes'},
					keep: {stored: false, live: false},
				},
			],
		});
	});

	it('detects an owning release that has no records', async () => {
		const {ownership} = await collectClusterFacts(await open('stolen-object-helm3'));
		const owners = ownership.known
			? ownership.value.map(({kind, owner}) => [kind, owner.kind === 'other-release' ? owner.lists : owner.kind])
			: [];
		expect(Object.fromEntries(owners)).toEqual({
			ConfigMap: 'no-release',
			Deployment: 'this-release',
			Secret: 'this-release',
			Service: 'this-release',
		});
	});

	it("reports unknown when the other release's records are forbidden", async () => {
		const session = await open('taken-by-release-helm4');
		const found = await collectClusterFacts({
			...session,
			store: {
				...session.store,
				async *list(scope, abortSignal) {
					return scope.name === 'other' ? forbidden : yield* session.store.list(scope, abortSignal);
				},
			},
		});
		expect(found.ownership).toMatchObject({known: true, value: [{}, {name: 'shared', owner: {lists: 'unknown'}}]});
	});

	it('reports the missing permission for each resource', async () => {
		const {ownership} = await collectClusterFacts(
			withClusterOverrides(await open('stolen-object-helm4'), {
				read: async targets => targets.map(() => forbidden),
			}),
		);
		expect(ownership.known ? ownership.value.map(({owner}) => owner) : []).toContainEqual({
			kind: 'unknown',
			verb: 'get ConfigMap',
		});
	});

	it('checks the owner of a resource named in a log', async () => {
		const session = await open('owned-by-another-helm4');
		const logErrors = explainLog(
			'Error: INSTALLATION FAILED: Unable to continue with install: ConfigMap "api-config" in namespace "payments" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "api"\n',
		);
		const {triage} = await valueOf(
			triageRelease(
				session,
				{namespace: 'payments', name: 'api', live: true, log: {name: 'ci.log', findings: logErrors}},
				signal,
			),
		);
		expect(triage.findings[0]).toMatchObject({row: 'ownership-refused', recommended: 'adopt'});
		expect(triage.findings[0]?.evidence).toContainEqual({
			what: wording(),
			where: 'ConfigMap/payments/api-config',
			seen: true,
			revision: null,
		});
	});

	it('skips the check for a folder without live resources', async () => {
		const session = await open('stolen-object-helm4');
		expect(
			await collectClusterFacts({
				...session,
				cluster: {...session.cluster!, read: async targets => targets.map(() => ok({found: 'unseen'}))},
			}),
		).toMatchObject({ownership: {known: false, why: 'not-asked'}});
	});
});

describe('discovery', () => {
	it('finds a removed API, the revisions that use it and its replacement', async () => {
		const {apis} = await collectClusterFacts(await open('removed-api-helm4'));
		expect(apis).toEqual({
			known: true,
			value: {
				gone: [
					{
						apiVersion: 'payments.example.test/v1beta1',
						kind: 'Widget',
						revisions: [3, 1],
						objects: ['Widget.payments.example.test/payments/api'],
						successor: {apiVersion: 'payments.example.test/v1', kind: 'Widget'},
						live: 1,
					},
				],
				unavailableGroups: [],
			},
		});
	});

	it('does not treat an unavailable API group as removed', async () => {
		const session = await open('removed-api-helm4');
		const {apis} = await collectClusterFacts(
			withClusterOverrides(session, {
				async discover(abortSignal) {
					const found = await session.cluster!.discover(abortSignal);
					return found.ok
						? ok({...found.value, unavailableGroups: ['payments.example.test/v1beta1']})
						: found;
				},
			}),
		);
		expect(apis).toEqual({known: true, value: {gone: [], unavailableGroups: ['payments.example.test/v1beta1']}});
	});

	it('reports no removed APIs when discovery fails or the release is healthy', async () => {
		expect(
			await collectClusterFacts(
				withClusterOverrides(await open('removed-api-helm3'), {discover: async () => forbidden}),
			),
		).toMatchObject({apis: {known: false, why: 'forbidden'}});
		expect(await collectClusterFacts(await open('healthy-custom-helm3'))).toMatchObject({
			apis: {known: true, value: {gone: [], unavailableGroups: []}},
		});
	});

	it('leaves the live count unknown when resources are forbidden', async () => {
		const {apis} = await collectClusterFacts(
			withClusterOverrides(await open('removed-api-unnoticed-helm4'), {
				read: async targets => targets.map(() => forbidden),
			}),
		);
		expect(apis).toMatchObject({
			known: true,
			value: {gone: [{successor: {apiVersion: 'payments.example.test/v1'}, live: null}]},
		});
	});
});

describe('cluster conditions', () => {
	it('detects a terminating namespace', async () => {
		const {clusterContext} = await collectClusterFacts(await open('terminating-namespace-helm4'));
		expect(clusterContext).toMatchObject({
			known: true,
			value: {
				namespace: {known: true, value: {name: 'payments', phase: 'Terminating', deletion: {finalizers: []}}},
			},
		});
	});

	it('detects an exhausted quota and a webhook without a Service', async () => {
		expect(await collectClusterFacts(await open('quota-helm3'))).toMatchObject({
			clusterContext: {
				value: {
					quotas: {known: true, value: [{quota: 'small', resource: 'configmaps'}]},
					webhooks: {known: true, value: []},
				},
			},
		});
		expect(await collectClusterFacts(await open('webhook-down-helm4'))).toMatchObject({
			clusterContext: {
				value: {
					webhooks: {
						known: true,
						value: [
							{
								configuration: 'ValidatingWebhookConfiguration/payments',
								webhook: 'guard.example.test',
								service: 'payments/guard',
								why: 'no-service',
								kinds: ['ConfigMap'],
							},
						],
					},
				},
			},
		});
	});

	it('reports a webhook only if its Service has no ready endpoint', async () => {
		const session = await open('webhook-down-helm4');
		const withEndpoint = (ready: boolean): Partial<Cluster> => ({
			async read(targets, abortSignal) {
				const answers = await session.cluster!.read(targets, abortSignal);
				return targets.map(({kind, name}, index) =>
					kind === 'Service' && name === 'guard'
						? ok({found: 'here' as const, value: {kind: 'Service', metadata: {name}}})
						: answers[index]!,
				);
			},
			list: async (query, abortSignal) =>
				query.kind === 'EndpointSlice'
					? ok([{endpoints: [{conditions: {ready}}]}])
					: session.cluster!.list(query, abortSignal),
		});
		expect(await collectClusterFacts(withClusterOverrides(session, withEndpoint(true)))).toMatchObject({
			clusterContext: {value: {webhooks: {known: true, value: []}}},
		});
		expect(await collectClusterFacts(withClusterOverrides(session, withEndpoint(false)))).toMatchObject({
			clusterContext: {value: {webhooks: {known: true, value: [{why: 'no-endpoints'}]}}},
		});
	});

	it('reports missing permissions and keeps the other results', async () => {
		const session = await open('quota-helm4');
		const {clusterContext} = await collectClusterFacts(
			withClusterOverrides(session, {
				list: async (query, abortSignal) =>
					query.kind === 'ResourceQuota' || query.kind.endsWith('WebhookConfiguration')
						? forbidden
						: session.cluster!.list(query, abortSignal),
			}),
		);
		expect(clusterContext).toMatchObject({
			value: {
				namespace: {known: true},
				quotas: {known: false, why: 'forbidden', verb: 'list resourcequotas'},
				webhooks: {
					known: false,
					why: 'forbidden',
					verb: 'list validatingwebhookconfigurations.admissionregistration.k8s.io',
				},
			},
		});
	});
});

describe('permissions', () => {
	it('checks all permissions in one request', async () => {
		const requests: Array<readonly PermissionQuery[]> = [];
		const {permissions} = await collectClusterFacts(
			withClusterOverrides(await open('healthy-web-helm4'), {
				async checkAccess(questions) {
					requests.push(questions);
					return ok(
						questions.map(({resource}) =>
							resource === 'pods' ? false : resource === 'events' ? null : true,
						),
					);
				},
			}),
		);
		expect(requests).toHaveLength(1);
		expect(requests[0]).toContainEqual({
			verb: 'patch',
			group: 'apps',
			resource: 'deployments',
			namespace: 'payments',
		});
		expect(
			permissions.known
				? permissions.value
						.filter(({allowed}) => allowed !== true)
						.map(({resource, allowed}) => [resource, allowed])
				: [],
		).toEqual([
			['pods', false],
			['events', null],
		]);
	});

	it('reports a forbidden access review and skips the check for folders', async () => {
		expect(
			await collectClusterFacts(
				withClusterOverrides(await open('healthy-web-helm4'), {checkAccess: async () => forbidden}),
			),
		).toMatchObject({
			permissions: {known: false, why: 'forbidden', verb: 'create selfsubjectrulesreviews.authorization.k8s.io'},
		});
		expect(await collectClusterFacts(await open('healthy-web-helm4'))).toMatchObject({
			permissions: {known: false, why: 'not-asked'},
		});
	});
});

describe('GitOps owners', () => {
	const kinds = [
		{apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', plural: 'helmreleases', namespaced: true},
		{apiVersion: 'helm.cattle.io/v1', kind: 'HelmChart', plural: 'helmcharts', namespaced: true},
	];

	/** Adds the GitOps kinds to discovery and serves them through `list`. */
	const withGitOpsKinds = (session: Session, list: Cluster['list']): Session =>
		withClusterOverrides(session, {
			async discover(abortSignal) {
				const found = await session.cluster!.discover(abortSignal);
				return found.ok ? ok({...found.value, kinds: [...found.value.kinds, ...kinds]}) : found;
			},
			list: async (query, abortSignal) =>
				kinds.some(({kind}) => kind === query.kind)
					? list(query, abortSignal)
					: session.cluster!.list(query, abortSignal),
		});

	const chart = {metadata: {name: 'api', namespace: 'kube-system'}, spec: {targetNamespace: 'payments'}};

	it('finds the HelmChart that manages the release', async () => {
		const session = withGitOpsKinds(await open('healthy-web-helm4'), async ({kind}) =>
			ok(kind === 'HelmChart' ? [chart] : []),
		);
		expect(await collectClusterFacts(session)).toMatchObject({
			owners: [{tool: 'k3s', mark: wording('HelmChart', 'kube-system/api'), where: 'live resources'}],
		});
	});

	it('falls back to the release namespace when a cluster-wide list is forbidden', async () => {
		const requests: Array<string | null> = [];
		const session = withGitOpsKinds(await open('healthy-web-helm4'), async ({kind, namespace}) => {
			if (kind !== 'HelmRelease') {
				return forbidden;
			}

			requests.push(namespace);
			return namespace === null ? forbidden : ok([{metadata: {name: 'api', namespace: 'payments'}}]);
		});
		expect(await collectClusterFacts(session)).toMatchObject({
			owners: [{tool: 'flux', mark: wording('HelmRelease', 'payments/api')}],
		});
		expect(requests).toEqual([null, 'payments']);
	});

	it('finds no owners when no GitOps CRD is installed', async () => {
		expect(await collectClusterFacts(await open('healthy-web-helm4'))).toMatchObject({owners: []});
	});
});

describe('leftover resources', () => {
	const findLeftovers = async (session: Session) =>
		readOrphanedResources(
			createCachedSession(session),
			session.cluster!,
			{name: 'api', namespace: 'payments'},
			signal,
		);

	it('finds annotated resources and the finalizers that block them', async () => {
		const found = await findLeftovers(await open('records-deleted-helm4'));
		expect(found.known ? found.value.map(({address}) => address).toSorted() : []).toEqual([
			'ConfigMap/payments/api-config',
			'Deployment.apps/payments/api',
			'Secret/payments/api-auth',
			'Service/payments/api',
		]);
		expect(await findLeftovers(await open('uninstall-finalizer-helm3'))).toMatchObject({
			known: true,
			value: [{kind: 'ConfigMap', deletion: {finalizers: ['example.test/guard']}}],
		});
	});

	it('ignores unowned resources and those of other releases', async () => {
		expect(await findLeftovers(await open('owned-by-another-helm4'))).toEqual({known: true, value: []});
		const session = await open('records-deleted-helm4');
		expect(
			await readOrphanedResources(
				createCachedSession(session),
				session.cluster!,
				{name: 'web', namespace: 'payments'},
				signal,
			),
		).toEqual({known: true, value: []});
	});

	it('reports unknown when listing fails and nothing was found', async () => {
		const session = await open('records-deleted-helm4');
		expect(await findLeftovers(withClusterOverrides(session, {list: async () => forbidden}))).toEqual({
			known: false,
			why: 'forbidden',
			verb: 'list ConfigMap',
		});
		const throttled = withClusterOverrides(session, {list: async () => fail('server-error', 'Too many requests.')});
		expect(await findLeftovers(throttled)).toEqual({known: false, why: 'failed'});
		expect(
			await findLeftovers(
				withClusterOverrides(session, {
					list: async (query, abortSignal) =>
						query.kind === 'Secret' ? forbidden : session.cluster!.list(query, abortSignal),
				}),
			),
		).toMatchObject({known: true});
		expect(
			await findLeftovers(
				withClusterOverrides(session, {discover: async () => fail('unreachable', 'It does not answer.')}),
			),
		).toEqual({known: false, why: 'failed'});
	});

	it('searches common kinds first, limits concurrency and works without discovery', async () => {
		const session = await open('records-deleted-helm4');
		const kinds: string[] = [];
		let [running, maxConcurrent] = [0, 0];
		await findLeftovers(
			withClusterOverrides(session, {
				async list(query, abortSignal) {
					kinds.push(query.kind);
					running++;
					maxConcurrent = Math.max(maxConcurrent, running);
					const found = await session.cluster!.list(query, abortSignal);
					running--;
					return found;
				},
			}),
		);
		expect(kinds.slice(0, 3)).toEqual(['ConfigMap', 'Secret', 'Service']);
		expect(kinds).not.toContain('Event');
		expect(new Set(kinds).size).toBe(kinds.length);
		expect(maxConcurrent).toBeLessThanOrEqual(8);
		const plain = await findLeftovers({
			...session,
			cluster: {...session.cluster!, discover: async () => fail('not-found', 'It holds no discovery.')},
		});
		expect(plain.known ? plain.value : []).toHaveLength(4);
	});

	it('diagnoses a release without records, or returns not-found if nothing is left', async () => {
		const {triage} = await valueOf(
			triageRelease(
				await open('records-deleted-helm3'),
				{namespace: 'payments', name: 'api', live: true},
				signal,
			),
		);
		expect(triage).toMatchObject({
			release: {namespace: 'payments', name: 'api', revision: null},
			findings: [{row: 'history-hole'}],
			recommended: {id: 'upgrade', command: null},
		});
		await expect(
			valueOf(
				triageRelease(
					await open('owned-by-another-helm3'),
					{namespace: 'payments', name: 'api', live: true},
					signal,
				),
			),
		).rejects.toThrow('not-found');
		await expect(
			valueOf(triageRelease(await open('records-deleted-helm3'), {namespace: 'payments', name: 'api'}, signal)),
		).rejects.toThrow('not-found');
	});
});

describe('request caching', () => {
	it('runs discovery once and reads each resource once', async () => {
		const session = await open('healthy-web-helm4');
		const read: string[] = [];
		let discoveries = 0;
		await valueOf(
			triageRelease(
				withClusterOverrides(session, {
					async discover(abortSignal) {
						discoveries++;
						return session.cluster!.discover(abortSignal);
					},
					async read(targets, abortSignal) {
						read.push(...targets.map(({kind, name}) => `${kind}/${name}`));
						return session.cluster!.read(targets, abortSignal);
					},
				}),
				{namespace: 'payments', name: 'api', live: true},
				signal,
			),
		);
		expect(discoveries).toBe(1);
		expect(read.toSorted()).toEqual([...new Set(read)].toSorted());
	});
});
