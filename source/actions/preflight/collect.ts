import type {PolicyFlags, PolicyOperation} from '../../config/policy.ts';
import {resolvePolicy} from '../../config/resolve-policy.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, ResourceLookup} from '../../kubernetes/types.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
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
import type {DryRunResult, LiveHookResource} from './dry-run-result.ts';
import type {HelmContext} from '../plan/context.ts';
import {buildDesiredHook, listRetainedRollbackHooks} from './hook-objects.ts';

/** A missing Helm binary or an unrecognized version becomes a blocker, so planning can continue. */
const findHelmForPlan = async (
	{helm}: Pick<Session, 'helm'>,
	signal: AbortSignal,
): Promise<Pick<ApplyFacts, 'helm' | 'helmProblem'>> => {
	const found = (await helm?.find(signal)) ?? null;
	if (found === null) {
		return {helm: null, helmProblem: null};
	}

	return found.ok ? {helm: found.value, helmProblem: null} : {helm: null, helmProblem: found.problem};
};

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
		...(await findHelmForPlan(session, signal)),
		cluster: cluster.value,
		helmFlags: location.helmFlags,
		policy: resolvePolicy(
			operation,
			{
				context: cluster.value.context,
				namespace: cluster.value.namespace,
				name: release.name,
				isOwned: triageFacts.owners.length > 0,
			},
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
		`Cannot ${verb} ${release.name}: it has no release records, only resources with its Helm ownership metadata.`,
		`Run \`helm-triage triage ${release.namespace ?? location.namespace}/${release.name}\` for recovery options.`,
	);

export const planningInterruptedFailure = fail('interrupted', 'Planning was interrupted. Nothing was changed.');

/** Fails with `interrupted` after an abort, because the plan may be based on incomplete data. */
export const finishPlanning = <P>(plan: P | null, signal: AbortSignal): Result<P> =>
	signal.aborted || plan === null ? planningInterruptedFailure : ok(plan);

const maxConcurrentDryRuns = 32;

/** A resource to dry-run, including the metadata that Helm adds. */
type DryRunTarget = Pick<PlannedObject, 'address' | 'wanted'>;

const toDryRunResult = (
	result: Result<DryRunApplyResult>,
	conflicts: Extract<DryRunResult, {kind: 'applied'}>['conflicts'],
): DryRunResult => {
	if (!result.ok) {
		return {kind: 'not-tried', why: result.problem.message};
	}

	const response = result.value;
	switch (response.kind) {
		case 'applied': {
			return {kind: 'applied', value: response.value, conflicts};
		}

		case 'conflict': {
			// A forced apply should never conflict, so this response is inconclusive.
			return {kind: 'not-tried', why: response.message};
		}

		case 'refused': {
			return response.code === 'dry-run-forbidden'
				? {kind: 'not-tried', why: `an admission webhook does not support dry runs: ${response.message}`}
				: response;
		}
	}
};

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

	switch (response.value.found) {
		case 'here': {
			return toKnown(response.value.value);
		}

		case 'absent': {
			return toKnown(null);
		}

		case 'unseen': {
			return notRequested;
		}
	}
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

/** The facts that determine which hooks run and how Helm applies them. */
type RollbackHookFacts = Parameters<typeof listRetainedRollbackHooks>[0] & Parameters<typeof getApplyMethod>[0];

/** Runs a server-side dry run for each hook resource that already exists. */
export const dryRunExistingHooks = async (
	cluster: Cluster,
	objects: readonly ManifestObject[],
	live: ReadonlyMap<string, MaybeKnown<JsonValue>>,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, DryRunResult>> => {
	const existing = objects.filter(({address}) => {
		const found = live.get(address);
		return found?.known === true && found.value !== null;
	});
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
	facts: RollbackHookFacts,
	redactor: Redactor,
	signal: AbortSignal,
): Promise<ApplyFacts['hookObjects']> => {
	const objects = new Map(listRetainedRollbackHooks(facts).map(({object}) => [object.address, object]))
		.values()
		.toArray();
	if (objects.length === 0) {
		return new Map();
	}

	const live = await readResourcesByAddress(objects, cluster, redactor, signal);
	const dryRunResults =
		getApplyMethod(facts) === 'ssa'
			? await dryRunExistingHooks(cluster, objects, live, signal)
			: new Map<string, DryRunResult>();
	return new Map(
		live
			.entries()
			.map(([address, found]): readonly [string, LiveHookResource] => [
				address,
				{live: found, dryRunResult: dryRunResults.get(address) ?? null},
			]),
	);
};
