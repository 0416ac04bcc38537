import {widthOf} from '../../core/text/width.ts';
import type {Surroundings} from './surroundings.ts';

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

export type PaneRoom = {readonly height: number; readonly columns: number};

/** Reserves two rows for the title and legend, and three columns for the margins. */
export const textRoom = ({height, size}: Pick<Surroundings, 'height' | 'size'>): PaneRoom => ({height: Math.max(height - 2, 1), columns: size.columns - 3});

/** The number of columns that word wrapping may leave unused at the end of a row. */
const ragged = 8;

const wall = 3;

export const halfOf = (columns: number): number => Math.floor((columns - wall) / 2);

const rowsOfText = (text: string, columns: number): number => Math.max(Math.ceil(widthOf(text) / Math.max(columns - ragged, 1)), 1);

/** Errs on the high side, because the view wraps text after redaction and the exact height is unknown here. */
const rowsOf = ({wrap, lines, beside}: TextPane, index: number, columns: number): number => {
	if (!wrap) {
		return 1;
	}

	const text = lines[index] ?? '';
	return beside === null ? rowsOfText(text, columns) : Math.max(rowsOfText(text, halfOf(columns)), rowsOfText(beside[index] ?? '', halfOf(columns)));
};

/** Counts the lines that fit in the viewport starting at `from`. Returns at least 1. */
export const fitting = (pane: TextPane, from: number, {height, columns}: PaneRoom): number => {
	let rows = 0;
	let index = from;
	while (index < pane.lines.length) {
		rows += rowsOf(pane, index, columns);
		if (rows > height) {
			break;
		}

		index++;
	}

	return Math.max(index - from, 1);
};

/** Counts the lines that fit in the viewport above `before`. Returns at least 1. */
export const fittingBefore = (pane: TextPane, before: number, {height, columns}: PaneRoom): number => {
	let rows = 0;
	let count = 0;
	while (before > count) {
		rows += rowsOf(pane, before - count - 1, columns);
		if (rows > height) {
			break;
		}

		count++;
	}

	return Math.max(count, 1);
};

export const lastTop = (pane: TextPane, room: PaneRoom): number => Math.max(pane.lines.length - fittingBefore(pane, pane.lines.length, room), 0);
