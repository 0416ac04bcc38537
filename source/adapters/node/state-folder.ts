import {mkdir, open, type FileHandle} from 'node:fs/promises';
import path from 'node:path';
import {fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {xdgFolder} from './xdg-folder.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The journal and backups are stored in `$XDG_STATE_HOME/helm-triage`, which defaults to `~/.local/state/helm-triage`.
 */
export const stateFolder = (environment: Environment): string => xdgFolder(environment, 'XDG_STATE_HOME', '.local', 'state');

/** This directory contains one output file per Helm run. */
export const helmOutputFolder = (environment: Environment): string => path.join(stateFolder(environment), 'helm');

export const unwritable = (file: string, error: unknown): ReturnType<typeof fail> => fail(
	'state-unwritable',
	`Cannot write ${file}: ${fileErrorWords(error)}.`,
	'Set XDG_STATE_HOME to a writable directory, or free up disk space. Nothing in the cluster was changed.',
);

export const unreadable = (file: string, error: unknown): ReturnType<typeof fail> => fail('input-unreadable', `Cannot read ${file}: ${fileErrorWords(error)}.`, 'Check XDG_STATE_HOME, which sets the directory for backups and the journal.');

/** Creates a directory and any missing parents with mode 0700. Errors: `state-unwritable`. */
export const privateFolder = async (folder: string): Promise<Result<null>> => {
	try {
		await mkdir(folder, {recursive: true, mode: 0o700});
		return ok(null);
	} catch (error) {
		return unwritable(folder, error);
	}
};

/** Syncs a directory so that a newly created file survives a power failure. */
export const flushFolder = async (folder: string): Promise<void> => {
	let handle: FileHandle | null = null;
	try {
		handle = await open(folder, 'r');
		await handle.sync();
	} catch {
		// Some network file systems cannot sync a directory. The file itself has already been synced.
	} finally {
		await handle?.close();
	}
};
