import {safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {takeTrailingColumns, getDisplayWidth} from '../../core/text/width.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import {gap, piece, justifyLine, type LineSpec} from './piece.ts';

/** A text input. `before` and `after` are the text on either side of the caret. */
type InputModel = {readonly prompt: SafeText; readonly before: SafeText; readonly after: SafeText; readonly aside: SafeText | null};

export const renderInputLine = ({prompt, before, after, aside}: InputModel, columns: number, {caret}: Glyphs): LineSpec => {
	const right = aside === null ? [] : [piece(aside, 'quiet'), gap(1)];
	const reservedColumns = getDisplayWidth(prompt) + getDisplayWidth(aside ?? safeLiteral('')) + 6;
	// Long input is truncated at the start so that the caret stays visible.
	const left = [gap(1), piece(prompt, 'accent'), gap(1), piece(takeTrailingColumns(before, Math.max(columns - reservedColumns, 8)), 'strong'), piece(caret, 'accent'), piece(after, 'strong')];
	return justifyLine(left, right, columns);
};
