import {filledTextAt, objectAt, textAt, type ApiObject} from '../../object/api-value.ts';
import {conditionWith, objectsAt, specOf, statusOf, timeAt} from '../read.ts';
import {saying} from '../words.ts';
import {podTrouble, type Trouble} from './trouble.ts';

/** How long a new pod may be unschedulable before it counts as failed. Same value as kstatus. */
const patience = 15_000;

/**
 * Explains why a pod is not scheduled, or returns null if it is. The failure is never permanent, because a cluster
 * autoscaler may add a node.
 */
export const judgePlacing = (pod: ApiObject, now: number | null): Trouble | null => {
	const spec = specOf(pod);
	const isPlaced = filledTextAt(spec, 'nodeName') !== null || (textAt(statusOf(pod), 'phase') ?? 'Pending') !== 'Pending' || conditionWith(pod, 'PodScheduled', 'True') !== null;
	if (isPlaced) {
		return null;
	}

	const gates = objectsAt(spec, 'schedulingGates').map(gate => textAt(gate, 'name')).filter(name => name !== null);
	if (gates.length > 0) {
		return podTrouble('progressing', `it is blocked by scheduling gate${gates.length === 1 ? '' : 's'} ${gates.join(', ')}`);
	}

	const refused = conditionWith(pod, 'PodScheduled', 'False');
	if (refused === null) {
		return podTrouble('progressing', `waiting to be scheduled${['default-scheduler', ''].includes(textAt(spec, 'schedulerName') ?? '') ? '' : ` by ${textAt(spec, 'schedulerName') ?? ''}`}`);
	}

	const created = timeAt(objectAt(pod, 'metadata'), 'creationTimestamp');
	const isNew = now !== null && created !== null && now - created < patience;
	const reason = saying('it cannot be scheduled', {reason: refused.reason === 'Unschedulable' ? '' : refused.reason, message: refused.message});
	return podTrouble(refused.reason === 'Unschedulable' && !isNew ? 'failed' : 'progressing', reason);
};
