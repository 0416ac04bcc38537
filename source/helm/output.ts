import {randomUUID} from 'node:crypto';
import {mkdir, open, readdir, readFile, rename, rm, stat, writeFile, type FileHandle} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {StringDecoder} from 'node:string_decoder';
import {setTimeout as delay} from 'node:timers/promises';
import {matchesJournalEntry, type HelmProcess} from '../audit/entries.ts';
import type {JournalEntry} from '../audit/journal-format.ts';
import type {HelmLog} from '../audit/types.ts';

const followBufferBytes = 64 * 1024;
const maxLineLength = 64 * 1024;
const followPollIntervalMs = 50;

/** Splits a line into chunks of bounded length. An empty line yields one empty chunk. */
function* splitLongLine(line: string): Generator<string> {
	for (let offset = 0; offset === 0 || offset < line.length; offset += maxLineLength) {
		yield line.slice(offset, offset + maxLineLength);
	}
}

/**
 * Yields the lines of a file as another process writes them, until `hasEnded` returns true and the file is fully read.
 * Long lines are split into 64 KiB chunks to bound memory use. Line endings, including carriage returns, are removed.
 */
export async function* followLines(file: FileHandle, hasEnded: () => boolean): AsyncGenerator<string, void, void> {
	const decoder = new StringDecoder('utf8');
	const buffer = new Uint8Array(followBufferBytes);
	let position = 0;
	let partialLine = '';
	for (;;) {
		// Check before reading, so that the final read includes everything written before the exit.
		const isLast = hasEnded();
		const {bytesRead} = await file.read(buffer, 0, followBufferBytes, position);
		position += bytesRead;
		const lines = (partialLine + decoder.write(Buffer.from(buffer.subarray(0, bytesRead)))).split('\n');
		partialLine = lines.pop()!;
		for (const line of lines) {
			yield* splitLongLine(line.endsWith('\r') ? line.slice(0, -1) : line);
		}

		if (partialLine.length >= maxLineLength) {
			const flushLength = partialLine.length - (partialLine.length % maxLineLength);
			yield* splitLongLine(partialLine.slice(0, flushLength));
			partialLine = partialLine.slice(flushLength);
		}

		if (bytesRead !== 0) {
			continue;
		}

		if (isLast) {
			break;
		}

		await delay(followPollIntervalMs);
	}

	partialLine += decoder.end();
	if (partialLine !== '') {
		yield partialLine;
	}
}

/** The file that receives Helm's unredacted output while it runs. */
export type OutputFile = {
	readonly file: string;
	readonly handle: FileHandle;
	/** Closes the handle. From then on, `redactOrphanedOutputs` may remove the file once Helm has exited. */
	readonly close: () => Promise<void>;
};

/**
 * `TIME-N-pPARENT-PID.raw` while Helm runs and `TIME-N-pPARENT.log` once redacted. Older versions left out the parent.
 */
const outputNamePattern = /^(?<stamp>\d{8}T\d{6})Z-\d+(?:-p(?<parent>\d+))?(?:-(?<pid>\d+)\.raw|\.log)$/u;

/** Keeps the logs of runs in the same second apart. */
let runCount = 0;

/** The runs, without their PID suffix, that any session of this process is still reading and will redact itself. */
const openRuns = new Set<string>();

const stripPidSuffix = (file: string): string => file.slice(0, file.lastIndexOf('-'));

const formatFileTimestamp = (): string => new Date().toISOString().replaceAll(/[-:]|\.\d+/gu, '');

/**
 * Creates a file for Helm's output (mode 0600, directories 0700). Its name contains our process ID until Helm's is
 * known.
 */
export const openOutput = async (folder: string): Promise<OutputFile> => {
	await mkdir(folder, {recursive: true, mode: 0o700});
	for (let attempt = 0; ; attempt++) {
		const file = path.join(folder, `${formatFileTimestamp()}-${runCount++}-p${process.pid}-${process.pid}.raw`);
		try {
			const handle = await open(file, 'wx+', 0o600);
			openRuns.add(stripPidSuffix(file));
			return {
				file,
				handle,
				async close() {
					openRuns.delete(stripPidSuffix(file));
					await handle.close();
				},
			};
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code !== 'EEXIST' || attempt === 99) {
				throw error;
			}
		}
	}
};

/** Puts Helm's process ID in the file name, so that a later invocation can check whether it is still running. */
export const renameWithPid = async (file: string, pid: number): Promise<string> => {
	const renamed = `${stripPidSuffix(file)}-${pid}.raw`;
	await rename(file, renamed);
	return renamed;
};

const redactChunkBytes = 1024 * 1024;

/** Redacts in chunks of whole lines to bound memory use. */
const copyRedacted = async (from: string, to: string, redact: (text: string) => string): Promise<void> => {
	const source = await open(from, 'r');
	const target = await open(to, 'w', 0o600);
	try {
		let partialLine = '';
		for await (const chunk of source.createReadStream({
			encoding: 'utf8',
			highWaterMark: redactChunkBytes,
			autoClose: false,
		})) {
			const text = partialLine + (chunk as string);
			const end = text.lastIndexOf('\n') + 1;
			partialLine = text.slice(end);
			await target.write(redact(text.slice(0, end)));
		}

		await target.write(redact(partialLine));
		await target.sync();
	} finally {
		await source.close();
		await target.close();
	}
};

