import {groupReleases} from '../core/ledger/group-releases.ts';
import type {LedgerRecord, ReleaseRow} from '../core/ledger/types.ts';
import {stateKey} from '../core/object/stored-object.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import type {LedgerListing} from '../ports/ledger-store.ts';
import type {Session} from '../ports/session.ts';
import type {Step, Steps} from '../ports/step.ts';
import {asKnown, readRecords} from './read-records.ts';

type ListInput = {
	/** Null lists all accessible namespaces. */
	readonly namespace: string | null;
	/** Also decodes the latest record of each release and verifies it against its labels. */
	readonly check: boolean;
};

/** Releases sorted by severity, and the underlying listing with any read errors. */
type ListedReleases = {
	readonly rows: readonly ReleaseRow[];
	readonly listing: LedgerListing;
};

const limit = 16;

const listed = (session: Session, listing: LedgerListing, records: readonly LedgerRecord[]): ListedReleases => {
	const rows = groupReleases(records, {now: listing.serverTime, nowIsFloor: listing.serverTimeIsFloor, staleAfter: session.staleAfter});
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
export async function * listReleases(session: Session, {namespace, check}: ListInput, signal: AbortSignal): Steps<ListedReleases> {
	const known = (listing: LedgerListing): ListedReleases => listed(session, listing, listing.objects.map(object => asKnown(session, object)));
	const steps = session.store.list({namespace, name: null}, signal);
	for (;;) {
		const step = await steps.next();
		if (!step.done) {
			yield step.value.kind === 'progress' ? step.value : {kind: 'partial', value: known(step.value.value)};
			continue;
		}

		const result = step.value;
		if (!result.ok) {
			return result;
		}

		if (!check) {
			return ok(known(result.value));
		}

		yield {kind: 'partial', value: known(result.value)};
		return yield * checked(session, result.value, signal);
	}
}

/**
 * Reads the latest payload of every release. If a payload has a lower revision than its label, another record may
 * become the latest, and is read too.
 */
async function * checked(session: Session, listing: LedgerListing, signal: AbortSignal): AsyncGenerator<Step<never>, Result<ListedReleases>, void> {
	const records = new Map(listing.objects.map(object => [stateKey(object), asKnown(session, object)]));
	const unread = [...listing.unread];
	const tried = new Set<string>();
	for (;;) {
		const rows = groupReleases(records.values().toArray());
		const open = rows.map(({newest}) => newest).filter(({object, decoded}) => decoded === null && !tried.has(stateKey(object))).map(({object}) => object);
		if (open.length === 0) {
			return ok(listed(session, {...listing, unread}, records.values().toArray()));
		}

		const read = yield * readRecords(session, open, {limit, what: 'reading the latest record of each release'}, signal);
		if (!read.ok) {
			return read;
		}

		for (const object of open) {
			tried.add(stateKey(object));
			records.delete(stateKey(object));
		}

		for (const record of read.value.records) {
			records.set(stateKey(record.object), record);
			tried.add(stateKey(record.object));
		}

		unread.push(...read.value.unread.filter(({message}) => !unread.some(problem => problem.message === message)));
	}
}
