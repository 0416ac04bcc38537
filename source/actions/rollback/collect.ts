import {collectRelated} from '../../consequences/collect.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {emptyDriftClusterContext} from '../../drift/normalize/types.ts';
import {indexAutoscalers} from '../../drift/related-objects.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {readHookDocuments, type ManifestChanges} from '../../manifest/objects.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import {createProgressStep, type AsyncTask, type ProgressStep} from '../../shared/progress.ts';
import {fail, notRequested, ok, toKnown, toUnknown, type MaybeKnown, type Result} from '../../shared/result.ts';
import {type ReleaseFacts} from '../../triage/pipeline.ts';
import {triage} from '../../triage/evaluate.ts';
import {refineRollbackTarget} from '../../triage/recommend/undo.ts';
import type {PlanTarget} from '../action.ts';
import {mayTakeFieldsFromFlux, takesOnlyFluxFields} from '../flux/preflight.ts';
import {addFluxSteps} from '../flux/rollback.ts';
import {collectFactsForPlan, isDiagnosed, openPlanningSession} from '../plan/facts.ts';
import type {Plan, PlannedObject, RollbackOptions, RollbackPlan} from '../plan/types.ts';
import {
	collectHelmContext,
	dryRunResources,
	failWithoutRecords,
	finishPlanning,
	readExistingHookResources,
	readResourcesByAddress,
	type ReleaseState,
} from '../preflight/collect.ts';
import type {HelmContext} from '../preflight/facts.ts';
import {addPermissionBlockers, findMissingHelmPermissions} from '../preflight/permissions.ts';
import {detectSequencing} from '../preflight/sequencing.ts';
import {toDryRunCopy} from '../writes/recreate.ts';
import {predictApplyConsequences} from './consequences.ts';
import {checkCrdPruning} from './crd-pruning.ts';
import {
	findStoredRelease,
	getBaseRevision,
	getOperation,
	getApplyMethod,
	getTargetRelease,
	listTargetHooks,
	listWorkloadImages,
	type BaseApplyFacts,
	type ApplyFacts,
	type RunningImages,
} from './facts.ts';
import {planRollbackResources} from './objects.ts';
import {assembleRollbackPlan, compareRollbackManifests} from './plan.ts';
import {adaptWaitStrategy} from './wait.ts';

