import {objectAt} from '../kubernetes/fields.ts';
import {parseLogLine} from '../kubernetes/log-lines.ts';
import {findConditionWithStatus} from '../kubernetes/object-fields.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ListQuery} from '../kubernetes/types.ts';
import {toReadFailure, type ReadFailure} from '../session/read-errors.ts';
import type {Session} from '../session/types.ts';
import {mapConcurrently} from '../shared/concurrency.ts';
import {getNonEmptyStringField, getObjectField, isApiObject, type ApiObject, type JsonValue} from '../shared/json.ts';
import {forwardProgress, type AsyncTask, type TaskUpdate} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {createHealthEvaluator, type EvaluatedResource, type NamespaceHealthInputs} from './evaluate.ts';
import {parseWarningEvents} from './events.ts';
import {readLogs, type LogScope} from './logs/collect.ts';
import {hasJobs, hasReplicaSets, isPvcKind, maxListedPods, mayHavePods, toPodSummaries} from './owned-pods.ts';
import type {ContainerLog, Health} from './types.ts';

export type HealthTarget = ObjectName & {
	readonly address: string;
	/** The complete live resource, or null if it could not be read. */
	readonly live: JsonValue;
};

type RelatedResourceType = 'pods' | 'replicaSets' | 'jobs' | 'events' | 'classes';

/** A list request with its display name (`title`) and the permission that it requires (`verb`). */
type RelatedResourceQuery = {
	readonly part: RelatedResourceType;
	readonly namespace: string | null;
	readonly title: string;
	readonly verb: string;
	readonly query: ListQuery;
};

const relatedResourceKinds: Readonly<
	Record<RelatedResourceType, Pick<RelatedResourceQuery, 'title' | 'verb'> & Pick<ListQuery, 'apiVersion' | 'kind'>>
> = {
	pods: {title: 'pods', verb: 'list pods', apiVersion: 'v1', kind: 'Pod'},
	replicaSets: {
		title: 'ReplicaSets (needed to find Deployment pods)',
		verb: 'list replicasets.apps',
		apiVersion: 'apps/v1',
		kind: 'ReplicaSet',
	},
	jobs: {title: 'Jobs (needed to find CronJob pods)', verb: 'list jobs.batch', apiVersion: 'batch/v1', kind: 'Job'},
	events: {title: 'warning events', verb: 'list events', apiVersion: 'v1', kind: 'Event'},
	classes: {
		title: 'StorageClasses (needed to check PersistentVolumeClaims)',
		verb: 'list storageclasses.storage.k8s.io',
		apiVersion: 'storage.k8s.io/v1',
		kind: 'StorageClass',
	},
};

/** Limits the cost of reading a namespace during an event storm. */
export const maxEventsPerNamespace = 5000;

const buildRelatedQuery = (resourceType: RelatedResourceType, namespace: string | null): RelatedResourceQuery => {
	const {title, verb, apiVersion, kind} = relatedResourceKinds[resourceType];
	return {
		part: resourceType,
		namespace,
		title: namespace === null ? title : `${title} in ${namespace}`,
		verb,
		query: {
			apiVersion,
			kind,
			namespace,
			labelSelector: null,
			fieldSelector: resourceType === 'events' ? 'type=Warning' : null,
			limit: resourceType === 'events' ? maxEventsPerNamespace : null,
		},
	};
};

/** Builds the list requests needed to check the health of these resources, at most one per kind and namespace. */
const buildHealthQueries = (
	objects: readonly HealthTarget[],
	getNamespace: (object: HealthTarget) => string | null,
): readonly RelatedResourceQuery[] => {
	const byNamespace = Map.groupBy(objects, object => getNamespace(object));
	const queries: RelatedResourceQuery[] = objects.some(object => isPvcKind(object))
		? [buildRelatedQuery('classes', null)]
		: [];
	for (const [namespace, namespaceObjects] of byNamespace) {
		if (namespace === null) {
			continue;
		}

		const requirements = [
			['pods', namespaceObjects.some(object => mayHavePods(object) || isPvcKind(object))],
			['replicaSets', namespaceObjects.some(object => hasReplicaSets(object))],
			['jobs', namespaceObjects.some(object => hasJobs(object))],
			['events', true],
		] as const;
		queries.push(
			...requirements
				.filter(([, isRequired]) => isRequired)
				.map(([resourceType]) => buildRelatedQuery(resourceType, namespace)),
		);
	}

	return queries;
};

