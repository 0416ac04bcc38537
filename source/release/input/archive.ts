/** Lists the files of tar and zip archives in memory. Entry names are only labels: nothing is written to disk. */
import {Buffer} from 'node:buffer';
import {Unzip, UnzipInflate, unzipSync} from 'fflate';

type ArchiveEntry = {readonly name: string; readonly bytes: Uint8Array};

/** `entries` are the files that were read before `error`, if there is one. */
export type Archive = {readonly entries: readonly ArchiveEntry[]; readonly error: 'damaged' | 'too-big' | null};

const tarBlockSize = 512;

/** Deflate expands at most 1032-fold, so one chunk overshoots the size limit by at most 16 MiB. */
const zipChunkSize = 16 * 1024;

const readNullTerminatedString = (bytes: Buffer, start: number, length: number): string =>
	bytes.toString('utf8', start, start + length).split('\0', 1)[0]!;

const readTar = (bytes: Buffer): Archive => {
	const entries: ArchiveEntry[] = [];
	let longName: string | undefined;
	for (let header = 0; bytes[header] !== 0;) {
		const start = header + tarBlockSize;
		const size = Number.parseInt(readNullTerminatedString(bytes, header + 124, 12), 8);
		if (!(size >= 0 && start + size <= bytes.length)) {
			return {entries, error: 'damaged'};
		}

		const content = bytes.subarray(start, start + size);
		const type = readNullTerminatedString(bytes, header + 156, 1);
		if (type === '0' || type === '') {
			const name = [
				readNullTerminatedString(bytes, header + 345, 155),
				readNullTerminatedString(bytes, header, 100),
			]
				.filter(Boolean)
				.join('/');
			entries.push({name: longName ?? name, bytes: content});
		}

		// GNU (L) and PAX (x) headers carry the name of the next entry.
		longName = type === 'L' ? readNullTerminatedString(content, 0, 4096) : undefined;
		if (type === 'x') {
			longName = /^\d+ path=(?<path>.*)$/mu.exec(readNullTerminatedString(content, 0, 4096))?.groups?.['path'];
		}

		header = start + Math.ceil(size / tarBlockSize) * tarBlockSize;
	}

	return {entries, error: null};
};

/** Streams the archive and counts its output, because the sizes in zip headers may be wrong. */
const readZip = (bytes: Buffer, maxBytes: number): Archive => {
	const entries: ArchiveEntry[] = [];
	let total = 0;
	const unzip = new Unzip(file => {
		const chunks: Uint8Array[] = [];
		file.ondata = (error, chunk, isFinal) => {
			if (error !== null) {
				throw error;
			}

			total += chunk.length;
			chunks.push(chunk);
			if (isFinal && !file.name.endsWith('/')) {
				entries.push({name: file.name, bytes: Buffer.concat(chunks)});
			}
		};

		file.start();
	});
	unzip.register(UnzipInflate);
	try {
		for (let start = 0; start < bytes.length; start += zipChunkSize) {
			unzip.push(bytes.subarray(start, start + zipChunkSize), start + zipChunkSize >= bytes.length);
			if (total > maxBytes) {
				return {entries: [], error: 'too-big'};
			}
		}
	} catch {
		return {entries, error: 'damaged'};
	}

	const hasEndRecord = bytes.includes('PK\u{5}\u{6}', -66_000);
	return {entries, error: hasEndRecord ? null : 'damaged'};
};

/** Velero stores each object a second time under `VERSION-preferredversion/`. */
const dropVeleroCopies = ({entries, error}: Archive): Archive => {
	const names = new Set(entries.map(({name}) => name));
	return {
		error,
		entries: entries.filter(({name}) => {
			const original = name.replace(/\/v\d\w*(?:-preferredversion)?(?=\/(?:namespaces|cluster)\/)/u, '');
			return original === name || !names.has(original);
		}),
	};
};

export const hasZipMagic = (bytes: Buffer): boolean => readNullTerminatedString(bytes, 0, 4) === 'PK\u{3}\u{4}';

/** Reads only the directory of the archive. Throws if that is damaged. */
export function listZipFiles(bytes: Uint8Array): readonly string[] {
	const names: string[] = [];
	unzipSync(bytes, {
		filter({name}) {
			names.push(name);
			return false;
		},
	});
	return names.filter(name => !name.endsWith('/'));
}

/** Returns null if the bytes are neither a tar nor a zip archive. */
export const readArchive = (input: Uint8Array, maxBytes: number): Archive | null => {
	const bytes = Buffer.from(input.buffer, input.byteOffset, input.length);
	if (hasZipMagic(bytes)) {
		return dropVeleroCopies(readZip(bytes, maxBytes));
	}

	return readNullTerminatedString(bytes, 257, 9).trim() === 'ustar' ? dropVeleroCopies(readTar(bytes)) : null;
};
