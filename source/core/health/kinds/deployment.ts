import {counted} from '../../text/plural.ts';
import {conditionsOf, conditionWith, countAt, hasStatus, specOf, statusOf} from '../read.ts';
import {failed, joined, podsRefused, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/** The Deployment controller treats `math.MaxInt32` as no deadline. */
const noDeadline = 2_147_483_647;

/** Checks the replica counts in the same order as kstatus. Returns null if they all match. */
const missingOf = (wanted: number, status: Readonly<Record<'all' | 'updated' | 'ready' | 'available', number>>): string | null => {
	if (wanted > status.all) {
		return `${status.all} of ${wanted} replicas exist`;
	}

	if (wanted > status.updated) {
		return `${status.updated} of ${wanted} replicas are updated`;
	}

	if (status.all > wanted) {
		return `waiting for ${counted(status.all - wanted, 'extra replica')} to terminate (${status.all} current, ${wanted} desired)`;
	}

	if (status.updated > status.available) {
		return `${status.available} of ${status.updated} replicas are available`;
	}

	return wanted > status.ready ? `${status.ready} of ${wanted} replicas are ready` : null;
};

/**
 * As in kstatus, a Deployment fails only when it exceeds its progress deadline.
 * A paused Deployment with all its replicas is ready, and Helm 4 does not wait for it either. Pod creation errors come
 * from the `ReplicaFailure` condition; other pod failures are visible only on the pods.
 */
export const judgeDeployment: Judge = object => {
	const spec = specOf(object);
	const status = statusOf(object);
	const wanted = countAt(spec, 'replicas') ?? 1;
	const count = (key: string): number => countAt(status, key) ?? 0;
	const counts = {all: count('replicas'), updated: count('updatedReplicas'), ready: count('readyReplicas'), available: count('availableReplicas')};
	const isPaused = spec['paused'] === true;
	const deadline = countAt(spec, 'progressDeadlineSeconds') ?? noDeadline;
	const conditions = conditionsOf(object);
	const refused = conditionWith(object, 'ReplicaFailure', 'True');

	if (conditions.some(({type, reason}) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded')) {
		return failed(joined(`the rollout exceeded its progress deadline${deadline === noDeadline ? '' : ` of ${deadline} s`}: ${counts.available} of ${wanted} replicas are available`, refused && saying(podsRefused, refused)));
	}

	const missing = missingOf(wanted, counts);
	if (missing !== null) {
		return progressing(joined(missing, refused && saying(podsRefused, refused), isPaused ? 'the rollout is paused and will not progress until resumed' : null));
	}

	const isDone = isPaused || deadline === noDeadline || conditions.some(condition => condition.type === 'Progressing' && condition.reason === 'NewReplicaSetAvailable' && hasStatus(condition, 'True'));
	if (!isDone) {
		return progressing('the latest ReplicaSet is not available yet');
	}

	const isAvailable = conditionWith(object, 'Available', 'True') !== null;
	return isAvailable ? ready(joined(wanted === 0 ? 'scaled to 0 replicas' : `${counts.ready} of ${wanted} replicas are ready`, isPaused ? 'the rollout is paused' : null)) : progressing('the Available condition is not True yet');
};
