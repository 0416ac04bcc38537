/** Tests the cluster queries that preflight makes and how it handles incomplete responses. */
import {describe, expect, it} from 'vitest';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import type {Cluster} from '../../../source/kubernetes/types.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {buildManifestDocument, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture, getRollbackPlan, type ActionFixture} from '../rollback/setup.ts';
import {wording} from '../../support/wording.ts';

const manifest = (image: string): string =>
	buildManifestDocument(
		'apps/v1',
		'Deployment',
		'web',
		`spec:\n  template:\n    spec: {containers: [{name: web, image: "${image}"}]}\n`,
	);

const buildRevisions = (applyMethod: string): readonly RevisionSpec[] => [
	{revision: 1, status: 'superseded', manifest: manifest('web:1'), applyMethod},
	{revision: 2, status: 'failed', manifest: manifest('web:2'), applyMethod},
];

const imageManagedBy = (manager: string): JsonValue => ({
	manager,
	operation: 'Update',
	apiVersion: 'apps/v1',
	time: '2026-11-02T03:05:00Z',
	fieldsType: 'FieldsV1',
	fieldsV1: {
		'f:spec': {
			'f:template': {'f:spec': {'f:containers': {'k:{"name":"web"}': {'.': {}, 'f:name': {}, 'f:image': {}}}}},
		},
	},
});

const createDeploymentFixture = (method: string, manager: string): ActionFixture =>
	createActionFixture(buildRevisions(method), {
		live: [
			{
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				name: 'web',
				metadata: {
					uid: 'u',
					labels: {'app.kubernetes.io/managed-by': 'Helm'},
					annotations: ownershipAnnotations,
					managedFields: [imageManagedBy(manager)],
				},
				rest: {spec: {template: {spec: {containers: [{name: 'web', image: 'web:2'}]}}}},
			},
		],
	});

const planWithCluster = async (fixture: ActionFixture, changes: Partial<Cluster>): Promise<RollbackPlan> => {
	const cluster = {...fixture.session.cluster!, ...changes};
	return getRollbackPlan({...fixture, session: {...fixture.session, cluster}}, {to: 1});
};

const getBlockerCodes = ({reasons}: RollbackPlan): readonly string[] => reasons.map(({code}) => code);

describe('preflight dry runs', () => {
	it("reports field manager conflicts except those with Helm's own client-side writes", async () => {
		expect(getBlockerCodes(await planWithCluster(createDeploymentFixture('ssa', 'kubectl-set'), {}))).toEqual([
			'conflict',
		]);
		expect(getBlockerCodes(await planWithCluster(createDeploymentFixture('ssa', 'helm'), {}))).toEqual([]);
	});

	it('retries with force only after a conflict', async () => {
		for (const [manager, expected] of [
			['kubectl-set', [false, true]],
			['somebody', [false]],
		] as const) {
			const fixture = createDeploymentFixture('ssa', manager);
			const forced: boolean[] = [];
			const {cluster} = fixture.session;
			await planWithCluster(fixture, {
				async dryRunApply(query, signal) {
					forced.push(query.force);
					return manager === 'somebody'
						? ok({kind: 'applied', value: query.object})
						: cluster!.dryRunApply(query, signal);
				},
			});
			expect(forced).toEqual(expected);
		}
	});

	it('treats a forbidden dry run as a missing write permission', async () => {
		const plan = await planWithCluster(createDeploymentFixture('ssa', 'helm'), {
			dryRunApply: async () =>
				ok({
					kind: 'refused',
					code: 'forbidden',
					message: 'User "ann" cannot patch resource "deployments"',
					verb: 'patch deployments.apps',
				}),
		});
		expect(plan).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'may-not-write', acknowledge: null, message: wording('deployments.apps')}],
		});
	});

	it('notes dry runs that time out or that a webhook does not support', async () => {
		const forbidden = await planWithCluster(createDeploymentFixture('csa', 'helm'), {
			dryRunApply: async () =>
				ok({
					kind: 'refused',
					code: 'dry-run-forbidden',
					message: 'webhook w does not support dry run',
					verb: null,
				}),
		});
		expect(getBlockerCodes(forbidden)).toEqual([]);
		expect(forbidden.notes.join('\n')).toEqual(wording('Deployment.apps/shop/web'));
		const timedOut = await planWithCluster(createDeploymentFixture('csa', 'helm'), {
			dryRunApply: async () => fail('timed-out', 'No answer within 10 s.'),
		});
		expect(timedOut.notes.join('\n')).toContain('No answer within 10 s.');
	});

	it('skips unchanged resources with client-side apply', async () => {
		const fixture = createActionFixture(
			[
				{revision: 1, status: 'superseded', manifest: manifest('web:2')},
				{revision: 2, status: 'failed', manifest: manifest('web:2')},
			],
			{
				live: [
					{
						apiVersion: 'apps/v1',
						kind: 'Deployment',
						name: 'web',
						metadata: {labels: {'app.kubernetes.io/managed-by': 'Helm'}, annotations: ownershipAnnotations},
						rest: {spec: {template: {spec: {containers: [{name: 'web', image: 'web:2'}]}}}},
					},
				],
			},
		);
		const plan = await planWithCluster(fixture, {
			async dryRunApply() {
				throw new Error('Nothing changes');
			},
		});
		expect(plan.objects).toMatchObject([{change: 'same'}]);
	});
});

