import {resolveAllPolicies} from '../config/resolve-policy.ts';
import {loadHistoryForDrift} from '../drift/collect.ts';
import type {HelmBinary} from '../helm/types.ts';
import {buildListQuery} from '../kubernetes/selectors.ts';
import type {ReleaseAddress} from '../release/address.ts';
import {buildHistory} from '../release/history/build.ts';
import {isMisplacedRecord} from '../release/history/identity.ts';
import {evaluateLock} from '../release/history/lock.ts';
import {getLockPolicyTimeout} from '../release/history/timeout.ts';
import type {History} from '../release/history/types.ts';
import {createCachedSession} from '../session/cache.ts';
import {findSameNameReleases, type ReleaseQuery} from '../session/find-release.ts';
import {loadHistory, type LoadedHistory} from '../session/load-history.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {drainSteps, forwardProgress, type AsyncTask, type TaskUpdate} from '../shared/progress.ts';
import {fail, notRequested, ok, toKnown, type MaybeKnown} from '../shared/result.ts';
import {checkFullyApplied} from './detect/live-state.ts';
import {getLockActivity} from './detect/locks/evidence.ts';
import {hasErrorsForRelease, suggestsWrongLocation} from './detect/operations/failure.ts';
import {detectPodFailures} from './detect/pods/pods.ts';
import {subjects} from './detect/registry.ts';
import {triage} from './evaluate.ts';
import {findExternalOwners} from './ownership/gitops.ts';
import {readRelatedResources} from './resources/collect.ts';
import type {ClientSearch} from './resources/read-servers.ts';
import {readUpstream} from './resources/read-upstream.ts';
import type {Facts, LogFacts, Triage} from './types.ts';
import {readOrphanedResources, readRelatedClusterFacts} from './collect/cluster.ts';
import {readLiveFacts} from './collect/live.ts';
import {readSurroundings} from './collect/surroundings.ts';
import {findLocalHelmRun, readRunners} from './collect/lock.ts';

/**
 * Returns whether a missing release record can be trusted not to exist. This is always true for a cluster.
 * A dump must contain release records or other Secrets (ConfigMaps for that driver) from the namespace. Otherwise they
 * may never have been exported, because `kubectl get all` omits both kinds.
 */
const includesReleaseStorage = async (
	{backend, cluster, store, driver, location}: Session,
	namespace: string,
	signal: AbortSignal,
): Promise<boolean> => {
	if (backend !== 'folder' || location.snapshotTime !== undefined) {
		return true;
	}

	const listed = await drainSteps(store.list({namespace, name: null}, signal));
	if (listed.ok && listed.value.objects.length > 0) {
		return true;
	}

	const storageObjects = await cluster?.list(
		buildListQuery('v1', driver === 'configmap' ? 'ConfigMap' : 'Secret', namespace, {limit: 1}),
		signal,
	);
	return storageObjects?.ok === true;
};

type FactCollectionSession = Pick<
	Session,
	'helm' | 'backend' | 'location' | 'connectionFlags' | 'staleAfter' | 'clientDead' | 'config' | 'redactor'
>;

const detectLocalHelm = async ({helm}: FactCollectionSession, signal: AbortSignal): Promise<MaybeKnown<HelmBinary>> => {
	if (helm === null) {
		return notRequested;
	}

	const found = await helm.find(signal);
	return found.ok ? toKnown(found.value) : {known: false, why: 'failed'};
};

const unreadFacts = {
	drift: notRequested,
	health: notRequested,
	ownership: notRequested,
	apis: notRequested,
	permissions: notRequested,
	clusterContext: notRequested,
	leftovers: notRequested,
	samples: notRequested,
	runners: notRequested,
	localRun: notRequested,
	log: notRequested,
	elsewhere: notRequested,
};

/**
 * Completes what was read with the lock verdict, owners, policies and the local Helm version. Anything that was not
 * read is `not-asked`, so that no detector mistakes it for absent.
 */
export async function gatherFacts(
	session: FactCollectionSession,
	{history, serverTime, serverTimeIsFloor}: LoadedHistory,
	signal: AbortSignal,
	collected: Partial<Facts> = {},
): Promise<Facts> {
	const {backend, location, connectionFlags, staleAfter, clientDead, config, redactor} = session;
	const time = {now: serverTime, nowIsFloor: serverTimeIsFloor, staleAfter, clientDead};
	const read = {...unreadFacts, ...collected, ...time, history};
	const objects = read.drift.known ? read.drift.value.report.objects.map(({live}) => live) : [];
	const owners = history.release.standIn ? [] : findExternalOwners(history, objects, collected.owners ?? []);
	const namespace = history.release.namespace ?? location.namespace;
	const policies = resolveAllPolicies(
		{context: location.context, namespace, name: history.release.name, isOwned: owners.length > 0},
		config.policies,
	);
	return {
		...read,
		release: history.release,
		lock: evaluateLock(history, {
			...time,
			policyTimeout: getLockPolicyTimeout(policies, history),
			live: checkFullyApplied(history, read),
			signals: getLockActivity(read),
		}),
		owners,
		helm: await detectLocalHelm(session, signal),
		policies,
		target: backend === 'folder' ? null : {context: location.context, namespace, flags: location.helmFlags},
		connectionFlags,
		redactor,
	};
}

