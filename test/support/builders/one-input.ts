import type {FileSystem} from '../../../source/audit/types.ts';
import type {Result} from '../../../source/shared/result.ts';

const unused = async (): Promise<never> => {
	throw new Error('Nothing is written here');
};

/** A file system that returns `input` for every `readInput` call and records the calls. Other methods throw. */
export const createInputOnlyFiles = (
	input: Result<Uint8Array>,
): {readonly files: FileSystem; readonly asked: ReadonlyArray<{readonly path: string; readonly limit: number}>} => {
	const asked: Array<{path: string; limit: number}> = [];
	return {
		asked,
		files: {
			journal: unused,
			backup: unused,
			listBackups: unused,
			readBackup: unused,
			readJournal: unused,
			saveFile: unused,
			async readInput(path, limit) {
				asked.push({path, limit});
				return input;
			},
		},
	};
};
