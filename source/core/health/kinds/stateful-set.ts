import {getObjectField, getStringField} from '../../object/api-value.ts';
import {formatCount} from '../../text/plural.ts';
import {getIntegerField, getSpec, getResourceStatus} from '../read.ts';
import {reportProgressing, reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/**
 * Uses replica counts and revisions, as kstatus does, because the StatefulSet controller sets no conditions.
 * With a partition, only pods at or above that ordinal must be updated. With `OnDelete` none must be, but unlike
 * kstatus we still require the pods to be ready.
 */
export const evaluateStatefulSet: KindEvaluator = object => {
	const spec = getSpec(object);
	const status = getResourceStatus(object);
	const strategy = getObjectField(spec, 'updateStrategy');
	const desired = getIntegerField(spec, 'replicas') ?? 1;
	const count = (key: string): number => getIntegerField(status, key) ?? 0;
	const current = count('replicas');

	if (desired > current) {
		return reportProgressing(`${current} of ${desired} replicas exist`);
	}

	const readyCount = count('readyReplicas');
	if (desired > readyCount) {
		return reportProgressing(`${readyCount} of ${desired} replicas are ready`);
	}

	if (current > desired) {
		return reportProgressing(`waiting for ${formatCount(current - desired, 'extra replica')} to terminate (${current} current, ${desired} desired)`);
	}

	const updated = count('updatedReplicas');
	const summary = desired === 0 ? 'scaled to 0 replicas' : `${readyCount} of ${desired} replicas are ready`;
	const isUpToDate = getStringField(status, 'currentRevision') === getStringField(status, 'updateRevision');
	if (getStringField(strategy, 'type') === 'OnDelete') {
		return reportReady(isUpToDate ? summary : `${summary}; ${updated} updated, the rest must be deleted manually to update (OnDelete)`);
	}

	const partition = getIntegerField(getObjectField(strategy, 'rollingUpdate'), 'partition');
	if (partition !== null) {
		const expectedUpdated = Math.max(0, desired - partition);
		return updated < expectedUpdated ? reportProgressing(`${updated} of ${expectedUpdated} replicas are updated`) : reportReady(partition === 0 || isUpToDate ? summary : `${summary}; ${updated} updated, the rest are held back by partition ${partition}`);
	}

	if (desired > count('currentReplicas')) {
		return reportProgressing(`${count('currentReplicas')} of ${desired} replicas are at the current revision`);
	}

	return isUpToDate ? reportReady(summary) : reportProgressing('waiting for currentRevision to match updateRevision');
};
