import {isElsewhere} from '../core/ledger/elsewhere.ts';
import {readHistory} from '../core/ledger/read-history.ts';
import {known, notAsked} from '../core/problem/known.ts';
import {fail, ok} from '../core/problem/problem.ts';
import {asksElsewhere, tellsOf} from '../core/runbook/log-faults.ts';
import {triage} from '../core/runbook/triage.ts';
import type {Facts, LogFacts, Triage} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {Step, Steps} from '../ports/step.ts';
import {nothingAround, readAround} from './around/read-around.ts';
import {readRemains} from './around/read-remains.ts';
import {showsRecords} from './around/shows-records.ts';
import {nothingLive, readLiveFacts} from './drift/live-facts.ts';
import type {ReleaseQuery} from './find-release.ts';
import {gatherFacts, type ToldFacts} from './gather-facts.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {readOwnRun} from './lock/read-own-run.ts';
import {readRunners} from './lock/read-runners.ts';
import {lookOnce} from './look-once.ts';
import type {Look} from './look.ts';
import {inside} from './progress.ts';
import {sameNames} from './same-names.ts';

export type TriageQuery = ReleaseQuery & {
	/** Also reads live resources. By default only release records are read, which is fast enough for list previews. */
	readonly live?: boolean;
	/** Findings from a user-supplied log, used to diagnose failures that leave no release record. */
	readonly log?: LogFacts | null;
	/** Activity observed between two samples of a pending release. */
	readonly samples?: Facts['samples'];
};

export type TriagedRelease = LoadedHistory & {readonly triage: Triage};

/** A release without records can still be diagnosed from a log or from its orphaned resources. */
export const nothingRecorded = ({place, driver}: Session, {namespace, name}: ReleaseQuery): LoadedHistory => ({
	history: readHistory({
		namespace: namespace ?? place.namespace, name, revision: null, driver: driver ?? 'secret',
	}, []),
	serverTime: null,
	serverTimeIsFloor: false,
});

/**
 * Finds the resources of a release that has no records. Skipped without a cluster, or if a dump does not include
 * release storage.
 */
const remainsOf = async (look: Look, {namespace, name}: ReleaseQuery, signal: AbortSignal): Promise<Facts['remains']> => {
	const place = namespace ?? look.place.namespace;
	return look.cluster !== null && await showsRecords(look, place, signal) ? readRemains(look, look.cluster, {name, namespace: place}, signal) : notAsked;
};

/**
 * Returns the log findings and other releases with the same name. Searches for those only if the release has no
 * records, a payload names another namespace, or the log suggests a wrong namespace.
 */
async function * readTold(session: Session, {history}: LoadedHistory, {log = null, live = false}: Pick<TriageQuery, 'log' | 'live'>, signal: AbortSignal): AsyncGenerator<Step<never>, ToldFacts, void> {
	const asks = history.revisions.length === 0 || (live && history.revisions.some(revision => isElsewhere(revision))) || (log !== null && asksElsewhere(log, history.release));
	return {
		log: log === null ? notAsked : known(log),
		elsewhere: asks ? yield * sameNames(session, history.release, signal) : notAsked,
	};
}

export type ReleaseFacts = LoadedHistory & {readonly facts: Facts};

/**
 * Collects the facts for a diagnosis: release records, live resources, cluster context and log findings. Pass
 * `cachedSession` to share reads with the caller.
 * A release without records is still diagnosed if resources carry its ownership metadata or the log mentions it.
 * Unreadable resources are reported as unknown.
 * Errors: `interrupted` and errors from `loadHistory`.
 */
export async function * readFacts(session: Session, query: TriageQuery, signal: AbortSignal, look: Look = lookOnce(session)): Steps<ReleaseFacts> {
	const {log = null, samples = notAsked} = query;
	const read = yield * inside(loadHistory(session, query, signal));
	const isMissing = !read.ok && read.problem.code === 'not-found';
	const remains = isMissing && query.live === true ? await remainsOf(look, query, signal) : notAsked;
	const nothing = nothingRecorded(session, query);
	const isTold = log !== null && tellsOf(log, nothing.history.release);
	const loaded = isMissing && (isTold || (remains.known && remains.value.length > 0)) ? ok(nothing) : read;
	if (!loaded.ok) {
		return loaded;
	}

	const beside = query.live === true ? readAround(look, loaded.value, signal, log) : nothingAround;
	const live = query.live === true ? yield * inside(readLiveFacts(look, loaded.value, signal)) : ok(nothingLive);
	const told = yield * readTold(session, loaded.value, query, signal);
	const runners = query.live === true ? yield * inside(readRunners(look, loaded.value.history, signal)) : ok(notAsked);
	const facts = await gatherFacts(look, loaded.value, signal, {
		live: live.ok ? live.value : nothingLive,
		around: await beside,
		remains,
		told,
		client: {samples, runners: runners.ok ? runners.value : notAsked, ownRun: await readOwnRun(look, loaded.value.history)},
	});
	return signal.aborted ? interrupted(query) : ok({...loaded.value, facts});
}

const interrupted = ({name}: ReleaseQuery): ReturnType<typeof fail> => fail('interrupted', `Triage of ${name} was interrupted.`);

/**
 * Diagnoses a release and recommends next steps. Yields no partial result, because a diagnosis based on labels alone
 * could be wrong. Errors: see `collectReleaseFacts`.
 */
export async function * triageRelease(session: Session, query: TriageQuery, signal: AbortSignal): Steps<TriagedRelease> {
	const read = yield * inside(readFacts(session, query, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, ...loaded} = read.value;
	const judged = triage(facts);
	return signal.aborted ? interrupted(query) : ok({...loaded, triage: judged});
}
