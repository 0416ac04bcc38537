import type {RuntimeCommand} from '../state/effect.ts';
import type {RootState} from './state.ts';

export type RootUpdate = {readonly state: RootState; readonly commands: readonly RuntimeCommand[]};

export const toUpdate = (state: RootState, commands: readonly RuntimeCommand[] = []): RootUpdate => ({state, commands});

/** Applies another update to a result and concatenates the commands of both. */
export const chainUpdate = ({state, commands}: RootUpdate, step: (state: RootState) => RootUpdate): RootUpdate => {
	const updated = step(state);
	return {state: updated.state, commands: [...commands, ...updated.commands]};
};

/** Chains one update per item, in order. */
export const chainUpdates = <T>(
	start: RootUpdate,
	items: readonly T[],
	step: (state: RootState, item: T) => RootUpdate,
): RootUpdate => {
	let result = start;
	for (const item of items) {
		result = chainUpdate(result, state => step(state, item));
	}

	return result;
};
