import type {Clock} from '../../ports/clock.ts';

/** Creates a clock that starts at `start` (milliseconds since the epoch) and advances with `base`. */
export const createOffsetClock = (start: number, base: Clock): Clock => {
	const offset = start - base.now();
	return {
		now: () => base.now() + offset,
		sleep: async (milliseconds, signal) => base.sleep(milliseconds, signal),
	};
};
