import {ok} from '../../core/problem/problem.ts';
import type {FileSystem} from '../../ports/file-system.ts';
import {listBackups, readBackup, writeBackup} from './backup.ts';
import {appendJournal, readJournal} from './journal.ts';
import {readInput} from './read-input.ts';
import {saveFile} from './save-file.ts';
import {helmOutputFolder, stateFolder, unreadable, unwritable} from './state-folder.ts';

/**
 * Stores the journal and backups in the state directory (from `XDG_STATE_HOME` or `HOME`), which is created on first
 * write.
 */
export const createFileSystem = (environment: Readonly<Record<string, string | undefined>>): FileSystem => {
	const state = stateFolder(environment);
	return {
		journal: async entry => appendJournal(state, entry),
		backup: async (id, files) => writeBackup(state, id, files),
		listBackups: async () => listBackups(state),
		readBackup: async id => readBackup(state, id),
		readJournal: async () => readJournal(state),
		async readHelmLog(start) {
			const {readLostOutput} = await import('../helm/output-file.ts');
			const folder = helmOutputFolder(environment);
			try {
				return ok(await readLostOutput(folder, start));
			} catch (error) {
				return unreadable(folder, error);
			}
		},
		async replaceHelmLog(file, redacted) {
			const {replaceOutput} = await import('../helm/output-file.ts');
			try {
				return ok(await replaceOutput(file, redacted));
			} catch (error) {
				return unwritable(file, error);
			}
		},
		saveFile,
		readInput,
	};
};
