import type {Verb} from '../keys/table.ts';
import {fitting, fittingBefore, halfOf, lastTop, type PaneRoom, type TextPane} from './pane-rows.ts';

export const emptyPane: TextPane = {
	lines: [], beside: null, cursor: null, top: 0, left: 0, wrap: false, query: '', matches: [], match: null,
};

const panStep = 8;

const find = ({lines, beside}: Pick<TextPane, 'lines' | 'beside'>, query: string): number[] => {
	const wanted = query.toLowerCase();
	const holds = (line: string | undefined): boolean => line?.toLowerCase().includes(wanted) ?? false;
	return wanted === '' ? [] : lines.flatMap((line, index) => holds(line) || holds(beside?.[index]) ? [index] : []);
};

type LinesOptions = {readonly keep?: boolean; readonly beside?: readonly string[] | null};

/** Replaces the content and preserves the wrap setting and search query. `keep` also preserves the scroll position. */
export const withLines = (pane: TextPane, lines: readonly string[], {keep = false, beside = null}: LinesOptions = {}): TextPane => {
	const matches = find({lines, beside}, pane.query);
	const last = Math.max(lines.length - 1, 0);
	return {
		...pane,
		lines,
		beside,
		matches,
		match: null,
		top: keep ? Math.min(pane.top, last) : 0,
		left: keep ? pane.left : 0,
		cursor: pane.cursor === null ? null : (keep ? Math.min(pane.cursor, last) : 0),
	};
};

export const withText = (pane: TextPane, text: string, keep = false): TextPane => withLines(pane, text.trimEnd().split('\n'), {keep});

/** Returns the distance in lines, or null if the command is not vertical navigation. Pages overlap by one line. */
const distance = (pane: TextPane, verb: Verb, room: PaneRoom): number | null => {
	const from = pane.cursor ?? pane.top;
	switch (verb) {
		case 'down': {
			return 1;
		}

		case 'up': {
			return -1;
		}

		case 'page-down': {
			return Math.max(fitting(pane, from, room) - 1, 1);
		}

		case 'page-up': {
			return -Math.max(fittingBefore(pane, from, room) - 1, 1);
		}

		case 'first': {
			return -pane.lines.length;
		}

		case 'last': {
			return pane.lines.length;
		}

		default: {
			return null;
		}
	}
};

const placed = (pane: TextPane, top: number, room: PaneRoom): TextPane => ({...pane, top: Math.max(0, Math.min(top, lastTop(pane, room)))});

/** Clamps the cursor to the content and scrolls it into view. */
const withCursor = (pane: TextPane, line: number, room: PaneRoom): TextPane => {
	const cursor = Math.max(0, Math.min(line, pane.lines.length - 1));
	const lowest = cursor + 1 - fittingBefore(pane, cursor + 1, room);
	return placed({...pane, cursor}, Math.max(Math.min(pane.top, cursor), lowest), room);
};

/** Moves the cursor, skipping blank lines. */
const moveCursor = (pane: TextPane, lines: number, room: PaneRoom): TextPane => {
	const target = Math.max(0, Math.min((pane.cursor ?? 0) + lines, pane.lines.length - 1));
	const step = Math.sign(lines);
	let cursor = target;
	while (pane.lines[cursor] === '' && pane.beside === null) {
		cursor += step;
	}

	return withCursor(pane, pane.lines[cursor] === undefined ? target : cursor, room);
};

/** Scrolls a line into view and selects it if the pane has a cursor. */
export const showLine = (pane: TextPane, line: number, room: PaneRoom): TextPane => {
	const isVisible = line >= pane.top && line < pane.top + fitting(pane, pane.top, room);
	const shown = isVisible ? pane : placed(pane, line - Math.floor(room.height / 3), room);
	return pane.cursor === null ? shown : withCursor(shown, line, room);
};

