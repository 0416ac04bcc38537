import type {Result} from '../core/problem/problem.ts';

/** An update from a long-running operation: its progress, or a partial result that can already be displayed. */
export type TaskUpdate<T> =
	| {readonly kind: 'progress'; readonly what: string; readonly done: number; readonly total: number | null}
	| {readonly kind: 'partial'; readonly value: T};

/** A long-running operation that yields updates and returns a result. */
export type AsyncTask<T> = AsyncGenerator<TaskUpdate<T>, Result<T>, void>;