/** Starts the lists that `inspectHealth` will need for these resources. Pass a cluster that caches its reads. */
export const prefetchHealthInputs = (
	cluster: Cluster,
	objects: ReadonlyArray<Omit<HealthTarget, 'live'>>,
	signal: AbortSignal,
): void => {
	for (const {query} of buildHealthQueries(
		objects.map(object => ({...object, live: null})),
		({namespace}) => namespace,
	)) {
		void cluster.list(query, signal);
	}
};

const maxConcurrentLists = 16;

type RelatedListResponse = {readonly asked: RelatedResourceQuery; readonly result: Result<readonly JsonValue[]>};

/** The related resources by namespace, and the errors from reading them. */
type RelatedResourcesResult = {
	readonly of: (namespace: string | null) => NamespaceHealthInputs;
	readonly readErrors: readonly ReadFailure[];
};

/** Retries events as `events.k8s.io/v1`, because a folder may contain them in that format. */
const listRelatedResources = async (
	cluster: Cluster,
	request: RelatedResourceQuery,
	signal: AbortSignal,
): Promise<RelatedListResponse> => {
	const listVersion = async (apiVersion: string): Promise<RelatedListResponse['result']> =>
		cluster.list({...request.query, apiVersion}, signal);
	const result = await listVersion(request.query.apiVersion);
	const shouldTryEventsApi = request.part === 'events' && !result.ok && result.problem.code === 'not-found';
	return {asked: request, result: shouldTryEventsApi ? await listVersion('events.k8s.io/v1') : result};
};

const toListReadErrors = ({
	asked: {part: resourceType, title, verb},
	result,
}: RelatedListResponse): readonly ReadFailure[] => {
	if (!result.ok) {
		return [toReadFailure(title, verb, result.problem)];
	}

	return resourceType === 'events' && result.value.length >= maxEventsPerNamespace
		? [{what: `${title}: only the first ${maxEventsPerNamespace} were read`, verb: null}]
		: [];
};

/**
 * Runs the list requests concurrently. Failed requests are reported as read errors.
 *
 * Errors: `interrupted`.
 */
