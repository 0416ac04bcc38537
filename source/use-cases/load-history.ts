import {buildHistory} from '../core/ledger/read-history.ts';
import type {History, ReleaseRecord, ReleaseReference} from '../core/ledger/types.ts';
import {joinWithAnd} from '../core/ledger/words.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {findRelease, type FoundRelease, type ReleaseQuery} from './find-release.ts';
import {forwardProgress, type ProgressStep} from './progress.ts';
import {withCachedPayload, readRecords} from './read-records.ts';

export type LoadedHistory = {
	readonly history: History;
	/** The API server's time in epoch milliseconds, or null if unknown. */
	readonly serverTime: number | null;
	/** True if `serverTime` is only a lower bound, as it is for a dump. */
	readonly serverTimeIsFloor: boolean;
};

const maxConcurrentHistoryReads = 8;

/**
 * Lists a release's records, then reads every payload. A denied payload read leaves the history incomplete but is not
 * an error.
 * @yields Progress and a preliminary history built from labels.
 */
export async function * loadHistory(session: Session, query: ReleaseQuery, signal: AbortSignal): AsyncTask<LoadedHistory> {
	const found = yield * findRelease(session, query, signal);
	if (!found.ok) {
		return found;
	}

	const {objects} = found.value;
	// A scenario folder names its cluster and has all of its records.
	const isDump = session.backend === 'folder' && session.location.server === null && session.location.context === null;
	const loaded = (records: readonly ReleaseRecord[]): LoadedHistory => ({
		history: {...buildHistory(resolveReleaseReference(query, found.value, records), records), ...isDump && {mayBePartial: true}},
		serverTime: found.value.listing.serverTime,
		serverTimeIsFloor: found.value.listing.serverTimeIsFloor,
	});
	yield {kind: 'partial', value: loaded(objects.map(object => withCachedPayload(session, object)))};
	const read = yield * readRecords(session, objects, {limit: maxConcurrentHistoryReads, what: `reading the records of ${query.name}`}, signal);
	if (!read.ok) {
		return read;
	}

	const all = read.value.records;
	const lacksNamespace = found.value.namespace === null && query.namespace !== null;
	const records = lacksNamespace ? all.filter(({decoded}) => [null, query.namespace].includes(decoded?.release?.namespace ?? null)) : all;
	return records.length === 0 && all.length > 0
		? fail('not-found', `Release ${query.name} not found in namespace ${query.namespace}.`, `The release records with this name belong to namespace ${joinWithAnd(listPayloadNamespaces(all))}.`)
		: ok(loaded(records));
}

/** Returns an empty history instead of `not-found`, because an action may have deleted the release's only record. */
export async function * loadHistoryOrEmpty(session: Session, reference: ReleaseReference, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<History>, void> {
	const loaded = yield * forwardProgress(loadHistory(session, reference, signal));
	if (loaded.ok) {
		return ok(loaded.value.history);
	}

	return loaded.problem.code === 'not-found' ? ok(buildHistory(reference, [])) : loaded;
}

/** Lists the distinct namespaces in the decoded payloads, newest revision first. */
const listPayloadNamespaces = (records: readonly ReleaseRecord[]): readonly string[] => {
	const releases = records.flatMap(({decoded}) => decoded?.release ?? []).toSorted((a, b) => (b.version ?? 0) - (a.version ?? 0));
	return new Set(releases.flatMap(({namespace}) => namespace ?? [])).values().toArray();
};

/**
 * If namespaces were stripped from a dump, falls back to the one in the latest payload, which matches the ownership
 * annotations on live resources.
 */
const resolveReleaseReference = ({namespace: requestedNamespace, name}: ReleaseQuery, {namespace, objects}: FoundRelease, records: readonly ReleaseRecord[]): ReleaseReference => ({
	namespace: namespace ?? requestedNamespace ?? listPayloadNamespaces(records)[0] ?? null, name, revision: null, driver: objects[0]?.driver ?? 'secret',
});
