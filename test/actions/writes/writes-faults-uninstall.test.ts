/** Tests `uninstall --bring-back` against API server, connection, token and disk failures. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import type {Told} from '../plan/release.ts';
import {answerLost, atWrite, faults, later, statuses, storing} from './faults.ts';
import {servedWorld, type ServedWorld} from './served-world.ts';
import {confirmBringBack} from './uninstall-world.ts';
import {confirmUndo, stuck, valueIn} from './writes-world.ts';

type Ending = {
	readonly ending: string;
	readonly records: readonly Told[];
	readonly untouched: readonly string[];
	readonly done: readonly string[];
};

const endings: readonly Ending[] = [
	{
		ending: 'deployed',
		records: [stuck[0]!, {...stuck[2]!, revision: 2, status: 'uninstalling'}],
		untouched: ['uninstalling/uninstalling', 'superseded/superseded'],
		done: ['deployed/deployed', 'superseded/superseded'],
	},
	{
		ending: 'failed',
		records: [stuck[1]!, {...stuck[2]!, status: 'uninstalling'}],
		untouched: ['uninstalling/uninstalling', 'deployed/deployed'],
		done: ['failed/failed', 'deployed/deployed'],
	},
];

describe.each(endings)(
	'write failures while uninstall --bring-back marks a revision $ending',
	({records, untouched, done}) => {
		let world: ServedWorld;

		beforeEach(async () => {
			world = await servedWorld(records);
		});

		afterEach(async () => {
			await world.close();
		});

		it.each(faults)('reports $what, keeps the backup and succeeds on retry', async ({script, code}) => {
			const {session} = world;
			const bringBack = await confirmBringBack(session);
			world.script(script(1));
			const result = await bringBack.run(session);
			world.script(null);
			expect(result).toMatchObject({
				ok: false,
				problem: {code, message: expect.stringMatching(/\S.{20}/v) as string},
			});
			expect(await statuses(session)).toEqual(untouched);

			const [backup] = valueIn(await listBackupSummaries(session));
			expect(backup).toMatchObject({records: 2, plan: {action: 'uninstall'}});
			const {entries} = valueIn(await session.files.readJournal());
			expect(entries.at(-1)).toMatchObject({step: null, result: 'failed', person: 'jo@example.test'});
			const again = await confirmBringBack(session);
			const {backupId} = valueIn(await again.run(later(session, 1)));
			expect(await statuses(session)).toEqual(done);
			const undo = await confirmUndo(session, backupId!);
			valueIn(await undo.run(later(session, 2)));
			expect(await statuses(session)).toEqual(untouched);
		});

		it('succeeds when the write is applied but its response is lost', async () => {
			const {session, server} = world;
			const bringBack = await confirmBringBack(session);
			const lost = answerLost(storing(server));
			world.script(atWrite(1, lost.reply));
			expect(await bringBack.run(session)).toMatchObject({ok: true});
			expect(lost.asked()).toBeGreaterThan(0);
			expect(await statuses(session)).toEqual(done);
		});

		it('reports an unknown outcome and keeps the backup when the server shuts down', async () => {
			const {session, server} = world;
			const bringBack = await confirmBringBack(session);
			world.script(
				atWrite(1, () => {
					void server.close();
					return failure(503, 'ServiceUnavailable', 'shutting down');
				}),
			);
			expect(await bringBack.run(session)).toMatchObject({
				ok: false,
				problem: {
					code: expect.stringMatching(/unreachable|server-error/v) as string,
					message: expect.stringContaining('Cannot determine whether') as string,
				},
			});
			expect(valueIn(await listBackupSummaries(session))[0]).toMatchObject({records: 2});
		});

		it('writes nothing when the disk is too full for the backup', async () => {
			const bringBack = await confirmBringBack(world.session);
			const session: Session = {
				...world.session,
				files: {
					...world.session.files,
					backup: async () =>
						fail(
							'state-unwritable',
							'Cannot write the backup: no space left on device.',
							'Nothing was changed.',
						),
				},
			};
			expect(await bringBack.run(session)).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
			expect(await statuses(session)).toEqual(untouched);
		});
	},
);
