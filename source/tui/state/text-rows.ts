import {countDiffRows} from '../../shared/diff/layout.ts';
import type {LineDiff} from '../../shared/styled-line.ts';
import {getDisplayWidth} from '../../shared/text-layout.ts';
import type {ScreenContext} from './environment.ts';

/** The content, scroll position and search state of a scrollable text pane. */
export type TextPane = {
	readonly lines: readonly string[];
	/** The changes that some of the lines stand for, by index. Such lines always wrap. */
	readonly diffs: ReadonlyArray<LineDiff | undefined>;
	/** The selected line. If null, the pane has no cursor and navigation keys scroll the text. */
	readonly cursor: number | null;
	readonly top: number;
	readonly left: number;
	readonly wrap: boolean;
	readonly query: string;
	/** The indexes of the lines that contain the query, in ascending order. */
	readonly matches: readonly number[];
	/** The index of the active match in `matches`, if any. */
	readonly match: number | null;
};

export type Viewport = {readonly height: number; readonly columns: number};

/** Reserves two rows for the title and legend, and three columns for the margins. */
export const getTextViewport = ({height, size}: Pick<ScreenContext, 'height' | 'size'>): Viewport => ({
	height: Math.max(height - 2, 1),
	columns: size.columns - 3,
});

/** The number of columns that word wrapping may leave unused at the end of a row. */
const wrapSlackColumns = 8;

const estimateWrappedRows = (text: string, columns: number): number =>
	Math.max(Math.ceil(getDisplayWidth(text) / Math.max(columns - wrapSlackColumns, 1)), 1);

/** Errs on the high side, because the view wraps text after redaction and the exact height is unknown here. */
const estimateLineHeight = ({wrap, lines, diffs}: TextPane, index: number, columns: number): number => {
	const diff = diffs[index];
	if (diff !== undefined) {
		return countDiffRows(diff, columns);
	}

	return wrap ? estimateWrappedRows(lines[index] ?? '', columns) : 1;
};

/** Counts the lines that fit in the viewport, from `first` in the given direction. Returns at least 1. */
export function countFittingLines(
	pane: TextPane,
	first: number,
	{height, columns}: Viewport,
	direction: 1 | -1 = 1,
): number {
	let rows = 0;
	let count = 0;
	for (let index = first; pane.lines[index] !== undefined; index += direction) {
		rows += estimateLineHeight(pane, index, columns);
		if (rows > height) {
			break;
		}

		count++;
	}

	return Math.max(count, 1);
}

export const countFittingLinesBefore = (pane: TextPane, before: number, viewport: Viewport): number =>
	countFittingLines(pane, before - 1, viewport, -1);

export const getMaxScrollTop = (pane: TextPane, viewport: Viewport): number =>
	Math.max(pane.lines.length - countFittingLinesBefore(pane, pane.lines.length, viewport), 0);
