import pLimit from 'p-limit';

/**
Works on items, so many at a time, and keeps the results in the order of the items.

Stops starting new ones when `isOver` says so of a result; the items that were not begun have none then. The work must not reject: expected failures are values.

@yields The number of results collected so far.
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
