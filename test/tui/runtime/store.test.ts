import {describe, expect, it} from 'vitest';
import {createStore} from '../../../source/tui/runtime/store.ts';

const noop = (): void => {
	// These tests produce no commands.
};

describe('store', () => {
	it('processes messages in order, including those dispatched by commands', () => {
		const store = createStore<readonly string[], string, string>({
			initial: [],
			update: (state, message) => ({state: [...state, message], commands: message === 'first' ? ['go'] : []}),
			perform(command, dispatch) {
				dispatch(`${command} 1`);
				dispatch(`${command} 2`);
			},
		});
		const seen: number[] = [];
		const unsubscribe = store.subscribe(() => {
			seen.push(store.state().length);
		});
		store.dispatch('first');
		store.dispatch('last');
		unsubscribe();
		store.dispatch('unheard');
		expect(store.state()).toEqual(['first', 'go 1', 'go 2', 'last', 'unheard']);
		// Subscribers hear once about a message and those that it caused.
		expect(seen).toEqual([3, 4]);
	});

	it('does not notify subscribers when the state is unchanged', () => {
		const store = createStore<{readonly count: number}, string, never>({
			initial: {count: 0},
			update: state => ({state, commands: []}),
			perform: noop,
		});
		let calls = 0;
		store.subscribe(() => {
			calls++;
		});
		store.dispatch('anything');
		expect(calls).toBe(0);
	});

	it('keeps working after an update throws', () => {
		const store = createStore<number, string, never>({
			initial: 0,
			update(state, message) {
				if (message === 'bad') {
					throw new Error('a bug');
				}

				return {state: state + 1, commands: []};
			},
			perform: noop,
		});
		expect(() => {
			store.dispatch('bad');
		}).toThrow('a bug');
		store.dispatch('good');
		expect(store.state()).toBe(1);
	});
});
