/** Simulates a crash before and after the I/O calls of every action that writes to the cluster directly. */
import {isDeepStrictEqual} from 'node:util';
import {beforeAll, describe, expect, it} from 'vitest';
import {planUndo} from '../../../source/actions/undo/action.ts';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import {loadHistory} from '../../../source/session/load-history.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {triageRelease} from '../../../source/triage/collect.ts';
import {worldOf, type RollbackWorld} from '../rollback/setup.ts';
import {callsToTry, death, interpose} from './interposed.ts';
import {confirmRepair, objectRepairs, objectsOf, repairCases, repairWorld, timelessOf} from './repair-world.ts';
import {confirmBringBack, planIn, running, stuck, taken} from './uninstall-world.ts';
import {
	adoptable,
	confirmAdoption,
	confirmUndo,
	confirmUnlock,
	contentsOf,
	live,
	statusesOf,
	valueIn,
	worldFor,
	type Confirmed,
} from './writes-world.ts';

const {signal} = new AbortController();

type Begun = {
	readonly backend: RollbackWorld;
	readonly confirmed: Confirmed;
	/** Plans the action again from the state that the crash left. */
	readonly replan: (session: Session) => Promise<Confirmed>;
};

const adoptions: ReadonlyArray<{readonly plan: string; readonly letGo: boolean}> = [
	{plan: 'adopt', letGo: false},
	{plan: 'adopt --let-go', letGo: true},
];

/**
 * `undoable` is false when undo cannot revert the action, as with a record that an undo recreated. `isClean` means that
 * every record decodes and matches its labels.
 */
type Case = {
	readonly plan: string;
	readonly undoable: boolean;
	readonly isClean?: boolean;
	/** Selects the state to compare, for example to leave out the timestamps of a new revision. */
	readonly contents?: (world: RollbackWorld) => unknown;
	readonly begin: () => Promise<Begun>;
};

const ways: readonly UnlockStrategy[] = ['failed', 'deployed', 'aside'];

/** Advances past the stale threshold, because a recreated pending record has a new creation time. */
const later = async ({session}: RollbackWorld): Promise<void> => session.clock.sleep(1_200_000, signal);

