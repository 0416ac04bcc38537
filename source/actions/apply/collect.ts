/** Reads what a rollback or an upgrade is predicted from. */
import {collectRelated} from '../../consequences/collect.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {emptyDriftClusterContext} from '../../drift/normalizer.ts';
import {indexAutoscalers} from '../../drift/related-objects.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {listWorkloadImages} from '../../kubernetes/workloads.ts';
import {readHookDocuments, type ManifestChanges} from '../../manifest/objects.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import {asMapping} from '../../shared/json.ts';
import {createProgressStep, type ProgressStep} from '../../shared/progress.ts';
import {notRequested, ok, toKnown, toUnknown, type MaybeKnown, type Result} from '../../shared/result.ts';
import type {HelmContext} from '../plan/context.ts';
import {isDiagnosed} from '../plan/facts.ts';
import type {Plan, PlannedObject, PlanTarget} from '../plan/types.ts';
import {
	findStoredRelease,
	getApplyMethod,
	getBaseRevision,
	getOperation,
	getTargetRelease,
	listTargetHooks,
	type ApplyFacts,
	type BaseApplyFacts,
	type RunningImages,
} from '../preflight/apply-facts.ts';
import {
	collectHelmContext,
	dryRunResources,
	readExistingHookResources,
	readResourcesByAddress,
	type ReleaseState,
} from '../preflight/collect.ts';
import type {DryRunResult} from '../preflight/dry-run-result.ts';
import {findMissingHelmPermissions, findWriteBlockers, readUserIdentity} from '../preflight/permissions.ts';
import {detectSequencing} from '../preflight/sequencing.ts';
import {dryRunRecreation} from '../writes/recreate.ts';
import {predictApplyConsequences} from './consequences.ts';
import {compareRollbackManifests, planRollbackResources} from './objects.ts';
import {checkRecreations} from './recreate.ts';
import {adaptWaitStrategy} from './wait.ts';

/** Lists the images of a namespace's pods and ReplicaSets. The result is unknown if either list fails. */
export const readRunningImages = async (
	cluster: Cluster,
	namespace: string,
	signal: AbortSignal,
): Promise<MaybeKnown<RunningImages>> => {
	const list = async (apiVersion: string, kind: string): ReturnType<Cluster['list']> =>
		cluster.list(buildListQuery(apiVersion, kind, namespace), signal);
	const [pods, replicaSets] = await Promise.all([list('v1', 'Pod'), list('apps/v1', 'ReplicaSet')]);
	if (!pods.ok) {
		return toUnknown(pods.problem);
	}

	return replicaSets.ok
		? toKnown({
				pods: new Set(pods.value.flatMap(pod => listWorkloadImages(pod))),
				replicaSets: new Set(replicaSets.value.flatMap(set => listWorkloadImages(set))),
			})
		: toUnknown(replicaSets.problem);
};

const readRollbackManifests = async (
	{documents}: CachedSession,
	facts: BaseApplyFacts,
	signal: AbortSignal,
): Promise<Pick<ApplyFacts, 'current' | 'target' | 'hooks'>> => {
	const target = getTargetRelease(facts);
	const current = facts.rendered?.release === null ? null : findStoredRelease(facts.history, getBaseRevision(facts));
	const hooks = [...new Set(listTargetHooks(facts).map(({hook}) => hook))];
	return {
		current: await documents(current?.manifest ?? '', signal),
		target: await documents(target?.manifest ?? '', signal),
		hooks: await readHookDocuments(hooks, signal),
	};
};

const emptyRollbackClusterFacts = {
	live: new Map(),
	dryRunResult: new Map(),
	hookObjects: new Map(),
	denied: [],
	clusterContext: emptyDriftClusterContext,
	running: notRequested,
	related: () => null,
} satisfies Partial<ApplyFacts>;

/**
 * Reads both manifests, API discovery, live resources, HorizontalPodAutoscalers and the images running in the
 * namespace.
 */