/** Lists the images of a namespace's pods and ReplicaSets. The result is unknown if either list fails. */
const readRunningImages = async (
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

export type RollbackInput = RollbackOptions & PlanTarget;

type RollbackManifests = Pick<ApplyFacts, 'current' | 'target' | 'hooks'>;

const readRollbackManifests = async (
	{documents}: CachedSession,
	facts: BaseApplyFacts,
	signal: AbortSignal,
): Promise<RollbackManifests> => {
	const target = getTargetRelease(facts);
	const current = facts.rendered?.release === null ? null : findStoredRelease(facts.history, getBaseRevision(facts));
	const hooks = [...new Set(listTargetHooks(facts).map(({hook}) => hook))];
	return {
		current: await documents(current?.manifest ?? '', signal),
		target: await documents(target?.manifest ?? '', signal),
		hooks: await readHookDocuments(hooks, signal),
	};
};

const emptyRollbackClusterFacts: Pick<
	ApplyFacts,
	'live' | 'dryRunResult' | 'hookObjects' | 'denied' | 'clusterContext' | 'running' | 'related'
> = {
	live: new Map(),
	dryRunResult: new Map(),
	hookObjects: new Map(),
	denied: [],
	clusterContext: emptyDriftClusterContext,
	running: notRequested,
	related: () => null,
};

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

/** With server-side apply, Helm writes every resource. With client-side apply, it writes only those that change. */
const selectDryRunResources = (objects: readonly PlannedObject[], facts: ApplyFacts): readonly PlannedObject[] =>
	objects
		.filter(({change}) => getApplyMethod(facts) === 'ssa' || change !== 'same')
		.map(object => {
			const found = facts.live.get(object.address);
			const isRecreated = object.change === 'create' && found?.known === true && found.value !== null;
			return isRecreated ? {...object, wanted: toDryRunCopy(object.wanted)} : object;
		})
		.filter(({wanted}) => wanted !== null);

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
	const readRelated = async (objects: readonly PlannedObject[]): Promise<RelatedLookup> =>
		collectRelated(
			cluster,
			related => [
				predictApplyConsequences({...facts, related}, changes, objects),
				checkCrdPruning({...facts, related}, changes, objects),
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
	const dryRunResult = yield* dryRunResources(cluster, selectDryRunResources(predicted, facts), signal);
	yield createProgressStep('checking permissions');
	const verified = planRollbackResources({...facts, dryRunResult}, changes);
	const preflightFacts = adaptWaitStrategy(
		{
			...facts,
			related: await readRelated(verified),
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
	return plan.steps.some(({id}) => id === 'write')
		? addPermissionBlockers(
				{cluster, backend},
				plan,
				blockers =>
					assemble(
						{...preflightFacts, deniedPodWrites: blockers.map(({object}) => object)},
						changes,
						verified,
					),
				signal,
			)
		: plan;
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

/**
 * Plans a rollback from the release's diagnosis, live resources and server-side dry runs. Makes no changes.
 * `helm rollback --dry-run` is not used because it reports success without comparing anything (verified on Helm 3.22.0
 * and 4.3.1).
 * Errors: read errors, `interrupted`, and `plan-stopped` if no revision was specified and none can be recommended.
 */
export async function* planRollback(
	session: Session,
	input: RollbackInput,
	signal: AbortSignal,
): AsyncTask<RollbackPlan> {
	const cachedSession = openPlanningSession(session);
	if (cachedSession.cluster !== null && !isDiagnosed(session)) {
		// These do not depend on the diagnosis, so they start with it. The plan takes their results from the cache.
		void cachedSession.cluster.identity(signal);
		void readRunningImages(cachedSession.cluster, input.namespace ?? session.location.namespace, signal);
	}

	const read = yield* collectFactsForPlan(
		cachedSession,
		{namespace: input.namespace, name: input.name, sampleLogs: false},
		signal,
	);
	return read.ok ? yield* planRollbackFromFacts(cachedSession, read.value, input, signal) : read;
}

const withForcedConflicts = (facts: ApplyFacts): ApplyFacts => ({
	...facts,
	policy: {
		...facts.policy,
		forceConflicts: {value: true, source: {kind: 'flag', name: '--suspend', file: null, line: null, key: null}},
	},
});

/** Like `planRollback`, for facts that were collected through `session`. */
async function* planRollbackFromFacts(
	session: CachedSession,
	{history, serverTime, facts: triageFacts}: ReleaseFacts,
	{namespace: _namespace, name, acknowledge, ...request}: RollbackInput,
	signal: AbortSignal,
): AsyncTask<RollbackPlan> {
	const {to, suspend = false} = request;
	if (history.revisions.length === 0) {
		return failWithoutRecords(session, history, 'roll back');
	}

	const recommendation =
		to === null
			? refineRollbackTarget(recommendRevision(history, triageFacts.apis), triage(triageFacts).findings[0])
			: null;
	const targetRevision = to ?? recommendation?.revision ?? null;
	if (targetRevision === null) {
		return fail(
			'plan-stopped',
			`Cannot recommend a rollback target for ${name}: ${recommendation?.why ?? 'no revisions found'}.`,
			'Specify the revision to roll back to. Run `helm-triage history` to list revisions.',
		);
	}

	yield createProgressStep('identifying the cluster');
	const base = await collectBaseFacts(
		session,
		{history, serverTime, facts: triageFacts},
		{to: targetRevision, recommendation, request, acknowledge},
		signal,
	);
	if (!base.ok) {
		return base;
	}

	const facts = yield* collectApplyFacts(session, base.value, signal);
	const unforced = yield* runPreflight(session, facts, assembleRollbackPlan, signal);
	const forced =
		unforced !== null && mayTakeFieldsFromFlux(unforced, triageFacts, suspend)
			? yield* runPreflight(session, withForcedConflicts(facts), assembleRollbackPlan, signal)
			: null;
	const plan = forced !== null && takesOnlyFluxFields(forced) ? forced : unforced;
	return finishPlanning(
		plan && (await addFluxSteps(session, {plan, context: base.value, facts: triageFacts, suspend}, signal)),
		signal,
	);
}
