import {mkdir, open, readdir, readFile, rm} from 'node:fs/promises';
import path from 'node:path';
import {byName, newestFirst, noBackup} from '../../core/plan/backup-names.ts';
import {objectFolder} from '../../core/plan/saved-plan.ts';
import {fileErrorCode} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {BackupFile} from '../../ports/file-system.ts';
import {flushFolder, privateFolder, unreadable, unwritable} from './state-folder.ts';

/** Prevents path traversal through names taken from record metadata. */
const isPlainName = (name: string): boolean => name !== '' && name !== '.' && name !== '..' && !/[\0\/\\]/v.test(name);

/** A backup file must be directly in the backup directory or in its subdirectory for live resources. */
const isPlainPath = (name: string): boolean => isPlainName(name.startsWith(objectFolder) ? name.slice(objectFolder.length) : name);

const writeNew = async (file: string, content: string): Promise<void> => {
	const handle = await open(file, 'wx', 0o600);
	try {
		await handle.writeFile(content);
		await handle.sync();
	} finally {
		await handle.close();
	}
};

/**
 * Writes the files (0600) to a new directory `backups/ID` (0700), syncs them to disk and returns the directory's path.
 * Fails if the ID exists or a name would escape the directory. A failed backup is removed, so that no partial backup
 * remains. Errors: `state-unwritable`.
 */
export const writeBackup = async (state: string, id: string, files: readonly BackupFile[]): Promise<Result<string>> => {
	const odd = isPlainName(id) ? files.map(file => file.name).find(name => !isPlainPath(name)) : id;
	if (odd !== undefined) {
		return fail('state-unwritable', `Cannot write the backup: ${JSON.stringify(odd)} is not a valid file name.`, 'Nothing was changed.');
	}

	const parent = path.join(state, 'backups');
	const made = await privateFolder(parent);
	if (!made.ok) {
		return made;
	}

	const folder = path.join(parent, id);
	try {
		await mkdir(folder, {mode: 0o700});
	} catch (error) {
		return unwritable(folder, error);
	}

	for (const {name, content} of files) {
		const file = path.join(folder, name);
		try {
			await mkdir(path.dirname(file), {recursive: true, mode: 0o700});
			await writeNew(file, content);
		} catch (error) {
			await rm(folder, {recursive: true, force: true});
			return unwritable(file, error);
		}
	}

	if (files.some(({name}) => name.startsWith(objectFolder))) {
		await flushFolder(path.join(folder, objectFolder));
	}

	await flushFolder(folder);
	await flushFolder(parent);
	return ok(folder);
};

const isMissing = (error: unknown): boolean => fileErrorCode(error) === 'ENOENT';

/** Lists backup IDs, newest first. A missing directory counts as empty. Errors: `input-unreadable`. */
export const listBackups = async (state: string): Promise<Result<readonly string[]>> => {
	const folder = path.join(state, 'backups');
	try {
		const entries = await readdir(folder, {withFileTypes: true});
		return ok(newestFirst(entries.filter(entry => entry.isDirectory()).map(({name}) => name)));
	} catch (error) {
		return isMissing(error) ? ok([]) : unreadable(folder, error);
	}
};

/** Reads the files of a backup exactly as stored. Errors: `not-found`, `input-unreadable`. */
export const readBackup = async (state: string, id: string): Promise<Result<readonly BackupFile[]>> => {
	const folder = path.join(state, 'backups', id);
	if (!isPlainName(id)) {
		return noBackup(id);
	}

	try {
		const entries = await readdir(folder, {withFileTypes: true, recursive: true});
		const names = entries.filter(entry => entry.isFile()).map(({parentPath, name}) => path.relative(folder, path.join(parentPath, name)).split(path.sep).join('/'));
		const files = await Promise.all(names.map(async (name): Promise<BackupFile> => ({name, content: await readFile(path.join(folder, name), 'utf8')})));
		return ok(files.toSorted(byName));
	} catch (error) {
		return isMissing(error) ? noBackup(id) : unreadable(folder, error);
	}
};
