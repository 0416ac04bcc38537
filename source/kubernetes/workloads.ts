import {getObjectField, getStringField, isMapping, type ApiObject, type JsonValue} from '../shared/json.ts';
import {getAllContainers, getLabels, getName, getPodTemplate, textAt} from './fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from './object-fields.ts';
import {getApiGroup, getLiveObjectName, type ObjectName} from './resource-name.ts';

/** Whether the kind has a controller that recreates deleted pods and rolls out template changes. */
export const isRolloutKind = ({apiVersion, kind}: Pick<ObjectName, 'apiVersion' | 'kind'>): boolean =>
	getApiGroup(apiVersion) === 'apps' && ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind);

/** Example: `Deployment/web`. */
export const formatWorkload = (workload: ApiObject): string =>
	`${getLiveObjectName(workload).kind}/${getName(workload)}`;

/** Whether a StatefulSet's pod was created from another template than the current one. */
export const isPodOutdated = (pod: ApiObject, statefulSet: ApiObject): boolean => {
	const revision = getStringField(getResourceStatus(statefulSet), 'updateRevision');
	return revision !== null && getLabels(pod)['controller-revision-hash'] !== revision;
};

const getUpdateStrategy = (workload: ApiObject): ApiObject =>
	getObjectField(getSpec(workload), workload['kind'] === 'Deployment' ? 'strategy' : 'updateStrategy');

export const getStrategyType = (workload: ApiObject): string =>
	getStringField(getUpdateStrategy(workload), 'type') ?? 'RollingUpdate';

export const getPartition = (workload: ApiObject): number =>
	getIntegerField(getObjectField(getUpdateStrategy(workload), 'rollingUpdate'), 'partition') ?? 0;

/** The ordinal in the name of a StatefulSet's pod or claim. */
export const getOrdinal = (member: ApiObject): number => Number(getName(member).split('-').at(-1));

export const getFirstOrdinal = (statefulSet: ApiObject): number =>
	getIntegerField(getObjectField(getSpec(statefulSet), 'ordinals'), 'start') ?? 0;

export const isBelowPartition = (pod: ApiObject, workload: ApiObject): boolean =>
	getOrdinal(pod) - getFirstOrdinal(workload) < getPartition(workload);

export const getDesiredPods = (workload: ApiObject): number =>
	workload['kind'] === 'DaemonSet'
		? (getIntegerField(getResourceStatus(workload), 'desiredNumberScheduled') ?? 0)
		: (getIntegerField(getSpec(workload), 'replicas') ?? 1);

/** Explains why a template change would replace no pod, completing "Deployment/web …". Null if it would. */
export const findRolloutObstacle = (workload: ApiObject): string | null => {
	if (getSpec(workload)['paused'] === true) {
		return 'is paused';
	}

	if (getStrategyType(workload) === 'OnDelete') {
		return 'uses the OnDelete update strategy';
	}

	const partition = getPartition(workload);
	return partition > 0 && partition >= getDesiredPods(workload) ? `has partition ${partition}` : null;
};

/** With the default OrderedReady policy, a StatefulSet replaces no pod while any of them is unready. */
export const waitsForUnreadyPods = (workload: ApiObject): boolean =>
	workload['kind'] === 'StatefulSet' && getSpec(workload)['podManagementPolicy'] !== 'Parallel';

/** Whether the controller has seen the latest spec, so that the status describes it. */
export const isObserved = (workload: ApiObject): boolean =>
	(getIntegerField(getResourceStatus(workload), 'observedGeneration') ?? 0) >=
	(getIntegerField(getObjectField(workload, 'metadata'), 'generation') ?? 0);

/** A lower bound on the pods that are both ready and as up to date as the update strategy will make them. */
export const countRolledOutPods = (workload: ApiObject): number => {
	const [current = 0, updated = 0, ready = 0] = (
		workload['kind'] === 'DaemonSet'
			? ['currentNumberScheduled', 'updatedNumberScheduled', 'numberReady']
			: ['replicas', 'updatedReplicas', 'readyReplicas']
	).map(key => getIntegerField(getResourceStatus(workload), key) ?? 0);
	const outdated =
		findRolloutObstacle(workload) === null ? Math.max(current - updated - getPartition(workload), 0) : 0;
	return isObserved(workload) ? Math.min(Math.max(ready - outdated, 0), getDesiredPods(workload)) : 0;
};

/** Includes init containers. */
export const listWorkloadImages = (object: JsonValue): readonly string[] =>
	getAllContainers(getPodTemplate(isMapping(object) ? object : null)).flatMap(
		container => textAt(container, 'image') ?? [],
	);
