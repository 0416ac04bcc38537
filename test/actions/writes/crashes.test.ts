/** Simulates a crash before and after the I/O calls of every action that writes to the cluster directly. */
import {isDeepStrictEqual} from 'node:util';
import {beforeAll, describe, expect, it} from 'vitest';
import {planUndo} from '../../../source/actions/undo/action.ts';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import {loadHistory} from '../../../source/session/load-history.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';
import {interceptCalls, selectCallIndexes, simulatedCrash} from './intercept.ts';
import {
	confirmRepair,
	createRepairFixture,
	objectRepairs,
	repairCases,
	snapshotFinalizers,
	snapshotWithoutTimestamps,
} from './repair-setup.ts';
import {
	confirmAdoption,
	confirmUndo,
	confirmUnlock,
	createAdoptableFixture,
	createUnlockFixture,
	listPayloadStatuses,
	liveConfigMaps,
	snapshotContents,
	unwrapResult,
	type ConfirmedAction,
} from './setup.ts';
import {
	confirmBringBack,
	deployedRevisions,
	getUninstallPlan,
	getUninstallResult,
	uninstallingRevisions,
} from './uninstall-setup.ts';

const {signal} = new AbortController();

type PreparedAction = {
	readonly backend: ActionFixture;
	readonly confirmed: ConfirmedAction;
	/** Plans the action again from the state that the crash left. */
	readonly replan: (session: Session) => Promise<ConfirmedAction>;
};

const adoptions: ReadonlyArray<{readonly plan: string; readonly letGo: boolean}> = [
	{plan: 'adopt', letGo: false},
	{plan: 'adopt --let-go', letGo: true},
];

/**
 * `undoable` is false when undo cannot revert the action, as with a record that an undo recreated. `isClean` means that
 * every record decodes and matches its labels.
 */
type CrashCase = {
	readonly plan: string;
	readonly undoable: boolean;
	readonly isClean?: boolean;
	/** Selects the state to compare, for example to leave out the timestamps of a new revision. */
	readonly contents?: (fixture: ActionFixture) => unknown;
	readonly begin: () => Promise<PreparedAction>;
};

const strategies: readonly UnlockStrategy[] = ['failed', 'deployed', 'aside'];

/** Advances past the stale threshold, because a recreated pending record has a new creation time. */
const advanceClock = async ({session}: ActionFixture): Promise<void> => session.clock.sleep(1_200_000, signal);

