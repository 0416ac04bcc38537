import {describe, expect, it} from 'vitest';
import {formatHookLabel} from '../../../source/actions/plan/hooks.ts';
import {buildUninstallPlan} from '../../../source/actions/uninstall/plan.ts';
import {createLookup} from '../../../source/consequences/lookup.ts';
import {toKnown} from '../../../source/shared/result.ts';
import {
	absentEntry,
	buildManifestDocument,
	buildStoredHook,
	buildTestHistory,
	configMaps,
	liveEntry,
	ownershipAnnotations,
} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {
	buildTestUninstallPlan,
	buildUninstallFacts,
	buildUninstallPolicy,
	helm3,
	listBlockers,
	listPlannedChanges,
	servedKinds,
	type UninstallFactOverrides,
} from './facts.ts';

const kept = (policy: string, name = 'kept'): string =>
	buildManifestDocument('v1', 'ConfigMap', name, `  annotations:\n    helm.sh/resource-policy: "${policy}"\n`);
const pvc = buildManifestDocument('v1', 'PersistentVolumeClaim', 'data');
const deployed = (manifest = configMaps('web')) =>
	buildTestHistory({revision: 1, status: 'superseded'}, {revision: 2, status: 'deployed', manifest});
const getBlockerMessage = (plan: ReturnType<typeof buildTestUninstallPlan>, code: string): string =>
	plan.reasons.find(reason => reason.code === code)?.message ?? '';
const otherOwner = {'meta.helm.sh/release-name': 'other', 'meta.helm.sh/release-namespace': 'shop'};

describe('deleted resources', () => {
	it('deletes the resources of the latest revision and all release records', () => {
		const history = buildTestHistory(
			{revision: 1, status: 'deployed', manifest: configMaps('old')},
			{revision: 2, status: 'failed', manifest: configMaps('web', 'new')},
		);
		const plan = buildTestUninstallPlan(history, {
			live: new Map([liveEntry('ConfigMap/shop/web'), absentEntry('ConfigMap/shop/new')]),
		});
		expect(listPlannedChanges(plan)).toEqual(['delete ConfigMap/shop/web', 'same ConfigMap/shop/new']);
		expect(plan.prunes.map(({revision}) => revision)).toEqual([2, 1]);
		expect(plan.notes.join(' ')).toEqual(wording('revision 1'));
		expect([plan.verdict, plan.from, plan.to, plan.method]).toEqual(['go', 2, null, null]);
	});

	it('deletes only the records of an already uninstalled release', () => {
		const history = buildTestHistory({
			revision: 1,
			status: 'uninstalled',
			hooks: [buildStoredHook('bye', 'pre-delete')],
		});
		const plan = buildTestUninstallPlan(history, {live: new Map([liveEntry('ConfigMap/shop/web')])});
		expect([plan.objects, plan.hooks, plan.verdict]).toEqual([[], [], 'go']);
		expect(plan.steps[1]?.effect).toMatchInlineSnapshot(`"Helm deletes the release record"`);
		expect(listBlockers(buildTestUninstallPlan(history, {keepHistory: true}))).toEqual(['already-uninstalled']);
	});

	it('builds a Helm command with the context, namespace and requested flags', () => {
		const command = (changes: Parameters<typeof buildTestUninstallPlan>[1]): readonly string[] =>
			buildTestUninstallPlan(deployed(), changes).steps[1]?.command ?? [];
		expect(command({})).toEqual([
			'helm',
			'uninstall',
			'web',
			'--kube-context=kind',
			'--namespace=shop',
			'--timeout=5m0s',
		]);
		expect(
			command({keepHistory: true, policy: buildUninstallPolicy({noHooks: true, wait: 'watcher', timeout: 60})}),
		).toEqual([
			'helm',
			'uninstall',
			'web',
			'--kube-context=kind',
			'--namespace=shop',
			'--no-hooks',
			'--keep-history',
			'--wait=watcher',
			'--timeout=1m0s',
		]);
		expect(buildTestUninstallPlan(deployed(), {keepHistory: true}).prunes).toEqual([]);
	});

	it('explains how to recover with and without --keep-history', () => {
		expect(buildTestUninstallPlan(deployed()).steps[1]?.reverse).toEqual(wording());
		expect(buildTestUninstallPlan(deployed(), {keepHistory: true}).steps[1]?.reverse).toEqual(
			wording('revision 2'),
		);
	});
});

