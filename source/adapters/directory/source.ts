import {stat} from 'node:fs/promises';
import {fileErrorCode, fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {FileSystem} from '../../ports/file-system.ts';
import {parseFile, type Parsed} from './parse-file.ts';
import {describeFile, walk, type FoundFile, type Walked} from './walk.ts';

/** A folder, a file, or a stream that can be read only once (standard input or a pipe). */
export type Source = {
	/** The name used in the header and in messages. */
	readonly label: string;
	/** Null unless the source is a folder. */
	readonly folder: string | null;
	readonly find: (signal: AbortSignal) => AsyncGenerator<Walked, void, void>;
	/** Fails only if the file cannot be read. Parse errors are part of the returned value. */
	readonly parse: (file: FoundFile, signal: AbortSignal) => Promise<Result<Parsed>>;
};

export type SourceOptions = {
	readonly readInput: FileSystem['readInput'];
	/** Larger files are reported and skipped. */
	readonly maxFileBytes: number;
	/** The maximum decompressed size of a raw release payload. */
	readonly maxDecodedBytes: number;
};

const folderSource = (folder: string, {readInput, maxFileBytes, maxDecodedBytes}: SourceOptions): Source => ({
	label: folder,
	folder,
	find: signal => walk(folder, signal),
	async parse(file, signal) {
		// An editor's swap file would look like a corrupt copy of the file being edited.
		if (/(?:^|[\/\\])\./v.test(file.name)) {
			return ok({records: [], others: [], problems: [], notes: [`Skipped hidden file ${file.name}.`], isSkipped: false});
		}

		const bytes = await readInput(file.path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, file, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	},
});

const single = async function * (file: FoundFile): AsyncGenerator<Walked, void, void> {
	yield {kind: 'file', file};
};

const fileSource = (path: string, {readInput, maxFileBytes, maxDecodedBytes}: SourceOptions): Source => ({
	label: path,
	folder: null,
	async * find() {
		yield {kind: 'file', file: describeFile(path, path, await stat(path))};
	},
	async parse({name}, signal) {
		const bytes = await readInput(path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, {name, promised: true}, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	},
});

/** Reads on first use and caches the result, because standard input and pipes cannot be read twice. */
const streamSource = (path: string, {readInput, maxFileBytes, maxDecodedBytes}: SourceOptions): Source => {
	const label = path === '-' ? 'standard input' : path;
	const file: FoundFile = {
		path,
		name: label,
		size: 0,
		stamp: 'read once',
		promised: true,
	};
	const readOnce = async (signal: AbortSignal): Promise<Result<Parsed>> => {
		const bytes = await readInput(path, maxFileBytes, signal);
		return bytes.ok ? ok(parseFile(bytes.value, file, {maxBytes: maxDecodedBytes, maxInputBytes: maxFileBytes})) : bytes;
	};

	let read: Promise<Result<Parsed>> | null = null;
	return {
		label,
		folder: null,
		find: () => single(file),
		async parse(_file, signal) {
			read ??= readOnce(signal);
			return read;
		},
	};
};

/** Chooses the source type for a path. Errors: `not-found`, `input-unreadable`. */
export const openSource = async (path: string, options: SourceOptions): Promise<Result<Source>> => {
	if (path === '-') {
		return ok(streamSource(path, options));
	}

	try {
		const stats = await stat(path);
		return stats.isDirectory() ? ok(folderSource(path, options)) : ok(stats.isFile() ? fileSource(path, options) : streamSource(path, options));
	} catch (error) {
		return fileErrorCode(error) === 'ENOENT'
			? fail('not-found', `No such file or directory: ${path}.`, 'Check the path, or use - to read standard input.')
			: fail('input-unreadable', `Cannot open ${path}: ${fileErrorWords(error)}.`);
	}
};
