import {describe, expect, it} from 'vitest';
import type {AdoptPlan} from '../../../source/actions/adopt/types.ts';
import {runCli} from '../../cli/host.ts';
import {buildManifestDocument, configMaps} from '../plan/release.ts';
import {
	buildManagedFields,
	confirmAdopt,
	createAdoptFixture,
	getAdoptPlan,
	otherRelease,
	ownedBy,
	ownedByWeb,
	webRevisions,
	type AdoptResourceSpec,
	type AdoptTestOptions,
} from '../writes/adopt-setup.ts';
import {wording} from '../../support/wording.ts';

const unowned: AdoptResourceSpec = {name: 'free', rest: {data: {a: '1'}}};

const getBlockerCodes = ({reasons}: AdoptPlan): readonly string[] => reasons.map(({code}) => code);

const planSingleAdoption = async (
	object: AdoptResourceSpec,
	options: Partial<AdoptTestOptions> = {},
	revisions = webRevisions,
): Promise<AdoptPlan> => {
	const kind = object.kind ?? 'ConfigMap';
	return getAdoptPlan(createAdoptFixture([object], revisions), {objects: [`${kind}/${object.name}`], ...options});
};

describe('adopting an unowned resource', () => {
	it('adds the ownership label and annotations, guarded by their current values', async () => {
		const plan = await planSingleAdoption(unowned);
		expect(plan).toMatchObject({
			action: 'adopt',
			verdict: 'go',
			reasons: [],
			from: 2,
			policy: null,
			objects: [{address: 'ConfigMap/shop/free', change: 'patch', why: wording(), owner: null, refusal: null}],
		});
		expect(plan.steps.map(({id}) => id)).toEqual(['backup', 'write', 'check']);
		expect(plan.steps[1]!.patch).toMatchObject({
			subject: 'object',
			object: 'ConfigMap/shop/free',
			operation: 'patch',
			changes: [
				{
					path: 'metadata.labels["app.kubernetes.io/managed-by"]',
					pointer: '/metadata/labels/app.kubernetes.io~1managed-by',
					from: null,
					to: 'Helm',
				},
				{path: 'metadata.annotations["meta.helm.sh/release-name"]', from: null, to: 'web'},
				{path: 'metadata.annotations["meta.helm.sh/release-namespace"]', from: null, to: 'shop'},
			],
		});
		expect(plan.objects[0]!.fields).toHaveLength(3);
	});

	it('warns that a later uninstall, rollback or upgrade can delete the resource', async () => {
		const {notes} = await planSingleAdoption(unowned);
		expect(notes.join('\n')).toEqual(wording());
	});

	it('removes only the kubectl and Helm field managers', async () => {
		const managedFields = [
			buildManagedFields('kubectl-client-side-apply'),
			buildManagedFields('kubectl', 'Apply'),
			buildManagedFields('helm', 'Apply'),
			buildManagedFields('before-first-apply'),
			buildManagedFields('my-operator'),
			buildManagedFields('kube-controller-manager', 'Update', 'scale'),
			buildManagedFields('kube-controller-manager', 'Update', 'status'),
		];
		const plan = await planSingleAdoption({...unowned, metadata: {managedFields}});
		expect(plan.steps[1]!.patch).toMatchObject({
			disowned: [
				{manager: 'kubectl-client-side-apply', operation: 'Update'},
				{manager: 'kubectl', operation: 'Apply'},
				{manager: 'helm', operation: 'Apply'},
				{manager: 'before-first-apply', operation: 'Update'},
			],
		});
		expect(plan.notes.join('\n')).toEqual(wording('my-operator', 'HorizontalPodAutoscaler', 'ConfigMap/shop/free'));
	});

	it('accepts kind names, plurals, short names and API groups', async () => {
		const fixture = createAdoptFixture([
			unowned,
			{...unowned, name: 'front', apiVersion: 'apps/v1', kind: 'Deployment'},
		]);
		for (const text of [
			'Deployment.apps/front',
			'Deployment.apps/shop/front',
			'deployment/front',
			'deployments/front',
			'deploy/front',
			'deployment.v1.apps/front',
			'deployments.apps/shop/front',
		]) {
			const {objects} = await getAdoptPlan(fixture, {objects: [text]});
			expect(objects.map(({address}) => address)).toEqual(['Deployment.apps/shop/front']);
		}

		const both = await getAdoptPlan(fixture, {objects: ['cm/free', 'ConfigMap/shop/free']});
		expect(both.objects).toHaveLength(1);
	});

	it('changes the digest for a new ownership label but not for a status update', async () => {
		const fixture = createAdoptFixture([unowned]);
		const first = await getAdoptPlan(fixture, {objects: ['cm/free']});
		const target = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'free'};
		const value = fixture.memory.live.get(target) as object;
		fixture.memory.live.write(target, {...value, status: {seen: 1}});
		const same = await getAdoptPlan(fixture, {objects: ['cm/free']});
		expect(same.digest).toBe(first.digest);
		fixture.memory.live.write(target, {
			...value,
			metadata: {...(value as {metadata: object}).metadata, labels: {'app.kubernetes.io/managed-by': 'Helm'}},
		});
		const marked = await getAdoptPlan(fixture, {objects: ['cm/free']});
		expect(marked.digest).not.toBe(first.digest);
	});
});

