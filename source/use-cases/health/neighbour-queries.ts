import {hasJobs, hasReplicaSets, isClaim, mayHavePods} from '../../core/health/kinds-with-pods.ts';
import type {ListQuery} from '../../ports/cluster.ts';
import type {HealthTarget} from './target.ts';

export type Part = 'pods' | 'replicaSets' | 'jobs' | 'events' | 'classes';

/** A list request with its display name (`title`) and the permission that it requires (`verb`). */
export type NeighbourQuery = {readonly part: Part; readonly namespace: string | null; readonly title: string; readonly verb: string; readonly query: ListQuery};

const kinds: Readonly<Record<Part, Pick<NeighbourQuery, 'title' | 'verb'> & Pick<ListQuery, 'apiVersion' | 'kind'>>> = {
	pods: {title: 'pods', verb: 'list pods', apiVersion: 'v1', kind: 'Pod'},
	replicaSets: {title: 'ReplicaSets (needed to find Deployment pods)', verb: 'list replicasets.apps', apiVersion: 'apps/v1', kind: 'ReplicaSet'},
	jobs: {title: 'Jobs (needed to find CronJob pods)', verb: 'list jobs.batch', apiVersion: 'batch/v1', kind: 'Job'},
	events: {title: 'warning events', verb: 'list events', apiVersion: 'v1', kind: 'Event'},
	classes: {title: 'StorageClasses (needed to check PersistentVolumeClaims)', verb: 'list storageclasses.storage.k8s.io', apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass'},
};

/** Limits the cost of reading a namespace during an event storm. */
export const mostEvents = 5000;

const queryOf = (part: Part, namespace: string | null): NeighbourQuery => {
	const {title, verb, apiVersion, kind} = kinds[part];
	return {
		part,
		namespace,
		title: namespace === null ? title : `${title} in ${namespace}`,
		verb,
		query: {apiVersion, kind, namespace, labelSelector: null, fieldSelector: part === 'events' ? 'type=Warning' : null, limit: part === 'events' ? mostEvents : null},
	};
};

/** Builds the list requests needed to check the health of these resources, at most one per kind and namespace. */
export const neighbourQueries = (objects: readonly HealthTarget[], namespaceOf: (object: HealthTarget) => string | null): readonly NeighbourQuery[] => {
	const byNamespace = Map.groupBy(objects, object => namespaceOf(object));
	const queries: NeighbourQuery[] = objects.some(object => isClaim(object)) ? [queryOf('classes', null)] : [];
	for (const [namespace, there] of byNamespace) {
		if (namespace === null) {
			continue;
		}

		const wanted = [
			['pods', there.some(object => mayHavePods(object) || isClaim(object))],
			['replicaSets', there.some(object => hasReplicaSets(object))],
			['jobs', there.some(object => hasJobs(object))],
			['events', true],
		] as const;
		queries.push(...wanted.filter(([, isWanted]) => isWanted).map(([part]) => queryOf(part, namespace)));
	}

	return queries;
};
