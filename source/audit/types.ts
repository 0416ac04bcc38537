import type {Result} from '../shared/result.ts';
import type {JournalEntry} from './journal-format.ts';

/** The backup subfolder for live resources, stored exactly as the API returned them. */
export const backupResourceFolder = 'objects/';

/** A file in a backup. Live resources are stored under `objects/`. */
export type BackupFile = {readonly name: string; readonly content: string};

/** The log of a finished Helm run, which may not be redacted yet. `file` is null if no log was found. */
export type HelmLog = {readonly file: string | null; readonly output: string};

/**
 * Stores the journal and backups in `$XDG_STATE_HOME/helm-triage`, with mode 0700 for directories and 0600 for files.
 * The demo keeps them in memory.
 */
export type FileSystem = {
	/** Appends one line to the journal, flushed before it returns. */
	readonly journal: (entry: JournalEntry) => Promise<Result<null>>;
	/**
	 * Writes files to `backups/ID/NAME` byte for byte and never overwrites. Returns the directory's path, or a
	 * description in the demo.
	 */
	readonly backup: (id: string, files: readonly BackupFile[]) => Promise<Result<string>>;
	/** Lists all backup IDs, newest first. */
	readonly listBackups: () => Promise<Result<readonly string[]>>;
	/** Reads a backup's files byte for byte, sorted by name. Fails with `not-found` for an unknown ID. */
	readonly readBackup: (id: string) => Promise<Result<readonly BackupFile[]>>;
	/**
	 * Reads the journal, oldest entry first. `unreadable` counts malformed lines, such as those truncated by a crash. A
	 * missing journal is treated as empty.
	 */
	readonly readJournal: () => Promise<
		Result<{readonly entries: readonly JournalEntry[]; readonly unreadable: number}>
	>;
	/**
	 * Reads the Helm log for a journal entry. Returns null while the helm-triage or Helm process may still be running.
	 * The in-memory backend does not need this.
	 */
	readonly readHelmLog?: (start: JournalEntry) => Promise<Result<HelmLog | null>>;
	/** Opens text in the user's editor and returns the result. Only the terminal UI provides this. */
	readonly editText?: (text: string) => Promise<Result<string>>;
	/** Replaces a Helm log with its redacted text and returns its new path. */
	readonly replaceHelmLog?: (file: string, redacted: string) => Promise<Result<string>>;
	/**
	 * Writes a file with mode 0600 and returns its path, or a description in the demo. Fails with `usage` if it cannot
	 * be written, or if it exists and `overwrite` is false.
	 */
	readonly saveFile: (path: string, content: string, overwrite: boolean) => Promise<Result<string>>;
	/**
	 * Reads up to `limit` bytes from a file, or from standard input for `-`. Errors: `usage` for a directory,
	 * `not-found` for a missing file.
	 */
	readonly readInput: (path: string, limit: number, signal: AbortSignal) => Promise<Result<Uint8Array>>;
};