describe('adopting a resource that has an owner', () => {
	it("blocks a resource in another release's manifest and explains how to move it", async () => {
		const plan = await planSingleAdoption({...unowned, metadata: ownedBy('other')}, {}, [
			...webRevisions,
			otherRelease('other', configMaps('free')),
		]);
		expect(plan).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'owned-by-release', acknowledge: null}],
			steps: [],
			objects: [{change: 'unknown', owner: 'shop/other', refusal: {code: 'refused'}}],
		});
		const [instructions] = plan.notes;
		expect(instructions).toMatch(
			/^To move ConfigMap\/shop\/free from shop\/other: \(1\) `helm-triage adopt other ConfigMap\/shop\/free --keep /v,
		);
		expect(instructions).toEqual(
			wording(
				'helm-triage adopt other ConfigMap/shop/free --let-go',
				'shop/other',
				'helm-triage adopt web ConfigMap/shop/free --context=kind --namespace=shop',
			),
		);
	});

	it('suggests --let-go first when the owning release no longer lists the resource', async () => {
		const plan = await planSingleAdoption({...unowned, metadata: ownedBy('other')}, {}, [
			...webRevisions,
			otherRelease('other', configMaps('else')),
		]);
		expect(getBlockerCodes(plan)).toEqual(['owned-by-release']);
		expect(plan.notes[0]).toMatch(/\(1\) `helm-triage adopt other ConfigMap\/shop\/free --let-go/v);
	});

	it("blocks a resource in another release's manifest even without ownership metadata", async () => {
		const plan = await planSingleAdoption(unowned, {}, [
			...webRevisions,
			otherRelease('other', configMaps('free')),
		]);
		expect(plan.reasons).toMatchObject([{code: 'owned-by-release', message: wording('shop/other')}]);
	});

	it('blocks a cluster-scoped resource listed by a release in another namespace', async () => {
		const otherNamespaceRelease = {
			...otherRelease('far', '---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop-data\n'),
			namespace: 'else',
			body: {name: 'far', namespace: 'else'},
		};
		const fixture = createAdoptFixture([], [...webRevisions, otherNamespaceRelease]);
		fixture.memory.live.write(
			{apiVersion: 'v1', kind: 'Namespace', namespace: null, name: 'shop-data'},
			{apiVersion: 'v1', kind: 'Namespace', metadata: {name: 'shop-data'}},
		);
		const plan = await getAdoptPlan(fixture, {objects: ['ns/shop-data'], keep: true});
		expect(plan.reasons).toMatchObject([
			{code: 'owned-by-release', object: 'Namespace/shop-data', message: wording('else/far')},
		]);
	});

	it('adopts a resource whose release was uninstalled, with or without --keep-history', async () => {
		const gone = await planSingleAdoption({...unowned, metadata: ownedBy('other')});
		expect(gone).toMatchObject({verdict: 'go', objects: [{why: wording('shop/other')}]});
		expect(gone.steps[1]!.patch!.changes).toMatchObject([{from: 'other', to: 'web'}]);
		const uninstalled = await planSingleAdoption({...unowned, metadata: ownedBy('other')}, {}, [
			...webRevisions,
			otherRelease('other', configMaps('free'), 'uninstalled'),
		]);
		expect(uninstalled.verdict).toBe('go');
		expect(uninstalled.notes.join('\n')).toEqual(wording());
	});

	it('blocks a resource managed by a controller or Argo CD, even with Helm ownership metadata', async () => {
		const ownerReferences = [{kind: 'Deployment', name: 'front', uid: 'x', controller: true}];
		const managedMetadata: ReadonlyArray<NonNullable<AdoptResourceSpec['metadata']>> = [
			{ownerReferences},
			{ownerReferences, ...ownedByWeb},
			{annotations: {'argocd.argoproj.io/tracking-id': 'shop:/ConfigMap:shop/free'}},
		];
		for (const metadata of managedMetadata) {
			const plan = await planSingleAdoption({...unowned, metadata});
			expect(plan).toMatchObject({
				verdict: 'stop',
				reasons: [{code: 'owned-by-controller', acknowledge: null}],
				steps: [],
			});
		}
	});

	it('requires acknowledgment when the managed-by label names another tool', async () => {
		const metadata = {labels: {'app.kubernetes.io/managed-by': 'Kustomize'}};
		expect(await planSingleAdoption({...unowned, metadata})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'managed-elsewhere', acknowledge: 'managed-elsewhere'}],
		});
		const accepted = await planSingleAdoption({...unowned, metadata}, {acknowledge: ['managed-elsewhere']});
		expect(accepted).toMatchObject({verdict: 'go'});
		expect(accepted.steps[1]!.patch!.changes[0]).toMatchObject({from: 'Kustomize', to: 'Helm'});
	});

	it('reports nothing to adopt when the release already owns the resource', async () => {
		expect(await planSingleAdoption({name: 'ours', metadata: ownedByWeb})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'nothing-to-adopt'}],
			steps: [],
			objects: [{change: 'same'}],
		});
	});
});

