import type {Verb} from '../keys/table.ts';
import type {EffectRequest} from './effect.ts';
import {copied, type Intent} from './intent.ts';
import {ask, next, type Outcome} from './outcome.ts';

/** The intent that opens the selected item, the text to copy for it, and the effect that reloads the list. */
type ShortList = {readonly opens: Intent | null; readonly text: string | null; readonly reading: EffectRequest};

/** Handles the open, copy, reload and back commands of a simple list. */
export const onListVerb = <State>(state: State, verb: Verb, {opens, text, reading}: ShortList): Outcome<State> => {
	switch (verb) {
		case 'open': {
			return opens === null ? next(state) : ask(state, opens);
		}

		case 'copy': {
			return text === null ? next(state) : ask(state, copied(text));
		}

		case 'reload': {
			return next(state, [reading]);
		}

		case 'back': {
			return ask(state, {kind: 'back'});
		}

		default: {
			return next(state);
		}
	}
};
