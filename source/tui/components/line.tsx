import {Text} from 'ink';
import {memo, type ReactElement} from 'react';
import {joinSafeText} from '../../core/text/shown.ts';
import {useGlyphs} from '../theme/context.ts';
import {toneProps} from '../theme/tones.ts';
import {truncatePieces, gap, mergePieces, measurePieces, type LineSpec, type TextPiece} from './piece.ts';

type LineProperties = {readonly spec: LineSpec; readonly columns: number};

const arePiecesEqual = (a: readonly TextPiece[], b: readonly TextPiece[]): boolean => a.length === b.length && a.every((piece, index) => piece.text === b[index]!.text && piece.tone === b[index]!.tone);

/** Each line is a single memoized `Text`, so a key press re-renders only changed lines and needs no per-cell layout. */
export const Line = memo(({spec, columns}: LineProperties): ReactElement => {
	const {draw} = useGlyphs();
	// Glyphs are converted twice: ASCII replacements can change the width, and truncation adds an ellipsis.
	const pieces = truncatePieces(spec.pieces.map(({text, tone}) => ({text: draw(text), tone})), columns).map(({text, tone}) => ({text: draw(text), tone}));
	if (spec.selected === true) {
		return <Text inverse wrap='truncate'>{joinSafeText([...pieces, gap(columns - measurePieces(pieces))].map(({text}) => text))}</Text>;
	}

	return (
		<Text wrap='truncate'>
			{pieces.length === 0
				? ' '
				: mergePieces(pieces).map(({text, tone}, index) => tone === 'plain'
					? text
					: <Text key={index} {...toneProps[tone]}>{text}</Text>)}
		</Text>
	);
}, (before, after) => before.columns === after.columns && (before.spec.selected ?? false) === (after.spec.selected ?? false) && arePiecesEqual(before.spec.pieces, after.spec.pieces));

Line.displayName = 'Line';