describe('kept resources', () => {
	it.each(['keep', ' Keep ', 'KEEP'])('keeps a resource whose stored resource policy is %j', policy => {
		const plan = buildTestUninstallPlan(deployed(kept(policy)), {
			live: new Map([liveEntry('ConfigMap/shop/kept')]),
		});
		expect(listPlannedChanges(plan)).toEqual(['keep ConfigMap/shop/kept']);
	});

	it('keeps a resource with an unknown resource policy, as Helm silently does', () => {
		const plan = buildTestUninstallPlan(deployed(kept('retain')), {
			live: new Map([liveEntry('ConfigMap/shop/kept')]),
		});
		expect(listPlannedChanges(plan)).toEqual(['keep ConfigMap/shop/kept']);
		expect(plan.objects[0]?.why).toEqual(wording());
	});

	it('ignores a keep policy that is only on the live resource', () => {
		const plan = buildTestUninstallPlan(deployed(), {
			live: new Map([
				liveEntry('ConfigMap/shop/web', {...ownershipAnnotations, 'helm.sh/resource-policy': 'keep'}),
			]),
		});
		expect(listPlannedChanges(plan)).toEqual(['delete ConfigMap/shop/web']);
		expect(plan.notes.join(' ')).toEqual(wording('helm.sh/resource-policy=keep'));
	});

	it('uses the resource policy of a List instead of its items', () => {
		const list =
			'---\napiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: ConfigMap\n  metadata:\n    name: item\n    annotations:\n      helm.sh/resource-policy: keep\n';
		expect(
			listPlannedChanges(
				buildTestUninstallPlan(deployed(list), {live: new Map([liveEntry('ConfigMap/shop/item')])}),
			),
		).toEqual(['delete ConfigMap/shop/item']);
		const whole = list.replace(
			'kind: List',
			'kind: List\nmetadata:\n  annotations:\n    helm.sh/resource-policy: keep',
		);
		expect(
			listPlannedChanges(
				buildTestUninstallPlan(deployed(whole), {live: new Map([liveEntry('ConfigMap/shop/item')])}),
			),
		).toEqual(['keep ConfigMap/shop/item']);
	});

	it('lists the CRDs, StatefulSet PVCs and hook resources that remain', () => {
		const manifest = buildManifestDocument('apps/v1', 'StatefulSet', 'db');
		const history = buildTestHistory({
			revision: 1,
			status: 'deployed',
			manifest,
			hooks: [
				buildStoredHook('migrate', 'pre-upgrade'),
				{...(buildStoredHook('bye', 'post-delete') as object), delete_policies: ['hook-succeeded']},
			],
		});
		const notes = buildTestUninstallPlan(history, {
			crds: ['widgets.example.test'],
			live: new Map([
				liveEntry('StatefulSet.apps/shop/db'),
				liveEntry('Job.batch/shop/migrate'),
				absentEntry('Job.batch/shop/bye'),
			]),
		}).notes.join('\n');
		expect(notes).toEqual(wording('CRDs', 'widgets.example.test', 'Job.batch/shop/migrate'));
	});
});

describe('resources that the release does not own', () => {
	const live = new Map([liveEntry('ConfigMap/shop/web', otherOwner)]);

	it("always blocks when Helm 3 would delete another release's resource", () => {
		const plan = buildTestUninstallPlan(deployed(), {helm: helm3, live, acknowledge: ['deletes-foreign']});
		expect([listPlannedChanges(plan), listBlockers(plan), plan.verdict]).toEqual([
			['delete ConfigMap/shop/web'],
			['deletes-foreign ConfigMap/shop/web'],
			'stop',
		]);
		expect(getBlockerMessage(plan, 'deletes-foreign')).toEqual(wording('shop/other', '4.3'));
	});

	it("keeps another release's resource only with Helm 4.3 or later", () => {
		expect(listPlannedChanges(buildTestUninstallPlan(deployed(), {live}))).toEqual(['keep ConfigMap/shop/web']);
		const older = {path: 'helm', version: 'v4.2.0', major: 4, minor: 2, supported: true};
		expect(listPlannedChanges(buildTestUninstallPlan(deployed(), {live, helm: older}))).toEqual([
			'delete ConfigMap/shop/web',
		]);
	});

	it('keeps a resource with incomplete ownership metadata with Helm 4.3', () => {
		const partlyOwned = new Map([
			liveEntry('ConfigMap/shop/web', ownershipAnnotations, {
				metadata: {labels: {'app.kubernetes.io/managed-by': 'somebody'}},
			}),
		]);
		const plan = buildTestUninstallPlan(deployed(), {live: partlyOwned});
		expect(plan.objects[0]).toMatchObject({change: 'keep', why: wording('v4.3.1')});
	});

	it('allows acknowledging the deletion of a resource without ownership annotations', () => {
		const plan = buildTestUninstallPlan(deployed(), {
			helm: helm3,
			live: new Map([liveEntry('ConfigMap/shop/web', {})]),
			acknowledge: ['deletes-unmarked'],
		});
		expect([listBlockers(plan), plan.verdict]).toEqual([['deletes-unmarked ConfigMap/shop/web'], 'go']);
	});
});

