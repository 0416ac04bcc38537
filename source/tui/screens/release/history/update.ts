import type {KeyCommand} from '../../../keys/table.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {flash} from '../../../state/intent.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {getScrollDistance} from '../../../state/scroll.ts';
import {inferReleaseTransitions} from '../../../state/state-machine.ts';
import {getComparedRevisions, goToRevision, loadActiveTab, openDiff, openPlan, openTab} from '../navigation.ts';
import {getOlderSelection, getLoadedRevisions, getSelectedRevision, type ReleaseState} from '../state.ts';

type HistoryUpdate = ScreenUpdate<ReleaseState>;

/** Toggles the mark on the selected revision. If another revision is already marked, opens their diff. */
const toggleRevisionMark = (state: ReleaseState): HistoryUpdate => {
	const selected = getSelectedRevision(state)?.revision ?? null;
	if (selected === null || selected === state.marked) {
		return loadActiveTab({...state, marked: null});
	}

	const diff = state.marked === null ? null : openDiff(state, state.marked, selected);
	return diff === null
		? withIntents(
				{...state, marked: selected},
				flash(`Marked revision ${selected}. The diff now compares with it.`),
			)
		: {...loadActiveTab({...state, marked: null}), intents: [diff]};
};

/** Returns null if the History tab does not handle the command. */
export const handleHistoryCommand = (
	state: ReleaseState,
	verb: KeyCommand,
	context: ScreenContext,
): HistoryUpdate | null => {
	// The table header and the summary take six rows.
	const distance = getScrollDistance(verb, getLoadedRevisions(state).length, context.height - 6);
	if (distance !== null) {
		return goToRevision(state, state.history.cursor + distance);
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

		case 'machine': {
			return state.opened.value === null
				? nextState(state)
				: withIntents(state, {kind: 'machine', use: inferReleaseTransitions(state.opened.value.history)});
		}

		case 'rollback': {
			// Roll back to the selected revision, or to the recommended one if the latest is selected.
			return withIntents(state, openPlan(state, {kind: 'rollback', to: getOlderSelection(state), force: false}));
		}

		default: {
			return null;
		}
	}
};
