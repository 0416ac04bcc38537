import type {AsyncTask} from '../../source/shared/progress.ts';
import type {Result} from '../../source/shared/result.ts';

/** Runs a task to completion and returns its result. */
export const drain = async <T>(steps: AsyncTask<T>): Promise<Result<T>> => {
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}
	}
};
