import {describe, expect, it} from 'vitest';
import {formatHookLabel} from '../../../source/actions/plan/hooks.ts';
import type {HelmExit, HelmRunner} from '../../../source/helm/types.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {fail, type Result} from '../../../source/shared/result.ts';
import {buildManifestDocument, buildStoredHook, configMaps, type RevisionSpec} from '../plan/release.ts';
import {
	createActionFixture,
	getRollbackPlan,
	listRevisionStatuses,
	runRollbackPlan,
	writeAs,
	type ActionFixture,
} from '../rollback/setup.ts';
import {liveConfigMaps, unwrapResult} from '../writes/setup.ts';
import {
	configMapWithFinalizers,
	deployedRevisions,
	getBlockerCodes,
	getBringBackPlan,
	getUndoPlan,
	getUninstallPlan,
	getUninstallResult,
	listConfigMapNames,
	runBringBack,
	runUndoPlan,
	runUninstallPlan,
	tryPlanUninstall,
	uninstallingRevisions,
} from '../writes/uninstall-setup.ts';
import {wording} from '../../support/wording.ts';

const neverAborted = new AbortController().signal;
const liveResources = liveConfigMaps('web', 'more');
const resourcesWithFinalizer = [configMapWithFinalizers('web', 'example.test/guard'), ...liveConfigMaps('more')];

/** Runs a rollback and throws if it fails. */
const rollBack = async (fixture: ActionFixture, plan: Awaited<ReturnType<typeof getRollbackPlan>>): Promise<void> => {
	await fixture.session.clock.sleep(1000, neverAborted);
	const {result} = await runRollbackPlan(fixture, plan);
	unwrapResult(result);
};

/** Replaces the fixture's Helm runner. */
const withHelm = (
	fixture: ActionFixture,
	run: (arguments_: readonly string[], signal: AbortSignal) => AsyncGenerator<string, Result<HelmExit>, void>,
): ActionFixture => {
	const helm: HelmRunner = {...fixture.session.helm!, run};
	return {...fixture, session: {...fixture.session, helm}};
};

