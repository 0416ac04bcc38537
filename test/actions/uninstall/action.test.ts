import {describe, expect, it} from 'vitest';
import type {HelmExit, HelmRunner} from '../../../source/helm/types.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {fail, type Result} from '../../../source/shared/result.ts';
import {configMaps, hookOf, objectOf, type Told} from '../plan/release.ts';
import {execute, ledgerOf, planOf, worldOf, writeAs, type RollbackWorld} from '../rollback/setup.ts';
import {
	backPlan,
	bringBack,
	codes,
	held,
	namesIn,
	planIn,
	rehearse,
	running,
	stuck,
	take,
	taken,
	undone,
	undoPlan,
} from '../writes/uninstall-world.ts';
import {live, valueIn} from '../writes/writes-world.ts';

const never = new AbortController().signal;
const there = live('web', 'more');
const guarded = [held('web', 'example.test/guard'), ...live('more')];

/** Runs a rollback and throws if it fails. */
const rolledBack = async (world: RollbackWorld, plan: Awaited<ReturnType<typeof planOf>>): Promise<void> => {
	await world.session.clock.sleep(1000, never);
	const {result} = await execute(world, plan);
	valueIn(result);
};

/** Replaces the fixture's Helm runner. */
const withHelm = (
	world: RollbackWorld,
	act: (arguments_: readonly string[], signal: AbortSignal) => AsyncGenerator<string, Result<HelmExit>, void>,
): RollbackWorld => {
	const helm: HelmRunner = {...world.session.helm!, run: act};
	return {...world, session: {...world.session, helm}};
};

describe('executeUninstall', () => {
	it('backs up, runs Helm and verifies that everything is deleted', async () => {
		const world = worldOf(running, {live: there});
		const {result, partials} = await take(world, await planIn(world));
		expect(valueIn(result)).toMatchObject({
			phase: 'done',
			exitCode: 0,
			revision: null,
			strangers: [],
			left: [],
			watch: null,
			output: {lines: ['release "web" uninstalled'], total: 1},
		});
		expect(valueIn(result).facts.slice(0, 2)).toEqual([
			'Helm no longer finds any record of web.',
			'All 2 resources were deleted.',
		]);
		expect([ledgerOf(world), namesIn(world)]).toEqual([[], []]);
		expect(new Set(partials.map(({phase}) => phase))).toEqual(new Set(['backup', 'run', 'check']));
	});

	it('backs up every release record byte for byte and journals every step', async () => {
		const world = worldOf(running, {live: there});
		const before = world.memory.records.all().map(({object, raw}) => [`${object.name}.json`, raw] as const);
		const plan = await planIn(world);
		await take(world, plan);
		const [[, files]] = [...world.memory.files.backups] as [[string, ReadonlyMap<string, string>]];
		expect(Object.fromEntries(files)).toMatchObject(Object.fromEntries(before));
		const lines = world.memory.files.journalled;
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
		const world = worldOf(running, {live: there});
		const {result} = await take(world, await planIn(world, {keepHistory: true}));
		expect(valueIn(result).facts[0]).toBe('Revision 2 is uninstalled, and the release history was kept.');
		expect([ledgerOf(world), namesIn(world)]).toEqual([['1 superseded', '2 uninstalled'], []]);
		await rolledBack(world, await planOf(world, {to: 2}));
		expect([ledgerOf(world), namesIn(world)]).toEqual([
			['1 superseded', '2 uninstalled', '3 deployed'],
			['more', 'web'],
		]);
	});

	it('deletes only the records of an already uninstalled release', async () => {
		const world = worldOf([running[0]!, {...running[1]!, status: 'uninstalled'}], {live: there});
		const {result} = await take(world, await planIn(world));
		expect(valueIn(result).left).toEqual([]);
		expect([ledgerOf(world), namesIn(world)]).toEqual([[], ['more', 'web']]);
	});

	it('leaves and reports resources with a keep policy or another owner', async () => {
		const manifest = `${configMaps('web', 'taken')}${objectOf('v1', 'ConfigMap', 'kept', '  annotations:\n    helm.sh/resource-policy: keep\n')}`;
		const [other] = live('taken');
		const world = worldOf([{revision: 1, status: 'deployed', manifest}], {
			live: [
				...live('web', 'kept'),
				{
					...other!,
					metadata: {
						labels: other!.metadata.labels,
						annotations: {'meta.helm.sh/release-name': 'other', 'meta.helm.sh/release-namespace': 'shop'},
					},
				},
			],
		});
		const {result} = await take(world, await planIn(world));
		expect(namesIn(world)).toEqual(['kept', 'taken']);
		expect(valueIn(result).facts.join(' ')).toContain(
			'2 resources were kept: ConfigMap/shop/taken, ConfigMap/shop/kept.',
		);
		expect(valueIn(result).output.lines).toContain('[ConfigMap] kept');
	});

	it.each([false, true])('runs delete hooks unless --no-hooks is set (%j)', async noHooks => {
		const told: Told = {
			revision: 1,
			status: 'deployed',
			hooks: [hookOf('before', 'pre-delete'), hookOf('after', 'post-delete')],
		};
		const world = worldOf([told], {live: live('web')});
		const plan = await planIn(world, {keepHistory: true, flags: {noHooks}});
		await take(world, plan);
		const {release} = decodeRecord(world.memory.records.all()[0]!, {maxBytes: 1_000_000});
		expect(plan.hooks).toEqual(noHooks ? [] : ['pre-delete Job/before', 'post-delete Job/after']);
		expect(release?.hooks.map(({lastRun}) => lastRun.phase)).toEqual(
			noHooks ? ['', ''] : ['Succeeded', 'Succeeded'],
		);
	});
});

