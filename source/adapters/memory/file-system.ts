import type {JournalEntry} from '../../core/journal/journal-text.ts';
import {compareBackupFiles, sortBackupsNewestFirst, failBackupNotFound} from '../../core/plan/backup-names.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {FileSystem} from '../../ports/file-system.ts';

/** The demo's in-memory state directory, with its contents exposed for inspection. */
export type MemoryFileSystem = FileSystem & {
	readonly journalled: readonly JournalEntry[];
	/** File contents by backup id, then by file name. */
	readonly backups: ReadonlyMap<string, ReadonlyMap<string, string>>;
	/** Files that the user saved, by path. */
	readonly saved: ReadonlyMap<string, string>;
};

/**
 * Keeps the journal and backups in memory so that the demo writes nothing to disk.
 *
 * `readInput` always fails here; sessions read input files from the real file system.
 */
export const createMemoryFileSystem = (): MemoryFileSystem => {
	const journalled: JournalEntry[] = [];
	const backups = new Map<string, ReadonlyMap<string, string>>();
	const saved = new Map<string, string>();
	return {
		journalled,
		backups,
		saved,
		async journal(entry) {
			journalled.push(entry);
			return ok(null);
		},
		async backup(id, files) {
			if (backups.has(id)) {
				return fail('state-unwritable', `Backup ${id} already exists.`, 'Nothing was changed.');
			}

			backups.set(id, new Map(files.map(({name, content}) => [name, content])));
			return ok(`demo memory, backups/${id}`);
		},
		listBackups: async () => ok(sortBackupsNewestFirst(backups.keys())),
		async readBackup(id) {
			const files = backups.get(id);
			return files === undefined ? failBackupNotFound(id) : ok(files.entries().map(([name, content]) => ({name, content})).toArray().toSorted(compareBackupFiles));
		},
		readJournal: async () => ok({entries: journalled, unreadable: 0}),
		async saveFile(path, content, overwrite) {
			if (saved.has(path) && !overwrite) {
				return fail('usage', `${path} already exists in this demo and was not overwritten.`, 'Choose another file name, or pass --overwrite.');
			}

			saved.set(path, content);
			return ok(`demo memory, ${path}`);
		},
		async readInput(path) {
			return fail('not-found', `File ${path} was not found in the in-memory file system.`);
		},
	};
};
