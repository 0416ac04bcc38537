import {open, stat} from 'node:fs/promises';
import process from 'node:process';
import {fileErrorCode, fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

const interrupted = (name: string): ReturnType<typeof fail> => fail('interrupted', `Reading ${name} was interrupted.`);

/** Larger files are streamed. */
const smallFile = 1024 * 1024;

const tooLarge = (name: string, limit: number): ReturnType<typeof fail> => fail('input-unreadable', `${name} is larger than ${limit} bytes.`, 'Pass only the Secrets or ConfigMaps that contain release records.');

const within = (bytes: Uint8Array, name: string, limit: number): Result<Uint8Array> => bytes.byteLength > limit ? tooLarge(name, limit) : ok(bytes);

/** Stops as soon as the limit is exceeded, so that an endless stream cannot exhaust memory. */
const collect = async (chunks: AsyncIterable<Uint8Array>, name: string, limit: number): Promise<Result<Uint8Array>> => {
	const parts: Uint8Array[] = [];
	let size = 0;
	for await (const chunk of chunks) {
		size += chunk.byteLength;
		if (size > limit) {
			return tooLarge(name, limit);
		}

		parts.push(chunk);
	}

	return ok(Buffer.concat(parts));
};

/**
 * Stops waiting when the signal aborts. Opening or reading a pipe without a writer cannot be canceled any other way.
 */
const unlessAborted = async (work: Promise<Result<Uint8Array>>, name: string, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	if (signal.aborted) {
		return interrupted(name);
	}

	const {promise, resolve} = Promise.withResolvers<Result<Uint8Array>>();
	const end = (): void => {
		resolve(interrupted(name));
	};

	signal.addEventListener('abort', end);
	try {
		return await Promise.race([work, promise]);
	} finally {
		signal.removeEventListener('abort', end);
	}
};

const readFile = async (path: string, limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	try {
		const found = await stat(path);
		if (found.isDirectory()) {
			return fail('usage', `${path} is a directory, but a file is required.`, 'Use --from to open a directory.');
		}

		const handle = await open(path, 'r');
		if (!found.isFile() || found.size > smallFile) {
			return await collect(handle.createReadStream({signal}), path, limit);
		}

		// A directory can contain many small files, and creating a stream for each costs more than reading it.
		try {
			return within(await handle.readFile({signal}), path, limit);
		} finally {
			await handle.close();
		}
	} catch (error) {
		if (signal.aborted) {
			return interrupted(path);
		}

		return fileErrorCode(error) === 'ENOENT'
			? fail('not-found', `File ${path} does not exist.`, 'Check the path; a dash (-) reads standard input.')
			: fail('input-unreadable', `Cannot read ${path}: ${fileErrorWords(error)}.`);
	}
};

const readStandardInput = async (limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	const {stdin} = process;
	// An open pipe would keep the process alive after its work is done.
	const leave = (): void => {
		stdin.destroy();
	};

	signal.addEventListener('abort', leave);
	try {
		return await collect(stdin, 'Standard input', limit);
	} catch (error) {
		return signal.aborted ? interrupted('standard input') : fail('input-unreadable', `Cannot read standard input: ${fileErrorWords(error)}.`);
	} finally {
		signal.removeEventListener('abort', leave);
		leave();
	}
};

/**
 * Reads a file, or standard input for `-`, up to `limit` bytes.
 * Errors: `usage` (a directory), `not-found`, `input-unreadable` (permissions, I/O error or over the limit),
 * `interrupted`.
 */
export const readInput = async (path: string, limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => path === '-'
	? unlessAborted(readStandardInput(limit, signal), 'standard input', signal)
	: unlessAborted(readFile(path, limit, signal), path, signal);