describe('data loss', () => {
	it('requires acknowledgment to delete a PVC', () => {
		const live = new Map([liveEntry('PersistentVolumeClaim/shop/data')]);
		expect(buildTestUninstallPlan(deployed(pvc), {live}).verdict).toBe('stop');
		expect(buildTestUninstallPlan(deployed(pvc), {live, acknowledge: ['loses-claim']}).verdict).toBe('go');
	});

	it.each([
		['Delete', ['loses-claim PersistentVolumeClaim/shop/data-db-0'], []],
		['Retain', [], [wording('StatefulSet/db', 'data-db-0')]],
	])('reports the claims of a StatefulSet with whenDeleted: %s', (whenDeleted, blockers, warnings) => {
		const spec = {
			volumeClaimTemplates: [{metadata: {name: 'data'}}],
			persistentVolumeClaimRetentionPolicy: {whenDeleted},
		};
		const plan = buildTestUninstallPlan(deployed(buildManifestDocument('apps/v1', 'StatefulSet', 'db')), {
			live: new Map([liveEntry('StatefulSet.apps/shop/db', ownershipAnnotations, {spec})]),
			related: createLookup([
				{
					apiVersion: 'v1',
					kind: 'PersistentVolumeClaim',
					metadata: {namespace: 'shop', name: 'data-db-0'},
					spec: {},
				},
			]),
		});
		expect([listBlockers(plan), plan.warnings]).toEqual([blockers, warnings]);
	});

	it('blocks deleting a namespace or CRD and lists what is deleted with it', () => {
		const manifest = `${buildManifestDocument('v1', 'Namespace', 'shop')}${buildManifestDocument('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.test')}`;
		const plan = buildTestUninstallPlan(deployed(manifest), {
			live: new Map([
				liveEntry('Namespace/shop'),
				liveEntry('CustomResourceDefinition.apiextensions.k8s.io/widgets.example.test'),
			]),
			releasesIn: new Map([['shop', ['cart', 'web2']]]),
		});
		expect(listBlockers(plan)).toEqual([
			'loses-namespace Namespace/shop',
			'loses-kind CustomResourceDefinition.apiextensions.k8s.io/widgets.example.test',
		]);
		expect(getBlockerMessage(plan, 'loses-namespace')).toEqual(wording('cart', 'web2'));
		expect(getBlockerMessage(plan, 'loses-kind')).toEqual(wording());
	});
});

