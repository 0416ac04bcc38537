import {describe, expect, it} from 'vitest';
import {fail, ok} from '../../../source/shared/result.ts';
import {configMaps, hookOf, objectOf, type Told} from '../plan/release.ts';
import {planOf, rehearse, worldOf, writeAs} from './setup.ts';

const stuck: readonly Told[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'failed'},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];

describe('planRollback', () => {
	it('defaults to the recommended revision instead of the previous one', async () => {
		const plan = await planOf(worldOf(stuck));
		expect(plan).toMatchObject({verdict: 'go', from: 3, to: 1, reasons: [], where: 'kind › shop › web'});
		expect(plan.notes[0]).toContain('Revision 1 was chosen');
	});

	it('uses the requested revision and reports its blockers', async () => {
		expect(await planOf(worldOf(stuck), {to: 2})).toMatchObject({
			verdict: 'stop',
			to: 2,
			reasons: [{code: 'target-not-completed', acknowledged: false}],
		});
		expect(await planOf(worldOf(stuck), {to: 2, acknowledge: ['target-not-completed']})).toMatchObject({
			verdict: 'go',
		});
		expect(await planOf(worldOf(stuck), {to: 9})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'target-missing'}],
		});
	});

	it('fails when no revision is given and none can be recommended', async () => {
		const {result} = await rehearse(worldOf([{revision: 1, status: 'pending-install'}]));
		expect(result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
	});

	it('reads each live resource of both manifests once', async () => {
		const world = worldOf(stuck, {
			live: [
				{
					apiVersion: 'v1',
					kind: 'ConfigMap',
					name: 'new',
					metadata: {annotations: {'helm.sh/resource-policy': 'keep'}},
				},
			],
		});
		const read: string[] = [];
		const {cluster} = world.session;
		const session = {
			...world.session,
			cluster: {
				...cluster!,
				async read(...[targets, signal]: Parameters<NonNullable<typeof cluster>['read']>) {
					read.push(...targets.filter(({kind}) => kind === 'ConfigMap').map(({name}) => name));
					return cluster!.read(targets, signal);
				},
			},
		};
		const plan = await planOf({...world, session});
		expect(read.toSorted()).toEqual(['new', 'web']);
		expect(plan.objects).toMatchObject([
			{address: 'ConfigMap/shop/web', change: 'create'},
			{address: 'ConfigMap/shop/new', change: 'keep'},
		]);
	});

	it('does not treat a forbidden resource as absent', async () => {
		const claims: readonly Told[] = [
			{revision: 1, status: 'superseded'},
			{
				revision: 2,
				status: 'failed',
				manifest: configMaps('web') + objectOf('v1', 'PersistentVolumeClaim', 'data'),
			},
		];
		const world = worldOf(claims);
		const session = {
			...world.session,
			cluster: {
				...world.session.cluster!,
				read: async (targets: readonly unknown[]) =>
					targets.map(() => fail('forbidden', 'You may not get it.')),
			},
		};
		const {verdict, reasons} = await planOf({...world, session});
		expect(verdict).toBe('stop');
		expect(reasons.map(({code, object}) => `${code} ${object}`)).toEqual([
			'deletes-data PersistentVolumeClaim/shop/data',
			'object-unread ConfigMap/shop/web',
			'object-unread PersistentVolumeClaim/shop/data',
		]);
	});

	it('uses fresh API discovery', async () => {
		const world = worldOf(stuck);
		const session = {
			...world.session,
			cluster: {...world.session.cluster!, discover: async () => ok({kinds: [], unavailableGroups: []})},
		};
		expect(await planOf({...world, session}, {to: 1})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'kind-not-served', object: 'v1 ConfigMap'}],
		});
		const unnamed = await rehearse({...world, session});
		expect(unnamed.result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		const blind = {
			...world.session,
			cluster: {...world.session.cluster!, discover: async () => fail('server-error', 'It broke.')},
		};
		const {reasons} = await planOf({...world, session: blind});
		// Without discovery, live resources cannot be read either, so the lock cannot be confirmed stale.
		expect(reasons.map(({code}) => code)).toEqual(['lock-not-stale', 'discovery-failed']);
	});

	it('fails when the cluster cannot be identified', async () => {
		const world = worldOf(stuck);
		const session = {
			...world.session,
			cluster: {...world.session.cluster!, identity: async () => fail('unreachable', 'No answer.')},
		};
		const {result} = await rehearse({...world, session});
		expect(result).toMatchObject({ok: false, problem: {code: 'unreachable'}});
	});

	it('reports a missing Helm binary as a blocker', async () => {
		const world = worldOf(stuck);
		const session = {
			...world.session,
			helm: {
				...world.session.helm!,
				find: async () => fail('helm-missing', 'No Helm was found in PATH.', 'Install Helm.'),
			},
		};
		const plan = await planOf({...world, session});
		expect(plan.reasons).toMatchObject([
			{
				code: 'helm-missing',
				message: 'No Helm was found in PATH. The command can be previewed but not run. Install Helm.',
			},
		]);
		expect(plan.steps[1]!.command?.[0]).toBe('helm');
	});

	it('blocks on a recent pending revision unless --client-dead is set', async () => {
		const young = [...stuck.slice(0, 2), {...stuck[2]!, at: 3590}];
		expect(await planOf(worldOf(young))).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'lock-not-stale', acknowledge: null}],
		});
		expect(await planOf(worldOf(young, {session: {clientDead: 'I killed it'}}))).toMatchObject({verdict: 'go'});
	});

	it('blocks a release managed by Flux', async () => {
		const {reasons} = await planOf(
			worldOf([stuck[0]!, stuck[1]!, {...stuck[2]!, labels: {'helm.toolkit.fluxcd.io/name': 'web'}}]),
		);
		expect(reasons.map(({code}) => code)).toContain('owned-elsewhere');
	});

	it('lists the hooks that will run', async () => {
		const {hooks} = await planOf(
			worldOf([{...stuck[0]!, hooks: [hookOf('check', 'post-rollback')]}, ...stuck.slice(1)]),
		);
		expect(hooks).toEqual(['post-rollback Job/check']);
	});

	it('builds a preview-only plan from files and lists what was not checked', async () => {
		const world = worldOf(stuck);
		const plan = await planOf({
			...world,
			session: {...world.session, backend: 'folder', cluster: null, helm: null, readOnly: true},
		});
		expect(plan).toMatchObject({verdict: 'go', unavailable: {code: 'folder'}, cluster: {uid: null}});
		expect(plan.notes.join('\n')).toContain('Not checked');
	});

	it('keeps the same digest until a release record changes', async () => {
		const world = worldOf(stuck);
		const {digest} = await planOf(world);
		expect(await planOf(world)).toMatchObject({digest});
		writeAs(world, 'kubectl-edit', stuck[1]!);
		const {digest: later} = await planOf(world);
		expect(later).not.toBe(digest);
	});

	it('can be interrupted', async () => {
		const {result} = await rehearse(worldOf(stuck), {}, AbortSignal.abort());
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('reports progress', async () => {
		const {progress} = await rehearse(worldOf(stuck));
		expect(progress.join(', ')).toContain('discovering API resources');
	});
});
