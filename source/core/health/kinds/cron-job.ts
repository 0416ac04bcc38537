import {filledTextAt} from '../../object/api-value.ts';
import {specOf, statusOf} from '../read.ts';
import {ready} from '../words.ts';
import type {Judge} from './judge.ts';

/** As in kstatus, a CronJob is ready once it exists. Its Jobs are evaluated separately. */
export const judgeCronJob: Judge = object => {
	const last = filledTextAt(statusOf(object), 'lastScheduleTime');
	const ran = last === null ? 'no Job has been scheduled yet' : `last Job scheduled at ${last}`;
	return ready(specOf(object)['suspend'] === true ? `${ran}; the CronJob is suspended` : ran);
};
