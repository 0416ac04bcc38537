import {objectAt, textAt} from '../../object/api-value.ts';
import {counted} from '../../text/plural.ts';
import {countAt, specOf, statusOf} from '../read.ts';
import {progressing, ready} from '../words.ts';
import type {Judge} from './judge.ts';

/**
 * Uses replica counts and revisions, as kstatus does, because the StatefulSet controller sets no conditions.
 * With a partition, only pods at or above that ordinal must be updated. With `OnDelete` none must be, but unlike
 * kstatus we still require the pods to be ready.
 */
export const judgeStatefulSet: Judge = object => {
	const spec = specOf(object);
	const status = statusOf(object);
	const strategy = objectAt(spec, 'updateStrategy');
	const wanted = countAt(spec, 'replicas') ?? 1;
	const count = (key: string): number => countAt(status, key) ?? 0;
	const all = count('replicas');

	if (wanted > all) {
		return progressing(`${all} of ${wanted} replicas exist`);
	}

	const readyCount = count('readyReplicas');
	if (wanted > readyCount) {
		return progressing(`${readyCount} of ${wanted} replicas are ready`);
	}

	if (all > wanted) {
		return progressing(`waiting for ${counted(all - wanted, 'extra replica')} to terminate (${all} current, ${wanted} desired)`);
	}

	const updated = count('updatedReplicas');
	const are = wanted === 0 ? 'scaled to 0 replicas' : `${readyCount} of ${wanted} replicas are ready`;
	const isNewest = textAt(status, 'currentRevision') === textAt(status, 'updateRevision');
	if (textAt(strategy, 'type') === 'OnDelete') {
		return ready(isNewest ? are : `${are}; ${updated} updated, the rest must be deleted manually to update (OnDelete)`);
	}

	const partition = countAt(objectAt(strategy, 'rollingUpdate'), 'partition');
	if (partition !== null) {
		const share = Math.max(0, wanted - partition);
		return updated < share ? progressing(`${updated} of ${share} replicas are updated`) : ready(partition === 0 || isNewest ? are : `${are}; ${updated} updated, the rest are held back by partition ${partition}`);
	}

	if (wanted > count('currentReplicas')) {
		return progressing(`${count('currentReplicas')} of ${wanted} replicas are at the current revision`);
	}

	return isNewest ? ready(are) : progressing('waiting for currentRevision to match updateRevision');
};
