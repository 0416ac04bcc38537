/** Finds a snapshot, also in the zip file or folder in which a pipeline delivers it as an artifact. */
import {Buffer} from 'node:buffer';
import {createReadStream} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import path from 'node:path';
import {buffer} from 'node:stream/consumers';
import type {FileSystem} from '../../audit/types.ts';
import {readArchive} from '../../release/input/archive.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {hasSnapshotHeader} from '../../report/snapshot/archive.ts';
import {ok, type Result} from '../../shared/result.ts';

const headerBytes = 1024;

/** A summary or a log beside a snapshot is ignored. With any other file, the input is read as a dump. */
const isData = (name: string): boolean => !/(?:^|\/)\.|\.(?:md|log)$/iu.test(name);

/** Only regular files are inspected, because a pipe cannot be read twice. */
async function readHeader(file: string): Promise<Buffer> {
	const stats = await stat(file);
	return stats.isFile() ? buffer(createReadStream(file, {end: headerBytes - 1})) : Buffer.alloc(0);
}

async function findOnlyFile(inputPath: string): Promise<string | null> {
	const stats = await stat(inputPath);
	if (!stats.isDirectory()) {
		return inputPath;
	}

	const names = await readdir(inputPath);
	const [only, ...others] = names.filter(name => isData(name));
	return only === undefined || others.length > 0 ? null : path.join(inputPath, only);
}

function findInZip(zip: Uint8Array): Uint8Array | null {
	const archive = readArchive(zip, maxInputBytes);
	const [only, ...others] = archive?.error === null ? archive.entries.filter(({name}) => isData(name)) : [];
	return only !== undefined &&
		others.length === 0 &&
		hasSnapshotHeader(Buffer.from(only.bytes.subarray(0, headerBytes)))
		? only.bytes
		: null;
}

/** Returns null if the path does not lead to a snapshot. `openDirectory` then reports any read error. */
export async function readSnapshotBytes(
	inputPath: string,
	files: Pick<FileSystem, 'readInput'>,
): Promise<Result<Uint8Array> | null> {
	const read = async (file: string): Promise<Result<Uint8Array>> =>
		files.readInput(file, maxInputBytes, new AbortController().signal);
	try {
		const file = await findOnlyFile(inputPath);
		if (file === null) {
			return null;
		}

		const header = await readHeader(file);
		if (hasSnapshotHeader(header)) {
			return await read(file);
		}

		const zip = header.indexOf('PK\u{3}\u{4}') === 0 ? await read(file) : null;
		const bytes = zip?.ok === true ? findInZip(zip.value) : null;
		return bytes === null ? null : ok(bytes);
	} catch {
		return null;
	}
}
