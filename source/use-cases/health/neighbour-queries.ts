import {hasJobs, hasReplicaSets, isPvcKind, mayHavePods} from '../../core/health/kinds-with-pods.ts';
import type {ListQuery} from '../../ports/cluster.ts';
import type {HealthTarget} from './target.ts';

export type RelatedResourceType = 'pods' | 'replicaSets' | 'jobs' | 'events' | 'classes';

/** A list request with its display name (`title`) and the permission that it requires (`verb`). */
export type RelatedResourceQuery = {readonly part: RelatedResourceType; readonly namespace: string | null; readonly title: string; readonly verb: string; readonly query: ListQuery};

const relatedResourceKinds: Readonly<Record<RelatedResourceType, Pick<RelatedResourceQuery, 'title' | 'verb'> & Pick<ListQuery, 'apiVersion' | 'kind'>>> = {
	pods: {title: 'pods', verb: 'list pods', apiVersion: 'v1', kind: 'Pod'},
	replicaSets: {title: 'ReplicaSets (needed to find Deployment pods)', verb: 'list replicasets.apps', apiVersion: 'apps/v1', kind: 'ReplicaSet'},
	jobs: {title: 'Jobs (needed to find CronJob pods)', verb: 'list jobs.batch', apiVersion: 'batch/v1', kind: 'Job'},
	events: {title: 'warning events', verb: 'list events', apiVersion: 'v1', kind: 'Event'},
	classes: {title: 'StorageClasses (needed to check PersistentVolumeClaims)', verb: 'list storageclasses.storage.k8s.io', apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass'},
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
		query: {apiVersion, kind, namespace, labelSelector: null, fieldSelector: resourceType === 'events' ? 'type=Warning' : null, limit: resourceType === 'events' ? maxEventsPerNamespace : null},
	};
};

/** Builds the list requests needed to check the health of these resources, at most one per kind and namespace. */
export const buildHealthQueries = (objects: readonly HealthTarget[], getNamespace: (object: HealthTarget) => string | null): readonly RelatedResourceQuery[] => {
	const byNamespace = Map.groupBy(objects, object => getNamespace(object));
	const queries: RelatedResourceQuery[] = objects.some(object => isPvcKind(object)) ? [buildRelatedQuery('classes', null)] : [];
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
		queries.push(...requirements.filter(([, isRequired]) => isRequired).map(([resourceType]) => buildRelatedQuery(resourceType, namespace)));
	}

	return queries;
};
