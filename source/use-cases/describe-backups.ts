import type {SavedPlan} from '../core/plan/saved-plan.ts';
import {isRecordFile, parseBackup} from '../core/plan/undo/saved-records.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import {mapConcurrently} from './in-parallel.ts';
import {drainSteps} from './progress.ts';

/** `plan` is null if the backup is unreadable. `records` is the number of release records in it. */
export type BackupSummary = {readonly id: string; readonly plan: SavedPlan | null; readonly records: number};

const maxConcurrentBackupReads = 8;

/**
 * Lists all backups, newest first, including unreadable ones. Fails with `input-unreadable` if the backup directory
 * cannot be read.
 */
export const listBackupSummaries = async ({files}: Pick<Session, 'files'>): Promise<Result<readonly BackupSummary[]>> => {
	const ids = await files.listBackups();
	if (!ids.ok) {
		return ids;
	}

	const summaries = await drainSteps(mapConcurrently(ids.value, maxConcurrentBackupReads, async (id): Promise<BackupSummary> => {
		const read = await files.readBackup(id);
		const saved = read.ok ? parseBackup(id, read.value) : read;
		return {id, plan: saved.ok ? saved.value.plan : null, records: read.ok ? read.value.filter(file => isRecordFile(file)).length : 0};
	}, () => false));
	return ok(summaries.filter(backup => backup !== null));
};