describe('finalizers', () => {
	const withFinalizers = (finalizers: readonly string[], more = {}) =>
		new Map([liveEntry('ConfigMap/shop/web', ownershipAnnotations, {metadata: {finalizers, ...more}})]);

	it('blocks on a third-party finalizer and names its field manager', () => {
		const plan = buildTestUninstallPlan(deployed(), {
			live: withFinalizers(['example.test/guard'], {
				managedFields: [
					{
						manager: 'operator',
						operation: 'Update',
						fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.test/guard"': {}}}},
					},
				],
			}),
		});
		expect(listBlockers(plan)).toEqual(['finalizer-may-hang ConfigMap/shop/web']);
		expect(getBlockerMessage(plan, 'finalizer-may-hang')).toEqual(wording('example.test/guard'));
	});

	it('ignores built-in Kubernetes finalizers', () => {
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(), {
					live: withFinalizers(['kubernetes.io/pvc-protection', 'foregroundDeletion']),
				}),
			),
		).toEqual([]);
	});

	it('lists workloads of the release that may handle the finalizer', () => {
		const plan = buildTestUninstallPlan(
			deployed(`${configMaps('web')}${buildManifestDocument('apps/v1', 'Deployment', 'operator')}`),
			{live: new Map([...withFinalizers(['example.test/guard']), liveEntry('Deployment.apps/shop/operator')])},
		);
		expect(getBlockerMessage(plan, 'finalizer-may-hang')).toEqual(wording('Deployment/operator'));
		const [address, widget] = liveEntry('Widget.example.test/shop/w', ownershipAnnotations, {
			metadata: {finalizers: ['example.test/guard']},
		});
		const custom = buildTestUninstallPlan(
			deployed(
				`${buildManifestDocument('example.test/v1', 'Widget', 'w')}${buildManifestDocument('apps/v1', 'Deployment', 'operator')}`,
			),
			{live: new Map([[address, widget], liveEntry('Deployment.apps/shop/operator')])},
		);
		expect(getBlockerMessage(custom, 'finalizer-may-hang')).toEqual(wording('Deployment/operator'));
	});

	it("blocks unless the finalizer's controller is running outside the release", () => {
		const key = 'ConfigMap/shop/web example.test/guard';
		const buildControllers = (ready: number, unread = false, workload = 'Deployment/ops/guard') =>
			new Map([[key, {found: ready < 0 ? [] : [{workload, ready, wanted: 1}], isUnreadable: unread}]]);
		const live = withFinalizers(['example.test/guard']);
		const alive = buildTestUninstallPlan(deployed(), {live, controllers: buildControllers(1)});
		expect([listBlockers(alive), alive.notes]).toEqual([[], wording('Deployment/ops/guard (1 ready)')]);
		const getFinalizerMessage = (controllers: ReturnType<typeof buildControllers>): string =>
			getBlockerMessage(buildTestUninstallPlan(deployed(), {live, controllers}), 'finalizer-may-hang');
		expect(getFinalizerMessage(buildControllers(0))).toEqual(wording('Deployment/ops/guard'));
		expect(getFinalizerMessage(buildControllers(-1))).toEqual(wording());
		expect(getFinalizerMessage(buildControllers(-1, true))).toEqual(wording());
		const own = buildTestUninstallPlan(
			deployed(`${configMaps('web')}${buildManifestDocument('apps/v1', 'Deployment', 'guard')}`),
			{
				live: new Map([...live, liveEntry('Deployment.apps/shop/guard')]),
				controllers: buildControllers(1, false, 'Deployment/shop/guard'),
			},
		);
		expect(getBlockerMessage(own, 'finalizer-may-hang')).toEqual(wording('Deployment/shop/guard'));
	});

	it('reports when a resource started terminating', () => {
		const plan = buildTestUninstallPlan(deployed(), {
			live: withFinalizers(['example.test/guard'], {deletionTimestamp: '2026-11-02T03:30:00Z'}),
		});
		expect(getBlockerMessage(plan, 'finalizer-may-hang')).toEqual(wording('2026-11-02T03:30:00Z'));
	});
});

