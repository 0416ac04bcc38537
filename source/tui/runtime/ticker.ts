import type {Clock} from '../../ports/clock.ts';

/** Used while an effect is running or displayed ages are in seconds. */
const activeTickIntervalMs = 1000;

/** Used once displayed ages are in minutes. */
const idleTickIntervalMs = 5000;

/** Reports the current time periodically until the signal aborts. */
export const runTicker = async (clock: Clock, signal: AbortSignal, isIdle: () => boolean, onTick: (now: number) => void): Promise<void> => {
	while (!signal.aborted) {
		await clock.sleep(isIdle() ? idleTickIntervalMs : activeTickIntervalMs, signal);
		if (!signal.aborted) {
			onTick(clock.now());
		}
	}
};
