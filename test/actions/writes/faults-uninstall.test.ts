/** Tests `uninstall --bring-back` against API server, connection, token and disk failures. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import type {RevisionSpec} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {atWrite, loseResponse, readRecordStatuses, storeRequestBody, withClockOffset, writeFaults} from './faults.ts';
import {startServerFixture, type ServerFixture} from './server-setup.ts';
import {confirmUndo, stuckRevisions, unwrapResult} from './setup.ts';
import {confirmBringBack} from './uninstall-setup.ts';

type BringBackCase = {
	readonly ending: string;
	readonly records: readonly RevisionSpec[];
	readonly untouched: readonly string[];
	readonly done: readonly string[];
};

const cases: readonly BringBackCase[] = [
	{
		ending: 'deployed',
		records: [stuckRevisions[0]!, {...stuckRevisions[2]!, revision: 2, status: 'uninstalling'}],
		untouched: ['uninstalling/uninstalling', 'superseded/superseded'],
		done: ['deployed/deployed', 'superseded/superseded'],
	},
	{
		ending: 'failed',
		records: [stuckRevisions[1]!, {...stuckRevisions[2]!, status: 'uninstalling'}],
		untouched: ['uninstalling/uninstalling', 'deployed/deployed'],
		done: ['failed/failed', 'deployed/deployed'],
	},
];

describe.each(cases)(
	'write failures while uninstall --bring-back marks a revision $ending',
	({records, untouched, done}) => {
		let fixture: ServerFixture;

		beforeEach(async () => {
			fixture = await startServerFixture(records);
		});

		afterEach(async () => {
			await fixture.close();
		});

		it.each(writeFaults)('reports $what, keeps the backup and succeeds on retry', async ({script, code}) => {
			const {session} = fixture;
			const bringBack = await confirmBringBack(session);
			fixture.script(script(1));
			const result = await bringBack.run(session);
			fixture.script(null);
			expect(result).toMatchObject({
				ok: false,
				problem: {code, message: expect.stringMatching(/\S.{20}/v) as string},
			});
			expect(await readRecordStatuses(session)).toEqual(untouched);

			const [backup] = unwrapResult(await listBackupSummaries(session));
			expect(backup).toMatchObject({records: 2, plan: {action: 'uninstall'}});
			const {entries} = unwrapResult(await session.files.readJournal());
			expect(entries.at(-1)).toMatchObject({step: null, result: 'failed', person: 'jo@example.test'});
			const retry = await confirmBringBack(session);
			const {backupId} = unwrapResult(await retry.run(withClockOffset(session, 1)));
			expect(await readRecordStatuses(session)).toEqual(done);
			const undo = await confirmUndo(session, backupId!);
			unwrapResult(await undo.run(withClockOffset(session, 2)));
			expect(await readRecordStatuses(session)).toEqual(untouched);
		});

		it('succeeds when the write is applied but its response is lost', async () => {
			const {session, server} = fixture;
			const bringBack = await confirmBringBack(session);
			const lost = loseResponse(storeRequestBody(server));
			fixture.script(atWrite(1, lost.reply));
			expect(await bringBack.run(session)).toMatchObject({ok: true});
			expect(lost.asked()).toBeGreaterThan(0);
			expect(await readRecordStatuses(session)).toEqual(done);
		});

		it('reports an unknown outcome and keeps the backup when the server shuts down', async () => {
			const {session, server} = fixture;
			const bringBack = await confirmBringBack(session);
			fixture.script(
				atWrite(1, () => {
					void server.close();
					return failure(503, 'ServiceUnavailable', 'shutting down');
				}),
			);
			expect(await bringBack.run(session)).toMatchObject({
				ok: false,
				problem: {code: expect.stringMatching(/unreachable|server-error/v) as string, message: wording()},
			});
			expect(unwrapResult(await listBackupSummaries(session))[0]).toMatchObject({records: 2});
		});

		it('writes nothing when the disk is too full for the backup', async () => {
			const bringBack = await confirmBringBack(fixture.session);
			const session: Session = {
				...fixture.session,
				files: {
					...fixture.session.files,
					backup: async () =>
						fail(
							'state-unwritable',
							'Cannot write the backup: no space left on device.',
							'Nothing was changed.',
						),
				},
			};
			expect(await bringBack.run(session)).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
			expect(await readRecordStatuses(session)).toEqual(untouched);
		});
	},
);
