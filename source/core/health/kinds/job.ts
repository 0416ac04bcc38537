import {getStringField} from '../../object/api-value.ts';
import {formatCount} from '../../text/plural.ts';
import {findConditionWithStatus, getIntegerField, getSpec, getResourceStatus} from '../read.ts';
import {reportFailed, joinReasons, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/**
 * As in kstatus, a Job is ready once it has started, unless it has failed. Helm waits for completion only with
 * --wait-for-jobs.
 */
export const evaluateJob: KindEvaluator = object => {
	const spec = getSpec(object);
	const status = getResourceStatus(object);
	const completions = getIntegerField(spec, 'completions') ?? getIntegerField(spec, 'parallelism') ?? 1;
	const count = (key: string): number => getIntegerField(status, key) ?? 0;

	if (findConditionWithStatus(object, 'Complete', 'True') !== null) {
		return reportReady(`complete: ${count('succeeded')} of ${completions} pods succeeded`);
	}

	// `FailureTarget` is set before `Failed`, while the pods are still terminating.
	const failureCondition = findConditionWithStatus(object, 'Failed', 'True') ?? findConditionWithStatus(object, 'FailureTarget', 'True');
	if (failureCondition !== null) {
		return reportFailed(formatStatusReason(`the Job failed (${formatCount(count('failed'), 'failed pod')})`, failureCondition));
	}

	if (spec['suspend'] === true) {
		return reportProgressing('the Job is suspended and will not run until resumed');
	}

	return (getStringField(status, 'startTime') ?? '') === ''
		? reportProgressing('the Job has not started')
		: reportReady(joinReasons(`running: ${count('succeeded')} of ${completions} pods succeeded, ${count('active')} active`, count('failed') === 0 ? null : `${formatCount(count('failed'), 'pod')} failed so far, and the Job stops retrying after ${formatCount((getIntegerField(spec, 'backoffLimit') ?? 6) + 1, 'failure')}`));
};
