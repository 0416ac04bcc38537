/** An injectable clock, so that tests and the demo can control time. */
export type Clock = {
	/** Milliseconds since the epoch. */
	readonly now: () => number;
	/** Resolves after the delay, or immediately when the signal aborts. */
	readonly sleep: (milliseconds: number, signal: AbortSignal) => Promise<void>;
};

/** `sleep` resolves early, without an error, when its signal aborts. */
export const systemClock: Clock = {
	now: () => Date.now(),
	sleep: async (milliseconds, signal) =>
		new Promise(resolve => {
			if (signal.aborted) {
				resolve();
				return;
			}

			const finish = (): void => {
				clearTimeout(timer);
				signal.removeEventListener('abort', finish);
				resolve();
			};

			const timer = setTimeout(finish, milliseconds);
			signal.addEventListener('abort', finish);
		}),
};
