import {renderParagraph} from '../../components/lines.tsx';
import {blankLine, gap, justifyLine, piece, type LineSpec, type SafeModel} from '../../components/span.ts';
import {renderTable} from '../../components/table.ts';
import {createListView} from '../../components/text-pane.tsx';
import type {Glyphs} from '../../theme.ts';
import type {BackupListModel} from './model.ts';

const renderBackups = (
	model: SafeModel<BackupListModel>,
	columns: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const top = [
		justifyLine([gap(1), piece(model.title, 'strong')], [piece(model.where, 'quiet'), gap(1)], columns),
		...renderTable(model.table, columns, glyphs),
	];
	const detail = model.detail.flatMap(text => renderParagraph(text, columns, {hanging: 3, tone: 'quiet'}));
	return [...top, blankLine, ...detail].slice(0, height);
};

export const BackupsView = createListView(renderBackups);
