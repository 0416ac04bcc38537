import {Buffer, isUtf8} from 'node:buffer';
import {open, stat} from 'node:fs/promises';
import process from 'node:process';
import {raceWithAbort} from './concurrency.ts';
import {describeFileError, getFileErrorCode} from './files.ts';
import {fail, ok, type Result} from './result.ts';

export const failReadInterrupted = (name: string): ReturnType<typeof fail> =>
	fail('interrupted', `Reading ${name} was interrupted.`);

/** Larger files are streamed. */
const maxSingleReadBytes = 1024 * 1024;

const failInputTooLarge = (name: string, limit: number): ReturnType<typeof fail> => ({
	ok: false,
	problem: {
		code: 'input-unreadable',
		message: `${name} is larger than ${limit} bytes.`,
		hint: 'Pass only the Secrets or ConfigMaps that contain release records.',
		isTooLarge: true,
	},
});

const checkSizeLimit = (bytes: Uint8Array, name: string, limit: number): Result<Uint8Array> =>
	bytes.byteLength > limit ? failInputTooLarge(name, limit) : ok(bytes);

/** Stops as soon as the limit is exceeded, so that an endless stream cannot exhaust memory. */
const collectChunks = async (
	chunks: AsyncIterable<Uint8Array>,
	name: string,
	limit: number,
): Promise<Result<Uint8Array>> => {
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
		return signal.aborted
			? failReadInterrupted('standard input')
			: fail('input-unreadable', `Cannot read standard input: ${describeFileError(error)}.`);
	} finally {
		signal.removeEventListener('abort', closeStdin);
		closeStdin();
	}
};

/**
 * Reads a file, or standard input for `-`, up to `limit` bytes.
 * Errors: `usage` (a directory), `not-found`, `input-unreadable` (permissions, I/O error or over the limit),
 * `interrupted`. Opening or reading a pipe without a writer cannot be canceled, so it is abandoned.
 */
export const readInput = async (path: string, limit: number, signal: AbortSignal): Promise<Result<Uint8Array>> =>
	path === '-'
		? raceWithAbort(readStandardInput(limit, signal), signal, failReadInterrupted('standard input'))
		: raceWithAbort(readInputFile(path, limit, signal), signal, failReadInterrupted(path));

/** Tabs, line breaks, form feeds and ESC occur in text files; other control characters do not. */
const isBinaryControlByte = (byte: number): boolean => byte < 0x20 && (byte < 0x09 || byte > 0x0d) && byte !== 0x1b;

const decodeUtf16LittleEndian = (bytes: Uint8Array): string => Buffer.from(bytes).toString('utf16le');

const decodeUtf16BigEndian = (bytes: Uint8Array): string =>
	Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2)))
		.swap16()
		.toString('utf16le');

/** Detects UTF-16 by its byte order mark or by two leading ASCII characters. Returns null for other encodings. */
const tryDecodeUtf16 = (bytes: Uint8Array): string | null => {
	const [first, second, third, fourth] = bytes;
	if (first === 0xff && second === 0xfe) {
		return decodeUtf16LittleEndian(bytes.subarray(2));
	}

	if (first === 0xfe && second === 0xff) {
		return decodeUtf16BigEndian(bytes.subarray(2));
	}

	if (first !== 0 && second === 0 && third !== 0 && fourth === 0) {
		return decodeUtf16LittleEndian(bytes);
	}

	return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? decodeUtf16BigEndian(bytes) : null;
};

/** Logs pick up stray NULs, and runs of them when they are truncated in place. Binary formats have them throughout. */
const isBinary = (bytes: Uint8Array): boolean => {
	if (!bytes.includes(0)) {
		return !isUtf8(bytes) && bytes.some(isBinaryControlByte);
	}

	const sample = bytes.subarray(0, 65_536);
	const controlByteCount = sample.filter(
		(byte, index) => isBinaryControlByte(byte) && (byte !== 0 || sample[index - 1] !== 0),
	).length;
	return controlByteCount * 40 > sample.filter(byte => byte !== 0).length;
};

/**
 * Decodes a file as text, or returns null if it is binary. UTF-16 is supported because `>` writes it in Windows
 * PowerShell. Invalid UTF-8 bytes are tolerated in a file that is otherwise text.
 */
export const decodeTextFile = (bytes: Uint8Array): string | null => {
	const utf16Text = tryDecodeUtf16(bytes);
	if (utf16Text !== null) {
		return utf16Text.includes('\0') ? null : utf16Text;
	}

	return isBinary(bytes)
		? null
		: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
				.toString()
				.replaceAll('\0', '')
				.replace(/^\u{FEFF}/u, '');
};
