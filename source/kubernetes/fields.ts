import {
	asMapping,
	getChildMapping,
	getNonEmptyStringField,
	getObjectField,
	getOwnField,
	getStringMapField,
	type ApiObject,
	type JsonValue,
	type Mapping,
} from '../shared/json.ts';
import {
	findConditionWithStatus,
	getObjectList,
	getResourceStatus,
	getSpec,
	getStringList,
	getTimestampField,
} from './object-fields.ts';

export type Labels = Readonly<Record<string, string>>;

/** Paths come from our own code, so there are few, and each is used for every resource. */
const splitPaths = new Map<string, {readonly parents: readonly string[]; readonly key: string}>();

/** Extends a field getter to dotted paths such as `spec.template.spec`. */
const withPath =
	<T>(getField: (object: unknown, key: string) => T) =>
	(object: unknown, path: string): T => {
		if (!splitPaths.has(path)) {
			const keys = path.split('.');
			splitPaths.set(path, {parents: keys.slice(0, -1), key: keys.at(-1)!});
		}

		const {parents, key} = splitPaths.get(path)!;
		let parent = object;
		for (const name of parents) {
			parent = getOwnField(parent, name);
		}

		return getField(parent, key);
	};

export const objectAt = withPath(getObjectField);
export const listAt = withPath(getObjectList);
export const textAt = withPath(getNonEmptyStringField);
export const mapAt = withPath(getStringMapField);
export const timeAt = withPath(getTimestampField);

export const getName = (object: unknown): string => textAt(object, 'metadata.name') ?? '';
export const getNamespace = (object: unknown): string | null => textAt(object, 'metadata.namespace');
export const getUid = (object: unknown): string | null => textAt(object, 'metadata.uid');
export const getLabels = (object: unknown): Labels => mapAt(object, 'metadata.labels');
export const getAnnotations = (object: unknown): Labels => mapAt(object, 'metadata.annotations');
export const isTerminating = (object: unknown): boolean => textAt(object, 'metadata.deletionTimestamp') !== null;

export const getPodTemplate = (workload: ApiObject | null): ApiObject =>
	workload?.['kind'] === 'Pod'
		? workload
		: objectAt(workload, workload?.['kind'] === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template');

/** Lists the long-running containers of a pod or pod template, including native sidecars. */
export const getContainers = (pod: ApiObject): readonly ApiObject[] => [
	...getObjectList(getSpec(pod), 'containers'),
	...getObjectList(getSpec(pod), 'initContainers').filter(container => container['restartPolicy'] === 'Always'),
];

export const getAllContainers = (pod: unknown): readonly ApiObject[] => [
	...getObjectList(getSpec(pod), 'containers'),
	...getObjectList(getSpec(pod), 'initContainers'),
];

/** A terminating pod keeps its Ready condition for a while, but receives no new traffic. */
export const isPodReady = (pod: ApiObject): boolean =>
	!isTerminating(pod) && findConditionWithStatus(pod, 'Ready', 'True') !== null;

/** When a condition last changed, in milliseconds since the epoch. */
export const getTransitionTime = (object: ApiObject, conditionType: string): number | null =>
	timeAt(
		listAt(object, 'status.conditions').find(({type}) => type === conditionType),
		'lastTransitionTime',
	);

export const isPodActive = (pod: ApiObject): boolean =>
	!isTerminating(pod) && !['Succeeded', 'Failed'].includes(textAt(pod, 'status.phase') ?? '');

export const getContainerStatuses = (pod: ApiObject): readonly ApiObject[] =>
	['containerStatuses', 'initContainerStatuses'].flatMap(key => getObjectList(getResourceStatus(pod), key));

/** Returns null unless the container is running. */
export const getContainerStartTime = (pod: ApiObject, container: string): number | null =>
	timeAt(
		getContainerStatuses(pod).find(status => status['name'] === container),
		'state.running.startedAt',
	);

export const hasLoadBalancerAddress = (object: unknown): boolean =>
	listAt(object, 'status.loadBalancer.ingress').length > 0;

export const getFinalizers = (object: unknown): readonly string[] =>
	getStringList(objectAt(object, 'metadata'), 'finalizers');

export const getRawManagedFields = (object: JsonValue): readonly Mapping[] =>
	listAt(object, 'metadata.managedFields') as readonly Mapping[];

export function omitManagedFields(object: JsonValue): Mapping {
	const {managedFields: _managedFields, ...metadata} = getChildMapping(object, 'metadata');
	return {...asMapping(object), metadata};
}
