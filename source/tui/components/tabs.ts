import {safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {gap, piece, measurePieces, type LineSpec, type TextPiece} from './piece.ts';

type TabsModel = ReadonlyArray<{readonly digit: SafeText; readonly label: SafeText; readonly current: boolean}>;

const renderTab = ({digit, label, current}: TabsModel[number], withLabels: boolean): TextPiece[] => [
	piece(digit, current ? 'accent' : 'quiet'),
	...current || withLabels ? [piece(safeLiteral(' ')), piece(label, current ? 'accent' : 'plain')] : [],
];

/** On a narrow terminal, only the active tab keeps its label. */
export const renderTabBar = (tabs: TabsModel, columns: number): LineSpec => {
	const renderTabs = (withLabels: boolean): TextPiece[] => [gap(1), ...tabs.flatMap((tab, index) => [...index === 0 ? [] : [gap(2)], ...renderTab(tab, withLabels)])];
	const withLabels = renderTabs(true);
	return {pieces: measurePieces(withLabels) <= columns ? withLabels : renderTabs(false)};
};
