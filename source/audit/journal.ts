import {open, readFile, type FileHandle} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {
	createPrivateDirectory,
	failStateUnreadable,
	failStateUnwritable,
	syncDirectory,
} from '../shared/directories.ts';
import {getFileErrorCode} from '../shared/files.ts';
import {ok, type Result} from '../shared/result.ts';
import {journalFormat, parseJournal, type JournalEntry} from './journal-format.ts';

const newlineByte = 0x0a;

/** Detects a last line truncated by a crash or a full disk, so that the next entry can start on a new line. */
const endsMidLine = async (handle: FileHandle, size: number): Promise<boolean> => {
	if (size === 0) {
		return false;
	}

	const {buffer, bytesRead} = await handle.read(new Uint8Array(1), 0, 1, size - 1);
	return bytesRead === 1 && buffer[0] !== newlineByte;
};

/** Returns null if the UID has no user name, which is common in containers. */
const getSystemUsername = (): string | null => {
	try {
		return os.userInfo().username;
	} catch {
		return null;
	}
};

/**
 * Appends an entry to `journal.jsonl` (0600) and syncs it to disk so that it survives a crash.
 * `person` defaults to the operating system user. Errors: `state-unwritable`.
 */
export const appendJournal = async (folder: string, entry: JournalEntry): Promise<Result<null>> => {
	const created = await createPrivateDirectory(folder);
	if (!created.ok) {
		return created;
	}

	const file = path.join(folder, 'journal.jsonl');
	let handle: FileHandle | null = null;
	try {
		handle = await open(file, 'a+', 0o600);
		const {size, mode} = await handle.stat();
		// eslint-disable-next-line no-bitwise
		if ((mode & 0o077) !== 0) {
			await handle.chmod(0o600);
		}

		const line = `${JSON.stringify({format: journalFormat, ...entry, person: entry.person ?? getSystemUsername(), host: os.hostname(), pid: process.pid})}\n`;
		await handle.appendFile((await endsMidLine(handle, size)) ? `\n${line}` : line);
		await handle.sync();
		if (size === 0) {
			await syncDirectory(folder);
		}

		return ok(null);
	} catch (error) {
		return failStateUnwritable(file, error);
	} finally {
		await handle?.close();
	}
};

/** Reads all entries, oldest first. A missing journal counts as empty. Errors: `input-unreadable`. */
export const readJournal = async (
	folder: string,
): Promise<Result<{readonly entries: readonly JournalEntry[]; readonly unreadable: number}>> => {
	const file = path.join(folder, 'journal.jsonl');
	try {
		return ok(parseJournal(await readFile(file, 'utf8')));
	} catch (error) {
		return getFileErrorCode(error) === 'ENOENT'
			? ok({entries: [], unreadable: 0})
			: failStateUnreadable(file, error);
	}
};
