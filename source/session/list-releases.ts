import {getRecordCacheKey} from '../kubernetes/object-metadata.ts';
import {buildReleaseRows} from '../release/history/summaries.ts';
import type {ReleaseRecord, ReleaseRow} from '../release/history/types.ts';
import type {ReleaseRecordListing} from '../release/storage/types.ts';
import {forwardProgress, mapPartials, type AsyncTask, type TaskUpdate} from '../shared/progress.ts';
import {ok, type Result} from '../shared/result.ts';
import {readRecords, withCachedPayload} from './load-history.ts';
import type {Session} from './types.ts';

type ListReleasesInput = {
	/** Null lists all accessible namespaces. */
	readonly namespace: string | null;
	/** Also decodes the latest record of each release and verifies it against its labels. */
	readonly check: boolean;
	/** Checks without `check` too, if there are at most this many releases. A failed read then does not fail the list. */
	readonly checkUpTo?: number;
	/** False skips building partial lists. */
	readonly partial?: boolean;
};

/** Releases sorted by severity, and the underlying listing with any read errors. */
export type ListedReleases = {readonly rows: readonly ReleaseRow[]; readonly listing: ReleaseRecordListing};

const maxConcurrentLatestRecordReads = 16;

const buildReleaseList = (
	session: Session,
	listing: ReleaseRecordListing,
	records: readonly ReleaseRecord[],
): ListedReleases => {
	const rows = buildReleaseRows(records, {
		now: listing.serverTime,
		nowIsFloor: listing.serverTimeIsFloor,
		staleAfter: session.staleAfter,
	});
	// A Secret value can equal a release or namespace name. Redacting that name would break suggested commands.
	for (const name of new Set(rows.flatMap(row => [row.name, row.namespace ?? row.name]))) {
		session.redactor.keep(name);
	}

	return {rows, listing};
};

/**
 * Lists releases from record metadata and cached payloads, most severe first. With `check`, also reads the latest
 * payload of each release; a denied read is reported in the listing and does not fail the call.
 * @yields Progress and partial lists. The first list may omit superseded records.
 */
export async function* listReleases(
	session: Session,
	{namespace, check, checkUpTo = 0, partial = true}: ListReleasesInput,
	signal: AbortSignal,
): AsyncTask<ListedReleases> {
	const buildFromCache = (listing: ReleaseRecordListing): ListedReleases =>
		buildReleaseList(
			session,
			listing,
			listing.objects.map(object => withCachedPayload(session, object)),
		);
	const steps = session.store.list({namespace, name: null}, signal);
	const result = yield* partial ? mapPartials(steps, buildFromCache) : forwardProgress(steps);
	if (!result.ok) {
		return result;
	}

	const listed = buildFromCache(result.value);
	if (!check && listed.rows.length > checkUpTo) {
		return ok(listed);
	}

	if (partial) {
		yield {kind: 'partial', value: listed};
	}

	const verified = yield* verifyLatestRecords(session, result.value, signal);
	return verified.ok || check || signal.aborted
		? verified
		: ok(buildFromCache({...result.value, readErrors: [...result.value.readErrors, verified.problem]}));
}

/**
 * Reads the latest payload of every release. If a payload has a lower revision than its label, another record may
 * become the latest, and is read too.
 */
async function* verifyLatestRecords(
	session: Session,
	listing: ReleaseRecordListing,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<ListedReleases>, void> {
	const records = new Map(
		listing.objects.map(object => [getRecordCacheKey(object), withCachedPayload(session, object)]),
	);
	const readErrors = [...listing.readErrors];
	const attemptedKeys = new Set<string>();
	for (;;) {
		const rows = buildReleaseRows(records.values().toArray());
		const pending = rows
			.map(({newest}) => newest)
			.filter(({object, decoded}) => decoded === null && !attemptedKeys.has(getRecordCacheKey(object)))
			.map(({object}) => object);
		if (pending.length === 0) {
			return ok(buildReleaseList(session, {...listing, readErrors}, records.values().toArray()));
		}

		const read = yield* readRecords(
			session,
			pending,
			{limit: maxConcurrentLatestRecordReads, what: 'reading the latest record of each release'},
			signal,
		);
		if (!read.ok) {
			return read;
		}

		for (const object of pending) {
			attemptedKeys.add(getRecordCacheKey(object));
			records.delete(getRecordCacheKey(object));
		}

		for (const record of read.value.records) {
			records.set(getRecordCacheKey(record.object), record);
			attemptedKeys.add(getRecordCacheKey(record.object));
		}

		readErrors.push(
			...read.value.readErrors.filter(({message}) => !readErrors.some(error => error.message === message)),
		);
	}
}
