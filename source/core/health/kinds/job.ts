import {textAt} from '../../object/api-value.ts';
import {counted} from '../../text/plural.ts';
import {conditionWith, countAt, specOf, statusOf} from '../read.ts';
import {failed, joined, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/**
 * As in kstatus, a Job is ready once it has started, unless it has failed. Helm waits for completion only with
 * --wait-for-jobs.
 */
export const judgeJob: Judge = object => {
	const spec = specOf(object);
	const status = statusOf(object);
	const wanted = countAt(spec, 'completions') ?? countAt(spec, 'parallelism') ?? 1;
	const count = (key: string): number => countAt(status, key) ?? 0;

	if (conditionWith(object, 'Complete', 'True') !== null) {
		return ready(`complete: ${count('succeeded')} of ${wanted} pods succeeded`);
	}

	// `FailureTarget` is set before `Failed`, while the pods are still terminating.
	const gaveUp = conditionWith(object, 'Failed', 'True') ?? conditionWith(object, 'FailureTarget', 'True');
	if (gaveUp !== null) {
		return failed(saying(`the Job failed (${counted(count('failed'), 'failed pod')})`, gaveUp));
	}

	if (spec['suspend'] === true) {
		return progressing('the Job is suspended and will not run until resumed');
	}

	return (textAt(status, 'startTime') ?? '') === ''
		? progressing('the Job has not started')
		: ready(joined(`running: ${count('succeeded')} of ${wanted} pods succeeded, ${count('active')} active`, count('failed') === 0 ? null : `${counted(count('failed'), 'pod')} failed so far, and the Job stops retrying after ${counted((countAt(spec, 'backoffLimit') ?? 6) + 1, 'failure')}`));
};
