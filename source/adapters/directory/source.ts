import {stat} from 'node:fs/promises';
import {getFileErrorCode, describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {FileSystem} from '../../ports/file-system.ts';
import {parseFile, type ParsedFile} from './parse-file.ts';
import {describeFile, walkFolder, type DumpFile, type WalkEntry} from './walk.ts';

/** A folder, a file, or a stream that can be read only once (standard input or a pipe). */
export type DumpSource = {
	/** The name used in the header and in messages. */
	readonly label: string;
	/** Null unless the source is a folder. */
	readonly folder: string | null;
	readonly find: (signal: AbortSignal) => AsyncGenerator<WalkEntry, void, void>;
	/** Fails only if the file cannot be read. Parse errors are part of the returned value. */
	readonly parse: (file: DumpFile, signal: AbortSignal) => Promise<Result<ParsedFile>>;
};

export type DumpSourceOptions = {
	readonly readInput: FileSystem['readInput'];
	/** Larger files are reported and skipped. */
	readonly maxFileBytes: number;
	/** The maximum decompressed size of a raw release payload. */
	readonly maxDecodedBytes: number;
};

const createFolderSource = (folder: string, {readInput, maxFileBytes, maxDecodedBytes}: DumpSourceOptions): DumpSource => ({
	label: folder,
	folder,
	find: signal => walkFolder(folder, signal),
	async parse(file, signal) {
		// An editor's swap file would look like a corrupt copy of the file being edited.
		if (/(?:^|[\/\\])\./v.test(file.name)) {
			return ok({records: [], others: [], problems: [], notes: [`Skipped hidden file ${file.name}.`], isSkipped: false});
		}

		const bytes = await readInput(file.path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, file, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	},
});

const walkSingleFile = async function * (file: DumpFile): AsyncGenerator<WalkEntry, void, void> {
	yield {kind: 'file', file};
};

const createFileSource = (path: string, {readInput, maxFileBytes, maxDecodedBytes}: DumpSourceOptions): DumpSource => ({
	label: path,
	folder: null,
	async * find() {
		yield {kind: 'file', file: describeFile(path, path, await stat(path))};
	},
	async parse({name}, signal) {
		const bytes = await readInput(path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, {name, expectsObjects: true}, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	},
});

/** Reads on first use and caches the result, because standard input and pipes cannot be read twice. */
const createStreamSource = (path: string, {readInput, maxFileBytes, maxDecodedBytes}: DumpSourceOptions): DumpSource => {
	const label = path === '-' ? 'standard input' : path;
	const file: DumpFile = {
		path,
		name: label,
		size: 0,
		stamp: 'read once',
		expectsObjects: true,
	};
	const readOnce = async (signal: AbortSignal): Promise<Result<ParsedFile>> => {
		const bytes = await readInput(path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, file, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	};

	let cachedRead: Promise<Result<ParsedFile>> | null = null;
	return {
		label,
		folder: null,
		find: () => walkSingleFile(file),
		async parse(_file, signal) {
			cachedRead ??= readOnce(signal);
			return cachedRead;
		},
	};
};

/** Chooses the source type for a path. Errors: `not-found`, `input-unreadable`. */
export const openDumpSource = async (path: string, options: DumpSourceOptions): Promise<Result<DumpSource>> => {
	if (path === '-') {
		return ok(createStreamSource(path, options));
	}

	try {
		const stats = await stat(path);
		return stats.isDirectory() ? ok(createFolderSource(path, options)) : ok(stats.isFile() ? createFileSource(path, options) : createStreamSource(path, options));
	} catch (error) {
		return getFileErrorCode(error) === 'ENOENT'
			? fail('not-found', `No such file or directory: ${path}.`, 'Check the path, or use - to read standard input.')
			: fail('input-unreadable', `Cannot open ${path}: ${describeFileError(error)}.`);
	}
};
