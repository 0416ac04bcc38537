import type {Clock} from '../../ports/clock.ts';

/** Used while an effect is running or displayed ages are in seconds. */
const lively = 1000;

/** Used once displayed ages are in minutes. */
const calm = 5000;

/** Reports the current time periodically until the signal aborts. */
export const tick = async (clock: Clock, signal: AbortSignal, isCalm: () => boolean, passed: (now: number) => void): Promise<void> => {
	while (!signal.aborted) {
		await clock.sleep(isCalm() ? calm : lively, signal);
		if (!signal.aborted) {
			passed(clock.now());
		}
	}
};
