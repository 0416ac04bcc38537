import type {ReleaseReference} from '../core/ledger/types.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import {buildAuditEntries} from '../core/report/acts.ts';
import {isBackupOfRelease, type LocalBackup} from '../core/report/own-backup.ts';
import {matchesCluster} from '../core/report/own-entries.ts';
import type {Session} from '../ports/session.ts';
import {listBackupSummaries} from './describe-backups.ts';

/**
 * Lists local backups for the current cluster, newest first. A null `release` includes all releases.
 * Backups are listed even if the journal is unreadable. Fails with `input-unreadable` if the backup directory is.
 */
export const listLocalBackups = async ({files, location}: Pick<Session, 'files' | 'location'>, release: Pick<ReleaseReference, 'namespace' | 'name'> | null): Promise<Result<readonly LocalBackup[]>> => {
	const summaries = await listBackupSummaries({files});
	if (!summaries.ok) {
		return summaries;
	}

	const journal = await files.readJournal();
	const auditEntries = new Map((journal.ok ? buildAuditEntries(journal.value.entries) : []).map(entry => [entry.backupId, entry]));
	const releaseFilter = release === null ? null : {name: release.name, namespace: release.namespace ?? location.namespace};
	return ok(summaries.value
		.filter(backup => (releaseFilter === null || isBackupOfRelease(backup, releaseFilter)) && (backup.plan === null || matchesCluster(backup.plan.cluster, location)))
		.map(backup => ({...backup, act: auditEntries.get(backup.id) ?? null})));
};
