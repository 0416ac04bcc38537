import type {Result} from '../core/problem/problem.ts';
import type {Step, Steps} from '../ports/step.ts';

export type Progress = Extract<Step<never>, {readonly kind: 'progress'}>;

/** Runs a nested operation, forwarding its progress and discarding its partial values. */
export async function * inside<T>(steps: Steps<T>): AsyncGenerator<Progress, Result<T>, void> {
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
export const doing = (what: string): Progress => ({kind: 'progress', what, done: 0, total: null});

/** Returns a generator's final value, discarding everything it yields. */
export const drained = async <T>(steps: AsyncGenerator<unknown, T, void>): Promise<T> => {
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}
	}
};
