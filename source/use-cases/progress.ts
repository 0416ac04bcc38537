import type {Result} from '../core/problem/problem.ts';
import type {TaskUpdate, AsyncTask} from '../ports/step.ts';

export type ProgressStep = Extract<TaskUpdate<never>, {readonly kind: 'progress'}>;

/** Runs a nested operation, forwarding its progress and discarding its partial values. */
export async function * forwardProgress<T>(steps: AsyncTask<T>): AsyncGenerator<ProgressStep, Result<T>, void> {
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return step.value;
		}

		if (step.value.kind === 'progress') {
			yield step.value;
		}
	}
}

/** Creates an indeterminate progress event. */
export const createProgressStep = (label: string): ProgressStep => ({kind: 'progress', what: label, done: 0, total: null});

/** Returns a generator's final value, discarding everything it yields. */
export const drainSteps = async <T>(steps: AsyncGenerator<unknown, T, void>): Promise<T> => {
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}
	}
};
