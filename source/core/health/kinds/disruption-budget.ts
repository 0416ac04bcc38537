import {counted} from '../../text/plural.ts';
import {conditionWith, countAt, statusOf} from '../read.ts';
import {failed, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/**
 * As in kstatus, a PodDisruptionBudget is ready once its controller has observed it. A `SyncFailed` condition marks it
 * as failed.
 */
export const judgeDisruptionBudget: Judge = object => {
	const notAllowed = conditionWith(object, 'DisruptionAllowed', 'False');
	if (notAllowed?.reason === 'SyncFailed') {
		return failed(saying('the controller failed to count its pods', notAllowed));
	}

	const status = statusOf(object);
	const [healthy, wanted, allowed] = ['currentHealthy', 'desiredHealthy', 'disruptionsAllowed'].map(key => countAt(status, key));
	return healthy === null || healthy === undefined ? ready() : ready(`${counted(healthy, 'healthy pod')}, ${wanted ?? 0} desired, ${counted(allowed ?? 0, 'disruption')} allowed`);
};
