import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../../object/api-value.ts';
import {findConditionWithStatus, getObjectList, getSpec, getResourceStatus, getTimestampField} from '../read.ts';
import {formatStatusReason} from '../words.ts';
import {createPodDiagnosis, type PodDiagnosis} from './trouble.ts';

/** How long a new pod may be unschedulable before it counts as failed. Same value as kstatus. */
const schedulingGracePeriodMs = 15_000;

/**
 * Explains why a pod is not scheduled, or returns null if it is. The failure is never permanent, because a cluster
 * autoscaler may add a node.
 */
export const evaluateScheduling = (pod: ApiObject, now: number | null): PodDiagnosis | null => {
	const spec = getSpec(pod);
	const isScheduled = getNonEmptyStringField(spec, 'nodeName') !== null || (getStringField(getResourceStatus(pod), 'phase') ?? 'Pending') !== 'Pending' || findConditionWithStatus(pod, 'PodScheduled', 'True') !== null;
	if (isScheduled) {
		return null;
	}

	const gates = getObjectList(spec, 'schedulingGates').map(gate => getStringField(gate, 'name')).filter(name => name !== null);
	if (gates.length > 0) {
		return createPodDiagnosis('progressing', `it is blocked by scheduling gate${gates.length === 1 ? '' : 's'} ${gates.join(', ')}`);
	}

	const unscheduledCondition = findConditionWithStatus(pod, 'PodScheduled', 'False');
	if (unscheduledCondition === null) {
		return createPodDiagnosis('progressing', `waiting to be scheduled${['default-scheduler', ''].includes(getStringField(spec, 'schedulerName') ?? '') ? '' : ` by ${getStringField(spec, 'schedulerName') ?? ''}`}`);
	}

	const created = getTimestampField(getObjectField(pod, 'metadata'), 'creationTimestamp');
	const isNew = now !== null && created !== null && now - created < schedulingGracePeriodMs;
	const reason = formatStatusReason('it cannot be scheduled', {reason: unscheduledCondition.reason === 'Unschedulable' ? '' : unscheduledCondition.reason, message: unscheduledCondition.message});
	return createPodDiagnosis(unscheduledCondition.reason === 'Unschedulable' && !isNew ? 'failed' : 'progressing', reason);
};
