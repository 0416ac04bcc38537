import type {Dirent, Stats} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import path from 'node:path';
import type {FileSystem} from '../../audit/types.ts';
import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import {hasContent, parseInput, type InputLimits} from '../../release/input/parse-input.ts';
import type {DumpParseError, NonRecordObject} from '../../release/input/read-objects.ts';
import {describeFileError, getFileErrorCode} from '../../shared/files.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';

export type ParsedFile = {
	readonly records: readonly StoredRecord[];
	readonly others: readonly NonRecordObject[];
	/** Parse errors, each with its file and line. */
	readonly problems: readonly AppError[];
	/** What was stripped from the file. */
	readonly notes: readonly string[];
	/** Whether the file contains nothing to read. */
	readonly isSkipped: boolean;
};

export const emptyParsedFile: ParsedFile = {records: [], others: [], problems: [], notes: [], isSkipped: false};

const createUnreadableError = (message: string, hint: string | null = null): AppError =>
	fail('input-unreadable', message, hint).problem;

const createSyntaxError = (name: string, {message, line, record}: DumpParseError): AppError =>
	createUnreadableError(
		`${name} line ${line}: ${message}${record === null ? '' : `, in a section that mentions ${record}`}.`,
	);

/** Syntax errors are reported only for files that contain objects, or whose name says that they should. */
const parseFile = (
	bytes: Uint8Array,
	{name, expectsObjects: expectsResources}: {readonly name: string; readonly expectsObjects: boolean},
	limits: InputLimits,
): ParsedFile => {
	const input = parseInput(bytes, name, limits);
	const records = [
		...input.records,
		...input.bare.map(({stored}) => stored).filter(({object}) => object.name !== ''),
	];
	// The templates of a packaged chart are not live objects.
	if (records.length === 0 && name.endsWith('.tgz') && input.hasChart) {
		return {records, others: [], problems: [], notes: [], isSkipped: true};
	}

	const problems = [
		...input.problems,
		...(expectsResources || hasContent(input)
			? input.syntaxErrors.map(error => createSyntaxError(error.file, error))
			: []),
		...input.bare
			.filter(({stored}) => stored.object.name === '')
			.map(({decoded: {decodeError: error}}) =>
				createUnreadableError(
					`${name} cannot be decoded. ${error?.message ?? 'The release has no name.'}`,
					'Run `helm-triage decode FILE` for details.',
				),
			),
	];
	if (expectsResources && input.kind === 'binary' && problems.length === 0) {
		problems.push(
			createUnreadableError(
				`${name} is binary data without Helm records.`,
				'Only gzip, tar and zip are read. Unpack other archives first.',
			),
		);
	}

	return {
		records,
		others: input.others,
		problems,
		notes: input.kind === 'empty' ? [`${name} is empty.`] : input.notes,
		isSkipped: input.kind !== 'empty' && !hasContent(input) && problems.length === 0,
	};
};

/** A file that may contain resources. */
export type DumpFile = {
	readonly path: string;
	/** The path relative to the opened folder. Used in messages and as the prefix of record origins. */
	readonly name: string;
	readonly size: number;
	/** A cache key that changes whenever the file does. */
	readonly stamp: string;
	/** Whether the extension indicates YAML or JSON. Other files may fail to parse without an error. */
	readonly expectsObjects: boolean;
};

export type WalkEntry =
	| {readonly kind: 'file'; readonly file: DumpFile}
	| {readonly kind: 'problem'; readonly problem: AppError};

/** Sorts identically on every machine, with revision 9 before revision 10. */
const collator = new Intl.Collator('en', {numeric: true});

const dumpExtensions = new Set(['.yaml', '.yml', '.json']);

const isCompressedDump = (name: string): boolean => /\.(?:ya?ml|json)\.gz$/iu.test(name);

const hasDumpExtension = (name: string): boolean =>
	dumpExtensions.has(path.extname(name).toLowerCase()) || isCompressedDump(name);

