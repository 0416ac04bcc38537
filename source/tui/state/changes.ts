import type {Verb} from '../keys/table.ts';
import type {Intent} from './intent.ts';
import type {PaneRoom, TextPane} from './pane-rows.ts';
import {showNext} from './text-pane.ts';

/** The scrolled pane, or a message if there is no further change to jump to. */
type ChangeFound = {readonly pane: TextPane; readonly intents: readonly []} | {readonly pane: null; readonly intents: readonly [Intent]};

/** Jumps to the next or previous change. `what` is the noun for the message displayed when there is none. */
export const toChange = (pane: TextPane, lines: ReadonlyArray<{readonly change: boolean}>, {verb, what, room}: {readonly verb: Verb; readonly what: string; readonly room: PaneRoom}): ChangeFound => {
	const isDown = verb === 'next';
	const found = showNext(pane, lines.flatMap(({change}, index) => change ? [index] : []), isDown ? 1 : -1, room);
	return found === null
		? {pane: null, intents: [{kind: 'flash', tone: 'said', text: `No other ${what} ${isDown ? 'below' : 'above'}.`}]}
		: {pane: found, intents: []};
};
