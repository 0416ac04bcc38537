import {isMisplacedRecord} from '../core/ledger/elsewhere.ts';
import {buildHistory} from '../core/ledger/read-history.ts';
import {toKnown, notRequested} from '../core/problem/known.ts';
import {fail, ok} from '../core/problem/problem.ts';
import {suggestsWrongLocation, hasErrorsForRelease} from '../core/runbook/log-faults.ts';
import {triage} from '../core/runbook/triage.ts';
import type {Facts, LogFacts, Triage} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate, AsyncTask} from '../ports/step.ts';
import {uncheckedClusterFacts, readRelatedClusterFacts} from './around/read-around.ts';
import {readOrphanedResources} from './around/read-remains.ts';
import {includesReleaseStorage} from './around/shows-records.ts';
import {emptyLiveFacts, readLiveFacts} from './drift/live-facts.ts';
import type {ReleaseQuery} from './find-release.ts';
import {gatherFacts, type ExternalFacts} from './gather-facts.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {findLocalHelmRun} from './lock/read-own-run.ts';
import {readRunners} from './lock/read-runners.ts';
import {createCachedSession} from './look-once.ts';
import type {CachedSession} from './look.ts';
import {forwardProgress} from './progress.ts';
import {findSameNameReleases} from './same-names.ts';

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
export const createEmptyHistory = ({location, driver}: Session, {namespace, name}: ReleaseQuery): LoadedHistory => ({
	history: buildHistory({
		namespace: namespace ?? location.namespace, name, revision: null, driver: driver ?? 'secret',
	}, []),
	serverTime: null,
	serverTimeIsFloor: false,
});

/**
 * Finds the resources of a release that has no records. Skipped without a cluster, or if a dump does not include
 * release storage.
 */
const collectOrphanedResources = async (cachedSession: CachedSession, {namespace, name}: ReleaseQuery, signal: AbortSignal): Promise<Facts['leftovers']> => {
	const location = namespace ?? cachedSession.location.namespace;
	return cachedSession.cluster !== null && await includesReleaseStorage(cachedSession, location, signal) ? readOrphanedResources(cachedSession, cachedSession.cluster, {name, namespace: location}, signal) : notRequested;
};

/**
 * Returns the log findings and other releases with the same name. Searches for those only if the release has no
 * records, a payload names another namespace, or the log suggests a wrong namespace.
 */
async function * readExternalFacts(session: Session, {history}: LoadedHistory, {log = null, live = false}: Pick<TriageQuery, 'log' | 'live'>, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, ExternalFacts, void> {
	const shouldSearch = history.revisions.length === 0 || (live && history.revisions.some(revision => isMisplacedRecord(revision))) || (log !== null && suggestsWrongLocation(log, history.release));
	return {
		log: log === null ? notRequested : toKnown(log),
		elsewhere: shouldSearch ? yield * findSameNameReleases(session, history.release, signal) : notRequested,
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
export async function * collectReleaseFacts(session: Session, query: TriageQuery, signal: AbortSignal, cachedSession: CachedSession = createCachedSession(session)): AsyncTask<ReleaseFacts> {
	const {log = null, samples = notRequested} = query;
	const read = yield * forwardProgress(loadHistory(session, query, signal));
	const isMissing = !read.ok && read.problem.code === 'not-found';
	const orphanedResources = isMissing && query.live === true ? await collectOrphanedResources(cachedSession, query, signal) : notRequested;
	const emptyHistory = createEmptyHistory(session, query);
	const isMentionedInLog = log !== null && hasErrorsForRelease(log, emptyHistory.history.release);
	const loaded = isMissing && (isMentionedInLog || (orphanedResources.known && orphanedResources.value.length > 0)) ? ok(emptyHistory) : read;
	if (!loaded.ok) {
		return loaded;
	}

	const contextPromise = query.live === true ? readRelatedClusterFacts(cachedSession, loaded.value, signal, log) : uncheckedClusterFacts;
	const live = query.live === true ? yield * forwardProgress(readLiveFacts(cachedSession, loaded.value, signal)) : ok(emptyLiveFacts);
	const externalFacts = yield * readExternalFacts(session, loaded.value, query, signal);
	const runners = query.live === true ? yield * forwardProgress(readRunners(cachedSession, loaded.value.history, signal)) : ok(notRequested);
	const facts = await gatherFacts(cachedSession, loaded.value, signal, {
		live: live.ok ? live.value : emptyLiveFacts,
		around: await contextPromise,
		leftovers: orphanedResources,
		userInput: externalFacts,
		client: {samples, runners: runners.ok ? runners.value : notRequested, localRun: await findLocalHelmRun(cachedSession, loaded.value.history)},
	});
	return signal.aborted ? failTriageInterrupted(query) : ok({...loaded.value, facts});
}

const failTriageInterrupted = ({name}: ReleaseQuery): ReturnType<typeof fail> => fail('interrupted', `Triage of ${name} was interrupted.`);

/**
 * Diagnoses a release and recommends next steps. Yields no partial result, because a diagnosis based on labels alone
 * could be wrong. Errors: see `collectReleaseFacts`.
 */
export async function * triageRelease(session: Session, query: TriageQuery, signal: AbortSignal): AsyncTask<TriagedRelease> {
	const read = yield * forwardProgress(collectReleaseFacts(session, query, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, ...loaded} = read.value;
	const diagnosis = triage(facts);
	return signal.aborted ? failTriageInterrupted(query) : ok({...loaded, triage: diagnosis});
}
