import {isControlledBy} from '../../graph/owners.ts';
import {getNamespace, mapAt} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {type Mapping, isMapping, type ApiObject} from '../../shared/json.ts';
import {forwardProgress, type ProgressStep} from '../../shared/progress.ts';
import {ok, type Result, fail} from '../../shared/result.ts';
import {collectReleaseFacts, type ReleaseFacts} from '../../triage/pipeline.ts';
import type {Triage} from '../../triage/types.ts';

/** Triage plans its options from the facts and the cache that it already has. */
export type DiagnosedSession = CachedSession & {
	readonly diagnosed: ReleaseFacts;
	/** The diagnosis before any option was planned, which saves evaluating it again. */
	readonly unplanned?: Triage;
};

/** Lets the caller of an action use the facts that the action collects. */
export type FactListener = {readonly onFacts?: (read: Result<ReleaseFacts>) => void};

export const isDiagnosed = (session: Session): session is DiagnosedSession => 'diagnosed' in session;

/** Shares reads, so that the diagnosis and the plan see the same cluster state. */
export const openPlanningSession = (session: Session): CachedSession =>
	isDiagnosed(session) ? session : createCachedSession(session);

export async function* collectFactsForPlan(
	session: CachedSession & FactListener,
	query: ReleaseQuery & {readonly sampleLogs?: boolean},
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<ReleaseFacts>, void> {
	const read = isDiagnosed(session)
		? ok(session.diagnosed)
		: yield* forwardProgress(collectReleaseFacts(session, {...query, live: true}, signal, session));
	session.onFacts?.(read);
	return read;
}

/** Reads one resource. The value is null if it was not found. */
export async function readLiveResource(
	{cluster}: Pick<Session, 'cluster'>,
	name: ObjectName,
	signal: AbortSignal,
): Promise<Result<Mapping | null>> {
	const [read = fail('read-only', 'Cannot apply the plan without a cluster connection.')] =
		(await cluster?.read([name], signal)) ?? [];
	return read.ok ? ok(read.value.found === 'here' && isMapping(read.value.value) ? read.value.value : null) : read;
}

export async function listWorkloadPods(
	cluster: Cluster,
	workload: ApiObject,
	signal: AbortSignal,
	{usesSelector = true} = {},
): Promise<Result<readonly Mapping[]>> {
	const labels = Object.entries(mapAt(workload, 'spec.selector.matchLabels'));
	const labelSelector = labels.length === 0 || !usesSelector ? null : labels.map(label => label.join('=')).join(',');
	const pods = await cluster.list(buildListQuery('v1', 'Pod', getNamespace(workload), {labelSelector}), signal);
	return pods.ok ? ok(pods.value.filter(pod => isMapping(pod)).filter(pod => isControlledBy(pod, workload))) : pods;
}