describe('adoption restrictions', () => {
	it.each<readonly [what: string, object: AdoptResourceSpec, code: string]>([
		[
			'a terminating resource',
			{...unowned, metadata: {deletionTimestamp: '2026-11-02T03:50:00Z', finalizers: ['a/b']}},
			'object-leaving',
		],
		['a hook resource', {...unowned, metadata: {annotations: {'helm.sh/hook': 'pre-upgrade'}}}, 'not-adoptable'],
		[
			'a Helm release record',
			{name: 'sh.helm.release.v1.x.v1', kind: 'Secret', rest: {type: 'helm.sh/release.v1'}},
			'not-adoptable',
		],
		['a PVC without --keep', {name: 'data', kind: 'PersistentVolumeClaim'}, 'keep-needed'],
	])('blocks adoption of %s', async (_what, object, code) => {
		const plan = await planSingleAdoption(object);
		expect(plan).toMatchObject({verdict: 'stop', steps: []});
		expect(plan.reasons).toMatchObject([{code, acknowledge: null}]);
	});

	it('reports each missing resource and unknown kind separately', async () => {
		const plan = await getAdoptPlan(createAdoptFixture([unowned]), {
			objects: ['cm/free', 'cm/nothing', 'thing/x', 'pv/shop/x'],
		});
		expect(plan.verdict).toBe('stop');
		expect(plan.reasons.map(({code, object}) => [code, object])).toEqual([
			['object-missing', 'ConfigMap/shop/nothing'],
			['kind-not-served', 'thing/x'],
			['kind-not-served', 'pv/shop/x'],
		]);
	});

	it('adds the keep policy to a PVC with --keep and warns that an uninstall ignores it', async () => {
		const plan = await planSingleAdoption({name: 'data', kind: 'PersistentVolumeClaim'}, {keep: true});
		expect(plan.verdict).toBe('go');
		expect(plan.steps[1]!.patch!.changes.at(-1)).toMatchObject({
			path: 'metadata.annotations["helm.sh/resource-policy"]',
			from: null,
			to: 'keep',
		});
		expect(plan.notes.join('\n')).toEqual(wording('PersistentVolumeClaim/shop/data'));
	});

	it('adds only the keep policy when the release already owns the resource', async () => {
		const plan = await planSingleAdoption({name: 'ours', metadata: ownedByWeb}, {keep: true});
		expect(plan.steps[1]).toMatchObject({
			title: wording('ConfigMap/shop/ours'),
			patch: {disowned: [], changes: [{to: 'keep'}]},
		});
	});
});

