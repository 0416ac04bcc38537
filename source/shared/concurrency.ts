import pLimit from 'p-limit';
import type {ProgressStep} from './progress.ts';

/** An iterator result and the index of the generator that produced it. */
type MergedGeneratorStep<S, R> = {readonly walk: number; readonly step: IteratorResult<S, R>};

type PendingGeneratorStep<S, R> = Promise<MergedGeneratorStep<S, R>>;

/**
 * Runs generators concurrently and yields their results, including return values, as they arrive. Stopping early closes
 * all of them.
 */
export async function* mergeGenerators<S, R>(
	generators: ReadonlyArray<AsyncGenerator<S, R, void>>,
): AsyncGenerator<MergedGeneratorStep<S, R>, void, void> {
	const advance = async (index: number): PendingGeneratorStep<S, R> => ({
		walk: index,
		step: await generators[index]!.next(),
	});
	const pending = new Map(generators.map((_, index) => [index, advance(index)]));
	try {
		while (pending.size > 0) {
			const next = await Promise.race(pending.values());
			if (next.step.done === true) {
				pending.delete(next.walk);
			} else {
				pending.set(next.walk, advance(next.walk));
			}

			yield next;
		}
	} finally {
		// Not awaited: a generator with a request in flight only finishes once its signal aborts that request.
		for (const index of pending.keys()) {
			void generators[index]!.return(undefined as R);
		}
	}
}

/**
 * Maps items with limited concurrency, preserving order. Once `shouldStop` returns true for a result, items that have
 * not started map to null. `mapper` must return expected failures rather than reject.
 */
export async function* mapConcurrently<In, Out>(
	items: readonly In[],
	{limit, what}: {readonly limit: number; readonly what: string},
	mapper: (item: In) => Promise<Out>,
	shouldStop: (result: Out) => boolean,
): AsyncGenerator<ProgressStep, ReadonlyArray<Out | null>, void> {
	const run = pLimit(limit);
	let isStopped = false;
	const tasks = items.map(async item =>
		run(async () => {
			if (isStopped) {
				return null;
			}

			const result = await mapper(item);
			isStopped ||= shouldStop(result);
			return result;
		}),
	);
	// A rejection is thrown by the loop below; until then it must not count as unhandled.
	void Promise.allSettled(tasks);

	const results: Array<Out | null> = [];
	try {
		for (const task of tasks) {
			results.push(await task);
			yield {kind: 'progress', what, done: results.length, total: items.length};
		}
	} finally {
		run.clearQueue();
	}

	return results;
}

/** Stops waiting for work that cannot be canceled, and returns `aborted` instead. */
export async function raceWithAbort<T>(work: Promise<T>, signal: AbortSignal, aborted: T): Promise<T> {
	const {promise, resolve} = Promise.withResolvers<T>();
	const onAbort = (): void => {
		resolve(aborted);
	};

	signal.addEventListener('abort', onAbort);
	try {
		return signal.aborted ? aborted : await Promise.race([work, promise]);
	} finally {
		signal.removeEventListener('abort', onAbort);
	}
}