describe('executeUninstall', () => {
	it('backs up, runs Helm and verifies that everything is deleted', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const {result, partials} = await runUninstallPlan(fixture, await getUninstallPlan(fixture));
		expect(unwrapResult(result)).toMatchObject({
			phase: 'done',
			exitCode: 0,
			revision: null,
			concurrentWrites: [],
			left: [],
			watch: null,
			output: {lines: ['release "web" uninstalled'], total: 1},
		});
		expect(unwrapResult(result).facts.slice(0, 2)).toMatchInlineSnapshot(`
			[
			  "Helm no longer finds any record of web.",
			  "All 2 resources were deleted.",
			]
		`);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([[], []]);
		expect(new Set(partials.map(({phase}) => phase))).toEqual(new Set(['backup', 'run', 'check']));
	});

	it('backs up every release record byte for byte and journals every step', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const before = fixture.memory.records.all().map(({object, raw}) => [`${object.name}.json`, raw] as const);
		const plan = await getUninstallPlan(fixture);
		await runUninstallPlan(fixture, plan);
		const [[, files]] = [...fixture.memory.files.backups] as [[string, ReadonlyMap<string, string>]];
		expect(Object.fromEntries(files)).toMatchObject(Object.fromEntries(before));
		const lines = fixture.memory.files.journalled;
		expect(lines.map(({action, step, result}) => [action, step, result])).toEqual([
			['uninstall', null, 'started'],
			['uninstall', 'backup', 'done'],
			['uninstall', 'run', 'started'],
			['uninstall', 'run', 'exit 0'],
			['uninstall', 'check', 'done'],
			['uninstall', null, 'succeeded'],
		]);
		expect(lines.every(({digest}) => digest === plan.digest)).toBe(true);
	});

	it('keeps the records with --keep-history so that a rollback restores the release', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const {result} = await runUninstallPlan(fixture, await getUninstallPlan(fixture, {keepHistory: true}));
		expect(unwrapResult(result).facts[0]).toMatchInlineSnapshot(
			`"Revision 2 is uninstalled, and the release history was kept."`,
		);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([
			['1 superseded', '2 uninstalled'],
			[],
		]);
		await rollBack(fixture, await getRollbackPlan(fixture, {to: 2}));
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([
			['1 superseded', '2 uninstalled', '3 deployed'],
			['more', 'web'],
		]);
	});

	it('deletes only the records of an already uninstalled release', async () => {
		const fixture = createActionFixture(
			[deployedRevisions[0]!, {...deployedRevisions[1]!, status: 'uninstalled'}],
			{live: liveResources},
		);
		const {result} = await runUninstallPlan(fixture, await getUninstallPlan(fixture));
		expect(unwrapResult(result).left).toEqual([]);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([[], ['more', 'web']]);
	});

	it('leaves and reports resources with a keep policy or another owner', async () => {
		const manifest = `${configMaps('web', 'taken')}${buildManifestDocument('v1', 'ConfigMap', 'kept', '  annotations:\n    helm.sh/resource-policy: keep\n')}`;
		const [other] = liveConfigMaps('taken');
		const fixture = createActionFixture([{revision: 1, status: 'deployed', manifest}], {
			live: [
				...liveConfigMaps('web', 'kept'),
				{
					...other!,
					metadata: {
						labels: other!.metadata.labels,
						annotations: {'meta.helm.sh/release-name': 'other', 'meta.helm.sh/release-namespace': 'shop'},
					},
				},
			],
		});
		const {result} = await runUninstallPlan(fixture, await getUninstallPlan(fixture));
		expect(listConfigMapNames(fixture)).toEqual(['kept', 'taken']);
		expect(unwrapResult(result).facts.join(' ')).toEqual(wording('ConfigMap/shop/taken', 'ConfigMap/shop/kept'));
		expect(unwrapResult(result).output.lines).toContain('[ConfigMap] kept');
	});

	it.each([false, true])('runs delete hooks unless --no-hooks is set (%j)', async noHooks => {
		const spec: RevisionSpec = {
			revision: 1,
			status: 'deployed',
			hooks: [buildStoredHook('before', 'pre-delete'), buildStoredHook('after', 'post-delete')],
		};
		const fixture = createActionFixture([spec], {live: liveConfigMaps('web')});
		const plan = await getUninstallPlan(fixture, {keepHistory: true, flags: {noHooks}});
		await runUninstallPlan(fixture, plan);
		const {release} = decodeRecord(fixture.memory.records.all()[0]!, {maxBytes: 1_000_000});
		expect(plan.hooks.map(run => formatHookLabel(run))).toEqual(
			noHooks ? [] : ['pre-delete Job/before', 'post-delete Job/after'],
		);
		expect(release?.hooks.map(({lastRun}) => lastRun.phase)).toEqual(
			noHooks ? ['', ''] : ['Succeeded', 'Succeeded'],
		);
	});
});

describe('resources with finalizers', () => {
	it('requires acknowledgment of a finalizer and reports the terminating resource', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: resourcesWithFinalizer});
		const plan = await getUninstallPlan(fixture);
		expect([getBlockerCodes(plan), plan.verdict]).toEqual([['finalizer-may-hang'], 'stop']);
		expect(await getUninstallResult(fixture, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		const {result} = await runUninstallPlan(
			fixture,
			await getUninstallPlan(fixture, {acknowledge: ['finalizer-may-hang']}),
		);
		expect(unwrapResult(result)).toMatchObject({
			left: [{address: 'ConfigMap/shop/web', finalizers: ['example.test/guard']}],
		});
		expect(unwrapResult(result).facts.slice(1, 3)).toEqual([
			wording(),
			wording('ConfigMap/shop/web', 'example.test/guard'),
		]);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([[], ['web']]);
	});

	it('runs nothing when a finalizer was added after planning', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		const {memory} = fixture;
		const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
		const before = memory.live.get(name) as {readonly metadata: object};
		memory.live.write(name, {...before, metadata: {...before.metadata, finalizers: ['example.test/guard']}});
		expect(await getUninstallResult(fixture, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 deployed']);
	});

	it('fails after waiting a minute for an unexpected finalizer', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		const late = withHelm(fixture, async function* (arguments_, signal) {
			const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
			const before = fixture.memory.live.get(name) as {readonly metadata: object};
			fixture.memory.live.write(name, {
				...before,
				metadata: {...before.metadata, finalizers: ['example.test/late']},
			});
			return yield* fixture.session.helm!.run(arguments_, signal);
		});
		const startMs = fixture.session.clock.now();
		const {result, partials, progress} = await runUninstallPlan(late, plan);
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: wording('example.test/late'), hint: wording()},
		});
		expect(fixture.session.clock.now() - startMs).toBeGreaterThanOrEqual(60_000);
		expect(progress).toEqual(wording());
		expect(partials.at(-1)).toMatchObject({phase: 'done', left: [{address: 'ConfigMap/shop/web'}]});
	});

	it('stops waiting for deletion when interrupted', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		const controller = new AbortController();
		const late = withHelm(fixture, async function* (arguments_, signal) {
			const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
			const before = fixture.memory.live.get(name) as {readonly metadata: object};
			fixture.memory.live.write(name, {
				...before,
				metadata: {...before.metadata, finalizers: ['example.test/late']},
			});
			return yield* fixture.session.helm!.run(arguments_, signal);
		});
		const startMs = fixture.session.clock.now();
		await runUninstallPlan(late, plan, {
			signal: controller.signal,
			seen({left}) {
				if (left !== null) {
					controller.abort();
				}
			},
		});
		expect(fixture.session.clock.now() - startMs).toBeLessThan(30_000);
	});
});

