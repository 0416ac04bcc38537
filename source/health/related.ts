/** Lists the pods, pod owners and events that resources are judged by, once per kind and namespace. */
import {getNamespace} from '../kubernetes/fields.ts';
import {getApiGroup, type ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ListQuery} from '../kubernetes/types.ts';
import {toReadFailure, type ReadFailure} from '../session/read-errors.ts';
import {isApiObject, type ApiObject} from '../shared/json.ts';
import {fail} from '../shared/result.ts';
import {scaleUpEventSelector} from './events.ts';
import {isCustomResource, isPvcKind, listMissingOwners, mayHavePods} from './owned-pods.ts';

/** Limits the cost of reading a namespace during an event storm. */
export const maxEventsPerNamespace = 5000;

type RelatedList = {
	readonly title: string;
	/** As RBAC names it. */
	readonly resource: string;
	readonly query: Pick<ListQuery, 'apiVersion' | 'kind'> & Partial<ListQuery>;
	readonly isNeeded: (object: ObjectName) => boolean;
	/** Whether the list may help with this resource. If it fails, nothing is known to be missing. */
	readonly isUseful?: (object: ObjectName) => boolean;
};

const events: RelatedList = {
	title: 'events',
	resource: 'events',
	query: {apiVersion: 'v1', kind: 'Event', limit: maxEventsPerNamespace},
	isNeeded: () => true,
};

/** Listing what operators usually create saves a round trip for each level between a pod and its custom resource. */
const operandList = (apiVersion: string, kind: string): RelatedList => ({
	title: `${kind}s`,
	resource: `${kind.toLowerCase()}s.${getApiGroup(apiVersion)}`,
	query: {apiVersion, kind},
	isNeeded: () => false,
	isUseful: isCustomResource,
});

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
		...operandList('apps/v1', 'ReplicaSet'),
		title: 'ReplicaSets (needed to find Deployment pods)',
		isNeeded: ({kind}) => kind === 'Deployment',
	},
	jobs: {
		...operandList('batch/v1', 'Job'),
		title: 'Jobs (needed to find CronJob pods)',
		isNeeded: ({kind}) => kind === 'CronJob',
	},
	deployments: operandList('apps/v1', 'Deployment'),
	statefulSets: operandList('apps/v1', 'StatefulSet'),
	daemonSets: operandList('apps/v1', 'DaemonSet'),
	cronJobs: operandList('batch/v1', 'CronJob'),
	events,
	warnings: {...events, title: 'warning events', query: {...events.query, fieldSelector: 'type=Warning'}},
	scaleUps: {
		...events,
		query: {...events.query, fieldSelector: scaleUpEventSelector},
		isNeeded: () => false,
		isUseful: mayHavePods,
	},
} satisfies Record<string, RelatedList>;

type RelatedType = keyof typeof relatedLists;

export const ownerTypes = ['replicaSets', 'jobs', 'deployments', 'statefulSets', 'daemonSets', 'cronJobs'] as const;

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
	/** The resources that may stand between the pods of a namespace and their workloads. */
	readonly getOwners: (namespace?: string | null) => readonly ApiObject[];
	readonly readErrors: readonly ReadFailure[];
};

/** An operator may own its pods through further custom resources, as Strimzi does. */
const maxCustomOwnerLevels = 2;

/** Reads the custom owners that pods lead to, unless they are among `roots`. */
async function readCustomOwners(
	cluster: Cluster,
	{roots, pods, owners}: {roots: readonly ObjectName[]; pods: readonly ApiObject[]; owners: readonly ApiObject[]},
	signal: AbortSignal,
): Promise<readonly ApiObject[]> {
	const found: ApiObject[] = [];
	// Operators give their own resources an API group under one domain.
	const getDomain = ({apiVersion}: ObjectName): string => getApiGroup(apiVersion).split('.').slice(-2).join('.');
	const domains = new Set(roots.filter(root => isCustomResource(root)).map(root => getDomain(root)));
	const isRoot = ({kind, name}: ObjectName): boolean => roots.some(root => root.kind === kind && root.name === name);
	for (let level = 0; level < maxCustomOwnerLevels && domains.size > 0; level++) {
		const names = listMissingOwners(pods, [...owners, ...found]).filter(
			name => domains.has(getDomain(name)) && !isRoot(name),
		);
		const results = names.length === 0 ? [] : await cluster.read(names, signal);
		found.push(
			...results
				.map(result => (result.ok && result.value.found === 'here' ? result.value.value : null))
				.filter(value => isApiObject(value)),
		);
	}

	return found;
}

export async function listRelated(
	cluster: Cluster | null,
	objects: readonly ObjectName[],
	types: readonly RelatedType[],
	signal: AbortSignal,
): Promise<RelatedObjects> {
	const responses = await Promise.all(
		types.flatMap(type => {
			const related: RelatedList = relatedLists[type];
			const groups = Map.groupBy(
				objects.filter(
					object => object.namespace !== null && (related.isNeeded(object) || related.isUseful?.(object)),
				),
				({namespace}) => (type === 'classes' ? null : namespace),
			);
			return Array.from(groups, async ([namespace, group]) => {
				const {items, failure} = await list(cluster, related, namespace, signal);
				return {
					type,
					namespace,
					items,
					failure: group.some(object => related.isNeeded(object)) ? failure : null,
				};
			});
		}),
	);
	const getAll: RelatedObjects['getAll'] = (...wanted) =>
		responses.filter(({type}) => wanted.includes(type)).flatMap(({items}) => items ?? []);
	const listed = {roots: objects, pods: getAll('pods'), owners: getAll(...ownerTypes)};
	const owners = [...listed.owners, ...(cluster === null ? [] : await readCustomOwners(cluster, listed, signal))];
	return {
		get: (type, namespace) =>
			responses.find(response => response.type === type && response.namespace === namespace)?.items ?? null,
		getAll,
		getOwners: namespace =>
			namespace === undefined ? owners : owners.filter(owner => getNamespace(owner) === namespace),
		readErrors: responses.flatMap(({failure}) => failure ?? []),
	};
}
