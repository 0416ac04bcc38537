import {safeLiteral} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../../shared/text-layout.ts';
import {renderCursor, renderParagraph} from '../../components/lines.tsx';
import {
	blankLine,
	gap,
	justifyLine,
	line,
	piece,
	type LineSpec,
	type SafeModel,
	type TextPiece,
} from '../../components/span.ts';
import {createListView} from '../../components/text-pane.tsx';
import type {Glyphs} from '../../theme.ts';
import type {BackupListModel, BackupRowModel} from './model.ts';

type SafeBackupRow = SafeModel<BackupRowModel>;

const backupColumnTitles = {
	when: safeLiteral('WHEN'),
	release: safeLiteral('RELEASE'),
	action: safeLiteral('ACTION'),
	ended: safeLiteral('RESULT'),
	restoreStatus: safeLiteral('RESTORABLE'),
} as const;

type BackupColumn = keyof typeof backupColumnTitles;

const getBackupCellTone = (row: SafeBackupRow, column: BackupColumn): TextPiece['tone'] =>
	column === 'ended' ? row.tone : column === 'restoreStatus' && !row.open ? 'quiet' : 'plain';

/** Pads every cell except the last to its column width. */
const renderBackupCells = (
	columns: readonly BackupColumn[],
	widths: ReadonlyMap<BackupColumn, number>,
	cell: (column: BackupColumn) => TextPiece,
): TextPiece[] =>
	columns.flatMap((column, index): TextPiece[] => {
		const {text, tone} = cell(column);
		return index === columns.length - 1
			? [piece(text, tone)]
			: [piece(fitToWidth(text, widths.get(column)!), tone), gap(2)];
	});

const renderBackupTable = (model: SafeModel<BackupListModel>, columns: number, glyphs: Glyphs): LineSpec[] => {
	const visibleColumns: readonly BackupColumn[] = [
		'when',
		...(model.many ? ['release' as const] : []),
		'action',
		'ended',
		'restoreStatus',
	];
	const measureColumn = (column: BackupColumn): number =>
		Math.min(
			Math.max(
				getDisplayWidth(backupColumnTitles[column]),
				...model.rows.map(row => getDisplayWidth(row[column])),
			),
			Math.floor(columns * 0.35),
		);
	const widths = new Map(visibleColumns.map(column => [column, measureColumn(column)]));
	return [
		line(
			gap(3),
			...renderBackupCells(visibleColumns, widths, column => piece(backupColumnTitles[column], 'quiet')),
		),
		...model.rows.map((row): LineSpec => ({
			selected: row.current,
			pieces: [
				...renderCursor(row.current, glyphs),
				...renderBackupCells(visibleColumns, widths, column =>
					piece(row[column], getBackupCellTone(row, column)),
				),
			],
		})),
	];
};

const renderBackups = (
	model: SafeModel<BackupListModel>,
	columns: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const top = [
		justifyLine([gap(1), piece(model.title, 'strong')], [piece(model.where, 'quiet'), gap(1)], columns),
		...renderBackupTable(model, columns, glyphs),
	];
	const detail = model.detail.flatMap(text => renderParagraph(text, columns, {hanging: 3, tone: 'quiet'}));
	return [...top, blankLine, ...detail].slice(0, height);
};

export const BackupsView = createListView(renderBackups);
