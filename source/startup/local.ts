/** Wires up the services that need no backend, which is all that `decode` uses. */
import {randomBytes} from 'node:crypto';
import path from 'node:path';
import {listBackups, readBackup, writeBackup} from '../audit/backup.ts';
import {appendJournal, readJournal} from '../audit/journal.ts';
import type {FileSystem} from '../audit/types.ts';
import {createRedactor} from '../redact/redactor.ts';
import type {Redactor} from '../redact/types.ts';
import type {Session} from '../session/types.ts';
import {systemClock, type Clock} from '../shared/clock.ts';
import {
	failStateUnreadable,
	failStateUnwritable,
	getHelmOutputDirectory,
	getStateDirectory,
	getXdgDirectory,
	type Environment,
} from '../shared/directories.ts';
import {saveFile} from '../shared/files.ts';
import {readInput} from '../shared/read-input.ts';
import {ok} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';

/** Returns `$XDG_CONFIG_HOME/helm-triage/config.yaml`, which defaults to `~/.config/helm-triage/config.yaml`. */
const getDefaultConfigPath = (environment: Environment): string =>
	path.join(getXdgDirectory(environment, 'XDG_CONFIG_HOME', '.config'), 'config.yaml');

/**
 * Stores the journal and backups in the state directory (from `XDG_STATE_HOME` or `HOME`), which is created on first
 * write.
 */
export const createFileSystem = (environment: Environment): FileSystem => {
	const stateDirectory = getStateDirectory(environment);
	return {
		journal: async entry => appendJournal(stateDirectory, entry),
		backup: async (id, files) => writeBackup(stateDirectory, id, files),
		listBackups: async () => listBackups(stateDirectory),
		readBackup: async id => readBackup(stateDirectory, id),
		readJournal: async () => readJournal(stateDirectory),
		async readHelmLog(start) {
			const {readOrphanedOutput: readLostOutput} = await import('../helm/output.ts');
			const folder = getHelmOutputDirectory(environment);
			try {
				return ok(await readLostOutput(folder, start));
			} catch (error) {
				return failStateUnreadable(folder, error);
			}
		},
		async replaceHelmLog(file, redacted) {
			const {replaceOutput} = await import('../helm/output.ts');
			try {
				return ok(await replaceOutput(file, redacted));
			} catch (error) {
				return failStateUnwritable(file, error);
			}
		},
		saveFile,
		readInput,
	};
};

/** Generates the key for a session's secret fingerprints. A random key prevents dictionary attacks on them. */
const generateSessionKey = (): Uint8Array => randomBytes(32);

/** A fixed key keeps the demo's fingerprints stable in screenshots and tests. The demo has no real secrets. */
const demoFingerprintKey = new TextEncoder().encode('the fingerprints of the demo');

/** Services of the local machine, shared by all backends. */
export type LocalServices = {
	readonly clock: Clock;
	readonly files: FileSystem;
	/** The config file path to use without `--config`. */
	readonly configFile: string;
	readonly redactor: Redactor;
	/** Appends a line to the trace file. Null without `--trace`. */
	readonly trace: ((request: string, response: string) => void) | null;
};

export const createLocalServices = (options: SessionOptions): LocalServices => ({
	clock: systemClock,
	files: createFileSystem(options.environment),
	configFile: getDefaultConfigPath(options.environment),
	redactor: createRedactor(options.demo ? demoFingerprintKey : generateSessionKey),
	trace: null,
});

/** Creates a minimal session with file access and a redactor, without loading a backend. */
export const createLocalSession = async (
	options: SessionOptions,
): Promise<Pick<Session, 'files' | 'redactor' | 'maxDecodedBytes'>> => {
	const {files, redactor} = createLocalServices(options);
	return {files, redactor, maxDecodedBytes: options.maxDecodedBytes};
};

/** The parts of a session that depend on its data source: a cluster, files or the demo. */
export type Backend = Pick<
	Session,
	| 'backend'
	| 'location'
	| 'driver'
	| 'store'
	| 'writer'
	| 'objects'
	| 'cluster'
	| 'helm'
	| 'terminal'
	| 'watcher'
	| 'clock'
	| 'files'
>;
