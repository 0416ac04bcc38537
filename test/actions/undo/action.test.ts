import {describe, expect, it} from 'vitest';
import {executeUndo, planUndo} from '../../../source/actions/undo/action.ts';
import type {UndoPlan} from '../../../source/actions/undo/plan.ts';
import {executeUnlock, planUnlock} from '../../../source/actions/unlock/action.ts';
import type {WriteOutcome} from '../../../source/actions/writes/outcome.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {execute, planOf, worldOf, writeAs, type RollbackWorld} from '../rollback/setup.ts';
import {live, stuck, valueIn} from '../writes/writes-world.ts';

const {signal} = new AbortController();

const release = {namespace: 'shop', name: 'web', acknowledge: []};

/** Unlocks the release and returns the backup ID. */
const unlocked = async ({session}: RollbackWorld, way: UnlockStrategy): Promise<string> => {
	const plan = valueIn(await drainSteps(planUnlock(session, {...release, strategy: way}, signal)));
	const {backupId} = valueIn(await drainSteps(executeUnlock(session, {plan, strategy: way}, signal)));
	return backupId!;
};

const planned = async (session: Session, id: string): Promise<UndoPlan> =>
	valueIn(await drainSteps(planUndo(session, {id, acknowledge: []}, signal)));

const undone = async (session: Session, id: string): Promise<WriteOutcome> =>
	valueIn(await drainSteps(executeUndo(session, {id, plan: await planned(session, id)}, signal)));

const contents = ({memory}: RollbackWorld) =>
	Object.fromEntries(
		memory.records
			.all()
			.map(({object: {name, labels, annotations, type}, payload}) => [
				name,
				{labels, annotations, type, payload},
			]),
	);

const newest = 'sh.helm.release.v1.web.v3';

describe('undo', () => {
	it.each<{strategy: UnlockStrategy; objects: readonly string[]}>([
		{strategy: 'failed', objects: []},
		{strategy: 'deployed', objects: ['web', 'new']},
		{strategy: 'aside', objects: ['web']},
	])('restores the records byte for byte after unlock --to $strategy', async ({strategy: way, objects}) => {
		const world = worldOf(stuck, {live: live(...objects)});
		const before = contents(world);
		const id = await unlocked(world, way);
		expect(contents(world)).not.toEqual(before);
		const plan = await planned(world.session, id);
		expect(plan).toMatchObject({action: 'undo', verdict: 'go', reasons: []});
		const outcome = await undone(world.session, id);
		expect(outcome).toMatchObject({phase: 'done', watch: null});
		expect(contents(world)).toEqual(before);
	});

	it('reverts writes in reverse order', async () => {
		const world = worldOf(stuck, {live: live('web', 'new')});
		const plan = await planned(world.session, await unlocked(world, 'deployed'));
		expect(plan.steps.map(({id, title}) => `${id} ${title}`)).toEqual([
			'backup back up the current release records of web',
			'write restore sh.helm.release.v1.web.v2',
			`write restore ${newest}`,
			'check check that the release records match the backup',
		]);
	});

	it('blocks when a newer revision exists', async () => {
		const world = worldOf(stuck);
		const id = await unlocked(world, 'failed');
		writeAs(world, 'Helm', {revision: 4, status: 'deployed'});
		expect(await planned(world.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'newer-revision', acknowledge: null}],
		});
	});

	it('blocks when the record has changed since the action', async () => {
		const world = worldOf(stuck);
		const id = await unlocked(world, 'failed');
		writeAs(world, 'Helm', {...stuck[2]!, status: 'deployed'});
		expect(await planned(world.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'record-changed', object: newest}],
		});
	});

	it('blocks when a deleted record has been recreated', async () => {
		const world = worldOf(stuck, {live: live('web')});
		const id = await unlocked(world, 'aside');
		writeAs(world, 'Helm', {...stuck[2]!, status: 'failed'});
		expect(await planned(world.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'record-changed', object: newest}],
		});
	});

	it.each<UnlockStrategy>(['failed', 'aside'])(
		'reports nothing to undo when unlock --to %s is already undone',
		async way => {
			const world = worldOf(stuck, {live: live('web')});
			const id = await unlocked(world, way);
			await undone(world.session, id);
			expect(await planned(world.session, id)).toMatchObject({
				verdict: 'stop',
				reasons: [{code: 'nothing-to-undo'}],
			});
		},
	);

	it('blocks undoing a rollback that Helm applied', async () => {
		const world = worldOf(stuck);
		await execute(world, await planOf(world));
		const [id] = valueIn(await world.session.files.listBackups());
		expect(await planned(world.session, id!)).toMatchObject({
			verdict: 'stop',
			reasons: [
				{code: 'nothing-to-undo', message: expect.stringContaining('Helm ran') as string},
				{code: 'newer-revision'},
			],
		});
	});

	it('blocks on a different cluster even at the same server address', async () => {
		const world = worldOf(stuck);
		const id = await unlocked(world, 'failed');
		const cluster = {
			...world.session.cluster!,
			identity: async () => ({
				ok: true as const,
				value: {context: 'kind', server: 'https://127.0.0.1:6443', uid: 'another', namespace: 'shop'},
			}),
		};
		expect(await planned({...world.session, cluster}, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'other-cluster'}],
		});
	});

	it('reverts only the completed writes of an interrupted action', async () => {
		const world = worldOf(stuck, {live: live('web', 'new')});
		const before = contents(world);
		const id = await unlocked(world, 'deployed');
		// Simulate an interruption before the second write.
		const second = world.memory.records.get({
			kind: 'Secret',
			namespace: 'shop',
			name: 'sh.helm.release.v1.web.v2',
		})!;
		const was = before['sh.helm.release.v1.web.v2']!;
		await world.session.writer!.rewrite(second, {payload: was.payload!, labels: was.labels});
		const plan = await planned(world.session, id);
		expect(plan.steps.filter(({patch}) => patch !== null).map(({patch}) => patch!.object)).toEqual([
			`Secret/shop/${newest}`,
		]);
		await undone(world.session, id);
		expect(contents(world)).toEqual(before);
	});

	it('rejects the plan when a record changed since planning', async () => {
		const world = worldOf(stuck);
		const id = await unlocked(world, 'failed');
		const plan = await planned(world.session, id);
		writeAs(world, 'Helm', {...stuck[2]!, status: 'deployed'});
		expect(await drainSteps(executeUndo(world.session, {id, plan}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'moved'},
		});
	});

	it('rejects a missing or incomplete backup', async () => {
		const {session} = worldOf(stuck);
		expect(await drainSteps(planUndo(session, {id: 'none', acknowledge: []}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'not-found'},
		});
		await session.files.backup('old', [{name: `${newest}.json`, content: '{}'}]);
		expect(await drainSteps(planUndo(session, {id: 'old', acknowledge: []}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'input-unreadable', message: expect.stringContaining('_plan.json') as string},
		});
	});

	it('can undo an earlier undo of a record update', async () => {
		const world = worldOf(stuck);
		const id = await unlocked(world, 'failed');
		const after = contents(world);
		await world.session.clock.sleep(5, signal);
		const {backupId} = await undone(world.session, id);
		await world.session.clock.sleep(5, signal);
		await undone(world.session, backupId!);
		expect(contents(world)).toEqual(after);
	});
});
