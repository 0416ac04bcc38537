import {describe, expect, it} from 'vitest';
import {formatHookLabel} from '../../../source/actions/plan/hooks.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {buildManifestDocument, buildStoredHook, configMaps, type RevisionSpec} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {createActionFixture, getRollbackPlan, tryPlanRollback, writeAs} from './setup.ts';

const stuck: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'failed'},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];

describe('planRollback', () => {
	it('defaults to the recommended revision instead of the previous one', async () => {
		const plan = await getRollbackPlan(createActionFixture(stuck));
		expect(plan).toMatchObject({verdict: 'go', from: 3, to: 1, reasons: [], where: 'kind › shop › web'});
		expect([plan.standardNotes?.[0], plan.notes[0]]).toEqual([wording('revision 1'), wording('revision 2')]);
	});

	it('uses the requested revision and reports its blockers', async () => {
		expect(await getRollbackPlan(createActionFixture(stuck), {to: 2})).toMatchObject({
			verdict: 'stop',
			to: 2,
			reasons: [{code: 'target-not-completed', acknowledged: false}],
		});
		expect(
			await getRollbackPlan(createActionFixture(stuck), {to: 2, acknowledge: ['target-not-completed']}),
		).toMatchObject({verdict: 'go'});
		expect(await getRollbackPlan(createActionFixture(stuck), {to: 9})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'target-missing'}],
		});
	});

	it('fails when no revision is given and none can be recommended', async () => {
		const {result} = await tryPlanRollback(createActionFixture([{revision: 1, status: 'pending-install'}]));
		expect(result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
	});

	it('reads each live resource of both manifests once', async () => {
		const fixture = createActionFixture(stuck, {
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
		const {cluster} = fixture.session;
		const session = {
			...fixture.session,
			cluster: {
				...cluster!,
				async read(...[targets, signal]: Parameters<NonNullable<typeof cluster>['read']>) {
					read.push(...targets.filter(({kind}) => kind === 'ConfigMap').map(({name}) => name));
					return cluster!.read(targets, signal);
				},
			},
		};
		const plan = await getRollbackPlan({...fixture, session});
		expect(read.toSorted()).toEqual(['new', 'web']);
		expect(plan.objects).toMatchObject([
			{address: 'ConfigMap/shop/web', change: 'create'},
			{address: 'ConfigMap/shop/new', change: 'keep'},
		]);
	});

	it('does not treat a forbidden resource as absent', async () => {
		const revisionsWithPvc: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded'},
			{
				revision: 2,
				status: 'failed',
				manifest: configMaps('web') + buildManifestDocument('v1', 'PersistentVolumeClaim', 'data'),
			},
		];
		const fixture = createActionFixture(revisionsWithPvc);
		const session = {
			...fixture.session,
			cluster: {
				...fixture.session.cluster!,
				read: async (targets: readonly unknown[]) =>
					targets.map(() => fail('forbidden', 'You may not get it.')),
			},
		};
		const {verdict, reasons} = await getRollbackPlan({...fixture, session});
		expect(verdict).toBe('stop');
		expect(reasons.map(({code, object}) => `${code} ${object}`)).toEqual([
			'deletes-data PersistentVolumeClaim/shop/data',
			'object-unread ConfigMap/shop/web',
			'object-unread PersistentVolumeClaim/shop/data',
		]);
	});

	it('uses fresh API discovery', async () => {
		const fixture = createActionFixture(stuck);
		const session = {
			...fixture.session,
			cluster: {...fixture.session.cluster!, discover: async () => ok({kinds: [], unavailableGroups: []})},
		};
		expect(await getRollbackPlan({...fixture, session}, {to: 1})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'kind-not-served', object: 'v1 ConfigMap'}],
		});
		const unnamed = await tryPlanRollback({...fixture, session});
		expect(unnamed.result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		const withoutDiscovery = {
			...fixture.session,
			cluster: {...fixture.session.cluster!, discover: async () => fail('server-error', 'It broke.')},
		};
		const {reasons} = await getRollbackPlan({...fixture, session: withoutDiscovery});
		// Without discovery, live resources cannot be read either, so the lock cannot be confirmed stale.
		expect(reasons.map(({code}) => code)).toEqual(['lock-not-stale', 'discovery-failed']);
	});

	it('fails when the cluster cannot be identified', async () => {
		const fixture = createActionFixture(stuck);
		const session = {
			...fixture.session,
			cluster: {...fixture.session.cluster!, identity: async () => fail('unreachable', 'No answer.')},
		};
		const {result} = await tryPlanRollback({...fixture, session});
		expect(result).toMatchObject({ok: false, problem: {code: 'unreachable'}});
	});

	it('reports a missing Helm binary as a blocker', async () => {
		const fixture = createActionFixture(stuck);
		const session = {
			...fixture.session,
			helm: {
				...fixture.session.helm!,
				find: async () => fail('helm-missing', 'No Helm was found in PATH.', 'Install Helm.'),
			},
		};
		const plan = await getRollbackPlan({...fixture, session});
		expect(plan.reasons).toMatchObject([{code: 'helm-missing', message: wording()}]);
		expect(plan.steps[1]!.command?.[0]).toBe('helm');
	});

	it('blocks on a recent pending revision unless --client-dead is set', async () => {
		const recent = [...stuck.slice(0, 2), {...stuck[2]!, at: 3590}];
		expect(await getRollbackPlan(createActionFixture(recent))).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'lock-not-stale', acknowledge: null}],
		});
		expect(
			await getRollbackPlan(createActionFixture(recent, {session: {clientDead: 'I killed it'}})),
		).toMatchObject({verdict: 'go'});
	});

	it('blocks a release managed by Flux', async () => {
		const {reasons} = await getRollbackPlan(
			createActionFixture([stuck[0]!, stuck[1]!, {...stuck[2]!, labels: {'helm.toolkit.fluxcd.io/name': 'web'}}]),
		);
		expect(reasons.map(({code}) => code)).toContain('owned-elsewhere');
	});

	it('lists the hooks that will run', async () => {
		const {hooks} = await getRollbackPlan(
			createActionFixture([
				{...stuck[0]!, hooks: [buildStoredHook('check', 'post-rollback')]},
				...stuck.slice(1),
			]),
		);
		expect(hooks.map(run => formatHookLabel(run))).toEqual(['post-rollback Job/check']);
	});

	it('builds a preview-only plan from files and lists what was not checked', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan({
			...fixture,
			session: {...fixture.session, backend: 'folder', cluster: null, helm: null, readOnly: true},
		});
		expect(plan).toMatchObject({verdict: 'go', unavailable: {code: 'folder'}, cluster: {uid: null}});
		expect(plan.notes.join('\n')).toContain('Not checked');
	});

	it('keeps the same digest until a release record changes', async () => {
		const fixture = createActionFixture(stuck);
		const {digest} = await getRollbackPlan(fixture);
		expect(await getRollbackPlan(fixture)).toMatchObject({digest});
		writeAs(fixture, 'kubectl-edit', stuck[1]!);
		const {digest: later} = await getRollbackPlan(fixture);
		expect(later).not.toBe(digest);
	});

	it('can be interrupted', async () => {
		const {result} = await tryPlanRollback(createActionFixture(stuck), {}, AbortSignal.abort());
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('reports progress', async () => {
		const {progress} = await tryPlanRollback(createActionFixture(stuck));
		expect(progress.join(', ')).toEqual(wording());
	});
});