export type TriageQuery = ReleaseQuery & {
	/** Also reads live resources. By default only release records are read, which is fast enough for list previews. */
	readonly live?: boolean;
	/** Whether `live` includes a sample of the logs of ready pods. It does by default. */
	readonly sampleLogs?: boolean;
	/** Whether `live` includes a search for the pod of a pending release's Helm client. It does by default. */
	readonly findsClient?: boolean;
	/** Whether `live` includes the releases that failing applications depend on. It does by default. */
	readonly followsDependencies?: boolean;
	/** Whether a name without readable records may be that of an Argo CD application. Never set for an action. */
	readonly findsApplication?: boolean;
	/** Findings from a user-supplied log, used to diagnose failures that leave no release record. */
	readonly log?: LogFacts | null;
	/** Activity observed between two samples of a pending release. */
	readonly samples?: Facts['samples'];
};

export type TriagedRelease = LoadedHistory & {readonly triage: Triage};

/** A release without records can still be diagnosed from a log or from its orphaned resources. */
export const createEmptyHistory = ({location, driver}: Session, {namespace, name}: ReleaseQuery): LoadedHistory => ({
	history: buildHistory(
		{namespace: namespace ?? location.namespace, name, revision: null, driver: driver ?? 'secret'},
		[],
	),
	serverTime: null,
	serverTimeIsFloor: false,
});

/**
 * Finds the resources of a release that has no records. Skipped without a cluster, or if a dump does not include
 * release storage.
 */
const collectOrphanedResources = async (
	cachedSession: CachedSession,
	{namespace, name}: ReleaseQuery,
	signal: AbortSignal,
): Promise<Facts['leftovers']> => {
	const location = namespace ?? cachedSession.location.namespace;
	return cachedSession.cluster !== null && (await includesReleaseStorage(cachedSession, location, signal))
		? readOrphanedResources(cachedSession, cachedSession.cluster, {name, namespace: location}, signal)
		: notRequested;
};

/**
 * Returns the log findings and other releases with the same name. Searches for those only if the release has no
 * records, a payload names another namespace, or the log suggests a wrong namespace.
 */
