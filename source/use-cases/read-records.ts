import type {LedgerRecord} from '../core/ledger/types.ts';
import {stateKey, type StoredObject} from '../core/object/stored-object.ts';
import {fail, ok, type Problem, type Result} from '../core/problem/problem.ts';
import {decodeRecord} from '../core/record/decode-record.ts';
import type {Session} from '../ports/session.ts';
import type {Step} from '../ports/step.ts';
import {inParallel} from './in-parallel.ts';

type Reading = Pick<Session, 'store' | 'cache' | 'redactor' | 'maxDecodedBytes'>;

/** `record` is null if it was deleted, and has no payload if access was denied. */
type ReadOne = Result<{readonly record: LedgerRecord | null; readonly unread: Problem | null}>;

export const asKnown = ({cache}: Pick<Session, 'cache'>, object: StoredObject): LedgerRecord => ({object, decoded: (cache.size === 0 ? null : cache.get(stateKey(object))) ?? null});

const decode = async ({store, cache, redactor, maxDecodedBytes}: Reading, object: StoredObject, signal: AbortSignal): Promise<Result<LedgerRecord>> => {
	const read = await store.read(object, signal);
	if (!read.ok) {
		return read;
	}

	const known = cache.get(stateKey(read.value.object));
	if (known !== undefined) {
		return ok({object: read.value.object, decoded: known});
	}

	const decoded = decodeRecord(read.value, {maxBytes: maxDecodedBytes});
	// Register secrets with the redactor before the record is cached or returned.
	if (decoded.release !== null) {
		redactor.learnRelease(decoded.release);
	}

	cache.set(stateKey(read.value.object), decoded);
	return ok({object: read.value.object, decoded});
};

const readOne = async (session: Reading, object: StoredObject, signal: AbortSignal): Promise<ReadOne> => {
	const known = asKnown(session, object);
	if (known.decoded !== null) {
		return ok({record: known, unread: null});
	}

	const read = await decode(session, object, signal);
	if (read.ok) {
		return ok({record: read.value, unread: null});
	}

	if (read.problem.code === 'not-found') {
		return ok({record: null, unread: null});
	}

	return read.problem.code === 'forbidden' ? ok({record: known, unread: read.problem}) : read;
};

type ReadRecords = {
	readonly records: readonly LedgerRecord[];
	readonly unread: readonly Problem[];
};

/**
 * Reads and decodes release records concurrently, caching each version for the session.
 * Deleted records are omitted. Forbidden records are returned without a payload, and each distinct denial is reported
 * once. Any other error fails the call.
 */
export async function * readRecords(
	session: Reading,
	objects: readonly StoredObject[],
	{limit, what}: {readonly limit: number; readonly what: string},
	signal: AbortSignal,
): AsyncGenerator<Step<never>, Result<ReadRecords>, void> {
	const reading = inParallel(objects, limit, async object => readOne(session, object, signal), result => !result.ok || signal.aborted);
	for (;;) {
		const step = await reading.next();
		if (!step.done) {
			yield {kind: 'progress', what, done: step.value, total: objects.length};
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
		const unread = new Map(read.flatMap(({unread: problem}) => problem === null ? [] : [[problem.message, problem]]));
		return ok({
			records: read.map(({record}) => record).filter(record => record !== null),
			unread: unread.values().toArray(),
		});
	}
}
