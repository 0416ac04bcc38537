/** Tests the related resources and permissions that uninstall planning reads from the cluster. */
import {describe, expect, it} from 'vitest';
import {createMemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Session} from '../../../source/session/types.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {fail} from '../../../source/shared/result.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {
	buildManifestDocument,
	buildRevisionRecord,
	buildStoredHook,
	ownershipAnnotations,
	type RevisionSpec,
} from '../plan/release.ts';
import {createActionFixture, emptyScenario} from '../rollback/setup.ts';
import {unwrapResult} from '../writes/setup.ts';
import {getBlockerCodes, tryPlanUninstall} from '../writes/uninstall-setup.ts';
import {wording} from '../../support/wording.ts';

type LiveResourceSpec = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly name: string;
	readonly namespace: string | null;
	readonly metadata?: Readonly<Record<string, JsonValue>>;
	readonly spec?: JsonValue;
	readonly status?: JsonValue;
};

const owned = {annotations: ownershipAnnotations, labels: {'app.kubernetes.io/managed-by': 'Helm'}};

const served = [
	...emptyScenario.kinds,
	...(
		[
			['v1', 'PersistentVolume', false],
			['apps/v1', 'StatefulSet', true],
			['apps/v1', 'DaemonSet', true],
			['unin.test/v1', 'Widget', true],
		] as const
	).map(([apiVersion, kind, namespaced]) => ({apiVersion, kind, plural: `${kind.toLowerCase()}s`, namespaced})),
];

const createTestSession = (
	revisions: readonly RevisionSpec[],
	live: readonly LiveResourceSpec[],
	others: readonly RevisionSpec[] = [],
): Session => {
	const memory = createMemoryBackend(
		{
			...emptyScenario,
			kinds: served,
			records: [...revisions, ...others].map(spec => buildRevisionRecord(spec)),
			objects: live.map(({apiVersion, kind, name, namespace, metadata = {}, spec = {}, status = {}}) => ({
				apiVersion,
				kind,
				namespace,
				name,
				value: {
					apiVersion,
					kind,
					metadata: {name, ...(namespace !== null && {namespace}), ...metadata},
					spec,
					status,
				},
			})),
		},
		{clock: stoppedClock(0), namespace: null, driver: 'secret'},
	);
	return {
		...createActionFixture([]).session,
		store: memory.store,
		writer: memory.writer,
		cluster: memory.cluster,
		helm: memory.helm,
		files: memory.files,
	};
};

const getPlan = async (session: Session) => {
	const {result} = await tryPlanUninstall(session);
	return unwrapResult(result);
};

const pvc: LiveResourceSpec = {
	apiVersion: 'v1',
	kind: 'PersistentVolumeClaim',
	name: 'data',
	namespace: 'shop',
	metadata: owned,
	spec: {volumeName: 'pv-1'},
};

const volume = (policy: string): LiveResourceSpec => ({
	apiVersion: 'v1',
	kind: 'PersistentVolume',
	name: 'pv-1',
	namespace: null,
	spec: {persistentVolumeReclaimPolicy: policy},
});

const revisionsWithPvc: readonly RevisionSpec[] = [
	{revision: 1, status: 'deployed', manifest: buildManifestDocument('v1', 'PersistentVolumeClaim', 'data')},
];

