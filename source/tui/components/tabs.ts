import {words, type Shown} from '../../core/text/shown.ts';
import {gap, piece, piecesWidth, type LineSpec, type Piece} from './piece.ts';

type TabsModel = ReadonlyArray<{readonly digit: Shown; readonly label: Shown; readonly current: boolean}>;

const tabPieces = ({digit, label, current}: TabsModel[number], wide: boolean): Piece[] => [
	piece(digit, current ? 'accent' : 'quiet'),
	...current || wide ? [piece(words(' ')), piece(label, current ? 'accent' : 'plain')] : [],
];

/** On a narrow terminal, only the active tab keeps its label. */
export const tabsLine = (tabs: TabsModel, columns: number): LineSpec => {
	const compose = (wide: boolean): Piece[] => [gap(1), ...tabs.flatMap((tab, index) => [...index === 0 ? [] : [gap(2)], ...tabPieces(tab, wide)])];
	const wide = compose(true);
	return {pieces: piecesWidth(wide) <= columns ? wide : compose(false)};
};
