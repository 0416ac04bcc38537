import {mkdir, open, type FileHandle} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {describeFileError} from './files.ts';
import {fail, ok, type Result} from './result.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns `$VARIABLE/helm-triage`, or the fallback under the home directory.
 * Relative values are ignored, as the XDG Base Directory Specification requires, so the result never depends on the
 * working directory.
 */
export const getXdgDirectory = (
	environment: Environment,
	variable: string,
	...fallbackSegments: readonly string[]
): string => {
	const configured = environment[variable];
	const home = environment['HOME'];
	const base =
		configured !== undefined && path.isAbsolute(configured)
			? configured
			: path.join(home !== undefined && path.isAbsolute(home) ? home : os.homedir(), ...fallbackSegments);
	return path.join(base, 'helm-triage');
};

/**
 * The journal and backups are stored in `$XDG_STATE_HOME/helm-triage`, which defaults to `~/.local/state/helm-triage`.
 */
export const getStateDirectory = (environment: Environment): string =>
	getXdgDirectory(environment, 'XDG_STATE_HOME', '.local', 'state');

/** This directory contains one output file per Helm run. */
export const getHelmOutputDirectory = (environment: Environment): string =>
	path.join(getStateDirectory(environment), 'helm');

export const failStateUnwritable = (file: string, error: unknown): ReturnType<typeof fail> =>
	fail(
		'state-unwritable',
		`Cannot write ${file}: ${describeFileError(error)}.`,
		'Set XDG_STATE_HOME to a writable directory, or free up disk space. Nothing in the cluster was changed.',
	);

export const failStateUnreadable = (file: string, error: unknown): ReturnType<typeof fail> =>
	fail(
		'input-unreadable',
		`Cannot read ${file}: ${describeFileError(error)}.`,
		'Check XDG_STATE_HOME, which sets the directory for backups and the journal.',
	);

/** Creates a directory and any missing parents with mode 0700. Errors: `state-unwritable`. */
export const createPrivateDirectory = async (folder: string): Promise<Result<null>> => {
	try {
		await mkdir(folder, {recursive: true, mode: 0o700});
		return ok(null);
	} catch (error) {
		return failStateUnwritable(folder, error);
	}
};

/** Syncs a directory so that a newly created file survives a power failure. */
export const syncDirectory = async (folder: string): Promise<void> => {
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
