import type {Release} from '../helm/types.ts';
import {getRecordCacheKey, type StoredObject, type StoredRecord} from '../kubernetes/object-metadata.ts';
import {buildHistory} from '../release/history/build.ts';
import type {History, ReleaseRecord, ReleaseReference, Revision, StandIn} from '../release/history/types.ts';
import {decodeRecord} from '../release/record/decode-record.ts';
import type {DecodedRecord} from '../release/record/types.ts';
import {mapConcurrently} from '../shared/concurrency.ts';
import {joinWithAnd} from '../shared/format.ts';
import {forwardProgress, type AsyncTask, type ProgressStep, type TaskUpdate, drainSteps} from '../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';
import {markFailingRevisions} from './failing-revisions.ts';
import {findRelease, type FoundRelease, type ReleaseQuery} from './find-release.ts';
import {readStandInHistory} from './stand-in.ts';
import type {Session} from './types.ts';

/** Selects the requested revision, or Helm's latest if null. The `not-found` error lists the available revisions. */
export const selectRevisionOrLatest = (
	{revisions, helmView, release}: History,
	requested: number | null,
): Result<Revision> => {
	const number = requested ?? helmView.last;
	const matching = number === null ? revisions.slice(0, 1) : revisions.filter(({revision}) => revision === number);
	// Two records can have the same revision number. Helm reads the one that decodes.
	const found = matching.find(({record}) => record.decoded?.release) ?? matching[0];

	if (found !== undefined) {
		return ok(found);
	}

	const numbers = revisions.map(({revision}) => revision).filter(revision => revision !== null);
	return fail(
		'not-found',
		`Release ${release.name} has no revision ${number ?? ''}.`,
		numbers.length === 0 ? null : `Available revisions: ${numbers.join(', ')}.`,
	);
};

/**
 * Fails with `forbidden` if access to the release record was denied, and with `record-fault` if it cannot be decoded.
 */
export const failUnreadableRevision = (
	{release}: History,
	{revision, decodeError, record}: Revision,
): ReturnType<typeof fail> => {
	const recordLabel = `${release.name}${revision === null ? '' : ` revision ${revision}`} (${record.object.kind} ${record.object.name})`;

	if (record.decoded === null) {
		return fail(
			'forbidden',
			`Permission denied reading the release record of ${recordLabel}. Only its labels are available.`,
			'Ask your cluster administrator for RBAC permission to get it.',
		);
	}

	return fail(
		'record-fault',
		`Cannot decode the release record of ${recordLabel}: ${decodeError?.message ?? 'the Helm 2 format is not supported.'}`,
		decodeError?.hint,
	);
};

export type ReadableRevision = {readonly revision: Revision; readonly release: Release};

/**
 * Errors: `not-found` if the revision does not exist, `record-fault` if it cannot be decoded, `forbidden` if access is
 * denied.
 */
export const selectReadableRevision = (history: History, requested: number): Result<ReadableRevision> => {
	const chosen = selectRevisionOrLatest(history, requested);
	if (!chosen.ok) {
		return chosen;
	}

	const release = chosen.value.record.decoded?.release ?? null;
	return release === null ? failUnreadableRevision(history, chosen.value) : ok({revision: chosen.value, release});
};

type RecordReadSession = Pick<Session, 'store' | 'cache' | 'redactor' | 'maxDecodedBytes'>;

/** `record` is null if it was deleted, and has no payload if access was denied. */
type RecordReadResult = Result<{readonly record: ReleaseRecord | null; readonly readError: AppError | null}>;

export const withCachedPayload = ({cache}: Pick<Session, 'cache'>, object: StoredObject): ReleaseRecord => ({
	object,
	decoded: (cache.size === 0 ? null : cache.get(getRecordCacheKey(object))) ?? null,
});

/** Registers the secrets of a record with the redactor before anything can cache or print it. */
export function decodeAndLearn(
	{redactor, maxDecodedBytes}: Pick<Session, 'redactor' | 'maxDecodedBytes'>,
	record: StoredRecord,
): DecodedRecord {
	const decoded = decodeRecord(record, {maxBytes: maxDecodedBytes});
	if (decoded.release !== null) {
		redactor.learnRelease(decoded.release);
	}

	return decoded;
}

const fetchAndDecodeRecord = async (
	{store, cache, redactor, maxDecodedBytes}: RecordReadSession,
	object: StoredObject,
	signal: AbortSignal,
): Promise<Result<ReleaseRecord>> => {
	const read = await store.read(object, signal);
	if (!read.ok) {
		return read;
	}

	const cached = cache.get(getRecordCacheKey(read.value.object));
	if (cached !== undefined) {
		return ok({object: read.value.object, decoded: cached});
	}

	const decoded = decodeAndLearn({redactor, maxDecodedBytes}, read.value);
	cache.set(getRecordCacheKey(read.value.object), decoded);
	return ok({object: read.value.object, decoded});
};