describe('stale plans', () => {
	const concurrentChanges: ReadonlyArray<[string, (fixture: ActionFixture) => void]> = [
		[
			'a new revision',
			fixture => {
				writeAs(fixture, 'Helm', {revision: 3, status: 'pending-upgrade'});
			},
		],
		[
			'a deleted resource',
			({memory}) => {
				memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'});
			},
		],
	];

	it.each(concurrentChanges)('rejects a plan made stale by %s and writes nothing', async (_, applyChange) => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		applyChange(fixture);
		const before = listRevisionStatuses(fixture);
		expect(await getUninstallResult(fixture, plan)).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect([listRevisionStatuses(fixture), fixture.memory.files.backups.size]).toEqual([before, 0]);
	});
});

describe('concurrent writes', () => {
	it('fails when another client reinstalls the release while Helm runs', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		const raced = withHelm(fixture, async function* (arguments_, signal) {
			const ended = yield* fixture.session.helm!.run(arguments_, signal);
			writeAs(fixture, 'Helm', {revision: 3, status: 'deployed'});
			return ended;
		});
		expect(await getUninstallResult(raced, plan)).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: wording('revision 3')},
		});
	});

	it('fails when a pending upgrade completes after the uninstall', async () => {
		const spec: readonly RevisionSpec[] = [
			deployedRevisions[0]!,
			{...deployedRevisions[1]!, status: 'pending-upgrade'},
		];
		const fixture = createActionFixture(spec, {
			live: liveResources,
			session: {clientDead: 'the runner was evicted'},
		});
		const plan = await getUninstallPlan(fixture);
		expect(plan.steps.map(({id}) => id)).toContain('watch');
		let late = false;
		const {result} = await runUninstallPlan(fixture, plan, {
			seen({phase}) {
				if (phase !== 'watch' || late) {
					return;
				}

				late = true;
				writeAs(fixture, 'Helm', {...deployedRevisions[1]!, status: 'deployed'});
			},
		});
		expect(result).toMatchObject({ok: false, problem: {code: 'action-failed', message: wording()}});
	});
});