describe('preflight permission checks', () => {
	it('checks permissions per kind and blocks only on an explicit denial', async () => {
		const accessChecks: string[] = [];
		const fixture = createActionFixture(
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'failed', manifest: buildManifestDocument('v1', 'Service', 'web')},
			],
			{live: [{apiVersion: 'v1', kind: 'Service', name: 'web', metadata: {annotations: ownershipAnnotations}}]},
		);
		const plan = await planWithCluster(fixture, {
			async checkAccess(questions) {
				accessChecks.push(
					...questions.map(({verb, resource, namespace}) => `${verb} ${resource} ${namespace ?? ''}`),
				);
				return ok(
					questions.map(({verb, resource}) => (verb === 'delete' && resource === 'services' ? false : null)),
				);
			},
		});
		// The earlier access checks come from triage.
		expect(accessChecks.slice(-4)).toEqual([
			'create secrets shop',
			wording(),
			'delete services shop',
			'create configmaps shop',
		]);
		expect(plan.reasons).toMatchObject([{code: 'may-not-write', object: 'Service/shop/web'}]);
		expect(
			getBlockerCodes(await planWithCluster(fixture, {checkAccess: async () => fail('forbidden', 'no')})),
		).toEqual([]);
	});
});

describe('related workloads', () => {
	it('reports image usage as unknown when listing pods is forbidden', async () => {
		const fixture = createDeploymentFixture('csa', 'helm');
		const {cluster} = fixture.session;
		const plan = await planWithCluster(fixture, {
			list: async (query, signal) =>
				query.kind === 'Pod' ? fail('forbidden', 'no') : cluster!.list(query, signal),
		});
		expect(plan.images).toEqual([{image: 'web:1', seen: 'unknown'}]);
		const seen = await planWithCluster(fixture, {});
		expect(seen.images).toEqual([{image: 'web:1', seen: 'nowhere'}]);
	});

	it('names the HorizontalPodAutoscaler that scales a workload', async () => {
		const scaled = (replicas: number): string =>
			buildManifestDocument('apps/v1', 'Deployment', 'web', `spec: {replicas: ${replicas}}\n`);
		const fixture = createActionFixture(
			[
				{revision: 1, status: 'superseded', manifest: scaled(2)},
				{revision: 2, status: 'failed', manifest: scaled(2)},
			],
			{
				live: [
					{
						apiVersion: 'apps/v1',
						kind: 'Deployment',
						name: 'web',
						metadata: {annotations: ownershipAnnotations},
						rest: {spec: {replicas: 7}},
					},
					{
						apiVersion: 'autoscaling/v2',
						kind: 'HorizontalPodAutoscaler',
						name: 'busy',
						rest: {spec: {scaleTargetRef: {kind: 'Deployment', name: 'web'}}},
					},
				],
			},
		);
		const {reasons} = await planWithCluster(fixture, {});
		expect(reasons).toMatchObject([{code: 'autoscaled', message: wording('HorizontalPodAutoscaler', 'busy')}]);
	});
});