describe('adoption preflight', () => {
	it('requires acknowledgment when the release does not exist', async () => {
		const plan = await planSingleAdoption(unowned, {name: 'new'});
		expect(plan.reasons).toMatchObject([{code: 'release-missing', acknowledge: 'release-missing'}]);
		expect(await planSingleAdoption(unowned, {name: 'new', acknowledge: ['release-missing']})).toMatchObject({
			verdict: 'go',
			from: null,
		});
	});

	it('blocks while a pending upgrade may still be running', async () => {
		const plan = await planSingleAdoption(unowned, {}, [
			...webRevisions,
			{revision: 3, status: 'pending-upgrade', at: 3590},
		]);
		expect(getBlockerCodes(plan)).toContain('lock-not-stale');
	});

	it('blocks when the user lacks permission to patch the resource', async () => {
		const fixture = createAdoptFixture([unowned]);
		const cluster = {
			...fixture.session.cluster!,
			checkAccess: async (questions: readonly unknown[]) => ({
				ok: true as const,
				value: questions.map(() => false),
			}),
		};
		const confirmed = await confirmAdopt({...fixture.session, cluster}, {objects: ['cm/free']});
		expect(confirmed.ok && confirmed.value.plan.reasons).toMatchObject([
			{code: 'may-not-write', object: 'ConfigMap/shop/free', message: wording()},
		]);
	});

	it('blocks when another release that may list the resource cannot be read', async () => {
		const fixture = createAdoptFixture([unowned], [...webRevisions, {...otherRelease('other', configMaps('x'))}]);
		const {store} = fixture.session;
		const restrictedStore = {
			...store,
			read: async (...[object, signal]: Parameters<typeof store.read>) =>
				object.name.includes('.other.')
					? {ok: false as const, problem: {code: 'forbidden' as const, message: 'no', hint: null}}
					: store.read(object, signal),
		};
		const confirmed = await confirmAdopt({...fixture.session, store: restrictedStore}, {objects: ['cm/free']});
		expect(confirmed.ok && confirmed.value.plan.reasons).toMatchObject([
			{code: 'listing-unknown', acknowledge: 'listing-unknown'},
		]);
	});
});