async function* readHealthRelatedResources(
	cluster: Cluster,
	queries: readonly RelatedResourceQuery[],
	now: number,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<RelatedResourcesResult>, void> {
	const requests = mapConcurrently(
		queries,
		maxConcurrentLists,
		async request => listRelatedResources(cluster, request, signal),
		() => signal.aborted,
	);
	for (;;) {
		const step = await requests.next();
		if (!step.done) {
			yield {kind: 'progress', what: 'reading pods and events', done: step.value, total: queries.length};
			continue;
		}

		if (signal.aborted) {
			return fail('interrupted', 'Reading pods and events was interrupted.');
		}

		const responses = step.value.filter(response => response !== null);
		const getItems = (resourceType: RelatedResourceType, namespace: string | null): readonly ApiObject[] | null => {
			const response = responses.find(
				({asked: request}) => request.part === resourceType && request.namespace === namespace,
			);
			return response?.result.ok === true ? response.result.value.filter(object => isApiObject(object)) : null;
		};

		return ok({
			of: namespace => ({
				pods: namespace === null ? [] : getItems('pods', namespace),
				between: [...(getItems('replicaSets', namespace) ?? []), ...(getItems('jobs', namespace) ?? [])],
				warnings: parseWarningEvents((getItems('events', namespace) ?? []) as readonly JsonValue[]),
				classes: getItems('classes', null),
				now,
			}),
			readErrors: responses.flatMap(response => toListReadErrors(response)),
		});
	}
}

/** Conditions, termination messages and events can echo configured values, including passwords. */
function registerSecrets(redactor: Session['redactor'], live: JsonValue, {pods, events}: EvaluatedResource): void {
	redactor.learnJson(live);
	for (const [index, pod] of (pods ?? []).slice(0, maxListedPods).entries()) {
		redactor.keep(pod.name);
		if (pod.reason !== null) {
			// Replicas share their spec.
			redactor.learnJson((index === 0 ? {...pod.live, metadata: {}} : objectAt(pod.live, 'status')) as JsonValue);
		}
	}

	for (const {object, message} of events) {
		redactor.keep(object.split('/').at(-1)!);
		redactor.learnJson({message});
	}
}

const maxShownLogLines = 20;

/** Health by resource address, and the data that could not be read. */
export type HealthInspection = {
	readonly health: ReadonlyMap<string, Health>;
	/** The pods, pod owners and events that were read in a namespace. */
	readonly getRelated: RelatedResourcesResult['of'];
	readonly logs: ReadonlyMap<string, readonly ContainerLog[]>;
	readonly readErrors: readonly ReadFailure[];
};

type HealthSession = Pick<Session, 'cluster' | 'clock' | 'redactor'>;

const emptyRelatedResources: Omit<NamespaceHealthInputs, 'now'> = {
	pods: null,
	between: [],
	warnings: [],
	classes: null,
};

/** The live resource's own namespace takes precedence over the one used to look it up. */
const getHealthTargetNamespace = ({namespace, live}: HealthTarget): string | null =>
	isApiObject(live)
		? (getNonEmptyStringField(getObjectField(live, 'metadata'), 'namespace') ?? namespace)
		: namespace;

/**
 * Evaluates the health of each live resource, with its pods, warning events and log tails from the least healthy
 * containers.
 * Pods, ReplicaSets, Jobs and events are listed at most once per namespace. If they are unavailable, that is reported
 * and health is based on the resource alone. Text is returned unredacted, with its secrets registered with the
 * redactor. Errors: `interrupted`.
 */
export async function* inspectHealth(
	{cluster, clock, redactor}: HealthSession,
	objects: readonly HealthTarget[],
	signal: AbortSignal,
	logScope: LogScope = 'failing',
): AsyncTask<HealthInspection> {
	const now = clock.now();
	const read =
		cluster === null
			? null
			: yield* forwardProgress(
					readHealthRelatedResources(
						cluster,
						buildHealthQueries(objects, getHealthTargetNamespace),
						now,
						signal,
					),
				);
	if (read?.ok === false) {
		return read;
	}

	const related = read?.value ?? {
		of: () => ({...emptyRelatedResources, now}),
		readErrors: [{what: 'pods, events and logs: no cluster connection', verb: null}],
	};
	const results = [...Map.groupBy(objects, getHealthTargetNamespace)].flatMap(([namespace, targets]) => {
		const evaluate = createHealthEvaluator(related.of(namespace));
		return targets.map(({address, live}) => ({address, live, ...evaluate(live)}));
	});
	for (const result of results) {
		registerSecrets(redactor, result.live, result);
	}

	// The failed attempts of a completed Job explain nothing.
	const candidates = results
		.filter(({live}) => isApiObject(live) && findConditionWithStatus(live, 'Complete', 'True') === null)
		.map(({address, pods}) => ({address, pods: pods ?? []}));
	yield {kind: 'progress', what: 'reading logs', done: 0, total: null};
	const {logs, readErrors} =
		cluster === null || logScope === 'none'
			? {logs: new Map<string, readonly ContainerLog[]>(), readErrors: []}
			: await readLogs({cluster, redactor, clock}, candidates, logScope, signal);
	if (signal.aborted) {
		return fail('interrupted', 'The health check was interrupted.');
	}

	return ok({
		health: new Map(
			results.map(({address, status, reason, pods, events}) => {
				const log = logs.get(address)?.find(({purpose, lines}) => purpose === 'failure' && lines.length > 0);
				return [
					address,
					{
						status,
						reason,
						pods: toPodSummaries(pods ?? []),
						podCount: pods?.length ?? null,
						events,
						log: log?.lines.slice(-maxShownLogLines).map(line => parseLogLine(line).text) ?? [],
						logOf: log?.source ?? null,
					},
				] as const;
			}),
		),
		getRelated: related.of,
		logs,
		readErrors: [...related.readErrors, ...readErrors],
	});
}
