import {getObjectField, getStringField} from '../../object/api-value.ts';
import {getIntegerField, getSpec, getResourceStatus} from '../read.ts';
import {reportProgressing, reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/**
 * Follows kstatus. With the `OnDelete` strategy, outdated pods are acceptable because they are only replaced when
 * deleted manually.
 */
export const evaluateDaemonSet: KindEvaluator = object => {
	const status = getResourceStatus(object);
	const desired = getIntegerField(status, 'desiredNumberScheduled');
	if (getIntegerField(getObjectField(object, 'metadata'), 'generation') === null || getIntegerField(status, 'observedGeneration') === null || desired === null) {
		return reportProgressing('the DaemonSet controller has not observed it yet');
	}

	const isOnDelete = getStringField(getObjectField(getSpec(object), 'updateStrategy'), 'type') === 'OnDelete';
	const counts = [
		['currentNumberScheduled', 'are scheduled'],
		...isOnDelete ? [] : [['updatedNumberScheduled', 'are updated'] as const],
		['numberAvailable', 'are available'],
		['numberReady', 'are ready'],
	] as const;
	for (const [key, label] of counts) {
		const actual = getIntegerField(status, key) ?? 0;
		if (desired > actual) {
			return reportProgressing(`${actual} of ${desired} pods ${label}`);
		}
	}

	const summary = desired === 0 ? 'no nodes are eligible to run it' : `${desired} of ${desired} pods are ready`;
	const updated = getIntegerField(status, 'updatedNumberScheduled') ?? 0;
	return reportReady(isOnDelete && updated < desired ? `${summary}; ${updated} updated, the rest must be deleted manually to update (OnDelete)` : summary);
};