const readRecordIfAccessible = async (
	session: RecordReadSession,
	object: StoredObject,
	signal: AbortSignal,
): Promise<RecordReadResult> => {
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

type RecordBatchResult = {readonly records: readonly ReleaseRecord[]; readonly readErrors: readonly AppError[]};

/**
 * Reads and decodes release records concurrently, caching each version for the session.
 * Deleted records are omitted. Forbidden records are returned without a payload, and each distinct denial is reported
 * once. Any other error fails the call.
 */
export async function* readRecords(
	session: RecordReadSession,
	objects: readonly StoredObject[],
	options: {readonly limit: number; readonly what: string},
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<RecordBatchResult>, void> {
	const results = yield* mapConcurrently(
		objects,
		options,
		async object => readRecordIfAccessible(session, object, signal),
		result => !result.ok || signal.aborted,
	);
	if (signal.aborted) {
		return fail('interrupted', 'Interrupted while reading release records.');
	}

	const failed = results.find(result => result?.ok === false);
	if (failed?.ok === false) {
		return failed;
	}

	const read = results.filter(result => result?.ok === true).map(({value}) => value);
	const readErrors = new Map(read.flatMap(({readError: error}) => (error === null ? [] : [[error.message, error]])));
	return ok({
		records: read.map(({record}) => record).filter(record => record !== null),
		readErrors: readErrors.values().toArray(),
	});
}

export type LoadedHistory = {
	readonly history: History;
	/** The API server's time in epoch milliseconds, or null if unknown. */
	readonly serverTime: number | null;
	/** True if `serverTime` is only a lower bound, as it is for a dump. */
	readonly serverTimeIsFloor: boolean;
};

/** Only a list of records tells the server's time. */
async function loadStandIn(
	session: Session,
	query: ReleaseQuery,
	standIn: StandIn,
	signal: AbortSignal,
): Promise<Result<LoadedHistory>> {
	const namespace = query.namespace ?? session.location.namespace;
	const [history, listed] = await Promise.all([
		readStandInHistory(session, {namespace, name: query.name, standIn}, signal),
		drainSteps(session.store.list({namespace, name: 'stand-in'}, signal)),
	]);
	const {serverTime = null, serverTimeIsFloor = false} = listed.ok ? listed.value : {};
	return history.ok
		? ok({history: history.value, serverTime: serverTime ?? session.clock.now(), serverTimeIsFloor})
		: history;
}

const maxConcurrentHistoryReads = 16;

/**
 * Lists a release's records, then reads every payload. A denied payload read leaves the history incomplete but is not
 * an error.
 * @yields Progress and a preliminary history built from labels.
 */
export async function* loadHistory(
	session: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<LoadedHistory> {
	if (query.standIn !== undefined) {
		return loadStandIn(session, query, query.standIn, signal);
	}

	const found = yield* findRelease(session, query, signal);
	if (!found.ok) {
		return found;
	}

	const {objects} = found.value;
	// A scenario folder names its cluster and has all of its records.
	const isDump =
		session.backend === 'folder' && session.location.server === null && session.location.context === null;
	const loaded = (records: readonly ReleaseRecord[]): LoadedHistory => ({
		history: {
			...buildHistory(resolveReleaseReference(query, found.value, records), records),
			...(isDump && {mayBePartial: true}),
		},
		serverTime: found.value.listing.serverTime,
		serverTimeIsFloor: found.value.listing.serverTimeIsFloor,
	});
	yield {kind: 'partial', value: loaded(objects.map(object => withCachedPayload(session, object)))};
	const read = yield* readRecords(
		session,
		objects,
		{limit: maxConcurrentHistoryReads, what: `reading the records of ${query.name}`},
		signal,
	);
	if (!read.ok) {
		return read;
	}

	const all = read.value.records;
	const lacksNamespace = found.value.namespace === null && query.namespace !== null;
	const records = lacksNamespace
		? all.filter(({decoded}) => [null, query.namespace].includes(decoded?.release?.namespace ?? null))
		: all;
	const {history, ...times} = loaded(records);
	return records.length === 0 && all.length > 0
		? fail(
				'not-found',
				`Release ${query.name} not found in namespace ${query.namespace}.`,
				`The release records with this name belong to namespace ${joinWithAnd(listPayloadNamespaces(all))}.`,
			)
		: ok({...times, history: await markFailingRevisions(session, history)});
}

/** Returns an empty history instead of `not-found`, because an action may have deleted the release's only record. */
export async function* loadHistoryOrEmpty(
	session: Session,
	reference: ReleaseReference,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<History>, void> {
	const loaded = yield* forwardProgress(loadHistory(session, reference, signal));
	if (loaded.ok) {
		return ok(loaded.value.history);
	}

	return loaded.problem.code === 'not-found' ? ok(buildHistory(reference, [])) : loaded;
}

/** Lists the distinct namespaces in the decoded payloads, newest revision first. */
const listPayloadNamespaces = (records: readonly ReleaseRecord[]): readonly string[] => {
	const releases = records
		.flatMap(({decoded}) => decoded?.release ?? [])
		.toSorted((a, b) => (b.version ?? 0) - (a.version ?? 0));
	return new Set(releases.flatMap(({namespace}) => namespace ?? [])).values().toArray();
};

/**
 * If namespaces were stripped from a dump, falls back to the one in the latest payload, which matches the ownership
 * annotations on live resources.
 */
const resolveReleaseReference = (
	{namespace: requestedNamespace, name: requestedName}: ReleaseQuery,
	{namespace, objects, name = requestedName}: FoundRelease,
	records: readonly ReleaseRecord[],
): ReleaseReference => ({
	namespace: namespace ?? requestedNamespace ?? listPayloadNamespaces(records)[0] ?? null,
	name,
	revision: null,
	driver: objects[0]?.driver ?? 'secret',
});
