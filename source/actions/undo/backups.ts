import pLimit from 'p-limit';
import {buildAuditEntries, matchesCluster} from '../../audit/entries.ts';
import type {ReleaseReference} from '../../release/history/types.ts';
import {isRecordFile, parseBackup} from '../../session/backups.ts';
import type {Session} from '../../session/types.ts';
import {ok, type Result} from '../../shared/result.ts';
import {isBackupOfRelease, type LocalBackup} from '../plan/saved-plan.ts';

export type BackupSummary = Omit<LocalBackup, 'act'>;

const maxConcurrentBackupReads = 8;

/**
 * Lists all backups, newest first, including unreadable ones. Fails with `input-unreadable` if the backup directory
 * cannot be read.
 */
export const listBackupSummaries = async ({
	files,
}: Pick<Session, 'files'>): Promise<Result<readonly BackupSummary[]>> => {
	const ids = await files.listBackups();
	if (!ids.ok) {
		return ids;
	}

	const summarize = async (id: string): Promise<BackupSummary> => {
		const read = await files.readBackup(id);
		const saved = read.ok ? parseBackup(id, read.value) : read;
		return {
			id,
			plan: saved.ok ? saved.value.plan : null,
			records: read.ok ? read.value.filter(file => isRecordFile(file)).length : 0,
		};
	};

	const limit = pLimit(maxConcurrentBackupReads);
	return ok(await Promise.all(ids.value.map(async id => limit(summarize, id))));
};

/**
 * Lists local backups for the current cluster, newest first. A null `release` includes all releases.
 * Backups are listed even if the journal is unreadable. Fails with `input-unreadable` if the backup directory is.
 */
export const listLocalBackups = async (
	{files, location}: Pick<Session, 'files' | 'location'>,
	release: Pick<ReleaseReference, 'namespace' | 'name'> | null,
): Promise<Result<readonly LocalBackup[]>> => {
	const summaries = await listBackupSummaries({files});
	if (!summaries.ok) {
		return summaries;
	}

	const journal = await files.readJournal();
	const auditEntries = new Map(
		(journal.ok ? buildAuditEntries(journal.value.entries) : []).map(entry => [entry.backupId, entry]),
	);
	const releaseFilter =
		release === null ? null : {name: release.name, namespace: release.namespace ?? location.namespace};
	return ok(
		summaries.value
			.filter(
				backup =>
					(releaseFilter === null || isBackupOfRelease(backup, releaseFilter)) &&
					(backup.plan === null || matchesCluster(backup.plan.cluster, location)),
			)
			.map(backup => ({...backup, act: auditEntries.get(backup.id) ?? null})),
	);
};
