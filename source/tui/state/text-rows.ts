import {getDisplayWidth} from '../../shared/text-layout.ts';
import type {ScreenContext} from './environment.ts';

/** The content, scroll position and search state of a scrollable text pane. */
export type TextPane = {
	readonly lines: readonly string[];
	/** The right-hand lines of a split view, one for each entry of `lines`; otherwise null. */
	readonly beside: readonly string[] | null;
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

const splitDividerColumns = 3;

export const getSplitPaneWidth = (columns: number): number => Math.floor((columns - splitDividerColumns) / 2);

const estimateWrappedRows = (text: string, columns: number): number =>
	Math.max(Math.ceil(getDisplayWidth(text) / Math.max(columns - wrapSlackColumns, 1)), 1);

/** Errs on the high side, because the view wraps text after redaction and the exact height is unknown here. */
const estimateLineHeight = ({wrap, lines, beside}: TextPane, index: number, columns: number): number => {
	if (!wrap) {
		return 1;
	}

	const text = lines[index] ?? '';
	return beside === null
		? estimateWrappedRows(text, columns)
		: Math.max(
				estimateWrappedRows(text, getSplitPaneWidth(columns)),
				estimateWrappedRows(beside[index] ?? '', getSplitPaneWidth(columns)),
			);
};

/** Counts the lines that fit in the viewport starting at `from`. Returns at least 1. */
export const countFittingLines = (pane: TextPane, from: number, {height, columns}: Viewport): number => {
	let rows = 0;
	let index = from;
	while (index < pane.lines.length) {
		rows += estimateLineHeight(pane, index, columns);
		if (rows > height) {
			break;
		}

		index++;
	}

	return Math.max(index - from, 1);
};

/** Counts the lines that fit in the viewport above `before`. Returns at least 1. */
export const countFittingLinesBefore = (pane: TextPane, before: number, {height, columns}: Viewport): number => {
	let rows = 0;
	let count = 0;
	while (before > count) {
		rows += estimateLineHeight(pane, before - count - 1, columns);
		if (rows > height) {
			break;
		}

		count++;
	}

	return Math.max(count, 1);
};

export const getMaxScrollTop = (pane: TextPane, viewport: Viewport): number =>
	Math.max(pane.lines.length - countFittingLinesBefore(pane, pane.lines.length, viewport), 0);
