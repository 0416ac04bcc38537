import {mkdir, readdir, readFile, rm} from 'node:fs/promises';
import path from 'node:path';
import {
	createPrivateDirectory,
	failStateUnreadable,
	failStateUnwritable,
	syncDirectory,
} from '../shared/directories.ts';
import {createPrivateFile, getFileErrorCode} from '../shared/files.ts';
import {compareText} from '../shared/format.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {backupResourceFolder, type BackupFile} from './types.ts';

/** Backup IDs start with a timestamp, so reverse lexical order is newest first. */
export const sortBackupsNewestFirst = (ids: Iterable<string>): readonly string[] => [...ids].toSorted().toReversed();

export const compareBackupFiles = (a: {readonly name: string}, b: {readonly name: string}): number =>
	compareText(a.name, b.name);

export const failBackupNotFound = (id: string): ReturnType<typeof fail> =>
	fail('not-found', `Backup ${id} was not found.`, 'Run `helm-triage undo` to list the available backups.');

/** Prevents path traversal through names taken from record metadata. */
const isSafeFileName = (name: string): boolean =>
	name !== '' && name !== '.' && name !== '..' && !/[\0/\\]/u.test(name);

/** A backup file must be directly in the backup directory or in its subdirectory for live resources. */
const isSafeBackupPath = (name: string): boolean =>
	isSafeFileName(name.startsWith(backupResourceFolder) ? name.slice(backupResourceFolder.length) : name);

/**
 * Writes the files (0600) to a new directory `backups/ID` (0700), syncs them to disk and returns the directory's path.
 * Fails if the ID exists or a name would escape the directory. A failed backup is removed, so that no partial backup
 * remains. Errors: `state-unwritable`.
 */
export const writeBackup = async (
	stateDirectory: string,
	id: string,
	files: readonly BackupFile[],
): Promise<Result<string>> => {
	const unsafeName = isSafeFileName(id) ? files.map(file => file.name).find(name => !isSafeBackupPath(name)) : id;
	if (unsafeName !== undefined) {
		return fail(
			'state-unwritable',
			`Cannot write the backup: ${JSON.stringify(unsafeName)} is not a valid file name.`,
			'Nothing was changed.',
		);
	}

	const parent = path.join(stateDirectory, 'backups');
	const created = await createPrivateDirectory(parent);
	if (!created.ok) {
		return created;
	}

	const folder = path.join(parent, id);
	try {
		await mkdir(folder, {mode: 0o700});
	} catch (error) {
		return failStateUnwritable(folder, error);
	}

	for (const {name, content} of files) {
		const file = path.join(folder, name);
		try {
			await mkdir(path.dirname(file), {recursive: true, mode: 0o700});
			await createPrivateFile(file, content);
		} catch (error) {
			await rm(folder, {recursive: true, force: true});
			return failStateUnwritable(file, error);
		}
	}

	if (files.some(({name}) => name.startsWith(backupResourceFolder))) {
		await syncDirectory(path.join(folder, backupResourceFolder));
	}

	await syncDirectory(folder);
	await syncDirectory(parent);
	return ok(folder);
};

const isFileNotFound = (error: unknown): boolean => getFileErrorCode(error) === 'ENOENT';

/** Lists backup IDs, newest first. A missing directory counts as empty. Errors: `input-unreadable`. */
export const listBackups = async (stateDirectory: string): Promise<Result<readonly string[]>> => {
	const folder = path.join(stateDirectory, 'backups');
	try {
		const entries = await readdir(folder, {withFileTypes: true});
		return ok(sortBackupsNewestFirst(entries.filter(entry => entry.isDirectory()).map(({name}) => name)));
	} catch (error) {
		return isFileNotFound(error) ? ok([]) : failStateUnreadable(folder, error);
	}
};

/** Reads the files of a backup exactly as stored. Errors: `not-found`, `input-unreadable`. */
export const readBackup = async (stateDirectory: string, id: string): Promise<Result<readonly BackupFile[]>> => {
	const folder = path.join(stateDirectory, 'backups', id);
	if (!isSafeFileName(id)) {
		return failBackupNotFound(id);
	}

	try {
		const entries = await readdir(folder, {withFileTypes: true, recursive: true});
		const names = entries
			.filter(entry => entry.isFile())
			.map(({parentPath, name}) => path.relative(folder, path.join(parentPath, name)).split(path.sep).join('/'));
		const files = await Promise.all(
			names.map(async (name): Promise<BackupFile> => ({
				name,
				content: await readFile(path.join(folder, name), 'utf8'),
			})),
		);
		return ok(files.toSorted(compareBackupFiles));
	} catch (error) {
		return isFileNotFound(error) ? failBackupNotFound(id) : failStateUnreadable(folder, error);
	}
};