/** Jumps to the nearest candidate line in the given direction. Returns null if there is none. */
export const showNext = (pane: TextPane, among: readonly number[], by: 1 | -1, room: PaneRoom): TextPane | null => {
	const from = pane.cursor ?? pane.top;
	const line = by === 1 ? among.find(index => index > from) : among.findLast(index => index < from);
	return line === undefined ? null : showLine(pane, line, room);
};

const showMatch = (pane: TextPane, match: number, room: PaneRoom): TextPane => showLine({...pane, match}, pane.matches[match] ?? 0, room);

/** Searches case-insensitively and jumps to the first match at or after the current position. */
export const search = (pane: TextPane, query: string, room: PaneRoom): TextPane => {
	const matches = find(pane, query);
	const searched = {...pane, query, matches, match: null};
	if (matches.length === 0) {
		return searched;
	}

	const ahead = matches.findIndex(line => line >= (pane.cursor ?? pane.top));
	return showMatch(searched, Math.max(ahead, 0), room);
};

/** Returns null if text panes do not handle the command. */
export const readOn = (pane: TextPane, verb: Verb, room: PaneRoom): TextPane | null => {
	const lines = distance(pane, verb, room);
	if (lines !== null) {
		return pane.cursor === null ? placed(pane, pane.top + lines, room) : moveCursor(pane, lines, room);
	}

	switch (verb) {
		case 'left': {
			return {...pane, left: Math.max(pane.left - panStep, 0)};
		}

		case 'right': {
			return pane.wrap ? pane : {...pane, left: pane.left + panStep};
		}

		case 'wrap': {
			const turned = {...pane, wrap: !pane.wrap, left: 0};
			return pane.cursor === null ? turned : withCursor(turned, pane.cursor, room);
		}

		case 'next-match':
		case 'previous-match': {
			const {length} = pane.matches;
			if (length === 0) {
				return pane;
			}

			const from = pane.match ?? (verb === 'next-match' ? -1 : 0);
			return showMatch(pane, (from + (verb === 'next-match' ? 1 : -1) + length) % length, room);
		}

		default: {
			return null;
		}
	}
};

/** The visible lines of a pane, not yet truncated, and its scroll position. */
export type PaneModel = {
	readonly lines: readonly string[];
	/** The right-hand lines and the width of each side in a split view; otherwise null. */
	readonly beside: {readonly lines: readonly string[]; readonly columns: number} | null;
	/** The index of the cursor among the visible lines, or null if the pane has no cursor. */
	readonly cursorAt: number | null;
	/** The index of the first visible line in the full text. */
	readonly top: number;
	readonly left: number;
	readonly wrap: boolean;
	/** The index of the active search match among the visible lines. */
	readonly matchAt: number | null;
	/** The scroll position, such as `12 to 30 of 214`, or the search status. */
	readonly where: string;
};

const whereOf = (pane: TextPane, top: number, room: PaneRoom): string => {
	const {lines, query, matches, match} = pane;
	if (query !== '') {
		return matches.length === 0 ? `no match for ${query}` : `match ${match === null ? '·' : match + 1} of ${matches.length} for ${query}`;
	}

	const end = top + fitting(pane, top, room);
	return top === 0 && end >= lines.length ? `${lines.length} lines` : `${top + 1} to ${Math.min(end, lines.length)} of ${lines.length}`;
};

export const selectPane = (pane: TextPane, room: PaneRoom): PaneModel => {
	const top = Math.min(pane.top, lastTop(pane, room));
	const line = pane.match === null ? null : pane.matches[pane.match] ?? null;
	return {
		lines: pane.lines.slice(top, top + room.height),
		beside: pane.beside === null ? null : {lines: pane.beside.slice(top, top + room.height), columns: halfOf(room.columns)},
		cursorAt: pane.cursor === null ? null : pane.cursor - top,
		top,
		left: pane.left,
		wrap: pane.wrap,
		// If the pane has a cursor, it already marks the match.
		matchAt: pane.cursor !== null || line === null || line < top || line >= top + room.height ? null : line - top,
		where: whereOf(pane, top, room),
	};
};
