import {commonChartKinds} from '../../drift/related-objects.ts';
import {isControlledBy} from '../../graph/owners.ts';
import {logLimits, LogReader} from '../../health/logs/reader.ts';
import {getName, listAt, textAt} from '../../kubernetes/fields.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster, LogQuery, ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress, resolveResourceArgument} from '../../manifest/address.ts';
import type {ServedApiSnapshot} from '../../manifest/map-api-versions.ts';
import {getTargetNamespace, isMisplacedRecord} from '../../release/history/identity.ts';
import type {History, ReleaseReference} from '../../release/history/types.ts';
import {findSameNameReleases, type ReleaseQuery} from '../../session/find-release.ts';
import type {Session} from '../../session/types.ts';
import {isApiObject} from '../../shared/json.ts';
import type {AsyncTask, TaskUpdate} from '../../shared/progress.ts';
import {ok, type Result} from '../../shared/result.ts';
import type {RepairOptions, RepairSuggestion} from '../../triage/repairs.ts';
import {collectFactsForPlan, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget} from '../plan/types.ts';
import {
	getControllerKeywords,
	listThirdPartyFinalizers,
	matchController,
	type ControllerSearchResult,
} from '../preflight/finalizer-controller.ts';
import {planWrites} from '../writes/collect.ts';
import {findStoredHookJobs} from './hook-jobs.ts';
import {buildRepairPlan, suggestRepairs, type RepairPlan} from './plan.ts';
import type {RepairFacts, RepairTarget} from './types.ts';

type AvailableRepairs = {readonly release: ReleaseReference; readonly offers: readonly RepairSuggestion[]};

