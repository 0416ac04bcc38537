import type {Verb} from '../keys/table.ts';
import {toChange} from './changes.ts';
import {ask, next, type Outcome} from './outcome.ts';
import {textRoom, type TextPane} from './pane-rows.ts';
import type {Surroundings} from './surroundings.ts';
import {readOn} from './text-pane.ts';

/** Handles the commands shared by diff screens: jumping between changes, searching, scrolling and going back. */
export const onTextVerb = <S extends {readonly pane: TextPane}>(state: S, lines: ReadonlyArray<{readonly change: boolean}>, verb: Verb, surroundings: Surroundings): Outcome<S> => {
	const room = textRoom(surroundings);
	switch (verb) {
		case 'next':
		case 'previous': {
			const {pane, intents} = toChange(state.pane, lines, {verb, what: 'difference', room});
			return pane === null ? ask(state, ...intents) : next({...state, pane});
		}

		case 'filter': {
			return ask(state, {kind: 'filter', text: state.pane.query, prompt: '/'});
		}

		case 'back': {
			return ask(state, {kind: 'back'});
		}

		default: {
			const pane = readOn(state.pane, verb, room);
			return next(pane === null ? state : {...state, pane});
		}
	}
};
