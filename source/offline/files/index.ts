import {LRUCache} from 'lru-cache';
import {listAt, textAt} from '../../kubernetes/fields.ts';
import type {StoredObject, StoredRecord} from '../../kubernetes/object-metadata.ts';
import type {NonRecordObject} from '../../release/input/read-objects.ts';
import {ok, type AppError, type Result} from '../../shared/result.ts';
import {findMaxOrNull, parseTimestamp} from '../../shared/time.ts';
import {emptyParsedFile, type DumpFile, type DumpSource, type ParsedFile, type WalkEntry} from './source.ts';

/**
 * Returns the latest timestamp written by the API server, in epoch milliseconds, or null. It is a lower bound for when
 * the dump was taken.
 * Only creationTimestamp and managedFields times count. Release bodies use the Helm client's clock, and other fields,
 * such as a certificate's expiry, may be in the future. Either could make a lock look older than it is.
 */
const findLatestServerTime = (records: readonly StoredRecord[], others: readonly NonRecordObject[]): number | null =>
	findMaxOrNull(
		[
			...records.flatMap(({object}) => [object.createdAt, ...object.writers.map(writer => writer.time)]),
			...others.flatMap(({value}) => [
				textAt(value, 'metadata.creationTimestamp'),
				...listAt(value, 'metadata.managedFields').map(entry => textAt(entry, 'time')),
			]),
		].map(time => parseTimestamp(time)),
	);

/** Listing retains only metadata, so without a cache every record read would parse its whole file again. */
const maxCacheBytes = 64 * 1024 * 1024;

/** Smaller files are not cached, because they parse quickly and a backup contains many of them. */
const minCachedFileBytes = 64 * 1024;

/** Parses files through a size-limited cache. A file that has changed is parsed again. */
const createCachedParser = (source: DumpSource): DumpSource['parse'] => {
	const cache = new LRUCache<string, {readonly stamp: string; readonly parsed: ParsedFile}>({maxSize: maxCacheBytes});
	return async (file, signal) => {
		const cached = cache.get(file.path);
		if (cached?.stamp === file.stamp) {
			return ok(cached.parsed);
		}

		const parsed = await source.parse(file, signal);
		// A compressed file takes more memory than disk space.
		const recordBytes = parsed.ok ? parsed.value.records.reduce((sum, {raw}) => sum + raw.length, 0) : 0;
		// A file that exceeds the limit replaces all others.
		const size = Math.min(Math.max(file.size, recordBytes), maxCacheBytes);
		if (parsed.ok && size >= minCachedFileBytes) {
			cache.set(file.path, {stamp: file.stamp, parsed: parsed.value}, {size});
		}

		return parsed;
	};
};

/** Identifies a resource that is not a release record. Its content is read from the file on demand. */
export type ResourceIndexEntry = Omit<NonRecordObject, 'value'> & {
	readonly resourceVersion: string | null;
	/** The index into the parsed file's `others`. */
	readonly position: number;
};

/** The cached metadata of a file, without payloads. */
export type IndexedFile = Pick<ParsedFile, 'notes' | 'isSkipped'> & {
	readonly file: DumpFile;
	readonly objects: readonly StoredObject[];
	readonly others: readonly ResourceIndexEntry[];
	readonly newest: number | null;
	readonly problems: readonly AppError[];
};

/** An index of a folder, a file or standard input. Entries are cached until their file changes. */
export type FolderIndex = {
	/** The name used in messages. */
	readonly label: string;
	/** Yields the current files in batches, with an error for each unreadable entry. Stops when the signal aborts. */
	readonly walk: (signal: AbortSignal) => AsyncGenerator<ReadonlyArray<IndexedFile | AppError>, void, void>;
	/** Parses one file. Fails only if the file cannot be read. */
	readonly parse: (file: DumpFile, signal: AbortSignal) => Promise<Result<ParsedFile>>;
};

/** The number of files read concurrently between progress reports. */
const indexBatchSize = 64;

async function* batchWalkEntries(walk: AsyncIterable<WalkEntry>): AsyncGenerator<readonly WalkEntry[], void, void> {
	let batch: WalkEntry[] = [];
	for await (const walkEntry of walk) {
		batch.push(walkEntry);
		if (batch.length === indexBatchSize) {
			yield batch;
			batch = [];
		}
	}

	if (batch.length > 0) {
		yield batch;
	}
}

const toResourceIndexEntry = ({value, ...name}: NonRecordObject, position: number): ResourceIndexEntry => ({
	...name,
	resourceVersion: textAt(value, 'metadata.resourceVersion'),
	position,
});

const toIndexedFile = (file: DumpFile, {records, others, problems, notes, isSkipped}: ParsedFile): IndexedFile => ({
	file,
	objects: records.map(({object}) => object),
	others: others.map((other, position) => toResourceIndexEntry(other, position)),
	newest: findLatestServerTime(records, others),
	problems,
	notes,
	isSkipped,
});

/** Creates a lazy index. A file is indexed again only if it has changed. */
export const createFolderIndex = (source: DumpSource): FolderIndex => {
	const parse = createCachedParser(source);
	const index = new Map<string, IndexedFile>();

	const indexFile = async (file: DumpFile, signal: AbortSignal): Promise<IndexedFile> => {
		const cached = index.get(file.path);
		if (cached?.file.stamp === file.stamp) {
			return cached;
		}

		const parsed = await parse(file, signal);
		if (!parsed.ok) {
			return toIndexedFile(file, {...emptyParsedFile, problems: [parsed.problem]});
		}

		const entry = toIndexedFile(file, parsed.value);
		index.set(file.path, entry);
		return entry;
	};

	return {
		label: source.label,
		parse,
		async *walk(signal) {
			for await (const batch of batchWalkEntries(source.find(signal))) {
				const files = await Promise.all(
					batch.map(async walkEntry =>
						walkEntry.kind === 'file' ? indexFile(walkEntry.file, signal) : walkEntry.problem,
					),
				);
				if (signal.aborted) {
					return;
				}

				yield files;
			}
		},
	};
};