/** The data files of a scenario folder. Its other files are prose and logs, which may quote objects. */
const isScenarioData = (name: string): boolean =>
	hasDumpExtension(name) || path.extname(name) === '' || /\.v\d+$/u.test(name);

/** Velero writes a second copy of each resource under `VERSION-preferredversion`, next to `namespaces` or `cluster`. */
const isVeleroDuplicate = (entry: Dirent, siblings: readonly Dirent[]): boolean =>
	/^v\d\w*(?:-preferredversion)?$/u.test(entry.name) &&
	siblings.some(({name}) => name === 'namespaces' || name === 'cluster');

export const describeFile = (file: string, name: string, stats: Stats): DumpFile => ({
	path: file,
	name,
	size: stats.size,
	stamp: `${stats.ino} ${stats.size} ${stats.mtimeMs}`,
	expectsObjects: hasDumpExtension(name),
});

const createWalkError = (entryType: string, name: string, error: unknown): WalkEntry => ({
	kind: 'problem',
	problem: fail('input-unreadable', `Cannot read the ${entryType} ${name}: ${describeFileError(error)}.`).problem,
});

/** Sequential stat calls would each wait for the disk and the event loop. */
const statConcurrency = 32;

type StatResult = {readonly target: string; readonly stats: Stats | null; readonly error: unknown};

const tryStat = async (target: string): Promise<StatResult> => {
	try {
		return {target, stats: await stat(target), error: null};
	} catch (error) {
		return {target, stats: null, error};
	}
};

/**
 * Recursively yields the files in a folder in name order, regardless of extension.
 * Skips `scenario.json`, and yields a hidden folder without entering it. Visits each symbolic link target once, so
 * cycles are safe. An unreadable entry is yielded as an error and the walk continues.
 */
async function* walkFolder(root: string, signal: AbortSignal): AsyncGenerator<WalkEntry, void, void> {
	const seen = new Set<string>();
	const scenario = await tryStat(path.join(root, 'scenario.json'));
	const shouldReadFile = (name: string): boolean =>
		scenario.stats === null ||
		(isScenarioData(name) && path.basename(name) !== 'expected.json' && !path.basename(name).startsWith('.'));

	async function* visitFolder(folder: string): AsyncGenerator<WalkEntry, void, void> {
		const name = path.relative(root, folder);
		let entries: Dirent[];
		try {
			entries = await readdir(folder, {withFileTypes: true});
		} catch (error) {
			yield createWalkError('folder', name === '' ? root : name, error);
			return;
		}

		const paths = entries
			.filter(
				entry =>
					entry.name !== 'scenario.json' &&
					!isVeleroDuplicate(entry, entries) &&
					(!entry.isFile() || shouldReadFile(entry.name)),
			)
			.map(({name: baseName}) => path.join(folder, baseName))
			.toSorted(collator.compare);
		for (let offset = 0; offset < paths.length; offset += statConcurrency) {
			const statResults = await Promise.all(paths.slice(offset, offset + statConcurrency).map(tryStat));
			for (const result of statResults) {
				if (signal.aborted) {
					return;
				}

				yield* visitEntry(result);
			}
		}
	}

	async function* visitEntry({target, stats, error}: StatResult): AsyncGenerator<WalkEntry, void, void> {
		const name = path.relative(root, target);
		if (stats === null) {
			yield createWalkError('file', name, error);
			return;
		}

		const identity = `${stats.dev}:${stats.ino}`;
		if (seen.has(identity)) {
			return;
		}

		if (stats.isDirectory() && path.basename(name).startsWith('.')) {
			yield {kind: 'file', file: describeFile(target, `${name}/`, stats)};
		} else if (stats.isDirectory()) {
			seen.add(identity);
			yield* visitFolder(target);
		} else if (stats.isFile() && shouldReadFile(target)) {
			seen.add(identity);
			yield {kind: 'file', file: describeFile(target, name, stats)};
		}
	}

	const {dev, ino} = await stat(root);
	seen.add(`${dev}:${ino}`);
	yield* visitFolder(root);
}

