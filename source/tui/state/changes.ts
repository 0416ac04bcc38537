import type {KeyCommand} from '../keys/table.ts';
import type {Intent} from './intent.ts';
import type {Viewport, TextPane} from './pane-rows.ts';
import {revealNextLine} from './text-pane.ts';

/** The scrolled pane, or a message if there is no further change to jump to. */
type ChangeJumpResult = {readonly pane: TextPane; readonly intents: readonly []} | {readonly pane: null; readonly intents: readonly [Intent]};

/** Jumps to the next or previous change. `what` is the noun for the message displayed when there is none. */
export const jumpToChange = (pane: TextPane, lines: ReadonlyArray<{readonly change: boolean}>, {verb, what, room: viewport}: {readonly verb: KeyCommand; readonly what: string; readonly room: Viewport}): ChangeJumpResult => {
	const isDown = verb === 'next';
	const found = revealNextLine(pane, lines.flatMap(({change}, index) => change ? [index] : []), isDown ? 1 : -1, viewport);
	return found === null
		? {pane: null, intents: [{kind: 'flash', tone: 'said', text: `No other ${what} ${isDown ? 'below' : 'above'}.`}]}
		: {pane: found, intents: []};
};