describe('uninstall blockers', () => {
	it('blocks a manifest with an unserved kind', () => {
		const plan = buildTestUninstallPlan(deployed(buildManifestDocument('gone.test/v1', 'Thing', 'one')));
		expect(listBlockers(plan)).toEqual(['kind-not-served gone.test/v1 Thing']);
		expect(getBlockerMessage(plan, 'kind-not-served')).toEqual(wording());
	});

	it('ignores an unserved kind on a resource with a keep policy', () => {
		const manifest = buildManifestDocument(
			'gone.test/v1',
			'Thing',
			'one',
			'  annotations:\n    helm.sh/resource-policy: keep\n',
		);
		expect(listBlockers(buildTestUninstallPlan(deployed(manifest)))).toEqual([]);
	});

	it('blocks when an API group is unavailable or discovery fails', () => {
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(buildManifestDocument('gone.test/v1', 'Thing', 'one')), {
					served: toKnown({kinds: servedKinds, unavailableGroups: ['gone.test/v1']}),
				}),
			),
		).toContain('kind-unanswered gone.test/v1 Thing');
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(), {
					served: {known: false, why: 'failed'},
					live: new Map([liveEntry('ConfigMap/shop/web')]),
				}),
			),
		).toEqual(['discovery-failed']);
	});

	it('blocks an invalid manifest', () => {
		expect(
			listBlockers(buildTestUninstallPlan(deployed('---\napiVersion: v1\nkind: ConfigMap\nmetadata: [\n'))),
		).toContain('manifest-unreadable');
	});

	it('blocks when Helm cannot decode the latest revision', () => {
		expect(
			listBlockers(
				buildTestUninstallPlan(
					buildTestHistory(
						{revision: 1, status: 'superseded'},
						{revision: 2, status: 'deployed', broken: 'H4sI'},
					),
				),
			),
		).toContain('newest-undecodable sh.helm.release.v1.web.v2');
	});

	it('blocks a release with no records', () => {
		expect(listBlockers(buildTestUninstallPlan(buildTestHistory()))).toEqual(['target-missing']);
	});

	it('requires acknowledgment when the config file lists dependent releases', () => {
		const live = new Map([liveEntry('ConfigMap/shop/web')]);
		const dependents = [{release: 'shop/api', seen: true}];
		expect(buildTestUninstallPlan(deployed(), {live, dependents})).toMatchObject({
			verdict: 'stop',
			reasons: [
				{code: 'still-needed', acknowledge: 'still-needed', message: wording('shop/api', '--with-dependents')},
			],
		});
		expect(buildTestUninstallPlan(deployed(), {live, dependents, acknowledge: ['still-needed']}).verdict).toBe(
			'go',
		);
		const [reason] = buildTestUninstallPlan(deployed(), {
			live,
			dependents: [...dependents, {release: 'pay/web', seen: false}],
		}).reasons;
		expect(reason?.message).toEqual(wording('pay/web'));
	});

	it('blocks when a required RBAC permission is missing', () => {
		const live = new Map([liveEntry('ConfigMap/shop/web')]);
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(), {live, denied: [{verb: 'delete', address: 'ConfigMap/shop/web'}]}),
			),
		).toEqual(['may-not-write ConfigMap/shop/web']);
		expect(
			listBlockers(buildTestUninstallPlan(deployed(), {live, denied: [{verb: 'delete', address: null}]})),
		).toEqual(['may-not-write']);
		expect(
			listBlockers(buildTestUninstallPlan(deployed(), {live, denied: [{verb: 'update', address: null}]})),
		).toEqual([]);
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(), {
					live,
					keepHistory: true,
					denied: [{verb: 'update', address: null}],
				}),
			),
		).toEqual(['may-not-write']);
	});

	it('explains how Helm 3 and Helm 4 treat an unreadable resource', () => {
		const live = new Map([
			['ConfigMap/shop/web', {known: false, why: 'forbidden', verb: 'get configmaps'} as const],
		]);
		expect(getBlockerMessage(buildTestUninstallPlan(deployed(), {live}), 'object-unread')).toEqual(wording());
		expect(getBlockerMessage(buildTestUninstallPlan(deployed(), {live, helm: helm3}), 'object-unread')).toEqual(
			wording(),
		);
	});

	it('blocks a release record without an info field', () => {
		expect(
			listBlockers(
				buildTestUninstallPlan(buildTestHistory({revision: 1, status: 'deployed', body: {info: null}}), {
					live: new Map(),
				}),
			),
		).toContain('record-without-info sh.helm.release.v1.web.v1');
	});
});

describe('delete hooks', () => {
	const hooks = [buildStoredHook('after', 'post-delete'), buildStoredHook('before', 'pre-delete')];
	const history = buildTestHistory({revision: 1, status: 'deployed', hooks});
	const live = new Map([
		liveEntry('ConfigMap/shop/web'),
		absentEntry('Job.batch/shop/after'),
		absentEntry('Job.batch/shop/before'),
	]);

	it('lists pre-delete and post-delete hooks unless --no-hooks is set', () => {
		expect(buildTestUninstallPlan(history, {live}).hooks.map(run => formatHookLabel(run))).toEqual([
			'pre-delete Job/before',
			'post-delete Job/after',
		]);
		const without = buildTestUninstallPlan(history, {live, policy: buildUninstallPolicy({noHooks: true})});
		expect(without.hooks).toEqual([]);
		expect(without.notes.join(' ')).toEqual(wording('Skipped', 'Job/after', 'Job/before'));
	});

	it('blocks on a hook that stalled the previous uninstall', () => {
		const stuck = buildTestHistory({
			revision: 1,
			status: 'uninstalling',
			hooks: [
				buildStoredHook('before', 'pre-delete', {
					lastRun: {phase: 'Running', started_at: '2026-11-02T03:00:00Z'},
				}),
			],
		});
		expect(listBlockers(buildTestUninstallPlan(stuck, {live}))).toEqual(['hook-failed-before Job/before']);
		expect(
			listBlockers(buildTestUninstallPlan(stuck, {live, policy: buildUninstallPolicy({noHooks: true})})),
		).toEqual([]);
	});

	it('blocks on a leftover hook resource unless its delete policy removes it first', () => {
		const withLeftoverJob = new Map([...live, liveEntry('Job.batch/shop/before')]);
		const planWithDeletePolicies = (policies: readonly string[], changes: UninstallFactOverrides = {}) =>
			buildTestUninstallPlan(
				buildTestHistory({
					revision: 1,
					status: 'deployed',
					hooks: [{...(buildStoredHook('before', 'pre-delete') as object), delete_policies: policies}],
				}),
				{live: withLeftoverJob, ...changes},
			);
		expect(listBlockers(planWithDeletePolicies(['hook-succeeded']))).toEqual([
			'hook-object-exists Job.batch/shop/before',
		]);
		const both = buildTestUninstallPlan(
			buildTestHistory({
				revision: 1,
				status: 'deployed',
				hooks: [
					{
						...(buildStoredHook('before', 'pre-delete') as object),
						events: ['pre-delete', 'post-delete'],
						delete_policies: ['hook-failed'],
					},
				],
			}),
			{live: withLeftoverJob, helm: helm3},
		);
		expect(both.reasons).toMatchObject([{code: 'hook-object-fails', message: wording()}]);
		expect(listBlockers(planWithDeletePolicies(['hook-succeeded'], {helm: helm3}))).toEqual([
			'hook-object-fails Job.batch/shop/before',
		]);
		expect(listBlockers(planWithDeletePolicies(['before-hook-creation', 'hook-succeeded']))).toEqual([]);
		expect(listBlockers(planWithDeletePolicies([]))).toEqual([]);
	});

	it('blocks hooks in a terminating namespace', () => {
		const home = toKnown({
			name: 'shop',
			phase: 'Terminating',
			deletion: {since: '2026-11-02T03:00:00Z', finalizers: []},
			conditions: [],
		});
		expect(listBlockers(buildTestUninstallPlan(history, {live, home}))).toEqual([
			'namespace-leaving Namespace/shop',
		]);
		expect(listBlockers(buildTestUninstallPlan(deployed(), {live, home}))).toEqual([]);
	});
});

