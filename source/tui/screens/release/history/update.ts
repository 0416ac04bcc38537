import type {KeyCommand} from '../../../keys/table.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {inferReleaseTransitions} from '../../../state/state-machine.ts';
import {
	getComparedRevisions,
	getPreviousRevisionNumber,
	goToRevision,
	loadActiveTab,
	openDiff,
	openPlan,
	openTab,
} from '../navigation.ts';
import {getHistoryPageSize, getLoadedRevisions, getSelectedRevision, type ReleaseState} from '../state.ts';

type HistoryUpdate = ScreenUpdate<ReleaseState>;

/** Toggles the mark on the selected revision. If another revision is already marked, opens their diff. */
const toggleRevisionMark = (state: ReleaseState): HistoryUpdate => {
	const selected = getSelectedRevision(state)?.revision ?? null;
	if (selected === null || selected === state.marked) {
		return loadActiveTab({...state, marked: null});
	}

	const diff = state.marked === null ? null : openDiff(state, state.marked, selected);
	return diff === null
		? {
				state: {...state, marked: selected},
				effects: [],
				intents: [
					{kind: 'flash', tone: 'said', text: `Marked revision ${selected}. The diff now compares with it.`},
				],
			}
		: {...loadActiveTab({...state, marked: null}), intents: [diff]};
};

const diffWithPrevious = (state: ReleaseState): HistoryUpdate => {
	const [selected, before] = [getSelectedRevision(state)?.revision ?? null, getPreviousRevisionNumber(state)];
	const diff = selected === null || before === null ? null : openDiff(state, before, selected);
	return diff === null ? nextState(state) : withIntents(state, diff);
};

/** Returns null if the History tab does not handle the command. */
export const handleHistoryCommand = (
	state: ReleaseState,
	verb: KeyCommand,
	context: ScreenContext,
): HistoryUpdate | null => {
	const moved = moveCursor(state.history, verb, getLoadedRevisions(state).length, getHistoryPageSize(context));
	if (moved !== null) {
		return goToRevision({...state, history: moved}, moved.cursor, context);
	}

	switch (verb) {
		case 'open': {
			const compared = getComparedRevisions(state);
			const diff = compared && openDiff(state, ...compared);
			return diff === null ? openTab(state, 'record') : withIntents(state, diff);
		}

		case 'evidence': {
			return openTab(state, 'record');
		}

		case 'mark': {
			return toggleRevisionMark(state);
		}

		case 'diff': {
			return diffWithPrevious(state);
		}

		case 'machine': {
			return state.opened.value === null
				? nextState(state)
				: withIntents(state, {kind: 'machine', use: inferReleaseTransitions(state.opened.value.history)});
		}

		case 'rollback': {
			// Roll back to the selected revision, or to the recommended one if the latest is selected.
			return withIntents(
				state,
				openPlan(state, {
					kind: 'rollback',
					to: state.history.cursor === 0 ? null : (getSelectedRevision(state)?.revision ?? null),
					force: false,
				}),
			);
		}

		default: {
			return null;
		}
	}
};
