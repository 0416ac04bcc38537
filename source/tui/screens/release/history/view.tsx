import {Box} from 'ink';
import type {ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../../../shared/text-layout.ts';
import {Lines, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {blankLine, gap, line, piece, type LineSpec, type SafeModel, type TextPiece} from '../../../components/span.ts';
import {renderStateDiagram} from '../../../components/state-machine.ts';
import {useGlyphs, type Glyphs} from '../../../theme.ts';
import type {AuditRowModel, HistoryModel, RevisionModel} from './model.ts';

type SafeHistoryModel = SafeModel<HistoryModel>;
type HistoryViewProperties = {readonly model: SafeHistoryModel; readonly columns: number; readonly height: number};

type HistoryColumnWidths = {
	readonly revision: number;
	readonly status: number;
	readonly when: number;
	readonly took: number;
	readonly chart: number | null;
	readonly app: number | null;
	readonly writer: number | null;
};

const historyColumnGap = gap(2);

type HistoryColumn = keyof HistoryColumnWidths;

const measureHistoryCell = (row: SafeHistoryModel['rows'][number], key: HistoryColumn): number => {
	if (row.kind === 'revision') {
		return getDisplayWidth(row[key]);
	}

	return row.kind === 'act' && (key === 'when' || key === 'took')
		? getDisplayWidth(row[key])
		: row.kind === 'act' && key === 'status'
			? getDisplayWidth(row.action)
			: 0;
};

const measureHistoryColumns = (columns: number, rows: SafeHistoryModel['rows']): HistoryColumnWidths => {
	const measureColumn = (key: HistoryColumn, title: number): number =>
		Math.min(Math.max(title, ...rows.map(row => measureHistoryCell(row, key))), 22);
	const [revision, status, when, took] = [
		measureColumn('revision', 3),
		measureColumn('status', 6),
		measureColumn('when', 4),
		measureColumn('took', 4),
	];
	// The cursor gutter and the timeline take three columns each, and a gap follows each table column.
	let available = columns - 6 - revision - status - when - took - 6;
	const allocateColumn = (width: number, minRemaining: number): number | null => {
		if (available - width - 2 < minRemaining) {
			return null;
		}

		available -= width + 2;
		return width;
	};

	return {
		revision,
		status,
		when,
		took,
		chart: allocateColumn(measureColumn('chart', 5), 18),
		app: allocateColumn(measureColumn('app', 3), 36),
		writer: allocateColumn(measureColumn('writer', 6), 36),
	};
};

const renderOptionalCell = (text: SafeText, width: number | null, tone: TextPiece['tone']): TextPiece[] =>
	width === null ? [] : [piece(fitToWidth(text, width), tone), historyColumnGap];

const title = (text: SafeText, columns: number, align: 'left' | 'right' = 'left'): TextPiece =>
	piece(fitToWidth(text, columns, align), 'quiet');

const renderHistoryHeader = (widths: HistoryColumnWidths): LineSpec =>
	line(
		gap(3),
		title(safeLiteral('REV'), widths.revision, 'right'),
		gap(3),
		title(safeLiteral('STATUS'), widths.status),
		historyColumnGap,
		title(safeLiteral('WHEN'), widths.when),
		historyColumnGap,
		title(safeLiteral('TOOK'), widths.took, 'right'),
		historyColumnGap,
		...renderOptionalCell(safeLiteral('CHART'), widths.chart, 'quiet'),
		...renderOptionalCell(safeLiteral('APP'), widths.app, 'quiet'),
		...renderOptionalCell(safeLiteral('WRITER'), widths.writer, 'quiet'),
		piece(safeLiteral('DESCRIPTION'), 'quiet'),
	);

const renderRevisionRow = (row: SafeModel<RevisionModel>, widths: HistoryColumnWidths, {cursor}: Glyphs): LineSpec => ({
	selected: row.current,
	pieces: [
		gap(1),
		row.current ? piece(cursor) : gap(1),
		row.marked ? piece(safeLiteral('*'), 'accent') : gap(1),
		piece(fitToWidth(row.revision, widths.revision, 'right'), 'strong'),
		gap(1),
		piece(row.rail, 'quiet'),
		gap(1),
		piece(fitToWidth(row.status, widths.status), row.tone),
		historyColumnGap,
		piece(fitToWidth(row.when, widths.when)),
		historyColumnGap,
		piece(fitToWidth(row.took, widths.took, 'right'), 'quiet'),
		historyColumnGap,
		...renderOptionalCell(row.chart, widths.chart, 'plain'),
		...renderOptionalCell(row.app, widths.app, 'quiet'),
		...renderOptionalCell(row.writer, widths.writer, 'quiet'),
		piece(row.what, row.tone === 'quiet' ? 'quiet' : 'plain'),
	],
});

/** Journal entries use the same columns as revisions, with an arrow in place of the timeline node. */
const renderAuditRow = (row: SafeModel<AuditRowModel>, widths: HistoryColumnWidths): LineSpec =>
	line(
		gap(widths.revision + 4),
		piece(safeLiteral('◂'), 'accent'),
		gap(1),
		piece(fitToWidth(row.action, widths.status), 'accent'),
		historyColumnGap,
		piece(fitToWidth(row.when, widths.when)),
		historyColumnGap,
		piece(fitToWidth(row.took, widths.took, 'right'), 'quiet'),
		historyColumnGap,
		...renderOptionalCell(safeLiteral(''), widths.chart, 'quiet'),
		...renderOptionalCell(safeLiteral(''), widths.app, 'quiet'),
		...renderOptionalCell(safeLiteral(''), widths.writer, 'quiet'),
		piece(row.what, row.tone),
	);

const renderRevisionGap = (text: SafeText, {revision}: HistoryColumnWidths): LineSpec =>
	line(gap(revision + 4), piece(safeLiteral('⋮'), 'quiet'), gap(1), piece(text, 'quiet'));

const renderHistoryRow = (
	row: SafeHistoryModel['rows'][number],
	widths: HistoryColumnWidths,
	glyphs: Glyphs,
): LineSpec => {
	switch (row.kind) {
		case 'gap': {
			return renderRevisionGap(row.text, widths);
		}

		case 'act': {
			return renderAuditRow(row, widths);
		}

		case 'revision': {
			return renderRevisionRow(row, widths, glyphs);
		}
	}
};

const renderHistoryFooter = (
	{detail, summary, anomalies}: SafeHistoryModel,
	columns: number,
	available: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const summaryLine = line(
		gap(1),
		...summary.flatMap(({text, tone}, index) => [
			...(index === 0 ? [] : [piece(safeText` ${glyphs.separator} `, 'quiet')]),
			piece(text, tone),
		]),
	);
	const anomalyLines = anomalies.flatMap(text =>
		renderParagraph(safeText`${glyphs.status.attention} ${text}`, columns, {
			hanging: glyphs.statusWidth + 2,
			tone: 'attention',
		}),
	);
	const details = detail === null ? [] : renderParagraph(detail, columns).slice(0, 2);
	const allLines = [blankLine, ...details, summaryLine, ...anomalyLines];
	return allLines.length <= available ? allLines : [summaryLine, ...anomalyLines].slice(0, Math.max(available, 1));
};

const renderHistoryTab = (model: SafeHistoryModel, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const widths = measureHistoryColumns(columns, model.rows);
	return renderPinnedLayout(
		{
			top: [renderHistoryHeader(widths)],
			middle: model.rows.map(row => renderHistoryRow(row, widths, glyphs)),
			bottom: renderHistoryFooter(model, columns, Math.floor(height / 2), glyphs),
			focus: model.focus,
			spaced: false,
		},
		height,
	);
};

/** Renders the revisions, newest first. A wide terminal also shows the state diagram. */
export const HistoryView = ({model, columns, height}: HistoryViewProperties): ReactElement => {
	const glyphs = useGlyphs();
	if (model.machine === null) {
		return <Lines lines={renderHistoryTab(model, columns, height, glyphs)} columns={columns} height={height} />;
	}

	const diagramWidth = 80;
	return (
		<Box>
			<Lines lines={renderStateDiagram(model.machine)} columns={diagramWidth} height={height} />
			<Lines
				lines={renderHistoryTab(model, columns - diagramWidth, height, glyphs)}
				columns={columns - diagramWidth}
				height={height}
			/>
		</Box>
	);
};
