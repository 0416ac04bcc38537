import type {Clock} from '../../shared/clock.ts';

type Dispatch<M> = (message: M) => void;

/** Keeps the UI state outside React. */
export type Store<S, M> = {
	readonly state: () => S;
	/** Calls the listener once a message and those that it caused have changed the state. Returns a function that unsubscribes. */
	readonly subscribe: (listener: () => void) => () => void;
	readonly dispatch: Dispatch<M>;
};

type StoreOptions<S, M, C> = {
	readonly initial: S;
	readonly update: (state: S, message: M) => {readonly state: S; readonly commands: readonly C[]};
	readonly perform: (command: C, dispatch: Dispatch<M>) => void;
};

/**
 * Messages are processed in order; those dispatched during an update are queued. Commands run after the state has been
 * updated.
 */
export const createStore = <S, M, C>({initial, update, perform}: StoreOptions<S, M, C>): Store<S, M> => {
	let state = initial;
	let isDispatching = false;
	const queue: M[] = [];
	const listeners = new Set<() => void>();

	const processMessage = (message: M): void => {
		const {state: next, commands} = update(state, message);
		state = next;
		for (const command of commands) {
			perform(command, dispatch);
		}
	};

	const dispatch = (message: M): void => {
		queue.push(message);
		if (isDispatching) {
			return;
		}

		const before = state;
		isDispatching = true;
		try {
			for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
				processMessage(next);
			}
		} finally {
			isDispatching = false;
			queue.length = 0;
		}

		if (state !== before) {
			for (const listener of listeners) {
				listener();
			}
		}
	};

	return {
		state: () => state,
		subscribe(listener) {
			listeners.add(listener);
			return () => {
				listeners.delete(listener);
			};
		},
		dispatch,
	};
};

/** Used while an effect is running or displayed ages are in seconds. */
const activeTickIntervalMs = 1000;

/** Used once displayed ages are in minutes. */
const idleTickIntervalMs = 5000;

/** Reports the current time periodically until the signal aborts. */
export const runTicker = async (
	clock: Clock,
	signal: AbortSignal,
	isIdle: () => boolean,
	onTick: (now: number) => void,
): Promise<void> => {
	while (!signal.aborted) {
		await clock.sleep(isIdle() ? idleTickIntervalMs : activeTickIntervalMs, signal);
		if (!signal.aborted) {
			onTick(clock.now());
		}
	}
};
