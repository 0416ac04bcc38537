/** Injects a crash, an I/O failure or a concurrent write at the I/O calls of each action that runs Helm. */
import {beforeAll, describe, expect, it} from 'vitest';
import type {HelmOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {executeRollback} from '../../../source/actions/rollback/action.ts';
import {planRollback} from '../../../source/actions/rollback/collect.ts';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import {executeUninstall} from '../../../source/actions/uninstall/action.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail, type Result} from '../../../source/shared/result.ts';
import {triageRelease} from '../../../source/triage/collect.ts';
import {configMaps, type Told} from '../plan/release.ts';
import {ledgerOf, worldOf, writeAs, type RollbackWorld} from '../rollback/setup.ts';
import {callsToTry, death, interpose} from '../writes/interposed.ts';
import {namesIn, rehearse, running} from '../writes/uninstall-world.ts';
import {live, valueIn} from '../writes/writes-world.ts';

const {signal} = new AbortController();

type Run = (session: Session) => Promise<Result<HelmOutcome>>;

type Case = {
	readonly plan: string;
	readonly revisions: readonly Told[];
	readonly confirm: (session: Session) => Promise<{readonly plan: Plan; readonly run: Run}>;
	/** The release records and resource names after a successful run. */
	readonly wanted: readonly [readonly string[], readonly string[]];
};

const uninstalling =
	(keepHistory: boolean): Case['confirm'] =>
	async session => {
		const {result} = await rehearse(session, {keepHistory});
		const plan = valueIn(result);
		return {plan, run: async running_ => drainSteps(executeUninstall(running_, {plan}, signal))};
	};

const failed: readonly Told[] = [
	{revision: 1, status: 'deployed', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'failed', manifest: configMaps('web', 'more')},
];

const cases: readonly Case[] = [
	{plan: 'uninstall', revisions: running, confirm: uninstalling(false), wanted: [[], []]},
	{
		plan: 'uninstall --keep-history',
		revisions: running,
		confirm: uninstalling(true),
		wanted: [['1 superseded', '2 uninstalled'], []],
	},
	{
		plan: 'rollback',
		revisions: failed,
		async confirm(session) {
			const plan = valueIn(
				await drainSteps(
					planRollback(session, {namespace: null, name: 'web', to: 1, acknowledge: [], flags: {}}, signal),
				),
			);
			return {plan, run: async running_ => drainSteps(executeRollback(running_, {plan}, signal))};
		},
		wanted: [
			['1 superseded', '2 failed', '3 deployed'],
			['old', 'web'],
		],
	},
];

const begin = ({revisions}: Case): RollbackWorld => worldOf(revisions, {live: live('web', 'more')});

const stateOf = (world: RollbackWorld): Case['wanted'] => [ledgerOf(world), namesIn(world)];

/** Wraps a session to count how often Helm is started. */
const watched = (session: Session): {readonly session: Session; readonly started: () => number} => {
	let started = 0;
	return {
		session: {
			...session,
			helm: {
				...session.helm!,
				async *run(...given) {
					started += 1;
					return yield* session.helm!.run(...given);
				},
			},
		},
		started: () => started,
	};
};

const later = async ({session}: RollbackWorld): Promise<void> => session.clock.sleep(1_200_000, signal);

const callsOf = async (told: Case): Promise<readonly string[]> => {
	const world = begin(told);
	const {run} = await told.confirm(world.session);
	const names: string[] = [];
	const {session} = interpose(world.session, {
		before({name}) {
			names.push(name);
		},
		after: () => undefined,
	});
	valueIn(await run(session));
	expect(stateOf(world)).toEqual(told.wanted);
	return names;
};

describe.each(cases)('$plan', {timeout: 120_000}, told => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await callsOf(told);
	});

	it.each(['before', 'after'] as const)(
		'keeps the backup and succeeds on retry after a crash %s any I/O call',
		async moment => {
			for (const index of callsToTry(calls)) {
				const world = begin(told);
				const start = stateOf(world);
				const {run} = await told.confirm(world.session);
				const {session: counted, started} = watched(world.session);
				const die = (call: {readonly index: number}): void => {
					if (call.index === index) {
						throw death;
					}
				};

				const {session} = interpose(counted, {
					before: moment === 'before' ? die : () => undefined,
					after: moment === 'after' ? die : () => undefined,
				});
				await expect(run(session)).rejects.toBe(death);
				await later(world);
				const next: Session = {...world.session, cache: new Map()};
				if (started() === 0) {
					expect({index, state: stateOf(world)}).toEqual({index, state: start});
				} else {
					// The backup is complete before Helm starts.
					const [backup] = valueIn(await listBackupSummaries(next));
					expect(backup).toMatchObject({records: told.revisions.length});
				}

				if (ledgerOf(world).length > 0) {
					valueIn(
						await drainSteps(triageRelease(next, {namespace: 'shop', name: 'web', live: true}, signal)),
					);
				}

				if (JSON.stringify(stateOf(world)) !== JSON.stringify(told.wanted)) {
					const again = await told.confirm(next);
					valueIn(await again.run({...next, cache: new Map()}));
				}

				const [ledger, objects] = stateOf(world);
				expect({index, objects}).toEqual({index, objects: told.wanted[1]});
				expect(ledger.filter(line => line.endsWith('deployed'))).toHaveLength(told.plan === 'rollback' ? 1 : 0);
			}
		},
	);

	it('aborts or reports a concurrent write made before Helm starts', async () => {
		for (const index of callsToTry(calls)) {
			const world = begin(told);
			const {run} = await told.confirm(world.session);
			const {session: counted, started} = watched(world.session);
			let runsThen = 0;
			const {session} = interpose(counted, {
				before(call) {
					if (call.index !== index) {
						return;
					}

					runsThen = started();
					writeAs(world, 'Helm', {
						revision: 7,
						status: 'pending-upgrade',
						manifest: configMaps('web', 'seven'),
					});
				},
				after: () => undefined,
			});
			const result = await run(session);
			if (runsThen > 0) {
				continue;
			}

			// A write between the last check and the start of Helm cannot be prevented, only reported.
			expect({index, ok: result.ok}).toEqual({
				index,
				ok: started() === 1 && told.plan === 'rollback' ? result.ok : false,
			});
			if (started() === 0) {
				expect({index, code: result.ok ? null : result.problem.code}).toMatchObject({
					code: expect.stringMatching(/^(?:moved|plan-stopped)$/v) as string,
				});
				expect(ledgerOf(world)).toContain('7 pending-upgrade');
			} else if (!result.ok) {
				expect(result.problem.message).toMatch(
					/revision 7|Another client may have created one after this plan was made/v,
				);
			}
		}
	});

	const journalUntil = (session: Session, lines: number): Session => {
		let written = 0;
		return {
			...session,
			files: {
				...session.files,
				async journal(entry) {
					written += 1;
					return written > lines
						? fail('state-unwritable', 'No space is left.')
						: session.files.journal(entry);
				},
			},
		};
	};

	it.each([0, 1, 2])('does not start Helm when the disk fills up after %i journal lines', async lines => {
		const world = begin(told);
		const start = stateOf(world);
		const {run} = await told.confirm(world.session);
		const {session, started} = watched(world.session);
		expect(await run(journalUntil(session, lines))).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect([started(), stateOf(world)]).toEqual([0, start]);
	});

	it('does not start Helm when the backup cannot be written', async () => {
		const world = begin(told);
		const {run} = await told.confirm(world.session);
		const {session, started} = watched(world.session);
		expect(
			await run({
				...session,
				files: {...session.files, backup: async () => fail('state-unwritable', 'No space is left.')},
			}),
		).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(started()).toBe(0);
	});

	it('fails when the release records cannot be read after Helm exits', async () => {
		const world = begin(told);
		const {run} = await told.confirm(world.session);
		const {session, started} = watched(world.session);
		const gone: Session = {
			...session,
			store: {
				...session.store,
				async *list(...query) {
					return started() === 0
						? yield* session.store.list(...query)
						: fail('unreachable', 'The server does not answer.');
				},
			},
		};
		expect(await run(gone)).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: expect.stringContaining('The release records could not be read afterward.') as string,
			},
		});
	});
});

describe('uninstall verification', () => {
	it('does not report unreadable resources as deleted', async () => {
		const world = worldOf(running, {live: live('web', 'more')});
		const {run} = await uninstalling(false)(world.session);
		const {session, started} = watched(world.session);
		const {cluster} = session;
		const result = await run({
			...session,
			cluster: {
				...cluster!,
				read: async (targets, until) =>
					started() === 0
						? cluster!.read(targets, until)
						: targets.map(() => fail('unreachable', 'The server does not answer.')),
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: expect.stringContaining('2 resources could not be checked') as string,
			},
		});
	});
});