/** A folder, a file, or a stream that can be read only once (standard input or a pipe). */
export type DumpSource = {
	/** The name used in the header and in messages. */
	readonly label: string;
	/** Null unless the source is a folder. */
	readonly folder: string | null;
	readonly find: (signal: AbortSignal) => AsyncGenerator<WalkEntry, void, void>;
	/** Fails only if the file cannot be read. Parse errors are part of the returned value. */
	readonly parse: (file: DumpFile, signal: AbortSignal) => Promise<Result<ParsedFile>>;
};

export type DumpSourceOptions = {
	readonly readInput: FileSystem['readInput'];
	/** Larger files are reported and skipped. */
	readonly maxFileBytes: number;
	/** The maximum decompressed size of a raw release payload. */
	readonly maxDecodedBytes: number;
};

const readDumpFile = async (
	file: DumpFile,
	{readInput, maxFileBytes, maxDecodedBytes}: DumpSourceOptions,
	signal: AbortSignal,
): Promise<Result<ParsedFile>> => {
	const bytes = await readInput(file.path, maxFileBytes, signal);
	return bytes.ok
		? ok(
				parseFile(bytes.value, file, {
					maxBytes: maxDecodedBytes,
					maxInputBytes: Math.max(maxFileBytes, maxDecodedBytes),
				}),
			)
		: bytes;
};

const createFolderSource = (folder: string, options: DumpSourceOptions): DumpSource => ({
	label: folder,
	folder,
	find: signal => walkFolder(folder, signal),
	async parse(file, signal) {
		// An editor's swap file would look like a corrupt copy of the file being edited.
		if (/(?:^|[/\\])\./u.test(file.name)) {
			const note = `Skipped hidden ${file.name.endsWith('/') ? 'folder' : 'file'} ${file.name}.`;
			return ok({...emptyParsedFile, notes: [note]});
		}

		return readDumpFile(file, options, signal);
	},
});

const createFileSource = (inputPath: string, options: DumpSourceOptions): DumpSource => ({
	label: inputPath,
	folder: null,
	async *find() {
		yield {kind: 'file', file: describeFile(inputPath, inputPath, await stat(inputPath))};
	},
	parse: async (file, signal) => readDumpFile({...file, expectsObjects: true}, options, signal),
});

/** Reads on first use and caches the result, because standard input and pipes cannot be read twice. */
const createStreamSource = (inputPath: string, options: DumpSourceOptions): DumpSource => {
	const label = inputPath === '-' ? 'standard input' : inputPath;
	const file: DumpFile = {path: inputPath, name: label, size: 0, stamp: 'read once', expectsObjects: true};
	let cachedRead: Promise<Result<ParsedFile>> | null = null;
	return {
		label,
		folder: null,
		async *find() {
			yield {kind: 'file', file};
		},
		async parse(_file, signal) {
			cachedRead ??= readDumpFile(file, options, signal);
			return cachedRead;
		},
	};
};

/** Chooses the source type for a path. Errors: `not-found`, `input-unreadable`. */
export const openDumpSource = async (inputPath: string, options: DumpSourceOptions): Promise<Result<DumpSource>> => {
	if (inputPath === '-') {
		return ok(createStreamSource(inputPath, options));
	}

	try {
		const stats = await stat(inputPath);
		return stats.isDirectory()
			? ok(createFolderSource(inputPath, options))
			: ok(stats.isFile() ? createFileSource(inputPath, options) : createStreamSource(inputPath, options));
	} catch (error) {
		return getFileErrorCode(error) === 'ENOENT'
			? fail(
					'not-found',
					`No such file or directory: ${inputPath}.`,
					'Check the path, or use - to read standard input.',
				)
			: fail('input-unreadable', `Cannot open ${inputPath}: ${describeFileError(error)}.`);
	}
};