describe('incomplete uninstalls', () => {
	const manifest = `${configMaps('web')}${buildManifestDocument('gone.test/v1', 'Thing', 'one')}`;

	it('blocks an unserved kind, which would leave the release uninstalling', async () => {
		const fixture = createActionFixture([{revision: 1, status: 'deployed', manifest}], {
			live: liveConfigMaps('web'),
		});
		const plan = await getUninstallPlan(fixture);
		expect(getBlockerCodes(plan)).toContain('kind-not-served');
		const command = plan.steps.find(({id}) => id === 'run')!.command!;
		const steps = fixture.session.helm!.run(command.slice(1), neverAborted);
		const lines: string[] = [];
		for (let step = await steps.next(); step.done !== true; step = await steps.next()) {
			lines.push(step.value);
		}

		expect([lines, listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([
			[wording()],
			['1 uninstalling'],
			['web'],
		]);
	});

	it('finishes an interrupted uninstall when run again', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const controller = new AbortController();
		const {result} = await runUninstallPlan(fixture, await getUninstallPlan(fixture), {
			signal: controller.signal,
			seen({phase}) {
				if (phase === 'run') {
					controller.abort();
				}
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'interrupted', hint: expect.stringContaining('--bring-back') as string},
		});
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 uninstalling']);
		const again = await getUninstallPlan(fixture, {acknowledge: ['uninstall-may-run']});
		unwrapResult(await getUninstallResult(fixture, again));
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([[], []]);
	});

	it('does not start without Helm or release records, or when read-only or interrupted', async () => {
		const withoutHelm = createActionFixture(deployedRevisions, {live: liveResources, helmVersion: null});
		expect(getBlockerCodes(await getUninstallPlan(withoutHelm))).toEqual(['helm-missing']);
		const readOnly = createActionFixture(deployedRevisions, {live: liveResources, session: {readOnly: true}});
		expect(await getUninstallResult(readOnly, await getUninstallPlan(readOnly))).toMatchObject({
			ok: false,
			problem: {code: 'read-only'},
		});
		const {result: gone} = await tryPlanUninstall(createActionFixture([], {live: liveResources}).session);
		expect(gone).toMatchObject({ok: false, problem: {code: 'not-found', message: wording()}});
		const aborted = new AbortController();
		aborted.abort();
		const {result: stopped} = await tryPlanUninstall(
			createActionFixture(deployedRevisions, {live: liveResources}).session,
			{},
			aborted.signal,
		);
		expect(stopped).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('undoing an uninstall', () => {
	it('restores the release records and ConfigMaps, so that a rollback can recreate what is missing', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const {backupId} = unwrapResult(await getUninstallResult(fixture, await getUninstallPlan(fixture)));
		const undo = await getUndoPlan(fixture, backupId!);
		expect([undo.verdict, getBlockerCodes(undo)]).toEqual(['go', []]);
		expect(undo.notes.join(' ')).toEqual(wording());
		await runUndoPlan(fixture, backupId!, undo);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([
			['1 superseded', '2 deployed'],
			['more', 'web'],
		]);
		fixture.memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'more'});
		const rollbackPlan = await getRollbackPlan(fixture, {to: 2});
		await rollBack(fixture, rollbackPlan);
		expect([listRevisionStatuses(fixture), listConfigMapNames(fixture)]).toEqual([
			['1 superseded', '2 superseded', '3 deployed'],
			['more', 'web'],
		]);
	});

	it('does not overwrite a release that has since been reinstalled', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const {backupId} = unwrapResult(await getUninstallResult(fixture, await getUninstallPlan(fixture)));
		writeAs(fixture, 'Helm', {revision: 1, status: 'deployed'});
		const undo = await getUndoPlan(fixture, backupId!);
		expect([undo.verdict, getBlockerCodes(undo)]).toEqual(['stop', ['record-changed']]);
	});
});

describe('uninstall --bring-back', () => {
	it('marks the release deployed when all resources exist, and can be undone', async () => {
		const fixture = createActionFixture(uninstallingRevisions, {live: liveResources});
		const {written, backupId} = unwrapResult(await runBringBack(fixture, await getBringBackPlan(fixture)));
		expect(written).toMatchInlineSnapshot(`
			[
			  "mark revision 2 deployed (payload and label)",
			]
		`);
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 deployed']);
		await runUndoPlan(fixture, backupId!, await getUndoPlan(fixture, backupId!));
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 uninstalling']);
	});

	it('blocks when a resource is missing', async () => {
		const fixture = createActionFixture(uninstallingRevisions, {live: liveConfigMaps('web')});
		expect(getBlockerCodes(await getBringBackPlan(fixture))).toEqual(['objects-gone']);
		expect(await runBringBack(fixture, await getBringBackPlan(fixture))).toMatchObject({
			ok: false,
			problem: {code: 'plan-stopped'},
		});
	});

	it('blocks when a resource was deleted after planning', async () => {
		const fixture = createActionFixture(uninstallingRevisions, {live: liveResources});
		const plan = await getBringBackPlan(fixture);
		fixture.memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'});
		expect(await runBringBack(fixture, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 uninstalling']);
	});
});

describe('Helm startup failure', () => {
	it('returns helm-missing and deletes nothing', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveResources});
		const plan = await getUninstallPlan(fixture);
		// eslint-disable-next-line require-yield -- it ends before it prints anything
		const broken = withHelm(fixture, async function* () {
			return fail('helm-missing', 'It is gone.');
		});
		expect(await getUninstallResult(broken, plan)).toMatchObject({ok: false, problem: {code: 'helm-missing'}});
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 deployed']);
	});
});
