import type {PolicyFlags, PolicyOperation} from '../../config/policy.ts';
import {resolvePolicy} from '../../config/resolve-policy.ts';
import type {Release} from '../../helm/types.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, ResourceLookup} from '../../kubernetes/types.ts';
import {
	type ManifestObject,
	readHookDocuments,
	readManifestDocuments,
	resolveManifestObjects,
} from '../../manifest/objects.ts';
import type {Redactor} from '../../redact/types.ts';
import type {History} from '../../release/history/types.ts';
import {identifyCluster} from '../../session/identity.ts';
import type {LoadedHistory} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {mapConcurrently} from '../../shared/concurrency.ts';
import type {JsonValue} from '../../shared/json.ts';
import {drainSteps, type ProgressStep} from '../../shared/progress.ts';
import {fail, notRequested, ok, toKnown, toUnknown, type MaybeKnown, type Result} from '../../shared/result.ts';
import type {PlannedObject} from '../plan/types.ts';
import {getApplyMethod, type ApplyFacts} from './apply-facts.ts';
import type {DryRunResult, DryRunConflict} from './dry-run-result.ts';
import {type HelmContext, getKnownResource, keepLast} from '../plan/context.ts';
import {buildDesiredHook, listRetainedRollbackHooks} from './hook-objects.ts';

export type ReleaseState = Pick<LoadedHistory, 'history' | 'serverTime'> & {
	readonly facts: Pick<HelmContext, 'lock' | 'owners' | 'localRun' | 'gitops'>;
};

type HelmRequest = Pick<HelmContext, 'acknowledge'> & {
	readonly operation: PolicyOperation;
	readonly flags: PolicyFlags;
};

