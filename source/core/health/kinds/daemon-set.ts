import {objectAt, textAt} from '../../object/api-value.ts';
import {countAt, specOf, statusOf} from '../read.ts';
import {progressing, ready} from '../words.ts';
import type {Judge} from './judge.ts';

/**
 * Follows kstatus. With the `OnDelete` strategy, outdated pods are acceptable because they are only replaced when
 * deleted manually.
 */
export const judgeDaemonSet: Judge = object => {
	const status = statusOf(object);
	const wanted = countAt(status, 'desiredNumberScheduled');
	if (countAt(objectAt(object, 'metadata'), 'generation') === null || countAt(status, 'observedGeneration') === null || wanted === null) {
		return progressing('the DaemonSet controller has not observed it yet');
	}

	const isOnDelete = textAt(objectAt(specOf(object), 'updateStrategy'), 'type') === 'OnDelete';
	const counts = [
		['currentNumberScheduled', 'are scheduled'],
		...isOnDelete ? [] : [['updatedNumberScheduled', 'are updated'] as const],
		['numberAvailable', 'are available'],
		['numberReady', 'are ready'],
	] as const;
	for (const [key, word] of counts) {
		const have = countAt(status, key) ?? 0;
		if (wanted > have) {
			return progressing(`${have} of ${wanted} pods ${word}`);
		}
	}

	const are = wanted === 0 ? 'no nodes are eligible to run it' : `${wanted} of ${wanted} pods are ready`;
	const updated = countAt(status, 'updatedNumberScheduled') ?? 0;
	return ready(isOnDelete && updated < wanted ? `${are}; ${updated} updated, the rest must be deleted manually to update (OnDelete)` : are);
};
