import {ok} from '../../core/problem/problem.ts';
import type {FileSystem} from '../../ports/file-system.ts';
import {listBackups, readBackup, writeBackup} from './backup.ts';
import {appendJournal, readJournal} from './journal.ts';
import {readInput} from './read-input.ts';
import {saveFile} from './save-file.ts';
import {getHelmOutputDirectory, getStateDirectory, failStateUnreadable, failStateUnwritable} from './state-folder.ts';

/**
 * Stores the journal and backups in the state directory (from `XDG_STATE_HOME` or `HOME`), which is created on first
 * write.
 */
export const createFileSystem = (environment: Readonly<Record<string, string | undefined>>): FileSystem => {
	const stateDirectory = getStateDirectory(environment);
	return {
		journal: async entry => appendJournal(stateDirectory, entry),
		backup: async (id, files) => writeBackup(stateDirectory, id, files),
		listBackups: async () => listBackups(stateDirectory),
		readBackup: async id => readBackup(stateDirectory, id),
		readJournal: async () => readJournal(stateDirectory),
		async readHelmLog(start) {
			const {readOrphanedOutput: readLostOutput} = await import('../helm/output-file.ts');
			const folder = getHelmOutputDirectory(environment);
			try {
				return ok(await readLostOutput(folder, start));
			} catch (error) {
				return failStateUnreadable(folder, error);
			}
		},
		async replaceHelmLog(file, redacted) {
			const {replaceOutput} = await import('../helm/output-file.ts');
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
