import type {Clock} from '../../ports/clock.ts';

/** `sleep` resolves early, without an error, when its signal aborts. */
export const systemClock: Clock = {
	now: () => Date.now(),
	sleep: async (milliseconds, signal) => new Promise(resolve => {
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
