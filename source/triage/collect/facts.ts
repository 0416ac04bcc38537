import {resolveAllPolicies} from '../../config/resolve-policy.ts';
import {inspectDriftFromHistory, loadHistoryForDrift} from '../../drift/collect.ts';
import {computeMatchScore} from '../../drift/match-score.ts';
import type {DriftReport} from '../../drift/types.ts';
import type {HealthTarget} from '../../health/collect.ts';
import type {HelmBinary} from '../../helm/types.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {buildHistory} from '../../release/history/build.ts';
import {getTargetNamespace, isMisplacedRecord} from '../../release/history/identity.ts';
import {evaluateLock} from '../../release/history/lock.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionsVisibleToHelm,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {isPending} from '../../release/history/status.ts';
import {getLockPolicyTimeout} from '../../release/history/timeout.ts';
import type {History} from '../../release/history/types.ts';
import {createCachedSession} from '../../session/cache.ts';
import {findSameNameReleases, type ReleaseQuery} from '../../session/find-release.ts';
import {loadHistory, type LoadedHistory} from '../../session/load-history.ts';
import {readStoredManifest} from '../../session/stored-objects.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {drainSteps, forwardProgress, type AsyncTask, type TaskUpdate} from '../../shared/progress.ts';
import {fail, notRequested, ok, toKnown, toUnknown, type MaybeKnown} from '../../shared/result.ts';
import {readWorkloads} from '../detect/pods/read-workloads.ts';
import {
	readOrphanedResources,
	readRelatedClusterFacts,
	uncheckedClusterFacts,
	type RelatedClusterFacts,
} from './cluster.ts';
import {triage} from '../evaluate.ts';
import {hasErrorsForRelease, suggestsWrongLocation} from '../detect/operations/failure.ts';
import {getCreationTimeMs, getLiveHookOutcome} from '../detect/hooks/hook-runs.ts';
import {checkFullyApplied} from '../detect/live-state.ts';
import {getLockActivity} from '../detect/locks/evidence.ts';
import {findLocalHelmRun, readRunners} from '../lock/collect.ts';
import {findExternalOwners} from '../ownership/gitops.ts';
import {readRelatedResources} from '../resources/collect.ts';
import type {Facts, LiveHook, LogFacts, Triage} from '../types.ts';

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
		{
			apiVersion: 'v1',
			kind: driver === 'configmap' ? 'ConfigMap' : 'Secret',
			namespace,
			labelSelector: null,
			fieldSelector: null,
			limit: 1,
		},
		signal,
	);
	return storageObjects?.ok === true;
};

type LiveFacts = Pick<Facts, 'drift' | 'health'>;

const emptyLiveFacts: LiveFacts = {drift: notRequested, health: notRequested};

/** Returns the latest revision. If it is pending or failed, adds the deployed, recommended and previous revisions. */
const selectRevisionsToCompare = (history: History, apis: Facts['apis']): readonly number[] => {
	const last = getLastRevision(history);
	if (last?.revision === undefined || last.revision === null) {
		return [];
	}

	const otherRevisions =
		isPending(last.status) || last.status === 'failed'
			? [
					getDeployedRevision(history)?.revision ?? null,
					recommendRevision(history, apis).revision,
					getRevisionsVisibleToHelm(history)[1]?.revision ?? null,
				]
			: [];
	return [...new Set([last.revision, ...otherRevisions.filter(revision => revision !== null)])];
};

/** True for a folder that contains release records but no live resources. */
const hasNoLiveData = ({objects}: DriftReport): boolean =>
	objects.length > 0 && objects.every(({state}) => state === 'unknown');

const readLiveHooks = async (
	session: CachedSession,
	cluster: Cluster,
	history: History,
	signal: AbortSignal,
): Promise<{readonly hooks: readonly LiveHook[]; readonly targets: readonly HealthTarget[]}> => {
	const last = getLastRevision(history);
	const release = last?.record.decoded?.release ?? null;
	if (release === null || release.hooks.length === 0) {
		return {hooks: [], targets: []};
	}

	const discovery = await cluster.discover(signal);
	const {hooks} = await readStoredManifest(
		session,
		release,
		{
			namespace: getTargetNamespace(history.release) ?? session.location.namespace,
			served: discovery.ok ? discovery.value.kinds : null,
		},
		signal,
	);
	const results = await cluster.read(hooks, signal);
	const liveHooks: LiveHook[] = [];
	const targets: HealthTarget[] = [];
	for (const [index, resource] of hooks.entries()) {
		const {kind, name} = resource;
		const result = results[index]!;
		const found = result.ok ? result.value : null;
		const live = found?.found === 'here' ? found.value : null;
		if (live !== null) {
			session.redactor.learnJson(live);
			targets.push({...resource, live});
		}

		liveHooks.push({
			kind,
			name,
			events: release.hooks.find(hook => hook.kind === kind && hook.name === name)?.events ?? [],
			outcome: live === null ? (found?.found === 'absent' ? 'absent' : 'unknown') : getLiveHookOutcome(live),
			created: getCreationTimeMs(live),
		});
	}

	return {hooks: liveHooks, targets};
};

