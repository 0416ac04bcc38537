/** An iterator result and the index of the generator that produced it. */
type TogetherStep<S, R> = {readonly walk: number; readonly step: IteratorResult<S, R>};

type Waiting<S, R> = Promise<TogetherStep<S, R>>;

/**
 * Runs generators concurrently and yields their results, including return values, as they arrive. Stopping early closes
 * all of them.
 */
export async function * together<S, R>(walks: ReadonlyArray<AsyncGenerator<S, R, void>>): AsyncGenerator<TogetherStep<S, R>, void, void> {
	const advance = async (walk: number): Waiting<S, R> => ({walk, step: await walks[walk]!.next()});
	const waiting = new Map(walks.map((_, walk) => [walk, advance(walk)]));
	try {
		while (waiting.size > 0) {
			const next = await Promise.race(waiting.values());
			if (next.step.done === true) {
				waiting.delete(next.walk);
			} else {
				waiting.set(next.walk, advance(next.walk));
			}

			yield next;
		}
	} finally {
		// Not awaited: a generator with a request in flight only finishes once its signal aborts that request.
		for (const walk of waiting.keys()) {
			void walks[walk]!.return(undefined as R);
		}
	}
}
