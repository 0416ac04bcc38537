import {ok, type Result} from '../../core/problem/problem.ts';
import {buildAuditEntries, type AuditEntry} from '../../core/report/acts.ts';
import type {LocalBackup} from '../../core/report/own-backup.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {listLocalBackups} from '../../use-cases/own-backups.ts';
import {createProgressStep} from '../../use-cases/progress.ts';
import {readReleaseJournal} from '../../use-cases/read-own-entries.ts';
import type {ReleaseName} from '../state/effect.ts';

/** Wraps a local file read as an effect that reports one progress step. */
async function * readWithProgress<T>(label: string, read: () => Promise<Result<T>>): AsyncTask<T> {
	yield createProgressStep(label);
	return read();
}

/** Reads the audit entries of a release from the local journal, oldest first. */
export const loadAuditEntries = (session: Session, release: ReleaseName): AsyncTask<readonly AuditEntry[]> => readWithProgress('reading the journal', async () => {
	const entries = await readReleaseJournal(session, release);
	return entries.ok ? ok(buildAuditEntries(entries.value)) : entries;
});

/** Lists the local backups of a release, or of all releases if `release` is null. */
export const loadBackupList = (session: Session, release: ReleaseName | null): AsyncTask<readonly LocalBackup[]> => readWithProgress('reading backups', async () => listLocalBackups(session, release));
