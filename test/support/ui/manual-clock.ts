import type {Clock} from '../../../source/shared/clock.ts';

export type ManualClock = Clock & {
	/** Advances the clock and wakes due sleepers in order, letting each run before the next. */
	readonly pass: (milliseconds: number) => Promise<void>;
};

type Sleeper = {readonly until: number; readonly wake: () => void};

/** Lets pending promises, immediate timers and the work they start run. */
const flushEventLoop = async (): Promise<void> => {
	for (let index = 0; index < 5; index++) {
		await new Promise(resolve => {
			setImmediate(resolve);
		});
	}
};

/** Creates a clock that advances only when the test calls `pass`. */
export const manualClock = (start = 0): ManualClock => {
	let now = start;
	const sleepers = new Set<Sleeper>();
	return {
		now: () => now,
		sleep: async (milliseconds, signal) =>
			new Promise(resolve => {
				const sleeper: Sleeper = {
					until: now + milliseconds,
					wake() {
						sleepers.delete(sleeper);
						signal.removeEventListener('abort', sleeper.wake);
						resolve();
					},
				};
				if (signal.aborted) {
					resolve();
					return;
				}

				sleepers.add(sleeper);
				signal.addEventListener('abort', sleeper.wake, {once: true});
			}),
		async pass(milliseconds) {
			const end = now + milliseconds;
			for (;;) {
				const [next] = [...sleepers].filter(({until}) => until <= end).toSorted((a, b) => a.until - b.until);
				if (next === undefined) {
					break;
				}

				now = Math.max(now, next.until);
				next.wake();
				await flushEventLoop();
			}

			now = end;
			await flushEventLoop();
		},
	};
};
