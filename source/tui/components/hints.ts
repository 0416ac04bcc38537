import {safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {gap, piece, measurePieces, type LineSpec, type TextPiece} from './piece.ts';

/** A key and its short label in the hint bar. */
type HintModel = {readonly key: SafeText; readonly label: SafeText};

const renderHint = ({key, label: label}: HintModel): TextPiece[] => [piece(key, 'accent'), piece(safeLiteral(' ')), piece(label, 'quiet')];

/** Pinned hints (help, back and quit) are always visible. The others are dropped from the end until the bar fits. */
export const renderHintBar = (hints: readonly HintModel[], pinnedHints: readonly HintModel[], columns: number): LineSpec => {
	const pinnedPieces = pinnedHints.flatMap(hint => [gap(2), ...renderHint(hint)]);
	const pieces: TextPiece[] = [gap(1)];
	for (const hint of hints) {
		const added = [...pieces.length === 1 ? [] : [gap(2)], ...renderHint(hint)];
		if (measurePieces(pieces) + measurePieces(added) + measurePieces(pinnedPieces) > columns - 1) {
			break;
		}

		pieces.push(...added);
	}

	return {pieces: [...pieces, ...pieces.length === 1 ? pinnedPieces.slice(1) : pinnedPieces]};
};