describe('resources with finalizers', () => {
	it('requires acknowledgment of a finalizer and reports the terminating resource', async () => {
		const world = worldOf(running, {live: guarded});
		const plan = await planIn(world);
		expect([codes(plan), plan.verdict]).toEqual([['finalizer-may-hang'], 'stop']);
		expect(await taken(world, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		const {result} = await take(world, await planIn(world, {acknowledge: ['finalizer-may-hang']}));
		expect(valueIn(result)).toMatchObject({
			left: [{address: 'ConfigMap/shop/web', finalizers: ['example.test/guard']}],
		});
		expect(valueIn(result).facts.slice(1, 3)).toEqual([
			'1 of 2 resources was deleted.',
			expect.stringMatching(
				/^ConfigMap\/shop\/web has been terminating since .+, waiting for finalizer example\.test\/guard\.$/v,
			),
		]);
		expect([ledgerOf(world), namesIn(world)]).toEqual([[], ['web']]);
	});

	it('runs nothing when a finalizer was added after planning', async () => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		const {memory} = world;
		const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
		const before = memory.live.get(name) as {readonly metadata: object};
		memory.live.write(name, {...before, metadata: {...before.metadata, finalizers: ['example.test/guard']}});
		expect(await taken(world, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 deployed']);
	});

	it('fails after waiting a minute for an unexpected finalizer', async () => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		const late = withHelm(world, async function* (arguments_, signal) {
			const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
			const before = world.memory.live.get(name) as {readonly metadata: object};
			world.memory.live.write(name, {
				...before,
				metadata: {...before.metadata, finalizers: ['example.test/late']},
			});
			return yield* world.session.helm!.run(arguments_, signal);
		});
		const began = world.session.clock.now();
		const {result, partials, progress} = await take(late, plan);
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: expect.stringContaining('waiting for finalizer example.test/late') as string,
				hint: expect.stringContaining('Helm will not retry') as string,
			},
		});
		expect(world.session.clock.now() - began).toBeGreaterThanOrEqual(60_000);
		expect(progress).toContain('waiting for resources to be deleted (seconds)');
		expect(partials.at(-1)).toMatchObject({phase: 'done', left: [{address: 'ConfigMap/shop/web'}]});
	});

	it('stops waiting for deletion when interrupted', async () => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		const stop = new AbortController();
		const late = withHelm(world, async function* (arguments_, signal) {
			const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};
			const before = world.memory.live.get(name) as {readonly metadata: object};
			world.memory.live.write(name, {
				...before,
				metadata: {...before.metadata, finalizers: ['example.test/late']},
			});
			return yield* world.session.helm!.run(arguments_, signal);
		});
		const began = world.session.clock.now();
		await take(late, plan, {
			signal: stop.signal,
			seen({left}) {
				if (left !== null) {
					stop.abort();
				}
			},
		});
		expect(world.session.clock.now() - began).toBeLessThan(30_000);
	});
});

