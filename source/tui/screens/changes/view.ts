import {formatPhrases} from '../../../diff/revision-changes.ts';
import type {SafeText} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, truncateMiddle} from '../../../shared/text-layout.ts';
import {fitChanges} from '../../components/changes.ts';
import {renderCursor} from '../../components/lines.tsx';
import {gap, line, piece, type LineSpec, type SafeModel} from '../../components/span.ts';
import {createContentView} from '../../components/text-pane.tsx';
import type {Glyphs} from '../../theme.ts';
import type {ChangeListModel} from './model.ts';

function renderChanges(
	{title, warning, rows}: SafeModel<ChangeListModel>,
	columns: number,
	_height: number,
	glyphs: Glyphs,
): LineSpec[] {
	const width = Math.min(Math.max(...rows.map(row => getDisplayWidth(row.release))), Math.floor(columns * 0.4));
	return [
		line(gap(1), piece(title, 'strong')),
		line(gap(1), piece(warning, 'attention')),
		...rows.flatMap(row => [
			{
				selected: row.current,
				pieces: [
					...renderCursor(row.current, glyphs),
					piece(row.time, 'quiet'),
					gap(2),
					piece(fitToWidth(truncateMiddle(row.release, width), width), 'strong'),
					gap(2),
					piece(row.outcome, row.tone),
					gap(2),
					piece(row.writer, 'quiet'),
				],
			},
			line(
				gap(5),
				piece(fitChanges(formatPhrases(row.changes) as SafeText, {groups: [row.changes]}, columns - 6)),
			),
		]),
	];
}

export const ChangesView = createContentView<ChangeListModel>(renderChanges);