export async function* listRepairs(
	session: Session,
	{namespace, name}: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<AvailableRepairs> {
	const read = yield* collectFactsForPlan(openPlanningSession(session), {namespace, name}, signal);
	return read.ok ? ok({release: read.value.history.release, offers: suggestRepairs(read.value.facts)}) : read;
}

type JobLog = {readonly pod: string; readonly container: string; readonly text: string};

/** The logs of a Job's pods, with a flag that is set if the pods or any log could not be read. */
type JobLogs = {readonly logs: readonly JobLog[]; readonly isUnreadable: boolean};

/**
 * Reads the log tail of every container in a Job's pods. Containers that never ran, or whose logs the node discarded,
 * are omitted.
 */
export const readJobLogs = async (
	session: Pick<Session, 'redactor'> & {readonly cluster: Cluster},
	{kind, namespace, name}: ObjectName,
	limits: Pick<LogQuery, 'lines' | 'bytes' | 'timestamps'>,
	signal: AbortSignal,
): Promise<JobLogs> => {
	// Triage lists all pods of the namespace too, so a plan finds this list in the cache.
	const pods = await session.cluster.list(buildListQuery('v1', 'Pod', namespace), signal);
	if (!pods.ok) {
		return {logs: [], isUnreadable: pods.problem.code !== 'not-found'};
	}

	const reader = new LogReader(session);
	const sources = pods.value
		.filter(item => isApiObject(item))
		.filter(pod => isControlledBy(pod, {kind, metadata: {name}}))
		.flatMap(live =>
			[...listAt(live, 'spec.initContainers'), ...listAt(live, 'spec.containers')]
				.flatMap(container => textAt(container, 'name') ?? [])
				.map(container => ({live, pod: getName(live), container})),
		);
	const reads = await Promise.all(
		sources.map(async source =>
			reader.readUnredacted({...source, ...limits, namespace: namespace ?? '', previous: false}, signal),
		),
	);
	const logs = sources.flatMap(({pod, container}, index) => {
		const read = reads[index]!;
		const lines = read.ok ? (read.value.lines ?? []) : [];
		return lines.length === 0 ? [] : [{pod, container, text: `${lines.join('\n')}\n`}];
	});
	return {logs, isUnreadable: reads.some(read => !read.ok)};
};

/** The cluster state needed to repair live resources. Empty for repairs that edit only release records. */
type RepairTargetFacts = Pick<RepairFacts, 'live' | 'readErrors' | 'controller'>;

/**
 * Resolves the resources that the user specified. The `hook-jobs` repair defaults to all of the release's hook Jobs.
 */
const resolveRepairTargets = (
	{history, choice: {fix, objects}, location: defaultNamespace}: RepairTargetQuery,
	kinds: readonly ServedKind[] | null,
): readonly ObjectName[] => {
	const named = objects.flatMap(text => resolveResourceArgument(text, kinds ?? commonChartKinds, defaultNamespace));
	const requested = [...new Map(named.map(name => [formatResourceAddress(name), name])).values()];
	if (fix === 'finalizer') {
		return requested;
	}

	const stored = findStoredHookJobs(history);
	return objects.length === 0
		? stored.values().toArray()
		: requested.filter(name => stored.has(formatResourceAddress(name)));
};

/** Searches workloads in all namespaces for the controller likely to handle a finalizer. */
export const findFinalizerController = async (
	cluster: Cluster,
	{live}: Pick<RepairTarget, 'live'>,
	finalizer: string,
	signal: AbortSignal,
): Promise<ControllerSearchResult> => {
	const writer = listThirdPartyFinalizers(live).find(({name}) => name === finalizer)?.writer ?? null;
	const tokens = getControllerKeywords(finalizer, writer);
	const lists = await Promise.all(
		['Deployment', 'StatefulSet', 'DaemonSet'].map(async kind =>
			cluster.list(buildListQuery('apps/v1', kind, null), signal),
		),
	);
	return {
		found: lists.flatMap(list =>
			list.ok
				? list.value.map(workload => matchController(workload, tokens)).filter(found => found !== null)
				: [],
		),
		isUnreadable: tokens.length === 0 || lists.some(list => !list.ok),
	};
};

/** The same request as triage makes, so that a log it has read is not read again. */
const logProbeLimits = {...logLimits, timestamps: true} as const;

/** Includes the default namespace for resources specified without one. */
type RepairTargetQuery = {readonly history: History; readonly choice: RepairOptions; readonly location: string};

/**
 * Reads the resources to repair and registers their secrets with the redactor. Also checks whether a Job has logs to
 * back up and whether a finalizer's controller is running.
 */
const readRepairTargets = async (
	{cluster, redactor}: Session,
	{history, choice, location: defaultNamespace}: RepairTargetQuery,
	signal: AbortSignal,
): Promise<RepairTargetFacts> => {
	if (cluster === null || (choice.fix !== 'hook-jobs' && choice.fix !== 'finalizer')) {
		return {live: [], readErrors: [], controller: null};
	}

	const discovery = await cluster.discover(signal);
	const names = resolveRepairTargets(
		{history, choice, location: defaultNamespace},
		discovery.ok ? discovery.value.kinds : null,
	);
	const responses = await cluster.read(names, signal);
	const live: RepairTarget[] = [];
	const unread: string[] = [];
	for (const [index, name] of names.entries()) {
		const response = responses[index]!;
		if (!response.ok) {
			unread.push(`${formatResourceAddress(name)} could not be read: ${response.problem.message}`);
		} else if (response.value.found === 'here') {
			redactor.learnJson(response.value.value);
			const read =
				choice.fix === 'hook-jobs'
					? await readJobLogs({cluster, redactor}, name, logProbeLimits, signal)
					: null;
			const logs = read && (read.isUnreadable ? 'unreadable' : read.logs.length === 0 ? 'none' : 'there');
			live.push({address: formatResourceAddress(name), name, live: response.value.value, logs});
		}
	}

	const [first] = live;
	const controller =
		choice.finalizer === null || first === undefined
			? null
			: await findFinalizerController(cluster, first, choice.finalizer, signal);
	return {live, readErrors: unread, controller};
};

type RepairInput = PlanTarget & Pick<RepairFacts, 'choice' | 'suspend'>;

/**
 * Lists the namespaces of other releases with this name. Searches only if a record's payload names a different
 * namespace.
 */
async function* findOriginalNamespaces(
	session: Session,
	history: History,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, readonly string[] | null, void> {
	if (!history.revisions.some(revision => isMisplacedRecord(revision))) {
		return null;
	}

	const found = yield* findSameNameReleases(session, history.release, signal);
	return found.known ? found.value.flatMap(({namespace}) => namespace ?? []) : null;
}

/** Returns null for a dump without API discovery data. */
const discoverServedApis = async (
	{cluster, backend}: Session,
	signal: AbortSignal,
): Promise<Result<ServedApiSnapshot | null>> => {
	const discovery = (await cluster?.discover(signal)) ?? null;
	if (discovery === null || (!discovery.ok && backend === 'folder')) {
		return ok(null);
	}

	return discovery.ok
		? ok({
				kinds: discovery.value.kinds,
				silent: new Set(discovery.value.unavailableGroups.map(apiVersion => getApiGroup(apiVersion))),
			})
		: discovery;
};

/** Plans a repair from the release records and live resources. Makes no changes. */
export async function* planRepair(
	session: Session,
	{namespace, name, choice, acknowledge, suspend = false}: RepairInput,
	signal: AbortSignal,
): AsyncTask<RepairPlan> {
	const cachedSession = openPlanningSession(session);
	const read = yield* collectFactsForPlan(cachedSession, {namespace, name}, signal);
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	const originals = yield* findOriginalNamespaces(session, history, signal);
	const served = choice.fix === 'apis' ? await discoverServedApis(cachedSession, signal) : ok(null);
	if (!served.ok) {
		return served;
	}

	const location = getTargetNamespace(history.release) ?? session.location.namespace;
	const found = await readRepairTargets(cachedSession, {history, choice, location}, signal);
	const repair = {...found, history, facts, choice, originals, served: served.value, acknowledge, suspend};
	return planWrites(cachedSession, repair, context => buildRepairPlan({...repair, ...context}), signal);
}
