import type {KeyCommand} from '../keys/table.ts';
import {jumpToChange} from './changes.ts';
import {withIntents, nextState, type ScreenUpdate} from './outcome.ts';
import {getTextViewport, type TextPane} from './pane-rows.ts';
import type {ScreenContext} from './surroundings.ts';
import {handlePaneCommand} from './text-pane.ts';

/** Handles the commands shared by diff screens: jumping between changes, searching, scrolling and going back. */
export const handleTextScreenCommand = <S extends {readonly pane: TextPane}>(state: S, lines: ReadonlyArray<{readonly change: boolean}>, verb: KeyCommand, context: ScreenContext): ScreenUpdate<S> => {
	const viewport = getTextViewport(context);
	switch (verb) {
		case 'next':
		case 'previous': {
			const {pane, intents} = jumpToChange(state.pane, lines, {verb, what: 'difference', room: viewport});
			return pane === null ? withIntents(state, ...intents) : nextState({...state, pane});
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: state.pane.query, prompt: '/'});
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			const pane = handlePaneCommand(state.pane, verb, viewport);
			return nextState(pane === null ? state : {...state, pane});
		}
	}
};