/**
 * Collects drift and health for the latest revision. If it is pending or failed, earlier revisions are scored against
 * the same cluster state.
 *
 * Read errors never abort the diagnosis: they are recorded as unknown facts, with the missing permission. For a folder
 * without live resources, the facts are marked as not requested.
 */
async function* readLiveFacts(
	session: CachedSession,
	{history}: Pick<LoadedHistory, 'history'>,
	signal: AbortSignal,
): AsyncTask<LiveFacts> {
	const [newest, ...otherRevisions] = selectRevisionsToCompare(history, await session.apis(history, signal));
	if (session.cluster === null || newest === undefined) {
		return ok(emptyLiveFacts);
	}

	const liveHooks = readLiveHooks(session, session.cluster, history, signal);
	const driftResult = yield* forwardProgress(
		inspectDriftFromHistory(session, {history}, {revision: newest, server: false}, signal),
	);
	if (!driftResult.ok) {
		const unreadableFact = toUnknown(driftResult.problem);
		return ok({drift: unreadableFact, health: unreadableFact});
	}

	const report = driftResult.value;
	if (session.backend === 'folder' && hasNoLiveData(report)) {
		return ok(emptyLiveFacts);
	}

	const scores = [computeMatchScore(newest, report.objects)];
	for (const revision of otherRevisions) {
		const otherDrift =
			getRevisionByNumber(history, revision) === null
				? null
				: yield* forwardProgress(
						inspectDriftFromHistory(session, {history}, {revision, server: false}, signal),
					);
		if (otherDrift?.ok === true) {
			scores.push(computeMatchScore(revision, otherDrift.value.objects));
		}
	}

	const objects = report.objects.flatMap(({address, kind, name, health, state}) =>
		health === null || state === 'unlisted' ? [] : [{address, kind, name, health}],
	);
	const {hooks, targets} = await liveHooks;
	const workloads = await readWorkloads(session, report.objects, targets, signal);
	return ok({drift: toKnown({report, scores}), health: toKnown({objects, hooks, workloads})});
}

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

/** Facts from a user-supplied log and from other releases with the same name. */
type ExternalFacts = Pick<Facts, 'log' | 'elsewhere'>;

/** Evidence about whether the Helm client that holds the lock is still running. */
type LockClientFacts = Pick<Facts, 'samples' | 'runners' | 'localRun'>;

const emptyLockClientFacts: LockClientFacts = {samples: notRequested, runners: notRequested, localRun: notRequested};

const emptyExternalFacts: ExternalFacts = {log: notRequested, elsewhere: notRequested};

/** Facts that the caller has already collected. */
type CollectedFacts = {
	readonly live?: LiveFacts;
	readonly around?: RelatedClusterFacts;
	readonly leftovers?: Facts['leftovers'];
	readonly userInput?: ExternalFacts;
	readonly client?: LockClientFacts;
};

/**
 * Assembles the input to the runbook rules: history, live resources, lock state, owners, the local Helm version and log
 * findings.
 * Anything that was not collected is `not-asked`, so that rules do not mistake it for absent. `target` is null for a
 * dump, because there is no cluster to run commands against.
 */
