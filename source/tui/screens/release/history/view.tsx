import type {ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../../../shared/text-layout.ts';
import {clipLines, Lines, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {
	blankLine,
	gap,
	line,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
	type TextPiece,
	type ViewProperties,
} from '../../../components/span.ts';
import {renderDrawing} from '../../../components/state-machine.ts';
import {useGlyphs, type Glyphs} from '../../../theme.ts';
import type {AuditRowModel, HistoryModel, RevisionModel} from './model.ts';

type SafeHistoryModel = SafeModel<HistoryModel>;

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
		chart: allocateColumn(measureColumn('chart', 5), 48),
		app: allocateColumn(measureColumn('app', 3), 64),
		writer: allocateColumn(measureColumn('writer', 6), 64),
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
		piece(safeLiteral('CHANGES'), 'quiet'),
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
		piece(row.what),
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

const detailRows = 2;
const diagramColumns = 79;

/** A longer history scrolls above the diagram if at least this many of its rows stay visible. */
const minRowsWithDiagram = 15;

const renderSummary = ({summary, anomalies}: SafeHistoryModel, columns: number, glyphs: Glyphs): LineSpec[] => [
	line(
		gap(1),
		...summary.flatMap(({text, tone}, index) => [
			...(index === 0 ? [] : [piece(safeText` ${glyphs.separator} `, 'quiet')]),
			piece(text, tone),
		]),
	),
	...anomalies.flatMap(text =>
		renderParagraph(safeText`${glyphs.status.attention} ${text}`, columns, {
			hanging: glyphs.statusWidth + 2,
			tone: 'attention',
		}),
	),
];

/** Renders the revisions, newest first, and below them the state diagram if it fits. */
export const HistoryView = ({model, columns, height}: ViewProperties<HistoryModel>): ReactElement => {
	const glyphs = useGlyphs();
	const widths = measureHistoryColumns(columns, model.rows);
	const top = [
		...clipLines(renderSummary(model, columns, glyphs), Math.ceil(height / 3)),
		renderHistoryHeader(widths),
	];
	const pad = (length: number): LineSpec[] => Array.from({length}, () => blankLine);
	const middle = [
		...pad(model.omitted.above),
		...model.rows.map(row => renderHistoryRow(row, widths, glyphs)),
		...pad(model.omitted.below),
	];
	// The details have a fixed height, so that moving the cursor shifts nothing.
	const detail = clipLines(renderParagraph(model.detail ?? safeLiteral(''), columns), detailRows);
	const details =
		height < 10 ? [] : [blankLine, ...Array.from({length: detailRows}, (_, row) => detail[row] ?? blankLine)];
	const diagram = [renderHeading(model.machine.path), ...renderDrawing(model.machine.drawing)];
	const tableRows = height - top.length - details.length - diagram.length;
	const hasRoom = columns >= diagramColumns && tableRows >= Math.min(middle.length, minRowsWithDiagram);
	const bottom = hasRoom ? [...details, ...diagram] : details;
	return (
		<Lines
			lines={renderPinnedLayout(
				{top, middle, bottom, focus: model.omitted.above + model.focus, spaced: false},
				height,
			)}
			columns={columns}
			height={height}
		/>
	);
};
