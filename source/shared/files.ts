import {randomBytes} from 'node:crypto';
import {lstat, open, rename, rm} from 'node:fs/promises';
import path from 'node:path';
import {fail, ok, type Result} from './result.ts';

const fileErrorMessages: Readonly<Record<string, string>> = {
	EACCES: 'permission denied',
	EPERM: 'permission denied',
	EROFS: 'the file system is read-only',
	ENOSPC: 'the disk is full',
	EDQUOT: 'disk quota exceeded',
	ENOENT: 'it does not exist',
	EEXIST: 'it already exists',
	EISDIR: 'it is a directory',
	ENOTDIR: 'part of the path is not a directory',
	ELOOP: 'too many levels of symbolic links',
	ENAMETOOLONG: 'its name is too long',
	EMFILE: 'too many files are open',
	ENFILE: 'too many files are open',
	EIO: 'disk I/O error',
	ESTALE: 'stale network file handle',
};

/** Returns a system error code such as `ENOENT`, or null if the error has none. */
export const getFileErrorCode = (error: unknown): string | null =>
	error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : null;

/**
 * Returns the cause for a message such as `Cannot read FILE: it does not exist`. Unrecognized errors keep their
 * original message.
 */
export const describeFileError = (error: unknown): string => {
	const code = getFileErrorCode(error);
	return (
		(code === null ? undefined : fileErrorMessages[code]) ??
		(error instanceof Error ? error.message : String(error))
	);
};

const failSave = (file: string, error: unknown): ReturnType<typeof fail> =>
	getFileErrorCode(error) === 'EEXIST'
		? fail('usage', `${file} already exists and was not overwritten.`, 'Choose another path, or pass --overwrite.')
		: fail('usage', `Cannot write ${file}: ${describeFileError(error)}.`, 'Choose another path.');

export const createPrivateFile = async (file: string, content: string | Uint8Array): Promise<void> => {
	const handle = await open(file, 'wx', 0o600);
	try {
		await handle.writeFile(content);
		await handle.sync();
	} catch (error) {
		await rm(file, {force: true});
		throw error;
	} finally {
		await handle.close();
	}
};

/** Writes a temporary file and renames it, so that a crash never leaves a partial or world-readable file. */
const replaceFileAtomically = async (file: string, content: string | Uint8Array): Promise<void> => {
	const temporaryFile = path.join(path.dirname(file), `.${path.basename(file)}.${randomBytes(6).toString('hex')}`);
	await createPrivateFile(temporaryFile, content);
	try {
		await rename(temporaryFile, file);
	} catch (error) {
		await rm(temporaryFile, {force: true});
		throw error;
	}
};

const isReplaceableFile = async (file: string): Promise<boolean> => {
	try {
		const stats = await lstat(file);
		return stats.isFile() || stats.isSymbolicLink();
	} catch {
		return true; // The write will report any error.
	}
};

/**
 * Writes a file with mode 0600, syncs it to disk and returns its absolute path.
 * An existing file is replaced only with `overwrite`. A symbolic link is replaced, not followed. Errors: `usage` if the
 * path exists, is not a regular file or cannot be written.
 */
export const saveFile = async (
	file: string,
	content: string | Uint8Array,
	overwrite: boolean,
): Promise<Result<string>> => {
	const target = path.resolve(file);
	try {
		if (overwrite && !(await isReplaceableFile(target))) {
			return fail('usage', `Cannot overwrite ${target}: it is not a regular file.`, 'Choose another path.');
		}

		await (overwrite ? replaceFileAtomically(target, content) : createPrivateFile(target, content));
		return ok(target);
	} catch (error) {
		return failSave(target, error);
	}
};