describe('other clients', () => {
	const live = new Map([liveEntry('ConfigMap/shop/web')]);

	it('blocks on a recent pending upgrade, a recent uninstall or a GitOps owner', () => {
		expect(
			listBlockers(
				buildTestUninstallPlan(buildTestHistory({revision: 1, status: 'pending-upgrade', at: 3590}), {live}),
			),
		).toEqual(['lock-not-stale']);
		expect(
			listBlockers(
				buildTestUninstallPlan(buildTestHistory({revision: 1, status: 'uninstalling', at: 3590}), {live}),
			),
		).toEqual(['uninstall-may-run']);
		expect(
			listBlockers(
				buildTestUninstallPlan(deployed(), {live, owners: [{tool: 'flux', mark: 'label', where: 'record'}]}),
			),
		).toEqual(['owned-elsewhere flux']);
	});

	it('adds a watch step only when a revision is pending', () => {
		expect(
			buildTestUninstallPlan(buildTestHistory({revision: 1, status: 'pending-upgrade'}), {
				live,
				clientDead: 'it is',
			}).steps.map(({id}) => id),
		).toEqual(['backup', 'run', 'check', 'watch']);
		expect(buildTestUninstallPlan(deployed(), {live}).steps.map(({id}) => id)).toEqual(['backup', 'run', 'check']);
	});
});

describe('plan digest', () => {
	it('covers the deleted resources, their UIDs and the Helm flags', () => {
		const digest = (changes: Parameters<typeof buildTestUninstallPlan>[1]): string =>
			buildTestUninstallPlan(deployed(), changes).digest;
		const live = new Map([liveEntry('ConfigMap/shop/web')]);
		const recreated = new Map([
			liveEntry('ConfigMap/shop/web', ownershipAnnotations, {metadata: {uid: 'another'}}),
		]);
		const all = [
			digest({live}),
			digest({live: recreated}),
			digest({live: new Map([absentEntry('ConfigMap/shop/web')])}),
			digest({live, keepHistory: true}),
			digest({live, policy: buildUninstallPolicy({noHooks: true})}),
		];
		expect(new Set(all).size).toBe(all.length);
		expect(digest({live, acknowledge: ['loses-claim']})).toBe(digest({live}));
	});
});

describe('planning from files', () => {
	it('builds a preview-only plan from the stored manifest', () => {
		const plan = buildUninstallPlan(
			buildUninstallFacts(deployed(), {backend: 'folder', served: {known: false, why: 'not-asked'}, helm: null}),
		);
		expect([listPlannedChanges(plan), listBlockers(plan), plan.unavailable?.code]).toEqual([
			['delete ConfigMap/shop/web'],
			[],
			'folder',
		]);
	});
});
