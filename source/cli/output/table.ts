import {formatSafeNumber, joinSafeText, safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../shared/text-layout.ts';
import {formatAge} from '../../shared/time.ts';
import {sanitizeReleaseStatus, getStatusTone, colorize, type Tone} from './color.ts';
import {toUtcTimestamp} from './json.ts';
import {joinLines} from './layout.ts';
import type {Output} from './output.ts';

export type Column<Row> = {
	readonly title: Uppercase<string>;
	readonly align?: 'right';
	/** The width to which the column may shrink on a terminal. Without it, the column is never truncated. */
	readonly minWidth?: number;
	readonly cell: (row: Row) => Cell | SafeText | number | null;
};

export type Cell = {readonly text: SafeText; readonly tone: Tone};

/** Stands in for a value that is not known. */
export const unknownMarker = safeLiteral('·');

export const createTableCell = (value: SafeText | number | null, tone: Tone = 'plain'): Cell => ({
	text: typeof value === 'number' ? formatSafeNumber(value) : (value ?? unknownMarker),
	tone,
});

const columnGap = safeLiteral('  ');

/** Uses a loop because spreading thousands of arguments can overflow the stack. */
const getMaxDisplayWidth = (texts: readonly SafeText[]): number => {
	let widest = 0;

	for (const text of texts) {
		widest = Math.max(widest, getDisplayWidth(text));
	}

	return widest;
};

/** Repeatedly narrows the widest shrinkable column, so that narrow columns stay intact. */
const fitColumnWidths = (
	contentWidths: readonly number[],
	columns: ReadonlyArray<Column<never>>,
	available: number,
): readonly number[] => {
	const widths = [...contentWidths];
	let excess = widths.reduce((sum, width) => sum + width, 0) + columnGap.length * (widths.length - 1) - available;

	while (excess > 0) {
		const widestShrinkable = widths
			.map((width, index) => ({width, index, minWidth: columns[index]!.minWidth ?? Infinity}))
			.filter(({width, minWidth}) => width > minWidth)
			.toSorted((left, right) => right.width - left.width)[0];

		if (widestShrinkable === undefined) {
			break;
		}

		widths[widestShrinkable.index]! -= 1;
		excess--;
	}

	return widths;
};

/**
 * Lays out single-line cells by display width, without padding the last column. `columns` is the terminal width. If it
 * is null, nothing is truncated, so that `grep` and `awk` see complete values.
 */
export const formatTerminalTable = <Row>(
	headers: ReadonlyArray<Column<Row>>,
	rows: readonly Row[],
	{columns, color}: Pick<Output, 'columns' | 'color'>,
): SafeText => {
	const toCell = (value: ReturnType<Column<Row>['cell']>): Cell =>
		typeof value === 'object' && value !== null ? value : createTableCell(value);
	const lines = [
		headers.map(({title}) => createTableCell(title as SafeText, 'quiet')),
		...rows.map(row => headers.map(({cell}) => toCell(cell(row)))),
	];
	const contentWidths = headers.map((_, index) => getMaxDisplayWidth(lines.map(cells => cells[index]!.text)));
	const widths = columns === null ? contentWidths : fitColumnWidths(contentWidths, headers, columns);

	const fitCell = ({text}: Cell, index: number): SafeText => {
		const {align = 'left'} = headers[index]!;
		const isShort = index === headers.length - 1 && align === 'left' && getDisplayWidth(text) <= widths[index]!;
		return isShort ? text : fitToWidth(text, widths[index]!, align);
	};

	const formatRow = (cells: readonly Cell[]): SafeText =>
		joinSafeText(
			cells.map((tableCell, index) =>
				color ? colorize(fitCell(tableCell, index), tableCell.tone) : fitCell(tableCell, index),
			),
			columnGap,
		).trimEnd() as SafeText;
	return joinLines(lines.map(cells => formatRow(cells)));
};

export const createStatusCell = (status: string | null, output: Output): Cell =>
	createTableCell(sanitizeReleaseStatus(status, output), getStatusTone(status));

/** A terminal gets the age, and a pipe the time in RFC 3339. */
export function formatTimeCell(timestamp: string | null, now: number, {isTerminal}: Output): SafeText | null {
	const time = toUtcTimestamp(timestamp);
	return time !== null && isTerminal ? formatAge(Date.parse(time), now) : time;
}
