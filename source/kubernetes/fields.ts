import {
	findConditionWithStatus,
	getObjectList,
	getResourceStatus,
	getSpec,
	getTimestampField,
} from './object-fields.ts';
import {getNonEmptyStringField, getObjectField, getStringMapField, type ApiObject} from '../shared/json.ts';

export type Labels = Readonly<Record<string, string>>;

/** Extends a field getter to dotted paths such as `spec.template.spec`. */
const withPath =
	<T>(getField: (object: ApiObject, key: string) => T) =>
	(object: ApiObject | null | undefined, path: string): T => {
		const keys = path.split('.');
		let parent = object ?? {};
		for (const key of keys.slice(0, -1)) {
			parent = getObjectField(parent, key);
		}

		return getField(parent, keys.at(-1)!);
	};

export const objectAt = withPath(getObjectField);
export const listAt = withPath(getObjectList);
export const textAt = withPath(getNonEmptyStringField);
export const mapAt = withPath(getStringMapField);
export const timeAt = withPath(getTimestampField);

export const getName = (object: ApiObject): string => textAt(object, 'metadata.name') ?? '';
export const getLabels = (object: ApiObject): Labels => mapAt(object, 'metadata.labels');
export const getAnnotations = (object: ApiObject): Labels => mapAt(object, 'metadata.annotations');
export const isTerminating = (object: ApiObject): boolean => textAt(object, 'metadata.deletionTimestamp') !== null;

export const getPodTemplate = (workload: ApiObject | null): ApiObject =>
	workload?.['kind'] === 'Pod'
		? workload
		: objectAt(workload, workload?.['kind'] === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template');

/** Lists the long-running containers of a pod or pod template, including native sidecars. */
export const getContainers = (pod: ApiObject): readonly ApiObject[] => [
	...getObjectList(getSpec(pod), 'containers'),
	...getObjectList(getSpec(pod), 'initContainers').filter(container => container['restartPolicy'] === 'Always'),
];

export const getAllContainers = (pod: ApiObject): readonly ApiObject[] => [
	...getObjectList(getSpec(pod), 'containers'),
	...getObjectList(getSpec(pod), 'initContainers'),
];

/** A terminating pod keeps its Ready condition for a while, but receives no new traffic. */
export const isPodReady = (pod: ApiObject): boolean =>
	!isTerminating(pod) && findConditionWithStatus(pod, 'Ready', 'True') !== null;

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

export const hasLoadBalancerAddress = (object: ApiObject): boolean =>
	listAt(object, 'status.loadBalancer.ingress').length > 0;
