import {safeLiteral, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, truncateMiddle} from '../../shared/text-layout.ts';
import {clamp} from '../state/scroll.ts';
import type {TableModel} from '../state/table.ts';
import {getStatusGlyph, type Glyphs} from '../theme.ts';
import {fitChanges} from './changes.ts';
import {fitQualifiedName, gap, piece, type LineSpec, type SafeModel, type TextPiece} from './span.ts';

type Table = SafeModel<TableModel>;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** `widths` has 0 for a hidden column. `isCramped` means that a column has less than its comfortable width. */
type Allocation = {readonly widths: readonly number[]; readonly spacing: number; readonly isCramped: boolean};

/** Columns shrink from right to left. */
function allocateColumns({columns, rows}: Table, available: number, spacing: number): Allocation {
	const cellRows = rows.filter(({note}) => note === undefined);
	const natural = columns.map(({title, width, max = Infinity}, index) =>
		Math.max(
			getDisplayWidth(title),
			Math.min(width ?? Math.max(0, ...cellRows.map(({cells}) => getDisplayWidth(cells[index]!.text))), max),
		),
	);
	const widths = columns.map(({isOptional}, index) => (isOptional === true ? 0 : natural[index]!));
	const getExcess = (sizes: readonly number[]): number =>
		sum(sizes.map(size => (size === 0 ? 0 : size + spacing))) - spacing - available;
	// A reserved width keeps optional columns from coming and going while the table scrolls.
	let spare = -getExcess(widths.map((width, index) => columns[index]!.reserved ?? width));
	for (const [index, {isOptional}] of columns.entries()) {
		if (isOptional === true) {
			spare -= natural[index]! + spacing;
			widths[index] = spare < 0 ? 0 : natural[index]!;
		}
	}

	for (const limit of ['comfortable', 'min'] as const) {
		for (const [index, column] of [...columns.entries()].toReversed()) {
			const width = widths[index]!;
			widths[index] = width - clamp(getExcess(widths), 0, Math.max(width - (column[limit] ?? width), 0));
		}
	}

	const isCramped = columns.some(
		({min, comfortable = min ?? 0, isOptional}, index) =>
			isOptional !== true && widths[index]! < Math.min(comfortable, natural[index]!),
	);
	return {widths, spacing, isCramped};
}

type Cell = Table['rows'][number]['cells'][number];

function fitCell({text, changes}: Cell, kind: Table['columns'][number]['kind'], width: number): SafeText {
	if (changes !== undefined) {
		return fitToWidth(fitChanges(text, changes, width), width);
	}

	const slash = kind === 'qualified' ? text.indexOf('/') : -1;
	return slash === -1
		? fitToWidth(kind === 'name' ? truncateMiddle(text, width) : text, width, kind === 'number' ? 'right' : 'left')
		: fitQualifiedName(sliceSafeText(text, 0, slash), sliceSafeText(text, slash + 1), width);
}

/** Returns the header, followed by one line per row. */
export function renderTable(table: Table, columns: number, glyphs: Glyphs): [LineSpec, ...LineSpec[]] {
	const iconWidth = table.rows.some(({glyph}) => glyph !== undefined) ? glyphs.statusWidth + 1 : 0;
	const hasMarks = iconWidth === 0 || table.rows.some(({marked}) => marked === true);
	const gutter = (hasMarks ? 2 : 1) + iconWidth;
	const spacious = allocateColumns(table, columns - gutter - 1, 2);
	const {widths, spacing} = spacious.isCramped ? allocateColumns(table, columns - gutter - 1, 1) : spacious;
	const renderCells = (cells: readonly Cell[]): TextPiece[] =>
		cells
			.flatMap((cell, index) =>
				widths[index] === 0
					? []
					: [gap(spacing), piece(fitCell(cell, table.columns[index]!.kind, widths[index]!), cell.tone)],
			)
			.slice(1);
	return [
		{pieces: [gap(gutter), ...renderCells(table.columns.map(({title}) => piece(title, 'quiet')))]},
		...table.rows.map(({glyph, tone, selected, marked, note, cells}) => ({
			...(selected !== undefined && {selected}),
			pieces: [
				selected === true ? piece(glyphs.cursor) : gap(1),
				marked === true ? piece(safeLiteral('*'), 'accent') : gap(Number(hasMarks)),
				...(glyph === undefined ? [gap(iconWidth)] : [piece(getStatusGlyph(glyph, glyphs), tone), gap(1)]),
				...(note === undefined ? renderCells(cells) : [piece(note, glyph === undefined ? 'quiet' : 'plain')]),
			],
		})),
	];
}
