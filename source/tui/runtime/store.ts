type Dispatch<M> = (message: M) => void;

/** Keeps the UI state outside React. */
export type Store<S, M> = {
	readonly state: () => S;
	/** Calls the listener after each state change. Returns a function that unsubscribes. */
	readonly subscribe: (listener: () => void) => () => void;
	readonly dispatch: Dispatch<M>;
};

type Options<S, M, C> = {
	readonly initial: S;
	readonly update: (state: S, message: M) => {readonly state: S; readonly commands: readonly C[]};
	readonly perform: (command: C, dispatch: Dispatch<M>) => void;
};

/**
 * Messages are processed in order; those dispatched during an update are queued. Commands run after the state has been
 * updated.
 */
export const createStore = <S, M, C>({initial, update, perform}: Options<S, M, C>): Store<S, M> => {
	let state = initial;
	let working = false;
	const waiting: M[] = [];
	const listeners = new Set<() => void>();

	const take = (message: M): void => {
		const {state: following, commands} = update(state, message);
		const changed = following !== state;
		state = following;
		for (const command of commands) {
			perform(command, dispatch);
		}

		if (changed) {
			for (const listener of listeners) {
				listener();
			}
		}
	};

	const dispatch = (message: M): void => {
		waiting.push(message);
		if (working) {
			return;
		}

		working = true;
		try {
			for (let following = waiting.shift(); following !== undefined; following = waiting.shift()) {
				take(following);
			}
		} finally {
			working = false;
			waiting.length = 0;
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
