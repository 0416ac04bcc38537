import {counted} from '../../text/plural.ts';
import {conditionWith, countAt, specOf, statusOf} from '../read.ts';
import {podsRefused, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/** Applies the kstatus ReplicaSet rule to ReplicaSets and ReplicationControllers. */
export const judgeReplicaSet: Judge = object => {
	const refused = conditionWith(object, 'ReplicaFailure', 'True');
	if (refused !== null) {
		return progressing(saying(podsRefused, refused));
	}

	const status = statusOf(object);
	const wanted = countAt(specOf(object), 'replicas') ?? 1;
	const all = countAt(status, 'replicas') ?? 0;
	for (const [key, word] of [['fullyLabeledReplicas', 'are fully labeled'], ['availableReplicas', 'are available'], ['readyReplicas', 'are ready']] as const) {
		const have = countAt(status, key) ?? 0;
		if (wanted > have) {
			return progressing(`${have} of ${wanted} replicas ${word}`);
		}
	}

	return all > wanted ? progressing(`waiting for ${counted(all - wanted, 'extra replica')} to terminate (${all} current, ${wanted} desired)`) : ready(wanted === 0 ? 'scaled to 0 replicas' : `${wanted} of ${wanted} replicas are ready`);
};