describe('planUninstall', () => {
	it.each([
		['Delete', 'is deleted too (reclaim policy Delete)'],
		['Retain', 'and keeps the data'],
	])("reports the effect of reclaim policy %s on a PVC's data", async (policy, text) => {
		const plan = await getPlan(createTestSession(revisionsWithPvc, [pvc, volume(policy)]));
		expect([getBlockerCodes(plan), plan.reasons[0]?.message.includes(text)]).toEqual([['loses-claim'], true]);
	});

	it('warns when the PersistentVolume cannot be read', async () => {
		const session = createTestSession(revisionsWithPvc, [pvc, volume('Delete')]);
		const {cluster} = session;
		const plan = await getPlan({
			...session,
			cluster: {
				...cluster!,
				async read(targets, signal) {
					const answers = await cluster!.read(targets, signal);
					return answers.map((answer, index) =>
						targets[index]!.kind === 'PersistentVolume'
							? fail('forbidden', 'no', 'get persistentvolumes')
							: answer,
					);
				},
			},
		});
		expect(plan.reasons[0]?.message).toEqual(wording('pv-1'));
	});

	it('counts the custom resources of a CRD and lists the releases in a namespace', async () => {
		const manifest = `${buildManifestDocument('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.unin.test')}${buildManifestDocument('v1', 'Namespace', 'side')}`;
		const widget = (name: string): LiveResourceSpec => ({
			apiVersion: 'unin.test/v1',
			kind: 'Widget',
			name,
			namespace: 'shop',
		});
		const plan = await getPlan(
			createTestSession(
				[{revision: 1, status: 'deployed', manifest}],
				[
					{
						apiVersion: 'apiextensions.k8s.io/v1',
						kind: 'CustomResourceDefinition',
						name: 'widgets.unin.test',
						namespace: null,
						metadata: owned,
						spec: {
							group: 'unin.test',
							names: {kind: 'Widget'},
							versions: [
								{name: 'v0', served: false},
								{name: 'v1', served: true},
							],
						},
					},
					{apiVersion: 'v1', kind: 'Namespace', name: 'side', namespace: null, metadata: owned},
					widget('a'),
					widget('b'),
				],
				[
					{
						revision: 1,
						status: 'deployed',
						namespace: 'side',
						name: 'sh.helm.release.v1.cart.v1',
						labels: {name: 'cart'},
						body: {name: 'cart', namespace: 'side'},
					},
				],
			),
		);
		expect(getBlockerCodes(plan)).toEqual(['loses-kind', 'loses-namespace']);
		expect(plan.reasons[0]?.message).toEqual(wording());
		expect(plan.reasons[1]?.message).toContain('includes release cart');
	});

	it('says so when the releases in a deleted namespace cannot be listed', async () => {
		const session = createTestSession(
			[{revision: 1, status: 'deployed', manifest: buildManifestDocument('v1', 'Namespace', 'side')}],
			[{apiVersion: 'v1', kind: 'Namespace', name: 'side', namespace: null, metadata: owned}],
		);
		const plan = await getPlan({
			...session,
			store: {
				...session.store,
				async *list(query, signal) {
					return query.namespace === 'side'
						? fail('forbidden', 'no', 'list secrets')
						: yield* session.store.list(query, signal);
				},
			},
		});
		expect(plan.reasons[0]?.message).toEqual(wording());
	});

	it("searches all namespaces for a finalizer's controller", async () => {
		const manifest = buildManifestDocument('v1', 'ConfigMap', 'web');
		const withFinalizer: LiveResourceSpec = {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			name: 'web',
			namespace: 'shop',
			metadata: {...owned, finalizers: ['guards.unin.test/one']},
		};
		const operator = (readyReplicas: number): LiveResourceSpec => ({
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			name: 'guards',
			namespace: 'ops',
			spec: {replicas: 1},
			status: {readyReplicas},
		});
		const revisions: readonly RevisionSpec[] = [{revision: 1, status: 'deployed', manifest}];
		const running = await getPlan(createTestSession(revisions, [withFinalizer, operator(1)]));
		expect([getBlockerCodes(running), running.notes]).toEqual([[], wording('Deployment/ops/guards (1 ready)')]);
		const down = await getPlan(createTestSession(revisions, [withFinalizer, operator(0)]));
		expect(down.reasons[0]?.message).toEqual(wording('Deployment/ops/guards'));
		const none = await getPlan(createTestSession(revisions, [withFinalizer]));
		expect(none.reasons[0]?.message).toEqual(wording());
	});

	it('checks each required permission once, including creating hook resources', async () => {
		const revisions: readonly RevisionSpec[] = [
			{
				revision: 1,
				status: 'deployed',
				manifest: `${buildManifestDocument('v1', 'ConfigMap', 'a')}${buildManifestDocument('v1', 'ConfigMap', 'b')}`,
				hooks: [buildStoredHook('bye', 'pre-delete')],
			},
		];
		const session = createTestSession(
			revisions,
			['a', 'b'].map(name => ({apiVersion: 'v1', kind: 'ConfigMap', name, namespace: 'shop', metadata: owned})),
		);
		const accessChecks: Array<readonly string[]> = [];
		const plan = await getPlan({
			...session,
			cluster: {
				...session.cluster!,
				async checkAccess(questions) {
					const text = questions.map(({verb, resource}) => `${verb} ${resource}`);
					accessChecks.push(text);
					return {ok: true, value: text.map(permission => permission !== 'create jobs')};
				},
			},
		});
		expect(accessChecks.at(-1)!.toSorted()).toEqual([
			'create jobs',
			'delete configmaps',
			'delete secrets',
			'update secrets',
		]);
		expect(plan.reasons.map(({code, object}) => [code, object])).toEqual([['may-not-write', 'Job.batch/shop/bye']]);
	});
});
