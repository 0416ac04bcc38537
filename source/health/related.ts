/** Lists the pods, pod owners and events that resources are judged by, once per kind and namespace. */
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ListQuery} from '../kubernetes/types.ts';
import {toReadFailure, type ReadFailure} from '../session/read-errors.ts';
import {isApiObject, type ApiObject} from '../shared/json.ts';
import {fail} from '../shared/result.ts';
import {isPvcKind, mayHavePods} from './owned-pods.ts';

/** Limits the cost of reading a namespace during an event storm. */
export const maxEventsPerNamespace = 5000;

type RelatedList = {
	readonly title: string;
	/** As RBAC names it. */
	readonly resource: string;
	readonly query: Pick<ListQuery, 'apiVersion' | 'kind'> & Partial<ListQuery>;
	readonly isNeeded: (object: ObjectName) => boolean;
};

const events: RelatedList = {
	title: 'events',
	resource: 'events',
	query: {apiVersion: 'v1', kind: 'Event', limit: maxEventsPerNamespace},
	isNeeded: () => true,
};

const relatedLists = {
	classes: {
		title: 'StorageClasses (needed to check PersistentVolumeClaims)',
		resource: 'storageclasses.storage.k8s.io',
		query: {apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass'},
		isNeeded: isPvcKind,
	},
	pods: {
		title: 'pods',
		resource: 'pods',
		query: {apiVersion: 'v1', kind: 'Pod'},
		isNeeded: object => mayHavePods(object) || isPvcKind(object),
	},
	replicaSets: {
		title: 'ReplicaSets (needed to find Deployment pods)',
		resource: 'replicasets.apps',
		query: {apiVersion: 'apps/v1', kind: 'ReplicaSet'},
		isNeeded: ({kind}) => kind === 'Deployment',
	},
	jobs: {
		title: 'Jobs (needed to find CronJob pods)',
		resource: 'jobs.batch',
		query: {apiVersion: 'batch/v1', kind: 'Job'},
		isNeeded: ({kind}) => kind === 'CronJob',
	},
	events,
	warnings: {...events, title: 'warning events', query: {...events.query, fieldSelector: 'type=Warning'}},
} satisfies Record<string, RelatedList>;

type RelatedType = keyof typeof relatedLists;

/** `items` is null if the list failed. */
type ListResponse = {readonly items: readonly ApiObject[] | null; readonly failure: ReadFailure | null};

async function list(
	cluster: Cluster | null,
	{title, resource, query}: RelatedList,
	namespace: string | null,
	signal: AbortSignal,
): Promise<ListResponse> {
	const listVersion = async (apiVersion: string): ReturnType<Cluster['list']> =>
		cluster?.list(
			{namespace, labelSelector: null, fieldSelector: null, limit: null, ...query, apiVersion},
			signal,
		) ?? fail('not-found', 'no cluster connection');
	let result = await listVersion(query.apiVersion);
	// A folder may have events in the newer format.
	if (query.kind === 'Event' && !result.ok && result.problem.code === 'not-found') {
		result = await listVersion('events.k8s.io/v1');
	}

	const subject = namespace === null ? title : `${title} in ${namespace}`;
	if (!result.ok) {
		return {items: null, failure: toReadFailure(subject, `list ${resource}`, result.problem)};
	}

	const isCut = result.value.length >= (query.limit ?? Infinity);
	return {
		items: result.value.filter(item => isApiObject(item)),
		failure: isCut ? {what: `${subject}: only the first ${query.limit} were read`, verb: null} : null,
	};
}

type RelatedObjects = {
	/** Returns null if the list failed or was not needed. */
	readonly get: (type: RelatedType, namespace: string | null) => readonly ApiObject[] | null;
	readonly getAll: (...types: readonly RelatedType[]) => readonly ApiObject[];
	readonly readErrors: readonly ReadFailure[];
};

export async function listRelated(
	cluster: Cluster | null,
	objects: readonly ObjectName[],
	types: readonly RelatedType[],
	signal: AbortSignal,
): Promise<RelatedObjects> {
	const responses = await Promise.all(
		types.flatMap(type => {
			const namespaces = objects
				.filter(object => object.namespace !== null && relatedLists[type].isNeeded(object))
				.map(({namespace}) => (type === 'classes' ? null : namespace));
			return Array.from(new Set(namespaces), async namespace => ({
				type,
				namespace,
				...(await list(cluster, relatedLists[type], namespace, signal)),
			}));
		}),
	);
	return {
		get: (type, namespace) =>
			responses.find(response => response.type === type && response.namespace === namespace)?.items ?? null,
		getAll: (...wanted) => responses.filter(({type}) => wanted.includes(type)).flatMap(({items}) => items ?? []),
		readErrors: responses.flatMap(({failure}) => failure ?? []),
	};
}
