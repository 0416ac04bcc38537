import {readHistory} from '../core/ledger/read-history.ts';
import type {History, LedgerRecord, ReleaseReference} from '../core/ledger/types.ts';
import {joinAnd} from '../core/ledger/words.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {findRelease, type FoundRelease, type ReleaseQuery} from './find-release.ts';
import {inside, type Progress} from './progress.ts';
import {asKnown, readRecords} from './read-records.ts';

export type LoadedHistory = {
	readonly history: History;
	/** The API server's time in epoch milliseconds, or null if unknown. */
	readonly serverTime: number | null;
	/** True if `serverTime` is only a lower bound, as it is for a dump. */
	readonly serverTimeIsFloor: boolean;
};

const limit = 8;

/**
 * Lists a release's records, then reads every payload. A denied payload read leaves the history incomplete but is not
 * an error.
 * @yields Progress and a preliminary history built from labels.
 */
export async function * loadHistory(session: Session, query: ReleaseQuery, signal: AbortSignal): Steps<LoadedHistory> {
	const found = yield * findRelease(session, query, signal);
	if (!found.ok) {
		return found;
	}

	const {objects} = found.value;
	// A scenario folder names its cluster and has all of its records.
	const isDump = session.world === 'folder' && session.place.server === null && session.place.context === null;
	const loaded = (records: readonly LedgerRecord[]): LoadedHistory => ({
		history: {...readHistory(referenceTo(query, found.value, records), records), ...isDump && {mayBePartial: true}},
		serverTime: found.value.listing.serverTime,
		serverTimeIsFloor: found.value.listing.serverTimeIsFloor,
	});
	yield {kind: 'partial', value: loaded(objects.map(object => asKnown(session, object)))};
	const read = yield * readRecords(session, objects, {limit, what: `reading the records of ${query.name}`}, signal);
	if (!read.ok) {
		return read;
	}

	const all = read.value.records;
	const isUnplaced = found.value.namespace === null && query.namespace !== null;
	const records = isUnplaced ? all.filter(({decoded}) => [null, query.namespace].includes(decoded?.release?.namespace ?? null)) : all;
	return records.length === 0 && all.length > 0
		? fail('not-found', `Release ${query.name} not found in namespace ${query.namespace}.`, `The release records with this name belong to namespace ${joinAnd(namespacesOf(all))}.`)
		: ok(loaded(records));
}

/** Returns an empty history instead of `not-found`, because an action may have deleted the release's only record. */
export async function * loadHistoryOrNone(session: Session, reference: ReleaseReference, signal: AbortSignal): AsyncGenerator<Progress, Result<History>, void> {
	const loaded = yield * inside(loadHistory(session, reference, signal));
	if (loaded.ok) {
		return ok(loaded.value.history);
	}

	return loaded.problem.code === 'not-found' ? ok(readHistory(reference, [])) : loaded;
}

/** Lists the distinct namespaces in the decoded payloads, newest revision first. */
const namespacesOf = (records: readonly LedgerRecord[]): readonly string[] => {
	const releases = records.flatMap(({decoded}) => decoded?.release ?? []).toSorted((a, b) => (b.version ?? 0) - (a.version ?? 0));
	return new Set(releases.flatMap(({namespace}) => namespace ?? [])).values().toArray();
};

/**
 * If namespaces were stripped from a dump, falls back to the one in the latest payload, which matches the ownership
 * annotations on live resources.
 */
const referenceTo = ({namespace: asked, name}: ReleaseQuery, {namespace, objects}: FoundRelease, records: readonly LedgerRecord[]): ReleaseReference => ({
	namespace: namespace ?? asked ?? namespacesOf(records)[0] ?? null, name, revision: null, driver: objects[0]?.driver ?? 'secret',
});