const cases: readonly Case[] = [
	...ways.map((way): Case => ({
		plan: `unlock --to ${way}`,
		undoable: true,
		async begin() {
			const world = worldFor(way);
			return {
				backend: world,
				confirmed: await confirmUnlock(world.session, way),
				replan: async session => confirmUnlock(session, way),
			};
		},
	})),
	...ways.map((way): Case => ({
		plan: `undo of unlock --to ${way}`,
		undoable: way !== 'aside',
		async begin() {
			const world = worldFor(way);
			const unlock = await confirmUnlock(world.session, way);
			const {backupId} = valueIn(await unlock.run(world.session));
			await later(world);
			return {
				backend: world,
				confirmed: await confirmUndo(world.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	})),
];

/** Canceling and undoing an uninstall, and the adoption actions. */
const uninstalls: readonly Case[] = [
	{
		plan: 'uninstall --bring-back',
		undoable: true,
		async begin() {
			const world = worldOf([{...running[0]!, status: 'deployed'}, stuck[1]!], {live: live('web', 'more')});
			return {backend: world, confirmed: await confirmBringBack(world.session), replan: confirmBringBack};
		},
	},
	{
		plan: 'undo of uninstall',
		undoable: false,
		async begin() {
			const world = worldOf(running, {live: live('web', 'more')});
			const {backupId} = valueIn(await taken(world, await planIn(world)));
			await later(world);
			return {
				backend: world,
				confirmed: await confirmUndo(world.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
	...adoptions.map(({plan, letGo}): Case => ({
		plan,
		undoable: true,
		async begin() {
			const world = adoptable(letGo);
			return {
				backend: world,
				confirmed: await confirmAdoption(world.session, letGo),
				replan: async session => confirmAdoption(session, letGo),
			};
		},
	})),
	{
		plan: 'undo of adopt',
		undoable: true,
		async begin() {
			const world = adoptable(false);
			const adoption = await confirmAdoption(world.session, false);
			const {backupId} = valueIn(await adoption.run(world.session));
			await later(world);
			return {
				backend: world,
				confirmed: await confirmUndo(world.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
];

/** Every repair, plus the undo of one that creates a revision. */
const repairs: readonly Case[] = [
	...repairCases.map((told): Case => ({
		plan: told.plan,
		undoable: true,
		isClean: told.isClean,
		contents: timelessOf,
		async begin() {
			const world = repairWorld(told);
			return {
				backend: world,
				confirmed: await confirmRepair(world.session, told.choice),
				replan: async session => confirmRepair(session, told.choice),
			};
		},
	})),
	...objectRepairs.map(({plan, choice, backend: make}): Case => ({
		plan,
		undoable: false,
		contents: objectsOf,
		async begin() {
			const world = make();
			return {
				backend: world,
				confirmed: await confirmRepair(world.session, choice),
				replan: async session => confirmRepair(session, choice),
			};
		},
	})),
	{
		plan: 'undo of repair --fix apis',
		undoable: false,
		contents: timelessOf,
		async begin() {
			const told = repairCases.find(({plan}) => plan === 'repair --fix apis')!;
			const world = repairWorld(told);
			const repair = await confirmRepair(world.session, told.choice);
			const {backupId} = valueIn(await repair.run(world.session));
			await later(world);
			return {
				backend: world,
				confirmed: await confirmUndo(world.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
];

const kill = (index: number, moment: 'before' | 'after') => {
	const dying = (call: {readonly index: number}): void => {
		if (call.index === index) {
			throw death;
		}
	};

	return {before: moment === 'before' ? dying : () => undefined, after: moment === 'after' ? dying : () => undefined};
};

/** Simulates a restart by clearing the session cache. */
const restarted = ({session}: RollbackWorld): Session => ({...session, cache: new Map()});

const isReadable = async (session: Session, {memory}: RollbackWorld, isClean: boolean): Promise<void> => {
	if (memory.records.all().length === 0) {
		return;
	}

	const {history} = valueIn(await drainSteps(loadHistory(session, {namespace: 'shop', name: 'web'}, signal)));
	expect(
		!isClean || history.revisions.every(({fault, mismatches}) => fault === null && mismatches.length === 0),
	).toBe(true);
	expect(history.believed.deployed).not.toBeNull();
	const {triage} = valueIn(
		await drainSteps(triageRelease(session, {namespace: 'shop', name: 'web', live: true}, signal)),
	);
	expect(triage.release.name).toBe('web');
};

describe.each([...cases, ...uninstalls, ...repairs])(
	'crash during $plan',
	{timeout: 120_000},
	({begin, undoable, isClean = true, contents = contentsOf}) => {
		let calls: readonly number[];
		let wanted: unknown;

		beforeAll(async () => {
			const {backend: world, confirmed} = await begin();
			const names: string[] = [];
			const {session} = interpose(world.session, {
				before({name}) {
					names.push(name);
				},
				after: () => undefined,
			});
			valueIn(await confirmed.run(session));
			calls = callsToTry(names);
			wanted = contents(world);
		});

		it.each(['before', 'after'] as const)(
			'recovers by undo or retry after a crash %s any I/O call',
			async moment => {
				for (const index of calls) {
					const {backend: world, confirmed, replan: again} = await begin();
					const start = contents(world);
					const backups = world.memory.files.backups.size;
					const {session} = interpose(world.session, kill(index, moment));
					await expect(confirmed.run(session)).rejects.toBe(death);

					const next = restarted(world);
					await later(world);
					await isReadable(next, world, isClean);
					const left = contents(world);
					if (JSON.stringify(left) !== JSON.stringify(start)) {
						// Any write must have been preceded by a complete backup.
						expect(world.memory.files.backups.size).toBe(backups + 1);
						const [newest] = valueIn(await listBackupSummaries(next));
						expect(newest?.plan).not.toBeNull();
						if (undoable) {
							const undo = await confirmUndo(next, newest!.id);
							valueIn(await undo.run(next));
							expect(contents(world)).toEqual(start);
							expect(
								valueIn(await drainSteps(planUndo(next, {id: newest!.id, acknowledge: []}, signal))),
							).toMatchObject({verdict: 'stop', reasons: [{code: 'nothing-to-undo'}]});
							await later(world);
						} else if (isDeepStrictEqual(left, wanted)) {
							continue;
						}
					}

					const resumed = await again(restarted(world));
					valueIn(await resumed.run(restarted(world)));
					expect(contents(world)).toEqual(wanted);
					expect(statusesOf(world)).toContain('deployed');
				}
			},
		);
	},
);
