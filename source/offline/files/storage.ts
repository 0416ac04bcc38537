import {stat} from 'node:fs/promises';
import {
	compareResourceVersions,
	getRecordCacheKey,
	type StorageDriver,
	type StoredObject,
	type StoredRecord,
} from '../../kubernetes/object-metadata.ts';
import {isRecordInScope} from '../../release/history/identity.ts';
import {describeSkippedFiles, saveRecordsHint} from '../../release/input/parse-input.ts';
import type {ReleaseRecordFilter, ReleaseRecordListing, ReleaseStore} from '../../release/storage/types.ts';
import {createProgressStep, mapPartials, type AsyncTask} from '../../shared/progress.ts';
import {failReadInterrupted} from '../../shared/read-input.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {findMaxOrNull} from '../../shared/time.ts';
import type {FolderIndex, IndexedFile} from './index.ts';
import type {RecordLimit} from './record-limit.ts';
import {describeFile, type DumpFile} from './source.ts';

/** Wraps a store so that it lists only the records of one storage driver. */
export const filterDriver = (store: ReleaseStore, driver: StorageDriver): ReleaseStore => {
	const filterListing = <T extends {readonly objects: ReadonlyArray<{readonly driver: string}>}>(listing: T): T => ({
		...listing,
		objects: listing.objects.filter(object => object.driver === driver),
	});
	return {
		...store,
		async *list(scope, signal) {
			const listing = yield* mapPartials(store.list(scope, signal), filterListing);
			return listing.ok ? ok(filterListing(listing.value)) : listing;
		},
	};
};

/** Without a limit, a folder of templates that are not valid YAML would flood the output. */
const maxListedReadErrors = 20;

const getRecordIdentity = ({kind, namespace, name, uid}: StoredObject): string =>
	JSON.stringify([kind, namespace, name, uid]);

/**
 * Keeps the latest version of each record. Overlapping dumps or snapshots contain duplicates that never coexisted in
 * the cluster.
 * Duplicates are matched by uid and ordered by resourceVersion. If either is missing or not comparable, all copies are
 * kept for the user to resolve.
 */
const deduplicateRecords = (objects: readonly StoredObject[]): readonly StoredObject[] => {
	const newest = new Map<string, StoredObject>();
	const isOlder = (object: StoredObject, other: StoredObject | undefined): boolean =>
		other !== undefined &&
		other !== object &&
		(compareResourceVersions(object.resourceVersion, other.resourceVersion) ?? 1) <= 0;
	for (const object of objects) {
		const key = getRecordIdentity(object);
		if (object.uid !== null && !isOlder(object, newest.get(key))) {
			newest.set(key, object);
		}
	}

	return objects.filter(object => !isOlder(object, newest.get(getRecordIdentity(object))));
};

const truncateReadErrors = (errors: readonly AppError[]): readonly AppError[] =>
	errors.length <= maxListedReadErrors
		? errors
		: [
				...errors.slice(0, maxListedReadErrors),
				fail(
					'input-unreadable',
					`${errors.length - maxListedReadErrors} more files or parts of files could not be read.`,
				).problem,
			];

/**
 * A read-only store of Secret and ConfigMap release records in files.
 * Listing retains only metadata, and bodies are parsed on demand. The latest server timestamp in any resource is a
 * lower bound for the current time. Duplicate records are merged if their resourceVersions can be compared.
 */
export const createDirectoryReleaseStore = (
	index: FolderIndex,
	serverTime: number | null,
	admit: RecordLimit,
): ReleaseStore => {
	const {label} = index;
	const filesByOrigin = new Map<string, DumpFile>();

	async function* list(scope: ReleaseRecordFilter, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
		const indexedFiles: IndexedFile[] = [];
		const errors: AppError[] = [];
		for await (const batch of index.walk(signal)) {
			errors.push(...batch.flatMap(entry => ('code' in entry ? [entry] : entry.problems)));
			const files = batch.filter((entry): entry is IndexedFile => !('code' in entry));
			indexedFiles.push(...files);
			for (const {file, objects} of files) {
				for (const {origin} of objects) {
					filesByOrigin.set(origin ?? '', file);
				}
			}

			yield createProgressStep(`reading files in ${label}`, indexedFiles.length);
		}

		if (signal.aborted) {
			return failReadInterrupted(label);
		}

		const resourceCount = indexedFiles.reduce((sum, {others}) => sum + others.length, 0);
		const readErrors = truncateReadErrors(errors);
		// Only a scenario folder has a server time. Its extra files are expected.
		const skipped =
			serverTime === null
				? describeSkippedFiles(indexedFiles.filter(({isSkipped}) => isSkipped).map(({file}) => file.name))
				: [];
		if (
			indexedFiles.every(({objects}) => objects.length === 0) &&
			(readErrors.length > 0 || (skipped.length > 0 && resourceCount === 0))
		) {
			const reasons = [...readErrors.map(({message}) => message), ...skipped].join(' ');
			return fail(
				readErrors[0]?.code ?? 'no-records',
				`No Helm records could be read. ${reasons}`,
				readErrors[0]?.hint ?? saveRecordsHint,
			);
		}

		return ok({
			objects: deduplicateRecords(indexedFiles.flatMap(({objects}) => objects)).filter(object =>
				isRecordInScope(object, scope),
			),
			serverTime: serverTime ?? findMaxOrNull(indexedFiles.map(({newest}) => newest)),
			serverTimeIsFloor: true,
			narrowedTo: null,
			readErrors,
			others: resourceCount,
			notes: [...indexedFiles.flatMap(({notes}) => notes), ...skipped],
		});
	}

	/** Checks the file again, because it may have been changed or deleted since it was listed. */
	const findSourceFile = async (object: StoredObject): Promise<DumpFile | null> => {
		const sourceFile = filesByOrigin.get(object.origin ?? '');
		if (sourceFile === undefined || sourceFile.stamp === 'read once') {
			return sourceFile ?? null;
		}

		try {
			return describeFile(sourceFile.path, sourceFile.name, await stat(sourceFile.path));
		} catch {
			return null;
		}
	};

	const read = async (object: StoredObject, signal: AbortSignal): Promise<Result<StoredRecord>> => {
		const notFound = fail(
			'not-found',
			`${object.kind} ${object.name} was changed or removed after it was read from ${object.origin ?? label}.`,
			'Reload the folder.',
		);
		if (signal.aborted) {
			return failReadInterrupted(label);
		}

		const sourceFile = await findSourceFile(object);
		if (sourceFile === null) {
			return notFound;
		}

		const parsed = await index.parse(sourceFile, signal);
		if (!parsed.ok) {
			return parsed.problem.code === 'not-found' ? notFound : parsed;
		}

		const record = parsed.value.records.find(
			candidate =>
				candidate.object.origin === object.origin &&
				getRecordCacheKey(candidate.object) === getRecordCacheKey(object),
		);
		return record === undefined ? notFound : admit(sourceFile, record);
	};

	return {list, read};
};
