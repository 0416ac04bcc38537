/** Finds a snapshot, also in the zip file or folder in which a pipeline delivers it as an artifact. */
import {Buffer} from 'node:buffer';
import {createReadStream} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import path from 'node:path';
import {buffer} from 'node:stream/consumers';
import type {FileSystem} from '../../audit/types.ts';
import {hasZipMagic, listZipFiles, readArchive} from '../../release/input/archive.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {hasSnapshotHeader} from '../../report/snapshot/archive.ts';
import {ok, type Result} from '../../shared/result.ts';

/** `skipped` names the other files in its folder or zip file. */
export type FoundSnapshot = {readonly bytes: Result<Uint8Array>; readonly skipped: readonly string[]};

const headerBytes = 1024;

/** A summary or a log beside a snapshot is skipped. With any other file, the input is read as a dump. */
const isData = (name: string): boolean => !/(?:^|\/)\.|\.(?:md|log)$/iu.test(name);

/** Only regular files are inspected, because a pipe cannot be read twice. */
async function readHeader(file: string): Promise<Buffer> {
	const stats = await stat(file);
	return stats.isFile() ? buffer(createReadStream(file, {end: headerBytes - 1})) : Buffer.alloc(0);
}

function findOnlyDataFile(names: readonly string[]): string | undefined {
	const [only, ...others] = names.filter(name => isData(name));
	return others.length === 0 ? only : undefined;
}

function findInZip(zip: Uint8Array): FoundSnapshot | null {
	const names = listZipFiles(zip);
	const only = findOnlyDataFile(names);
	if (only === undefined || !/\.(?:tar|tgz|tar\.gz)$/iu.test(only)) {
		return null;
	}

	const entry = readArchive(zip, maxInputBytes)?.entries.find(({name}) => name === only);
	return entry !== undefined && hasSnapshotHeader(Buffer.from(entry.bytes.subarray(0, headerBytes)))
		? {bytes: ok(entry.bytes), skipped: names.filter(name => name !== only)}
		: null;
}

async function findInFile(file: string, files: Pick<FileSystem, 'readInput'>): Promise<FoundSnapshot | null> {
	const header = await readHeader(file);
	const isZip = hasZipMagic(header);
	if (!isZip && !hasSnapshotHeader(header)) {
		return null;
	}

	const bytes = await files.readInput(file, maxInputBytes, new AbortController().signal);
	return isZip && bytes.ok ? findInZip(bytes.value) : {bytes, skipped: []};
}

async function findInFolder(folder: string, files: Pick<FileSystem, 'readInput'>): Promise<FoundSnapshot | null> {
	const names = await readdir(folder);
	const only = findOnlyDataFile(names);
	const found = only === undefined ? null : await findInFile(path.join(folder, only), files);
	return found && {...found, skipped: [...found.skipped, ...names.filter(name => name !== only)]};
}

/** Returns null if the path does not lead to a snapshot. `openDirectory` then reports any read error. */
export async function findSnapshot(
	inputPath: string,
	files: Pick<FileSystem, 'readInput'>,
): Promise<FoundSnapshot | null> {
	try {
		const stats = await stat(inputPath);
		return await (stats.isDirectory() ? findInFolder(inputPath, files) : findInFile(inputPath, files));
	} catch {
		return null;
	}
}
