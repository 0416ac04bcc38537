/** An iterator result and the index of the generator that produced it. */
type MergedGeneratorStep<S, R> = {readonly walk: number; readonly step: IteratorResult<S, R>};

type PendingGeneratorStep<S, R> = Promise<MergedGeneratorStep<S, R>>;

/**
 * Runs generators concurrently and yields their results, including return values, as they arrive. Stopping early closes
 * all of them.
 */
export async function * mergeGenerators<S, R>(generators: ReadonlyArray<AsyncGenerator<S, R, void>>): AsyncGenerator<MergedGeneratorStep<S, R>, void, void> {
	const advance = async (index: number): PendingGeneratorStep<S, R> => ({walk: index, step: await generators[index]!.next()});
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
