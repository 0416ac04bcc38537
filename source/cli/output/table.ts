import {formatSafeNumber, joinSafeText, safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../shared/text-layout.ts';
import {colorize, type Tone} from './color.ts';

export type Column = {
	readonly title: SafeText;
	readonly align: 'left' | 'right';
	/** The minimum width on a terminal, or null if the column is never truncated. */
	readonly minWidth: number | null;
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
	columns: readonly Column[],
	available: number,
): readonly number[] => {
	const widths = [...contentWidths];
	let excess = widths.reduce((sum, width) => sum + width, 0) + columnGap.length * (widths.length - 1) - available;

	while (excess > 0) {
		const widestShrinkable = widths
			.map((width, index) => ({width, index, minWidth: columns[index]!.minWidth}))
			.filter(({width, minWidth}) => minWidth !== null && width > minWidth)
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
export const formatTerminalTable = async (
	headers: readonly Column[],
	rows: ReadonlyArray<readonly Cell[]>,
	{columns, color}: {readonly columns: number | null; readonly color: boolean},
): Promise<SafeText> => {
	const lines = [headers.map(({title}) => createTableCell(title, 'quiet')), ...rows];
	const contentWidths = headers.map((_, index) => getMaxDisplayWidth(lines.map(cells => cells[index]!.text)));
	const widths = columns === null ? contentWidths : fitColumnWidths(contentWidths, headers, columns);

	const fitCell = ({text}: Cell, index: number): SafeText => {
		const {align} = headers[index]!;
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
	return joinSafeText(lines.map(formatRow), safeLiteral('\n'));
};
