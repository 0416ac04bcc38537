import type {Clock} from '../../../source/shared/clock.ts';

export type StoppedClock = Clock & {
	/** Every sleep so far, in milliseconds. */
	readonly slept: readonly number[];
};

/** A fake clock that advances only on `sleep`, which returns immediately. */
export const stoppedClock = (start: number): StoppedClock => {
	let now = start;
	const slept: number[] = [];
	return {
		slept,
		now: () => now,
		async sleep(milliseconds, signal) {
			if (signal.aborted) {
				return;
			}

			slept.push(milliseconds);
			now += milliseconds;
		},
	};
};
