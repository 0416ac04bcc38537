import {getNonEmptyStringField} from '../../object/api-value.ts';
import {getSpec, getResourceStatus} from '../read.ts';
import {reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** As in kstatus, a CronJob is ready once it exists. Its Jobs are evaluated separately. */
export const evaluateCronJob: KindEvaluator = object => {
	const lastScheduleTime = getNonEmptyStringField(getResourceStatus(object), 'lastScheduleTime');
	const summary = lastScheduleTime === null ? 'no Job has been scheduled yet' : `last Job scheduled at ${lastScheduleTime}`;
	return reportReady(getSpec(object)['suspend'] === true ? `${summary}; the CronJob is suspended` : summary);
};
