import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import type {OtherObject} from '../../core/object/read-objects.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import type {Problem, Result} from '../../core/problem/problem.ts';
import {newestTime} from './newest-time.ts';
import type {Parsed} from './parse-file.ts';
import {createParsedFiles} from './parsed-files.ts';
import type {Source} from './source.ts';
import type {FoundFile, Walked} from './walk.ts';

/** Identifies a resource that is not a release record. Its content is read from the file on demand. */
export type OtherName = Omit<OtherObject, 'value'> & {
	readonly resourceVersion: string | null;
	/** The index into the parsed file's `others`. */
	readonly position: number;
};

/** The cached metadata of a file, without payloads. */
export type IndexedFile = Pick<Parsed, 'notes' | 'isSkipped'> & {
	readonly file: FoundFile;
	readonly objects: readonly StoredObject[];
	readonly others: readonly OtherName[];
	readonly newest: number | null;
	readonly problems: readonly Problem[];
};

/** An index of a folder, a file or standard input. Entries are cached until their file changes. */
export type FolderIndex = {
	/** The name used in messages. */
	readonly label: string;
	/** Yields the current files in batches, with an error for each unreadable entry. Stops when the signal aborts. */
	readonly walk: (signal: AbortSignal) => AsyncGenerator<ReadonlyArray<IndexedFile | Problem>, void, void>;
	/** Parses one file. Fails only if the file cannot be read. */
	readonly parse: (file: FoundFile, signal: AbortSignal) => Promise<Result<Parsed>>;
};

/** The number of files read concurrently between progress reports. */
const batchSize = 64;

async function * batches(walk: AsyncIterable<Walked>): AsyncGenerator<readonly Walked[], void, void> {
	let batch: Walked[] = [];
	for await (const walked of walk) {
		batch.push(walked);
		if (batch.length !== batchSize) {
			continue;
		}

		yield batch;
		batch = [];
	}

	if (batch.length > 0) {
		yield batch;
	}
}

const nameOf = ({value, ...name}: OtherObject, position: number): OtherName => ({
	...name,
	resourceVersion: isApiObject(value) ? textAt(objectAt(value, 'metadata'), 'resourceVersion') : null,
	position,
});

const indexed = (file: FoundFile, {records, others, problems, notes, isSkipped}: Parsed): IndexedFile => ({
	file,
	objects: records.map(({object}) => object),
	others: others.map((other, position) => nameOf(other, position)),
	newest: newestTime(records.map(({object}) => object), others),
	problems,
	notes,
	isSkipped,
});

const nothing: Parsed = {records: [], others: [], problems: [], notes: [], isSkipped: false};

/** Creates a lazy index. A file is indexed again only if it has changed. */
export const createFolderIndex = (source: Source): FolderIndex => {
	const parsedFiles = createParsedFiles(source);
	const index = new Map<string, IndexedFile>();

	const indexFile = async (file: FoundFile, signal: AbortSignal): Promise<IndexedFile> => {
		const known = index.get(file.path);
		if (known?.file.stamp === file.stamp) {
			return known;
		}

		const parsed = await parsedFiles.parse(file, signal);
		if (!parsed.ok) {
			return indexed(file, {...nothing, problems: [parsed.problem]});
		}

		const entry = indexed(file, parsed.value);
		index.set(file.path, entry);
		return entry;
	};

	return {
		label: source.label,
		parse: parsedFiles.parse,
		async * walk(signal) {
			for await (const batch of batches(source.find(signal))) {
				const files = await Promise.all(batch.map(async walked => walked.kind === 'file' ? indexFile(walked.file, signal) : walked.problem));
				if (signal.aborted) {
					return;
				}

				yield files;
			}
		},
	};
};
