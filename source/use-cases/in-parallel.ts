import pLimit from 'p-limit';

/**
 * Maps items with limited concurrency, preserving order. Once `shouldStop` returns true for a result, items that have
 * not started map to null. `mapper` must return expected failures rather than reject.
 * @yields The number of results collected so far.
 */
export async function * mapConcurrently<In, Out>(
	items: readonly In[],
	concurrency: number,
	mapper: (item: In) => Promise<Out>,
	shouldStop: (result: Out) => boolean,
): AsyncGenerator<number, ReadonlyArray<Out | null>, void> {
	const run = pLimit(concurrency);
	let isStopped = false;
	const tasks = items.map(async item => run(async () => {
		if (isStopped) {
			return null;
		}

		const result = await mapper(item);
		isStopped ||= shouldStop(result);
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