/** Identifies the cluster and Helm, and resolves the policy. */
export const collectHelmContext = async (
	session: Session,
	{history, serverTime, facts: triageFacts}: ReleaseState,
	{operation, acknowledge, flags}: HelmRequest,
	signal: AbortSignal,
): Promise<Result<HelmContext>> => {
	const {release} = history;
	const {backend, readOnly, clientDead, staleAfter, location} = session;
	const cluster = await identifyCluster(session, release.namespace ?? location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	// A missing Helm binary or an unrecognized version becomes a blocker, so planning can continue.
	const helm = await session.helm?.find(signal);
	return ok({
		release,
		history,
		lock: triageFacts.lock,
		localRun: triageFacts.localRun,
		clientDead,
		now: serverTime,
		staleAfter,
		acknowledge,
		owners: triageFacts.owners,
		gitops: triageFacts.gitops,
		helm: helm?.ok === true ? helm.value : null,
		helmProblem: helm?.ok === false ? helm.problem : null,
		cluster: cluster.value,
		helmFlags: location.helmFlags,
		policy: resolvePolicy(
			operation,
			{...cluster.value, name: release.name, isOwned: triageFacts.owners.length > 0},
			session.config.policies,
			flags,
		),
		policies: session.config.policies,
		protection: session.config.protection,
		backend,
		readOnly,
	});
};

export const failWithoutRecords = ({location}: Session, {release}: History, verb: string): ReturnType<typeof fail> =>
	fail(
		'not-found',
		`Cannot ${verb} ${release.name}: it has no release records.`,
		`Run \`helm-triage triage ${release.namespace ?? location.namespace}/${release.name}\` for recovery options.`,
	);

export const planningInterruptedFailure = fail('interrupted', 'Planning was interrupted. Nothing was changed.');

/** Fails with `interrupted` after an abort, because the plan may be based on incomplete data. */
export const finishPlanning = <P>(plan: P | null, signal: AbortSignal): Result<P> =>
	signal.aborted || plan === null ? planningInterruptedFailure : ok(plan);

const maxConcurrentDryRuns = 32;

/** A resource to dry-run, including the metadata that Helm adds. */
type DryRunTarget = Pick<PlannedObject, 'address' | 'wanted'>;

function toDryRunResult(result: Result<DryRunApplyResult>, conflicts: readonly DryRunConflict[]): DryRunResult {
	if (!result.ok) {
		return {kind: 'not-tried', why: result.problem.message};
	}

	const response = result.value;
	if (response.kind === 'applied') {
		return {kind: 'applied', value: response.value, conflicts};
	}

	// A forced apply should never conflict, so this response is inconclusive.
	if (response.kind === 'conflict') {
		return {kind: 'not-tried', why: response.message};
	}

	return response.code === 'dry-run-forbidden'
		? {kind: 'not-tried', why: `an admission webhook does not support dry runs: ${response.message}`}
		: response;
}

/**
 * Applies without force to find conflicts. If there are any, retries with force to get the merged result and see
 * whether the server accepts it.
 */
const dryRunResource = async (
	cluster: Cluster,
	{wanted: desired}: DryRunTarget,
	signal: AbortSignal,
): Promise<DryRunResult> => {
	const unforced = await cluster.dryRunApply({object: desired, force: false, manager: 'helm'}, signal);
	return unforced.ok && unforced.value.kind === 'conflict'
		? toDryRunResult(
				await cluster.dryRunApply({object: desired, force: true, manager: 'helm'}, signal),
				unforced.value.conflicts,
			)
		: toDryRunResult(unforced, []);
};

/** Runs a server-side dry run for each resource. Without an API server, as in a dump, every result is `not-tried`. */
export async function* dryRunResources(
	cluster: Cluster,
	targets: readonly DryRunTarget[],
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, ReadonlyMap<string, DryRunResult>, void> {
	const entries = yield* mapConcurrently(
		targets,
		{limit: maxConcurrentDryRuns, what: 'running server-side dry runs'},
		async target => [target.address, await dryRunResource(cluster, target, signal)] as const,
		() => signal.aborted,
	);
	return new Map(entries.filter(entry => entry !== null));
}

type AddressedResource = ObjectName & {readonly address: string};

const toKnownResource = (response: Result<ResourceLookup>, {kind}: AddressedResource): MaybeKnown<JsonValue> => {
	if (!response.ok) {
		return toUnknown(response.problem, `get ${kind}`);
	}

	const lookup = response.value;
	return lookup.found === 'unseen' ? notRequested : toKnown(lookup.found === 'here' ? lookup.value : null);
};

/**
 * Reads live resources, keyed by address, and registers their secrets with the redactor. A resource that cannot be read
 * is unknown, never absent.
 */
export const readResourcesByAddress = async (
	objects: readonly AddressedResource[],
	cluster: Cluster,
	redactor: Redactor,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, MaybeKnown<JsonValue>>> => {
	const responses = await cluster.read(objects, signal);
	const live = new Map(
		objects.map((object, index) => [object.address, toKnownResource(responses[index]!, object)] as const),
	);
	for (const found of live.values()) {
		if (found.known && found.value !== null) {
			redactor.learnJson(found.value);
		}
	}

	return live;
};

export const dryRunExistingHooks = async (
	cluster: Cluster,
	objects: readonly ManifestObject[],
	live: ReadonlyMap<string, MaybeKnown<JsonValue>>,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, DryRunResult>> => {
	const existing = objects.filter(({address}) => getKnownResource(live.get(address)) !== null);
	return drainSteps(
		dryRunResources(
			cluster,
			existing.map(object => ({address: object.address, wanted: buildDesiredHook(object)})),
			signal,
		),
	);
};

/**
 * Reads resources left by earlier hook runs that could conflict with the target revision's hooks. With server-side
 * apply, also dry-runs each hook against the existing resource.
 */
export const readExistingHookResources = async (
	cluster: Cluster,
	facts: ApplyFacts,
	redactor: Redactor,
	signal: AbortSignal,
): Promise<ApplyFacts['hookObjects']> => {
	const hooks = listRetainedRollbackHooks(facts).map(({object}) => object);
	const objects = keepLast(hooks, ({address}) => address);
	if (objects.length === 0) {
		return new Map();
	}

	const live = await readResourcesByAddress(objects, cluster, redactor, signal);
	const dryRunResults =
		getApplyMethod(facts) === 'ssa'
			? await dryRunExistingHooks(cluster, objects, live, signal)
			: new Map<string, DryRunResult>();
	return new Map(
		Array.from(live, ([key, found]) => [key, {live: found, dryRunResult: dryRunResults.get(key) ?? null}]),
	);
};

/** Reads the resources of a revision, hooks included, that `isWanted` selects. Leaves out missing and unread ones. */
export async function readRevisionResources(
	{cluster, redactor}: Session,
	release: Release | null,
	{namespace, isWanted}: {readonly namespace: string; readonly isWanted: (object: ManifestObject) => boolean},
	signal: AbortSignal,
): Promise<ReadonlyArray<ManifestObject & {readonly live: JsonValue}>> {
	const documents = [
		...(await readManifestDocuments(release?.manifest ?? '', signal)),
		...(await readHookDocuments(release?.hooks ?? [], signal)),
	];
	const objects = resolveManifestObjects(documents, namespace, null).filter(object => isWanted(object));
	const found = cluster === null ? null : await readResourcesByAddress(objects, cluster, redactor, signal);
	return objects
		.map(object => ({...object, live: getKnownResource(found?.get(object.address))}))
		.filter(({live}) => live !== null);
}