export const gatherFacts = async (
	session: FactCollectionSession,
	loaded: LoadedHistory,
	signal: AbortSignal,
	collected: CollectedFacts = {},
): Promise<Facts> => {
	const {
		live = emptyLiveFacts,
		around: contextFacts = uncheckedClusterFacts,
		leftovers: orphanedResources = notRequested,
		userInput: externalFacts = emptyExternalFacts,
		client = emptyLockClientFacts,
	} = collected;
	const {gitOpsOwners: makers, ...otherContextFacts} = contextFacts;
	const {history, serverTime, serverTimeIsFloor} = loaded;
	const {backend, location, connectionFlags, staleAfter, clientDead, config} = session;
	const time = {now: serverTime, nowIsFloor: serverTimeIsFloor, staleAfter, clientDead};
	const owners = findExternalOwners(
		history,
		live.drift.known ? live.drift.value.report.objects.map(({live: object}) => object) : [],
		makers,
	);
	const namespace = history.release.namespace ?? location.namespace;
	const policies = resolveAllPolicies(
		{context: location.context, namespace, name: history.release.name, isOwned: owners.length > 0},
		config.policies,
	);
	return Object.freeze({
		release: history.release,
		history,
		lock: evaluateLock(history, {
			...time,
			policyTimeout: getLockPolicyTimeout(policies, history),
			live: checkFullyApplied(history, {...live, apis: contextFacts.apis}),
			signs: getLockActivity({history, now: serverTime, ...live, ...client}),
		}),
		...time,
		owners,
		helm: await detectLocalHelm(session, signal),
		...live,
		...otherContextFacts,
		leftovers: orphanedResources,
		...client,
		...externalFacts,
		policies,
		target: backend === 'folder' ? null : {context: location.context, namespace, flags: location.helmFlags},
		connectionFlags,
		redactor: session.redactor,
	});
};

export type TriageQuery = ReleaseQuery & {
	/** Also reads live resources. By default only release records are read, which is fast enough for list previews. */
	readonly live?: boolean;
	/** Also reads a sample of the logs of ready pods. */
	readonly sampleLogs?: boolean;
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
): AsyncGenerator<TaskUpdate<never>, ExternalFacts, void> {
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

/**
 * Collects the facts for a diagnosis: release records, live resources, cluster context and log findings. Pass
 * `cachedSession` to share reads with the caller.
 * A release without records is still diagnosed if resources carry its ownership metadata or the log mentions it.
 * Unreadable resources are reported as unknown.
 * Errors: `interrupted` and errors from `loadHistory`.
 */
export async function* collectReleaseFacts(
	session: Session,
	query: TriageQuery,
	signal: AbortSignal,
	cachedSession: CachedSession = createCachedSession(session),
): AsyncTask<ReleaseFacts> {
	const {log = null, samples = notRequested} = query;
	const read = yield* forwardProgress(
		query.live === true ? loadHistoryForDrift(cachedSession, query, signal) : loadHistory(session, query, signal),
	);
	const isMissing = !read.ok && read.problem.code === 'not-found';
	const orphanedResources =
		isMissing && query.live === true ? await collectOrphanedResources(cachedSession, query, signal) : notRequested;
	const emptyHistory = createEmptyHistory(session, query);
	const isMentionedInLog = log !== null && hasErrorsForRelease(log, emptyHistory.history.release);
	const loaded =
		isMissing && (isMentionedInLog || (orphanedResources.known && orphanedResources.value.length > 0))
			? ok(emptyHistory)
			: read;
	if (!loaded.ok) {
		return loaded;
	}

	const contextPromise =
		query.live === true ? readRelatedClusterFacts(cachedSession, loaded.value, signal, log) : uncheckedClusterFacts;
	const runnersPromise =
		query.live === true ? drainSteps(readRunners(cachedSession, loaded.value.history, signal)) : ok(notRequested);
	const live =
		query.live === true
			? yield* forwardProgress(readLiveFacts(cachedSession, loaded.value, signal))
			: ok(emptyLiveFacts);
	const externalFacts = yield* readExternalFacts(session, loaded.value, query, signal);
	const runners = await runnersPromise;
	const facts = await gatherFacts(cachedSession, loaded.value, signal, {
		live: live.ok ? live.value : emptyLiveFacts,
		around: await contextPromise,
		leftovers: orphanedResources,
		userInput: externalFacts,
		client: {
			samples,
			runners: runners.ok ? runners.value : notRequested,
			localRun: await findLocalHelmRun(cachedSession, loaded.value.history),
		},
	});
	const related = await readRelatedResources(cachedSession, facts, signal);
	return signal.aborted
		? failTriageInterrupted(query)
		: ok({...loaded.value, facts: Object.freeze({...facts, related})});
}

const failTriageInterrupted = ({name}: ReleaseQuery): ReturnType<typeof fail> =>
	fail('interrupted', `Triage of ${name} was interrupted.`);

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
	const diagnosis = triage(facts);
	return signal.aborted ? failTriageInterrupted(query) : ok({...loaded, triage: diagnosis});
}
