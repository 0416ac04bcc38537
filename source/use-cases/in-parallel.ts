import pLimit from 'p-limit';

/**
 * Maps items with limited concurrency, preserving order. Once `shouldStop` returns true for a result, items that have
 * not started map to null. `mapper` must return expected failures rather than reject.
 * @yields The number of results collected so far.
 */
export async function * inParallel<In, Out>(
	items: readonly In[],
	limit: number,
	work: (item: In) => Promise<Out>,
	isOver: (result: Out) => boolean,
): AsyncGenerator<number, ReadonlyArray<Out | null>, void> {
	const run = pLimit(limit);
	let isStopped = false;
	const tasks = items.map(async item => run(async () => {
		if (isStopped) {
			return null;
		}

		const result = await work(item);
		isStopped ||= isOver(result);
		return result;
	}));
	// A rejection is thrown by the loop below; until then it must not count as unhandled.
	void Promise.allSettled(tasks);

	const results: Array<Out | null> = [];
	try {
		for (const task of tasks) {
			results.push(await task);
			yield results.length;
		}
	} finally {
		run.clearQueue();
	}

	return results;
}