export async function* collectApplyFacts(
	cachedSession: CachedSession,
	facts: BaseApplyFacts,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, ApplyFacts, void> {
	const {cluster, redactor, backend} = cachedSession;
	yield createProgressStep('reading the manifests');
	const manifests = await readRollbackManifests(cachedSession, facts, signal);
	if (cluster === null) {
		return {...facts, ...manifests, ...emptyRollbackClusterFacts, served: notRequested};
	}

	yield createProgressStep('discovering API resources');
	const discovery = await cluster.discover(signal);
	const served: ApplyFacts['served'] = discovery.ok ? toKnown(discovery.value) : toUnknown(discovery.problem);
	const {created, changed, same, dropped} = compareRollbackManifests({...facts, ...manifests, served});
	const objects = [...created, ...changed, ...same, ...dropped];
	yield createProgressStep(`reading ${formatCount(objects.length, 'live resource')}`);
	const namespace = facts.release.targetNamespace ?? facts.cluster.namespace;
	const partialFacts = await detectSequencing(
		cachedSession,
		{...facts, ...manifests, served},
		getOperation(facts),
		signal,
	);
	const [live, autoscalers, running] = await Promise.all([
		readResourcesByAddress(objects, cluster, redactor, signal),
		cluster.list(buildListQuery('autoscaling/v2', 'HorizontalPodAutoscaler', namespace), signal),
		// Images only add a note, which triage does not show.
		backend === 'folder' || isDiagnosed(cachedSession)
			? notRequested
			: readRunningImages(cluster, namespace, signal),
	]);
	return {
		...partialFacts,
		...emptyRollbackClusterFacts,
		live,
		clusterContext: autoscalers.ok ? indexAutoscalers(autoscalers.value) : emptyDriftClusterContext,
		running,
	};
}

async function dryRunRecreations(
	cluster: Cluster,
	objects: readonly PlannedObject[],
	signal: AbortSignal,
): Promise<ReadonlyArray<readonly [string, DryRunResult]>> {
	return Promise.all(
		objects
			.filter(({change}) => change === 'recreate')
			.map(async ({address, live, wanted}) => [
				address,
				await dryRunRecreation(cluster, {live: asMapping(live), wanted: asMapping(wanted)}, signal),
			]),
	);
}

/**
 * Compares resources locally, checks permissions, runs server-side dry runs, then compares again with their results.
 * Returns null if aborted.
 */
export async function* runPreflight<P extends Plan>(
	session: Session,
	facts: ApplyFacts,
	assemble: (facts: ApplyFacts, changes: ManifestChanges, objects: readonly PlannedObject[]) => P,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, P | null, void> {
	const {cluster, backend} = createCachedSession(session);
	const changes = compareRollbackManifests(facts);
	yield createProgressStep('comparing with live resources');
	const predicted = planRollbackResources(facts, changes);
	const readRelated = async (objects: readonly PlannedObject[], known = facts): Promise<RelatedLookup> =>
		collectRelated(
			cluster,
			related => [
				checkRecreations({...known, related}, changes, objects),
				predictApplyConsequences({...facts, related}, changes, objects),
			],
			signal,
		);
	// Runs alongside the dry runs, which rarely change what has to be read.
	const predictedRelated = readRelated(predicted);
	if (cluster === null || backend === 'folder') {
		return assemble({...facts, related: await predictedRelated}, changes, predicted);
	}

	const denied = findMissingHelmPermissions(
		cluster,
		facts,
		{objects: predicted, records: ['create', 'update']},
		signal,
	);
	const hookObjects = readExistingHookResources(cluster, facts, session.redactor, signal);
	const recreations = dryRunRecreations(cluster, predicted, signal);
	const user = predicted.some(({change}) => change === 'recreate') ? readUserIdentity(cluster, signal) : null;
	// With server-side apply, Helm writes every resource. With client-side apply, it writes only those that change.
	const written = predicted
		.filter(({change}) => getApplyMethod(facts) === 'ssa' || change !== 'same')
		.filter(({change, wanted}) => change !== 'recreate' && wanted !== null);
	const applied = yield* dryRunResources(cluster, written, signal);
	const dryRunResult = new Map([...applied, ...(await recreations)]);
	yield createProgressStep('checking permissions');
	const verified = planRollbackResources({...facts, dryRunResult}, changes);
	const identified = user === null ? facts : {...facts, user: await user};
	const preflightFacts = adaptWaitStrategy(
		{
			...identified,
			related: await readRelated(verified, identified),
			denied: await denied,
			hookObjects: await hookObjects,
			dryRunResult,
		},
		verified,
	);
	if (signal.aborted) {
		return null;
	}

	const plan = assemble(preflightFacts, changes, verified);
	const hasWrites = plan.steps.some(({id}) => id === 'write');
	const writeBlockers = hasWrites ? await findWriteBlockers({cluster, backend}, plan, signal) : [];
	return writeBlockers.length === 0 ? plan : assemble({...preflightFacts, writeBlockers}, changes, verified);
}

export const collectBaseFacts = async (
	session: CachedSession,
	state: ReleaseState,
	options: Omit<BaseApplyFacts, keyof HelmContext> & Pick<PlanTarget, 'acknowledge'>,
	signal: AbortSignal,
): Promise<Result<BaseApplyFacts>> => {
	const {force = false} = options.request;
	const flags = {...options.request.flags, ...(force && {forceConflicts: true})};
	const context = await collectHelmContext(
		session,
		state,
		{...options, flags, operation: getOperation(options)},
		signal,
	);
	return context.ok ? ok({...context.value, ...options}) : context;
};
