import type {ReleaseRecord} from '../core/ledger/types.ts';
import {getRecordCacheKey, type StoredObject} from '../core/object/stored-object.ts';
import {fail, ok, type AppError, type Result} from '../core/problem/problem.ts';
import {decodeRecord} from '../core/record/decode-record.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate} from '../ports/step.ts';
import {mapConcurrently} from './in-parallel.ts';

type RecordReadSession = Pick<Session, 'store' | 'cache' | 'redactor' | 'maxDecodedBytes'>;

/** `record` is null if it was deleted, and has no payload if access was denied. */
type RecordReadResult = Result<{readonly record: ReleaseRecord | null; readonly readError: AppError | null}>;

export const withCachedPayload = ({cache}: Pick<Session, 'cache'>, object: StoredObject): ReleaseRecord => ({object, decoded: (cache.size === 0 ? null : cache.get(getRecordCacheKey(object))) ?? null});

const fetchAndDecodeRecord = async ({store, cache, redactor, maxDecodedBytes}: RecordReadSession, object: StoredObject, signal: AbortSignal): Promise<Result<ReleaseRecord>> => {
	const read = await store.read(object, signal);
	if (!read.ok) {
		return read;
	}

	const cached = cache.get(getRecordCacheKey(read.value.object));
	if (cached !== undefined) {
		return ok({object: read.value.object, decoded: cached});
	}

	const decoded = decodeRecord(read.value, {maxBytes: maxDecodedBytes});
	// Register secrets with the redactor before the record is cached or returned.
	if (decoded.release !== null) {
		redactor.learnRelease(decoded.release);
	}

	cache.set(getRecordCacheKey(read.value.object), decoded);
	return ok({object: read.value.object, decoded});
};

const readRecordIfAccessible = async (session: RecordReadSession, object: StoredObject, signal: AbortSignal): Promise<RecordReadResult> => {
	const cached = withCachedPayload(session, object);
	if (cached.decoded !== null) {
		return ok({record: cached, readError: null});
	}

	const read = await fetchAndDecodeRecord(session, object, signal);
	if (read.ok) {
		return ok({record: read.value, readError: null});
	}

	if (read.problem.code === 'not-found') {
		return ok({record: null, readError: null});
	}

	return read.problem.code === 'forbidden' ? ok({record: cached, readError: read.problem}) : read;
};

type RecordBatchResult = {
	readonly records: readonly ReleaseRecord[];
	readonly readErrors: readonly AppError[];
};

/**
 * Reads and decodes release records concurrently, caching each version for the session.
 * Deleted records are omitted. Forbidden records are returned without a payload, and each distinct denial is reported
 * once. Any other error fails the call.
 */
export async function * readRecords(
	session: RecordReadSession,
	objects: readonly StoredObject[],
	{limit: concurrency, what: progressLabel}: {readonly limit: number; readonly what: string},
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<RecordBatchResult>, void> {
	const reads = mapConcurrently(objects, concurrency, async object => readRecordIfAccessible(session, object, signal), result => !result.ok || signal.aborted);
	for (;;) {
		const step = await reads.next();
		if (!step.done) {
			yield {kind: 'progress', what: progressLabel, done: step.value, total: objects.length};
			continue;
		}

		if (signal.aborted) {
			return fail('interrupted', 'Interrupted while reading release records.');
		}

		const failed = step.value.find(result => result?.ok === false);
		if (failed?.ok === false) {
			return failed;
		}

		const read = step.value.filter(result => result?.ok === true).map(({value}) => value);
		const readErrors = new Map(read.flatMap(({readError: error}) => error === null ? [] : [[error.message, error]]));
		return ok({
			records: read.map(({record}) => record).filter(record => record !== null),
			readErrors: readErrors.values().toArray(),
		});
	}
}
