import {open, stat} from 'node:fs/promises';
import process from 'node:process';
import {getFileErrorCode, describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

const failReadInterrupted = (name: string): ReturnType<typeof fail> => fail('interrupted', `Reading ${name} was interrupted.`);

/** Larger files are streamed. */
const maxSingleReadBytes = 1024 * 1024;

const failInputTooLarge = (name: string, limit: number): ReturnType<typeof fail> => fail('input-unreadable', `${name} is larger than ${limit} bytes.`, 'Pass only the Secrets or ConfigMaps that contain release records.');

const checkSizeLimit = (bytes: Uint8Array, name: string, limit: number): Result<Uint8Array> => bytes.byteLength > limit ? failInputTooLarge(name, limit) : ok(bytes);

/** Stops as soon as the limit is exceeded, so that an endless stream cannot exhaust memory. */
const collectChunks = async (chunks: AsyncIterable<Uint8Array>, name: string, limit: number): Promise<Result<Uint8Array>> => {
	const parts: Uint8Array[] = [];
	let size = 0;
	for await (const chunk of chunks) {
		size += chunk.byteLength;
		if (size > limit) {
			return failInputTooLarge(name, limit);
		}

		parts.push(chunk);
	}

	return ok(Buffer.concat(parts));
};

/**
 * Stops waiting when the signal aborts. Opening or reading a pipe without a writer cannot be canceled any other way.
 */
const raceWithAbort = async (pendingRead: Promise<Result<Uint8Array>>, name: string, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	if (signal.aborted) {
		return failReadInterrupted(name);
	}

	const {promise, resolve} = Promise.withResolvers<Result<Uint8Array>>();
	const onAbort = (): void => {
		resolve(failReadInterrupted(name));
	};

	signal.addEventListener('abort', onAbort);
	try {
		return await Promise.race([pendingRead, promise]);
	} finally {
		signal.removeEventListener('abort', onAbort);
	}
};

const readInputFile = async (path: string, limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	try {
		const stats = await stat(path);
		if (stats.isDirectory()) {
			return fail('usage', `${path} is a directory, but a file is required.`, 'Use --from to open a directory.');
		}

		const handle = await open(path, 'r');
		if (!stats.isFile() || stats.size > maxSingleReadBytes) {
			return await collectChunks(handle.createReadStream({signal}), path, limit);
		}

		// A directory can contain many small files, and creating a stream for each costs more than reading it.
		try {
			return checkSizeLimit(await handle.readFile({signal}), path, limit);
		} finally {
			await handle.close();
		}
	} catch (error) {
		if (signal.aborted) {
			return failReadInterrupted(path);
		}

		return getFileErrorCode(error) === 'ENOENT'
			? fail('not-found', `File ${path} does not exist.`, 'Check the path; a dash (-) reads standard input.')
			: fail('input-unreadable', `Cannot read ${path}: ${describeFileError(error)}.`);
	}
};

const readStandardInput = async (limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => {
	const {stdin} = process;
	// An open pipe would keep the process alive after its work is done.
	const closeStdin = (): void => {
		stdin.destroy();
	};

	signal.addEventListener('abort', closeStdin);
	try {
		return await collectChunks(stdin, 'Standard input', limit);
	} catch (error) {
		return signal.aborted ? failReadInterrupted('standard input') : fail('input-unreadable', `Cannot read standard input: ${describeFileError(error)}.`);
	} finally {
		signal.removeEventListener('abort', closeStdin);
		closeStdin();
	}
};

/**
 * Reads a file, or standard input for `-`, up to `limit` bytes.
 * Errors: `usage` (a directory), `not-found`, `input-unreadable` (permissions, I/O error or over the limit),
 * `interrupted`.
 */
export const readInput = async (path: string, limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> => path === '-'
	? raceWithAbort(readStandardInput(limit, signal), 'standard input', signal)
	: raceWithAbort(readInputFile(path, limit, signal), path, signal);
