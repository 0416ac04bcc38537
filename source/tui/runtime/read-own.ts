import {ok, type Result} from '../../core/problem/problem.ts';
import {actsOf, type Act} from '../../core/report/acts.ts';
import type {OwnBackup} from '../../core/report/own-backup.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {ownBackups} from '../../use-cases/own-backups.ts';
import {doing} from '../../use-cases/progress.ts';
import {readOwnEntries} from '../../use-cases/read-own-entries.ts';
import type {ReleaseName} from '../state/effect.ts';

/** Wraps a local file read as an effect that reports one progress step. */
async function * telling<T>(what: string, read: () => Promise<Result<T>>): Steps<T> {
	yield doing(what);
	return read();
}

/** Reads the audit entries of a release from the local journal, oldest first. */
export const readActs = (session: Session, release: ReleaseName): Steps<readonly Act[]> => telling('reading the journal', async () => {
	const entries = await readOwnEntries(session, release);
	return entries.ok ? ok(actsOf(entries.value)) : entries;
});

/** Lists the local backups of a release, or of all releases if `release` is null. */
export const listBackups = (session: Session, release: ReleaseName | null): Steps<readonly OwnBackup[]> => telling('reading backups', async () => ownBackups(session, release));
