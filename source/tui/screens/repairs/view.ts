import {safeLiteral} from '../../../shared/safe-text.ts';
import {renderCursor, renderParagraph, renderPinnedLayout} from '../../components/lines.tsx';
import {
	renderTitle,
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	piece,
	type LineSpec,
	type SafeModel,
} from '../../components/span.ts';
import {createContentView} from '../../components/text-pane.tsx';
import type {Glyphs} from '../../theme.ts';
import type {RepairListModel, RepairRowModel} from './model.ts';

/** Only the selected repair shows its details and command. */
const renderRepair = (
	{title, risk, tone, detail, command, current}: SafeModel<RepairRowModel>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] => [
	{
		...justifyLine(
			[...renderCursor(current, glyphs), piece(title, 'strong')],
			[piece(risk, tone), gap(1)],
			columns,
		),
		selected: current,
	},
	...(current ? detail.flatMap(text => renderParagraph(text, columns, {indent: 5, hanging: 7, tone: 'quiet'})) : []),
	...(current && command !== null ? renderParagraph(command, columns, {indent: 5, hanging: 7, tone: 'accent'}) : []),
];

const renderRepairList = (
	{title, offers}: SafeModel<RepairListModel>,
	width: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const columns = clampToReadableWidth(width);
	const middle = offers.flatMap(repair => renderRepair(repair, columns, glyphs));
	const top = [renderTitle(title, safeLiteral('Risk'), columns), ...(height > 14 ? [blankLine] : [])];
	return renderPinnedLayout({top, middle}, height);
};

export const RepairsView = createContentView<RepairListModel>(renderRepairList);
