import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {NonRecordObject} from '../../core/object/read-objects.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import type {AppError, Result} from '../../core/problem/problem.ts';
import {findLatestServerTime} from './newest-time.ts';
import type {ParsedFile} from './parse-file.ts';
import {createParsedFileCache} from './parsed-files.ts';
import type {DumpSource} from './source.ts';
import type {DumpFile, WalkEntry} from './walk.ts';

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

async function * batchWalkEntries(walk: AsyncIterable<WalkEntry>): AsyncGenerator<readonly WalkEntry[], void, void> {
	let batch: WalkEntry[] = [];
	for await (const walkEntry of walk) {
		batch.push(walkEntry);
		if (batch.length !== indexBatchSize) {
			continue;
		}

		yield batch;
		batch = [];
	}

	if (batch.length > 0) {
		yield batch;
	}
}

const toResourceIndexEntry = ({value, ...name}: NonRecordObject, position: number): ResourceIndexEntry => ({
	...name,
	resourceVersion: isApiObject(value) ? getStringField(getObjectField(value, 'metadata'), 'resourceVersion') : null,
	position,
});

const toIndexedFile = (file: DumpFile, {records, others, problems, notes, isSkipped}: ParsedFile): IndexedFile => ({
	file,
	objects: records.map(({object}) => object),
	others: others.map((other, position) => toResourceIndexEntry(other, position)),
	newest: findLatestServerTime(records.map(({object}) => object), others),
	problems,
	notes,
	isSkipped,
});

const emptyParsedFile: ParsedFile = {records: [], others: [], problems: [], notes: [], isSkipped: false};

/** Creates a lazy index. A file is indexed again only if it has changed. */
export const createFolderIndex = (source: DumpSource): FolderIndex => {
	const parsedFiles = createParsedFileCache(source);
	const index = new Map<string, IndexedFile>();

	const indexFile = async (file: DumpFile, signal: AbortSignal): Promise<IndexedFile> => {
		const cached = index.get(file.path);
		if (cached?.file.stamp === file.stamp) {
			return cached;
		}

		const parsed = await parsedFiles.parse(file, signal);
		if (!parsed.ok) {
			return toIndexedFile(file, {...emptyParsedFile, problems: [parsed.problem]});
		}

		const entry = toIndexedFile(file, parsed.value);
		index.set(file.path, entry);
		return entry;
	};

	return {
		label: source.label,
		parse: parsedFiles.parse,
		async * walk(signal) {
			for await (const batch of batchWalkEntries(source.find(signal))) {
				const files = await Promise.all(batch.map(async walkEntry => walkEntry.kind === 'file' ? indexFile(walkEntry.file, signal) : walkEntry.problem));
				if (signal.aborted) {
					return;
				}

				yield files;
			}
		},
	};
};