describe('adopting from a manifest or log', () => {
	it('adopts the existing resources of a manifest, skipping hooks and crds/', async () => {
		const hook =
			'---\n# Source: web/templates/hook.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: hook\n  annotations:\n    helm.sh/hook: pre-install\n';
		const crd =
			'---\n# Source: web/crds/w.yaml\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: ws.example.com\n';
		const plan = await getAdoptPlan(createAdoptFixture([unowned, {name: 'hook'}]), {
			manifest: `${crd}${configMaps('web', 'free', 'new')}${hook}`,
		});
		expect(plan).toMatchObject({
			verdict: 'go',
			objects: [
				{address: 'ConfigMap/shop/web', change: 'same'},
				{address: 'ConfigMap/shop/free', change: 'patch'},
			],
		});
		expect(plan.notes.join('\n')).toEqual(wording());
	});

	it('applies --keep only to the manifest resources that store data', async () => {
		const manifest = `${configMaps('free')}${buildManifestDocument('v1', 'PersistentVolumeClaim', 'data')}`;
		const fixture = createAdoptFixture([unowned, {name: 'data', kind: 'PersistentVolumeClaim'}]);
		expect(getBlockerCodes(await getAdoptPlan(fixture, {manifest}))).toEqual(['keep-needed']);
		const {steps} = await getAdoptPlan(fixture, {manifest, keep: true});
		expect(steps.flatMap(({patch}) => (patch === null ? [] : [patch.changes.length]))).toEqual([3, 4]);
	});

	it.each([
		['', wording()],
		[buildManifestDocument('v1', 'ConfigMap', 'y', 'data: [\n'), wording()],
		['\0\0\0', wording('is binary')],
	])('rejects an empty, malformed or binary manifest (case %#)', async (manifest, message) => {
		expect(await confirmAdopt(createAdoptFixture([unowned]).session, {manifest})).toMatchObject({
			ok: false,
			problem: {code: 'input-unreadable', message},
		});
	});

	const ownershipError = (release: string) =>
		`Error: UPGRADE FAILED: Unable to continue with update: ConfigMap "free" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "${release}"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set to "shop"\n`;

	it("adopts the resources named in Helm's ownership error", async () => {
		expect(await getAdoptPlan(createAdoptFixture([unowned]), {log: ownershipError('web')})).toMatchObject({
			verdict: 'go',
			objects: [{address: 'ConfigMap/shop/free', change: 'patch'}],
		});
	});

	it('rejects a log about another release or an unrelated error', async () => {
		expect(
			await confirmAdopt(createAdoptFixture([unowned]).session, {log: ownershipError('shop-web')}),
		).toMatchObject({ok: false, problem: {code: 'usage', message: wording()}});
		expect(
			await confirmAdopt(createAdoptFixture([unowned]).session, {
				log: 'Error: UPGRADE FAILED: timed out waiting for the condition\n',
			}),
		).toMatchObject({ok: false, problem: {code: 'input-unreadable'}});
	});
});

describe('adopt --let-go', () => {
	it('removes the ownership metadata of a resource that no revision lists', async () => {
		const plan = await planSingleAdoption({name: 'left', metadata: ownedByWeb}, {letGo: true});
		expect(plan).toMatchObject({action: 'let-go', verdict: 'go', objects: [{change: 'patch', owner: 'shop/web'}]});
		expect(plan.steps[1]!.patch!.changes.map(({from, to}) => [from, to])).toEqual([
			['Helm', null],
			['web', null],
			['shop', null],
		]);
	});

	it('blocks while a revision lists the resource and explains what the next upgrade does', async () => {
		const plan = await planSingleAdoption({name: 'nothing'}, {letGo: true, objects: ['cm/mine']});
		expect(plan.reasons).toMatchObject([
			{code: 'still-listed', acknowledge: 'still-listed', message: wording('revision 2')},
		]);
		const kept = await planSingleAdoption(
			{name: 'nothing'},
			{letGo: true, keep: true, objects: ['cm/mine'], acknowledge: ['still-listed']},
		);
		expect(kept.verdict).toBe('go');
		expect(kept.reasons[0]!.message).toEqual(wording());
	});

	it('blocks a resource that is unowned or owned by another release', async () => {
		expect(
			getBlockerCodes(await planSingleAdoption({...unowned, metadata: ownedBy('other')}, {letGo: true})),
		).toEqual(['not-ours']);
		expect(getBlockerCodes(await planSingleAdoption(unowned, {letGo: true}))).toEqual(['nothing-to-adopt']);
	});
});

it('points to a release of the same name only if the resource is not in this namespace', async () => {
	const missing = await runCli(['adopt', 'shop/fraud', 'deployment/fraud', '--demo', '--dry-run']);
	expect(missing.stdout).toEqual(wording('payments/fraud'));
	const present = await runCli(['adopt', 'shop/fraud', 'deployment/web', '--demo', '--dry-run']);
	expect(present.stdout).not.toContain('payments/fraud');
});
