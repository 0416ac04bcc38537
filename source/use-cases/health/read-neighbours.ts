import {parseWarningEvents} from '../../core/health/events.ts';
import type {NamespaceHealthInputs} from '../../core/health/judge-object.ts';
import {isApiObject, type ApiObject} from '../../core/object/api-value.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {TaskUpdate} from '../../ports/step.ts';
import {mapConcurrently} from '../in-parallel.ts';
import {toReadFailure, type ReadFailure} from '../unread.ts';
import {maxEventsPerNamespace, type RelatedResourceQuery, type RelatedResourceType} from './neighbour-queries.ts';

const maxConcurrentLists = 4;

type RelatedListResponse = {readonly asked: RelatedResourceQuery; readonly result: Result<readonly JsonValue[]>};

/** The related resources by namespace, and the errors from reading them. */
export type RelatedResourcesResult = {
	readonly of: (namespace: string | null) => NamespaceHealthInputs;
	readonly readErrors: readonly ReadFailure[];
};

/** Retries events as `events.k8s.io/v1`, because a folder may contain them in that format. */
const listRelatedResources = async (cluster: Cluster, request: RelatedResourceQuery, signal: AbortSignal): Promise<RelatedListResponse> => {
	const listVersion = async (apiVersion: string): Promise<RelatedListResponse['result']> => cluster.list({...request.query, apiVersion}, signal);
	const result = await listVersion(request.query.apiVersion);
	const shouldTryEventsApi = request.part === 'events' && !result.ok && result.problem.code === 'not-found';
	return {asked: request, result: shouldTryEventsApi ? await listVersion('events.k8s.io/v1') : result};
};

const toListReadErrors = ({asked: {part: resourceType, title, verb}, result}: RelatedListResponse): readonly ReadFailure[] => {
	if (!result.ok) {
		return [toReadFailure(title, verb, result.problem)];
	}

	return resourceType === 'events' && result.value.length >= maxEventsPerNamespace ? [{what: `${title}: only the first ${maxEventsPerNamespace} were read`, verb: null}] : [];
};

/**
 * Runs the list requests concurrently. Failed requests are reported as read errors.
 *
 * Errors: `interrupted`.
 */
export async function * readHealthRelatedResources(cluster: Cluster, queries: readonly RelatedResourceQuery[], now: number, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, Result<RelatedResourcesResult>, void> {
	const requests = mapConcurrently(queries, maxConcurrentLists, async request => listRelatedResources(cluster, request, signal), () => signal.aborted);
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
			const response = responses.find(({asked: request}) => request.part === resourceType && request.namespace === namespace);
			return response?.result.ok === true ? response.result.value.filter(object => isApiObject(object)) : null;
		};

		return ok({
			of: namespace => ({
				pods: namespace === null ? [] : getItems('pods', namespace),
				between: [...getItems('replicaSets', namespace) ?? [], ...getItems('jobs', namespace) ?? []],
				warnings: parseWarningEvents((getItems('events', namespace) ?? []) as readonly JsonValue[]),
				classes: getItems('classes', null),
				now,
			}),
			readErrors: responses.flatMap(response => toListReadErrors(response)),
		});
	}
}