describe('stale plans', () => {
	const moves: ReadonlyArray<[string, (world: RollbackWorld) => void]> = [
		[
			'a new revision',
			world => {
				writeAs(world, 'Helm', {revision: 3, status: 'pending-upgrade'});
			},
		],
		[
			'a deleted resource',
			({memory}) => {
				memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'});
			},
		],
	];

	it.each(moves)('rejects a plan made stale by %s and writes nothing', async (_, move) => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		move(world);
		const before = ledgerOf(world);
		expect(await taken(world, plan)).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect([ledgerOf(world), world.memory.files.backups.size]).toEqual([before, 0]);
	});
});

describe('concurrent writes', () => {
	it('fails when another client reinstalls the release while Helm runs', async () => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		const raced = withHelm(world, async function* (arguments_, signal) {
			const ended = yield* world.session.helm!.run(arguments_, signal);
			writeAs(world, 'Helm', {revision: 3, status: 'deployed'});
			return ended;
		});
		expect(await taken(raced, plan)).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: expect.stringContaining('Another client created revision 3 during the uninstall') as string,
			},
		});
	});

	it('fails when a pending upgrade completes after the uninstall', async () => {
		const told: readonly Told[] = [running[0]!, {...running[1]!, status: 'pending-upgrade'}];
		const world = worldOf(told, {live: there, session: {clientDead: 'the runner was evicted'}});
		const plan = await planIn(world);
		expect(plan.steps.map(({id}) => id)).toContain('watch');
		let late = false;
		const {result} = await take(world, plan, {
			seen({phase}) {
				if (phase !== 'watch' || late) {
					return;
				}

				late = true;
				writeAs(world, 'Helm', {...running[1]!, status: 'deployed'});
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: expect.stringContaining(
					'web was uninstalled, but another client is changing this release',
				) as string,
			},
		});
	});
});

