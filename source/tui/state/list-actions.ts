import type {KeyCommand} from '../keys/table.ts';
import type {EffectRequest} from './effect.ts';
import {copyToClipboard, type Intent} from './intent.ts';
import {nextState, withIntents, type ScreenUpdate} from './screen.ts';

/** The intent that opens the selected item, the text to copy for it, and the effect that reloads the list. */
type ListCommandTargets = {
	readonly opens: Intent | null;
	readonly text: string | null;
	readonly reading: EffectRequest;
};

/** Handles the open, copy, reload and back commands of a simple list. */
export const handleListCommand = <State>(
	state: State,
	verb: KeyCommand,
	{opens, text, reading}: ListCommandTargets,
): ScreenUpdate<State> => {
	switch (verb) {
		case 'open': {
			return opens === null ? nextState(state) : withIntents(state, opens);
		}

		case 'copy': {
			return text === null ? nextState(state) : withIntents(state, copyToClipboard(text));
		}

		case 'reload': {
			return nextState(state, [reading]);
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			return nextState(state);
		}
	}
};