/** Writes a redacted log, deletes the raw output and returns the log's path. */
export const redactOutputFile = async (rawFile: string, redact: (text: string) => string): Promise<string> => {
	const file = `${stripPidSuffix(rawFile)}.log`;
	await copyRedacted(rawFile, file, redact);
	await rm(rawFile);
	return file;
};

/** An output file. `pid` is Helm's process ID, or null once the file has been redacted. */
type OutputFileInfo = Pick<HelmProcess, 'started' | 'parentPid'> & {readonly file: string; readonly pid: number | null};

const listOutputs = async (folder: string): Promise<readonly OutputFileInfo[]> => {
	const names = await readdir(folder).catch(() => []);
	return names
		.toSorted((a, b) => a.localeCompare(b, 'en', {numeric: true}))
		.flatMap(name => {
			const {stamp: time, parent, pid} = outputNamePattern.exec(name)?.groups ?? {};
			return time === undefined
				? []
				: [
						{
							file: path.join(folder, name),
							started: Date.parse(
								time.replace(/^(\d{4})(\d{2})(\d{2})T(\d{2})(\d{2})(\d{2})$/u, '$1-$2-$3T$4:$5:$6Z'),
							),
							parentPid: parent === undefined ? undefined : Number(parent),
							pid: pid === undefined ? null : Number(pid),
						},
					];
		});
};

/** Whether a process that was alive at `seenAt` still is. After a reboot its ID may belong to another process. */
const isRunning = async (pid: number, seenAt: number): Promise<boolean> => {
	if (seenAt < Date.now() - os.uptime() * 1000) {
		return false;
	}

	try {
		process.kill(pid, 0);
	} catch (error) {
		return (error as NodeJS.ErrnoException).code === 'EPERM';
	}

	// In a container without an init process, an orphan that has exited stays a zombie.
	return !/^State:\s+Z/mu.test(await readFile(`/proc/${pid}/status`, 'utf8').catch(() => ''));
};

const isHelmRunning = async ({file, pid}: OutputFileInfo): Promise<boolean> => {
	if (pid === null) {
		return false;
	}

	const stats = await stat(file).catch(() => null);
	return stats !== null && isRunning(pid, stats.mtimeMs);
};

/** Redacts the raw output of every Helm that exited after its helm-triage did. */
export const redactOrphanedOutputs = async (folder: string, redact: (text: string) => string): Promise<void> => {
	for (const output of await listOutputs(folder)) {
		const {file, pid, parentPid, started} = output;
		if (pid === null || openRuns.has(stripPidSuffix(file)) || (await isHelmRunning(output))) {
			continue;
		}

		if (parentPid === undefined || parentPid === process.pid || !(await isRunning(parentPid, started))) {
			await redactOutputFile(file, redact);
		}
	}
};

const tailBytes = 4096;

const readTail = async (file: string): Promise<string> => {
	const handle = await open(file, 'r');
	try {
		const {size} = await handle.stat();
		const {buffer, bytesRead} = await handle.read(
			new Uint8Array(tailBytes),
			0,
			tailBytes,
			Math.max(size - tailBytes, 0),
		);
		return new TextDecoder().decode(buffer.subarray(0, bytesRead));
	} finally {
		await handle.close();
	}
};

/** The Helm processes that any helm-triage started on this machine and that are still running. */
export const listRunningHelmProcesses = async (folder: string): Promise<readonly HelmProcess[]> => {
	const running: HelmProcess[] = [];
	for (const output of await listOutputs(folder)) {
		const {file, pid, parentPid, started} = output;
		if (pid !== null && pid !== process.pid && (await isHelmRunning(output))) {
			const tail = await readTail(file).catch(() => '');
			running.push({pid, parentPid, started, lastLine: tail.trimEnd().split('\n').at(-1)!.trim()});
		}
	}

	return running;
};

/** Reads the log of a run whose helm-triage and Helm have both exited. Null while either may be running. */
export const readOrphanedOutput = async (folder: string, start: JournalEntry): Promise<HelmLog | null> => {
	if (
		start.pid !== undefined &&
		(start.host !== os.hostname() || (await isRunning(start.pid, Date.parse(start.time))))
	) {
		return null;
	}

	const outputs = await listOutputs(folder);
	const matches = outputs.filter(output => matchesJournalEntry(start, output));
	// An unversioned entry is matched by time alone, which is only safe with exactly one candidate.
	if (start.pid === undefined && matches.length !== 1) {
		return null;
	}

	const output = matches.at(-1);
	if (output === undefined) {
		return {file: null, output: ''};
	}

	return (await isHelmRunning(output)) ? null : {file: output.file, output: await readFile(output.file, 'utf8')};
};

/**
 * Replaces a log with its redacted text. It may have been swept already, by a command that did not know the release's
 * secrets.
 */
export const replaceOutput = async (file: string, redacted: string): Promise<string> => {
	const log = file.endsWith('.raw') ? `${stripPidSuffix(file)}.log` : file;
	const temporary = `${log}.${randomUUID()}`;
	await writeFile(temporary, redacted, {mode: 0o600});
	await rename(temporary, log);
	if (log !== file) {
		await rm(file, {force: true});
	}

	return log;
};