async function* readExternalFacts(
	session: Session,
	{history}: LoadedHistory,
	{log = null, live = false}: Pick<TriageQuery, 'log' | 'live'>,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Pick<Facts, 'log' | 'elsewhere'>, void> {
	const shouldSearch =
		history.revisions.length === 0 ||
		(live && history.revisions.some(revision => isMisplacedRecord(revision))) ||
		(log !== null && suggestsWrongLocation(log, history.release));
	return {
		log: log === null ? notRequested : toKnown(log),
		elsewhere: shouldSearch ? yield* findSameNameReleases(session, history.release, signal) : notRequested,
	};
}

export type ReleaseFacts = LoadedHistory & {readonly facts: Facts};

const mergeFacts = (parts: ReadonlyArray<Partial<Facts> | undefined>): Partial<Facts> =>
	Object.assign({}, ...parts) as Partial<Facts>;

const collectSubjectFacts = async (
	session: CachedSession,
	history: History,
	signal: AbortSignal,
): Promise<Partial<Facts>> =>
	mergeFacts(await Promise.all(subjects.map(async ({collect}) => collect?.(session, history, signal))));

/** Collects the slow facts that a first diagnosis calls for. */
export const refineFacts = async (
	session: CachedSession,
	facts: Facts,
	diagnosis: Triage,
	signal: AbortSignal,
): Promise<Partial<Facts>> =>
	mergeFacts(await Promise.all(subjects.map(async ({refine}) => refine?.(session, facts, diagnosis, signal))));

async function* readClusterFacts(
	session: CachedSession,
	loaded: LoadedHistory,
	query: TriageQuery,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Partial<Facts>, void> {
	const others = Promise.all([
		readRelatedClusterFacts(session, loaded, signal, query.log),
		collectSubjectFacts(session, loaded.history, signal),
		query.findsClient === false ? notRequested : readRunners(session, loaded.history, signal),
		query.followsDependencies === false ? null : readSurroundings(session, loaded.history, signal),
	]);
	// Pods are judged by the server's clock, as in the detectors.
	const clock = {...session.clock, now: () => loaded.serverTime ?? session.clock.now()};
	const live = yield* forwardProgress(readLiveFacts({...session, clock}, loaded, query.sampleLogs ?? true, signal));
	const [context, subjectFacts, runners, surroundings] = await others;
	return {...(live.ok && live.value), ...context, ...subjectFacts, runners, surroundings};
}

/** Runs the same diagnosis on a release that this one depends on, without following its dependencies in turn. */
async function diagnoseUpstream(
	session: CachedSession,
	release: ReleaseAddress,
	signal: AbortSignal,
): ReturnType<ClientSearch['diagnose']> {
	const read = await readUpstream(session, release, signal);
	if (!read.ok) {
		return read;
	}

	const query = {...release, live: true, findsClient: false, followsDependencies: false};
	const collected = await drainSteps(collectFactsForHistory(read.value.session, read.value.loaded, query, signal));
	return collected.ok
		? ok({release, facts: collected.value.facts, findings: triage(collected.value.facts).findings})
		: collected;
}

/** Collects everything but the release records. Unreadable resources become unknown facts. */
export async function* collectFactsForHistory(
	session: CachedSession,
	loaded: LoadedHistory,
	query: TriageQuery & Partial<Pick<Facts, 'leftovers'>>,
	signal: AbortSignal,
): AsyncTask<ReleaseFacts> {
	const {live = false, samples = notRequested, leftovers = notRequested} = query;
	const facts = await gatherFacts(session, loaded, signal, {
		...(live && (yield* readClusterFacts(session, loaded, query, signal))),
		...(yield* readExternalFacts(session, loaded, query, signal)),
		samples,
		leftovers,
		localRun: await findLocalHelmRun(session, loaded.history),
	});
	const failures = query.followsDependencies === false ? [] : detectPodFailures(facts);
	const diagnose = async (release: ReleaseAddress) => diagnoseUpstream(session, release, signal);
	const related = await readRelatedResources(session, facts, {failures, diagnose}, signal);
	return signal.aborted
		? fail('interrupted', `Triage of ${query.name} was interrupted.`)
		: ok({...loaded, facts: Object.freeze({...facts, ...related})});
}

/**
 * Collects the facts for a diagnosis. Pass `cachedSession` to share reads with the caller. A release without records
 * is still diagnosed if the log, a live resource or a GitOps object refers to it.
 */
export async function* collectReleaseFacts(
	session: Session,
	query: TriageQuery,
	signal: AbortSignal,
	cachedSession: CachedSession = createCachedSession(session),
): AsyncTask<ReleaseFacts> {
	const {log = null, live = false} = query;
	const read = yield* forwardProgress(
		live ? loadHistoryForDrift(cachedSession, query, signal) : loadHistory(session, query, signal),
	);
	if (read.ok) {
		return yield* collectFactsForHistory(cachedSession, read.value, query, signal);
	}

	if (query.standIn !== undefined) {
		return read;
	}

	if (query.findsApplication === true && ['not-found', 'forbidden'].includes(read.problem.code)) {
		const application = yield* collectReleaseFacts(
			session,
			{...query, standIn: {type: 'application'}},
			signal,
			cachedSession,
		);
		if (application.ok) {
			return application;
		}
	}

	if (read.problem.code !== 'not-found') {
		return read;
	}

	const empty = createEmptyHistory(session, query);
	const [leftovers, subjectFacts] = live
		? await Promise.all([
				collectOrphanedResources(cachedSession, query, signal),
				collectSubjectFacts(cachedSession, empty.history, signal),
			])
		: [notRequested, {}];
	const isReferenced =
		(log !== null && hasErrorsForRelease(log, empty.history.release)) ||
		(leftovers.known && leftovers.value.length > 0) ||
		Object.values(subjectFacts).some(Boolean);
	return isReferenced ? yield* collectFactsForHistory(cachedSession, empty, {...query, leftovers}, signal) : read;
}

/**
 * Diagnoses a release and recommends next steps. Yields no partial result, because a diagnosis based on labels alone
 * could be wrong. Errors: see `collectReleaseFacts`.
 */
export async function* triageRelease(
	session: Session,
	query: TriageQuery,
	signal: AbortSignal,
): AsyncTask<TriagedRelease> {
	const read = yield* forwardProgress(collectReleaseFacts(session, query, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, ...loaded} = read.value;
	return ok({...loaded, triage: triage(facts)});
}
