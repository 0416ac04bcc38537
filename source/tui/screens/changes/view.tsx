import type {ReactElement} from 'react';
import {fitToWidth, getDisplayWidth, truncateMiddle} from '../../../shared/text-layout.ts';
import {Lines, renderCursor} from '../../components/lines.tsx';
import {gap, line, piece, type LineSpec, type SafeModel, type ViewProperties} from '../../components/span.ts';
import {NoticeView} from '../../components/text-pane.tsx';
import {useGlyphs, type Glyphs} from '../../theme.ts';
import type {ChangeListModel, ChangesModel} from './model.ts';

function renderChanges(
	{title, warning, rows}: SafeModel<ChangeListModel>,
	columns: number,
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
			line(gap(5), piece(row.changes, 'plain')),
		]),
	];
}

export const ChangesView = ({model: {body}, columns, height}: ViewProperties<ChangesModel>): ReactElement => {
	const glyphs = useGlyphs();
	return body.kind === 'list' ? (
		<Lines lines={renderChanges(body, columns, glyphs)} columns={columns} height={height} />
	) : (
		<NoticeView model={body} columns={columns} height={height} />
	);
};
