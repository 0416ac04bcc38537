import type {Result} from './result.ts';

/** An update from a long-running operation: its progress, or a partial result that can already be displayed. */
export type TaskUpdate<T> =
	| {
			readonly kind: 'progress';
			readonly what: string;
			readonly done: number;
			readonly total: number | null;
			/** The task only waits, and its partial value is usable if it is stopped now. */
			readonly isSkippable?: boolean;
	  }
	| {readonly kind: 'partial'; readonly value: T};

/** A long-running operation that yields updates and returns a result. */
export type AsyncTask<T> = AsyncGenerator<TaskUpdate<T>, Result<T>, void>;

export type ProgressStep = Extract<TaskUpdate<never>, {readonly kind: 'progress'}>;

/** Yields what `map` makes of each step, unless that is null, and returns the generator's final value. */
export async function* mapSteps<S, U, R>(
	steps: AsyncGenerator<S, R, void>,
	map: (step: S) => U | null,
): AsyncGenerator<U, R, void> {
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return step.value;
		}

		const mapped = map(step.value);
		if (mapped !== null) {
			yield mapped;
		}
	}
}

/** Runs a nested operation, forwarding its progress and discarding its partial values. */
export const forwardProgress = <T>(task: AsyncTask<T>): AsyncGenerator<ProgressStep, Result<T>, void> =>
	mapSteps(task, step => (step.kind === 'progress' ? step : null));

/** Runs a nested operation and converts its partial values. `label` is put before its progress messages. */
export const mapPartials = <T, U>(
	task: AsyncTask<T>,
	map: (value: T) => U,
	label = '',
): AsyncGenerator<TaskUpdate<U>, Result<T>, void> =>
	mapSteps(task, step =>
		step.kind === 'partial' ? {kind: 'partial', value: map(step.value)} : {...step, what: label + step.what},
	);

/** Creates an indeterminate progress event. */
export const createProgressStep = (label: string, done = 0): ProgressStep => ({
	kind: 'progress',
	what: label,
	done,
	total: null,
});

/** Returns a generator's final value. */
export const drainSteps = async <S, T>(steps: AsyncGenerator<S, T, void>, onStep?: (step: S) => void): Promise<T> => {
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}

		onStep?.(step.value);
	}
};

/** For work that must finish although the user has interrupted the command. */
export const neverAborted: AbortSignal = new AbortController().signal;
