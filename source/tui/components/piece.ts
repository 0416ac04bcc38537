import {joinShown, repeatShown, words, type Shown} from '../../core/text/shown.ts';
import {cut, widthOf} from '../../core/text/width.ts';
import type {Tone} from '../theme/tones.ts';

/** A run of text with a single style. */
export type Piece = {readonly text: Shown; readonly tone: Tone};

/** One screen line as plain data, built by views and rendered by `Line`. */
export type LineSpec = {readonly pieces: readonly Piece[]; readonly selected?: boolean};

export const piece = (text: Shown, tone: Tone = 'plain'): Piece => ({text, tone});

export const line = (...pieces: readonly Piece[]): LineSpec => ({pieces});

export const blankLine: LineSpec = {pieces: []};

/** On wider lines, left-aligned and right-aligned text are too far apart to read together. */
const readable = 120;

export const readableColumns = (columns: number): number => Math.min(columns, readable);

export const gap = (columns: number): Piece => piece(repeatShown(words(' '), columns));

export const heading = (text: Shown): LineSpec => line(gap(1), piece(text, 'strong'));

export const piecesWidth = (pieces: readonly Piece[]): number => pieces.reduce((sum, {text}) => sum + widthOf(text), 0);

/** Truncates pieces to the given width. A partly visible piece ends with an ellipsis. */
export const cutPieces = (pieces: readonly Piece[], columns: number): Piece[] => {
	const kept: Piece[] = [];
	let left = columns;
	for (const {text, tone} of pieces) {
		if (left <= 0) {
			break;
		}

		kept.push({text: cut(text, left), tone});
		left -= widthOf(text);
	}

	return kept;
};

const isBlank = ({text}: Piece): boolean => /^ *$/v.test(text);

/** Merges adjacent pieces that share a style or are blank, because each piece adds rendering time. */
export const mergePieces = (pieces: readonly Piece[]): Piece[] => {
	const merged: Piece[] = [];
	for (const next of pieces) {
		const last = merged.at(-1);
		if (last !== undefined && (last.tone === next.tone || isBlank(next))) {
			merged[merged.length - 1] = {text: joinShown([last.text, next.text]), tone: last.tone};
		} else if (last !== undefined && isBlank(last)) {
			merged[merged.length - 1] = {text: joinShown([last.text, next.text]), tone: next.tone};
		} else {
			merged.push(next);
		}
	}

	return merged;
};

/** Aligns one group left and the other right. The left group is truncated if both do not fit. */
export const spread = (left: readonly Piece[], right: readonly Piece[], columns: number): LineSpec => {
	const room = columns - piecesWidth(right);
	const kept = cutPieces(left, Math.max(room - 1, 0));
	return {pieces: [...kept, gap(room - piecesWidth(kept)), ...right]};
};
