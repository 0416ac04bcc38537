import {words, type Shown} from '../../core/text/shown.ts';
import {tailOf, widthOf} from '../../core/text/width.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import {gap, piece, spread, type LineSpec} from './piece.ts';

/** A text input. `before` and `after` are the text on either side of the caret. */
type InputModel = {readonly prompt: Shown; readonly before: Shown; readonly after: Shown; readonly aside: Shown | null};

export const inputLine = ({prompt, before, after, aside}: InputModel, columns: number, {caret}: Glyphs): LineSpec => {
	const right = aside === null ? [] : [piece(aside, 'quiet'), gap(1)];
	const taken = widthOf(prompt) + widthOf(aside ?? words('')) + 6;
	// Long input is truncated at the start so that the caret stays visible.
	const left = [gap(1), piece(prompt, 'accent'), gap(1), piece(tailOf(before, Math.max(columns - taken, 8)), 'strong'), piece(caret, 'accent'), piece(after, 'strong')];
	return spread(left, right, columns);
};
