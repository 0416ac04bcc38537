import {words, type Shown} from '../../core/text/shown.ts';
import {gap, piece, piecesWidth, type LineSpec, type Piece} from './piece.ts';

/** A key and its short label in the hint bar. */
type HintModel = {readonly key: Shown; readonly words: Shown};

const hintPieces = ({key, words: label}: HintModel): Piece[] => [piece(key, 'accent'), piece(words(' ')), piece(label, 'quiet')];

/** Pinned hints (help, back and quit) are always visible. The others are dropped from the end until the bar fits. */
export const hintsLine = (hints: readonly HintModel[], last: readonly HintModel[], columns: number): LineSpec => {
	const ending = last.flatMap(hint => [gap(2), ...hintPieces(hint)]);
	const pieces: Piece[] = [gap(1)];
	for (const hint of hints) {
		const added = [...pieces.length === 1 ? [] : [gap(2)], ...hintPieces(hint)];
		if (piecesWidth(pieces) + piecesWidth(added) + piecesWidth(ending) > columns - 1) {
			break;
		}

		pieces.push(...added);
	}

	return {pieces: [...pieces, ...pieces.length === 1 ? ending.slice(1) : ending]};
};
