import {inject} from 'vitest';
import {until, type Trial} from '../harness/trial.ts';
import {watchRecords, type Write} from '../harness/watch-records.ts';

const formatWrite = ({revision, status, description}: Write): string => `${revision} ${status}: ${description}`;

/** Watches the records of `api` while `run` executes, and waits for `count` writes. */
export const captureWrites = async (
	trial: Trial,
	count: number,
	run: () => Promise<unknown>,
): Promise<{readonly formatted: readonly string[]; readonly writes: readonly Write[]}> => {
	const watch = watchRecords(trial, inject('cluster').programs.kubectl, 'api');
	try {
		// Gives the watch time to start. It would report earlier writes as a single event.
		await trial.kubectl(['get', 'secrets']);
		await run();
		await until(
			`${count} writes, seen: ${watch.writes().map(formatWrite).join(' · ')}`,
			async () => watch.writes().length >= count,
			30,
		);
		const writes = watch.writes();
		return {formatted: writes.map(write => formatWrite(write).split('\n', 1)[0]!), writes};
	} finally {
		watch.stop();
	}
};
