import {formatCount} from '../../text/plural.ts';
import {findConditionWithStatus, getIntegerField, getResourceStatus} from '../read.ts';
import {reportFailed, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/**
 * As in kstatus, a PodDisruptionBudget is ready once its controller has observed it. A `SyncFailed` condition marks it
 * as failed.
 */
export const evaluateDisruptionBudget: KindEvaluator = object => {
	const notAllowed = findConditionWithStatus(object, 'DisruptionAllowed', 'False');
	if (notAllowed?.reason === 'SyncFailed') {
		return reportFailed(formatStatusReason('the controller failed to count its pods', notAllowed));
	}

	const status = getResourceStatus(object);
	const [healthy, desired, allowed] = ['currentHealthy', 'desiredHealthy', 'disruptionsAllowed'].map(key => getIntegerField(status, key));
	return healthy === null || healthy === undefined ? reportReady() : reportReady(`${formatCount(healthy, 'healthy pod')}, ${desired ?? 0} desired, ${formatCount(allowed ?? 0, 'disruption')} allowed`);
};
