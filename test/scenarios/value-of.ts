import type {AsyncTask} from '../../source/shared/progress.ts';
import {drain} from './drain.ts';

/** Runs a task to completion and returns its value. Throws if the task fails. */
export const valueOf = async <T>(steps: AsyncTask<T>): Promise<T> => {
	const result = await drain(steps);
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};