const cases: readonly CrashCase[] = [
	...strategies.map((strategy): CrashCase => ({
		plan: `unlock --to ${strategy}`,
		undoable: true,
		async begin() {
			const fixture = createUnlockFixture(strategy);
			return {
				backend: fixture,
				confirmed: await confirmUnlock(fixture.session, strategy),
				replan: async session => confirmUnlock(session, strategy),
			};
		},
	})),
	...strategies.map((strategy): CrashCase => ({
		plan: `undo of unlock --to ${strategy}`,
		undoable: strategy !== 'aside',
		async begin() {
			const fixture = createUnlockFixture(strategy);
			const unlock = await confirmUnlock(fixture.session, strategy);
			const {backupId} = unwrapResult(await unlock.run(fixture.session));
			await advanceClock(fixture);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	})),
];

/** Canceling and undoing an uninstall, and the adoption actions. */
const uninstalls: readonly CrashCase[] = [
	{
		plan: 'uninstall --bring-back',
		undoable: true,
		async begin() {
			const fixture = createActionFixture(
				[{...deployedRevisions[0]!, status: 'deployed'}, uninstallingRevisions[1]!],
				{live: liveConfigMaps('web', 'more')},
			);
			return {backend: fixture, confirmed: await confirmBringBack(fixture.session), replan: confirmBringBack};
		},
	},
	{
		plan: 'undo of uninstall',
		undoable: false,
		async begin() {
			const fixture = createActionFixture(deployedRevisions, {live: liveConfigMaps('web', 'more')});
			const {backupId} = unwrapResult(await getUninstallResult(fixture, await getUninstallPlan(fixture)));
			await advanceClock(fixture);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
	...adoptions.map(({plan, letGo}): CrashCase => ({
		plan,
		undoable: true,
		async begin() {
			const fixture = createAdoptableFixture(letGo);
			return {
				backend: fixture,
				confirmed: await confirmAdoption(fixture.session, letGo),
				replan: async session => confirmAdoption(session, letGo),
			};
		},
	})),
	{
		plan: 'undo of adopt',
		undoable: true,
		async begin() {
			const fixture = createAdoptableFixture(false);
			const adoption = await confirmAdoption(fixture.session, false);
			const {backupId} = unwrapResult(await adoption.run(fixture.session));
			await advanceClock(fixture);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
];

/** Every repair, plus the undo of one that creates a revision. */
const repairs: readonly CrashCase[] = [
	...repairCases.map((repairCase): CrashCase => ({
		plan: repairCase.plan,
		undoable: true,
		isClean: repairCase.isClean,
		contents: snapshotWithoutTimestamps,
		async begin() {
			const fixture = createRepairFixture(repairCase);
			return {
				backend: fixture,
				confirmed: await confirmRepair(fixture.session, repairCase.choice),
				replan: async session => confirmRepair(session, repairCase.choice),
			};
		},
	})),
	...objectRepairs.map(({plan, choice, backend: make}): CrashCase => ({
		plan,
		undoable: false,
		contents: snapshotFinalizers,
		async begin() {
			const fixture = make();
			return {
				backend: fixture,
				confirmed: await confirmRepair(fixture.session, choice),
				replan: async session => confirmRepair(session, choice),
			};
		},
	})),
	{
		plan: 'undo of repair --fix apis',
		undoable: false,
		contents: snapshotWithoutTimestamps,
		async begin() {
			const repairCase = repairCases.find(({plan}) => plan === 'repair --fix apis')!;
			const fixture = createRepairFixture(repairCase);
			const repair = await confirmRepair(fixture.session, repairCase.choice);
			const {backupId} = unwrapResult(await repair.run(fixture.session));
			await advanceClock(fixture);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, backupId!),
				replan: async session => confirmUndo(session, backupId!),
			};
		},
	},
];

const crashAt = (index: number, moment: 'before' | 'after') => {
	const crash = (call: {readonly index: number}): void => {
		if (call.index === index) {
			throw simulatedCrash;
		}
	};

	return {before: moment === 'before' ? crash : () => undefined, after: moment === 'after' ? crash : () => undefined};
};

/** Simulates a restart by clearing the session cache. */
const restartSession = ({session}: ActionFixture): Session => ({...session, cache: new Map()});

const expectReadableHistory = async (session: Session, {memory}: ActionFixture, isClean: boolean): Promise<void> => {
	if (memory.records.all().length === 0) {
		return;
	}

	const {history} = unwrapResult(await drainSteps(loadHistory(session, {namespace: 'shop', name: 'web'}, signal)));
	expect(
		!isClean ||
			history.revisions.every(({decodeError, mismatches}) => decodeError === null && mismatches.length === 0),
	).toBe(true);
	expect(history.helmView.deployed).not.toBeNull();
	const {triage} = unwrapResult(
		await drainSteps(triageRelease(session, {namespace: 'shop', name: 'web', live: true}, signal)),
	);
	expect(triage.release.name).toBe('web');
};

describe.each([...cases, ...uninstalls, ...repairs])(
	'crash during $plan',
	{timeout: 120_000},
	({begin, undoable, isClean = true, contents = snapshotContents}) => {
		let calls: readonly number[];
		let expected: unknown;

		beforeAll(async () => {
			const {backend: fixture, confirmed} = await begin();
			const names: string[] = [];
			const {session} = interceptCalls(fixture.session, {
				before({name}) {
					names.push(name);
				},
				after: () => undefined,
			});
			unwrapResult(await confirmed.run(session));
			calls = selectCallIndexes(names);
			expected = contents(fixture);
		});

		it.each(['before', 'after'] as const)(
			'recovers by undo or retry after a crash %s any I/O call',
			async moment => {
				for (const index of calls) {
					const {backend: fixture, confirmed, replan} = await begin();
					const start = contents(fixture);
					const backups = fixture.memory.files.backups.size;
					const {session} = interceptCalls(fixture.session, crashAt(index, moment));
					await expect(confirmed.run(session)).rejects.toBe(simulatedCrash);

					const next = restartSession(fixture);
					await advanceClock(fixture);
					await expectReadableHistory(next, fixture, isClean);
					const afterCrash = contents(fixture);
					if (JSON.stringify(afterCrash) !== JSON.stringify(start)) {
						// Any write must have been preceded by a complete backup.
						expect(fixture.memory.files.backups.size).toBe(backups + 1);
						const [newest] = unwrapResult(await listBackupSummaries(next));
						expect(newest?.plan).not.toBeNull();
						if (undoable) {
							const undo = await confirmUndo(next, newest!.id);
							unwrapResult(await undo.run(next));
							expect(contents(fixture)).toEqual(start);
							expect(
								unwrapResult(
									await drainSteps(planUndo(next, {id: newest!.id, acknowledge: []}, signal)),
								),
							).toMatchObject({verdict: 'stop', reasons: [{code: 'nothing-to-undo'}]});
							await advanceClock(fixture);
						} else if (isDeepStrictEqual(afterCrash, expected)) {
							continue;
						}
					}

					const resumed = await replan(restartSession(fixture));
					unwrapResult(await resumed.run(restartSession(fixture)));
					expect(contents(fixture)).toEqual(expected);
					expect(listPayloadStatuses(fixture)).toContain('deployed');
				}
			},
		);
	},
);