describe('incomplete uninstalls', () => {
	const manifest = `${configMaps('web')}${objectOf('gone.test/v1', 'Thing', 'one')}`;

	it('blocks an unserved kind, which would leave the release uninstalling', async () => {
		const world = worldOf([{revision: 1, status: 'deployed', manifest}], {live: live('web')});
		const plan = await planIn(world);
		expect(codes(plan)).toContain('kind-not-served');
		const command = plan.steps.find(({id}) => id === 'run')!.command!;
		const steps = world.session.helm!.run(command.slice(1), never);
		const lines: string[] = [];
		for (let step = await steps.next(); step.done !== true; step = await steps.next()) {
			lines.push(step.value);
		}

		expect([lines, ledgerOf(world), namesIn(world)]).toEqual([
			['Error: failed to delete release: web'],
			['1 uninstalling'],
			['web'],
		]);
	});

	it('finishes an interrupted uninstall when run again', async () => {
		const world = worldOf(running, {live: there});
		const stop = new AbortController();
		const {result} = await take(world, await planIn(world), {
			signal: stop.signal,
			seen({phase}) {
				if (phase === 'run') {
					stop.abort();
				}
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'interrupted', hint: expect.stringContaining('--bring-back') as string},
		});
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 uninstalling']);
		const again = await planIn(world, {acknowledge: ['uninstall-may-run']});
		valueIn(await taken(world, again));
		expect([ledgerOf(world), namesIn(world)]).toEqual([[], []]);
	});

	it('does not start without Helm or release records, or when read-only or interrupted', async () => {
		const none = worldOf(running, {live: there, helmVersion: null});
		expect(codes(await planIn(none))).toEqual(['helm-missing']);
		const readOnly = worldOf(running, {live: there, session: {readOnly: true}});
		expect(await taken(readOnly, await planIn(readOnly))).toMatchObject({ok: false, problem: {code: 'read-only'}});
		const {result: gone} = await rehearse(worldOf([], {live: there}).session);
		expect(gone).toMatchObject({
			ok: false,
			problem: {
				code: 'not-found',
				message: expect.stringContaining('only resources with its Helm ownership metadata') as string,
			},
		});
		const aborted = new AbortController();
		aborted.abort();
		const {result: stopped} = await rehearse(worldOf(running, {live: there}).session, {}, aborted.signal);
		expect(stopped).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('undoing an uninstall', () => {
	it('restores the release records so that a rollback can recreate the resources', async () => {
		const world = worldOf(running, {live: there});
		const {backupId} = valueIn(await taken(world, await planIn(world)));
		const undo = await undoPlan(world, backupId!);
		expect([undo.verdict, codes(undo)]).toEqual(['go', []]);
		expect(undo.notes.join(' ')).toContain('Roll back afterward to recreate the deleted resources');
		await undone(world, backupId!, undo);
		expect([ledgerOf(world), namesIn(world)]).toEqual([['1 superseded', '2 deployed'], []]);
		const back = await planOf(world, {to: 2});
		await rolledBack(world, back);
		expect([ledgerOf(world), namesIn(world)]).toEqual([
			['1 superseded', '2 superseded', '3 deployed'],
			['more', 'web'],
		]);
	});

	it('does not overwrite a release that has since been reinstalled', async () => {
		const world = worldOf(running, {live: there});
		const {backupId} = valueIn(await taken(world, await planIn(world)));
		writeAs(world, 'Helm', {revision: 1, status: 'deployed'});
		const undo = await undoPlan(world, backupId!);
		expect([undo.verdict, codes(undo)]).toEqual(['stop', ['record-changed']]);
	});
});

describe('uninstall --bring-back', () => {
	it('marks the release deployed when all resources exist, and can be undone', async () => {
		const world = worldOf(stuck, {live: there});
		const {written, backupId} = valueIn(await bringBack(world, await backPlan(world)));
		expect(written).toEqual(['mark revision 2 deployed (payload and label)']);
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 deployed']);
		await undone(world, backupId!, await undoPlan(world, backupId!));
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 uninstalling']);
	});

	it('blocks when a resource is missing', async () => {
		const world = worldOf(stuck, {live: live('web')});
		expect(codes(await backPlan(world))).toEqual(['objects-gone']);
		expect(await bringBack(world, await backPlan(world))).toMatchObject({
			ok: false,
			problem: {code: 'plan-stopped'},
		});
	});

	it('blocks when a resource was deleted after planning', async () => {
		const world = worldOf(stuck, {live: there});
		const plan = await backPlan(world);
		world.memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'});
		expect(await bringBack(world, plan)).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 uninstalling']);
	});
});

describe('Helm startup failure', () => {
	it('returns helm-missing and deletes nothing', async () => {
		const world = worldOf(running, {live: there});
		const plan = await planIn(world);
		// eslint-disable-next-line require-yield -- it ends before it prints anything
		const broken = withHelm(world, async function* () {
			return fail('helm-missing', 'It is gone.');
		});
		expect(await taken(broken, plan)).toMatchObject({ok: false, problem: {code: 'helm-missing'}});
		expect(ledgerOf(world)).toEqual(['1 superseded', '2 deployed']);
	});
});
