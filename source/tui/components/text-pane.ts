import {joinShown, sliceShown, words, type Shown} from '../../core/text/shown.ts';
import {cut, fit, graphemesOf, widthOf} from '../../core/text/width.ts';
import {wrap} from '../../core/text/wrap.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import type {Tone} from '../theme/tones.ts';
import {gap, piece, type LineSpec, type Piece} from './piece.ts';

/** The visible lines of a text pane. They arrive at full length because truncation must happen after redaction. */
export type PaneView = {
	readonly lines: readonly Shown[];
	/** The right-hand lines and the width of each side in a split view; otherwise null. */
	readonly beside: {readonly lines: readonly Shown[]; readonly columns: number} | null;
	readonly left: number;
	readonly wrap: boolean;
	readonly cursorAt: number | null;
	readonly matchAt: number | null;
	/** The style of each line, or null if all are unstyled. */
	readonly tones: readonly Tone[] | null;
};

const dropColumns = (text: Shown, columns: number): Shown => {
	let at = 0;
	let width = 0;
	for (const grapheme of graphemesOf(text)) {
		if (width >= columns) {
			break;
		}

		at += grapheme.length;
		width += widthOf(grapheme);
	}

	return columns === 0 ? text : sliceShown(text, at);
};

/** Matches leading spaces and a marker such as `-`, `+` or `▲`. */
const lead = /^ *[+\-<>▲◆✔✖] /v;

/** Wraps a line and aligns continuation rows with the text after its marker. */
const hanging = (text: Shown, room: number): readonly Shown[] => {
	const {length} = lead.exec(text)?.[0] ?? '';
	return length === 0 || length > room / 2
		? wrap(text, room)
		: wrap(sliceShown(text, length), room - length).map((row, index) => joinShown([index === 0 ? sliceShown(text, 0, length) : gap(length).text, row]));
};

/** Scrolls a diff line horizontally while keeping its marker visible. */
const pannedBesideMark = (text: Shown, left: number): Shown => {
	const {length} = lead.exec(text)?.[0] ?? /^ {0,2}/v.exec(text)![0];
	return joinShown([sliceShown(text, 0, length), dropColumns(sliceShown(text, length), left)]);
};

const rowsOf = (text: Shown, {wrap: wraps, left, cursorAt}: PaneView, room: number): readonly Shown[] => {
	const rows = wraps ? hanging(text, room) : [cursorAt === null ? dropColumns(text, left) : pannedBesideMark(text, left)];
	return rows.length === 0 ? [words('')] : rows;
};

const linePieces = (pane: PaneView, index: number, {room, tone, wall}: {readonly room: number; readonly tone: Tone; readonly wall: Shown}): ReadonlyArray<readonly Piece[]> => {
	const text = pane.lines[index]!;
	if (pane.beside === null) {
		return rowsOf(text, pane, room).map(row => [piece(cut(row, room), tone)]);
	}

	const {columns, lines} = pane.beside;
	const [own, other] = [rowsOf(text, pane, columns), rowsOf(lines[index] ?? words(''), pane, columns)];
	return Array.from({length: Math.max(own.length, other.length)}, (_, row) => [
		piece(fit(own[row] ?? words(''), columns), tone), gap(1), piece(wall, 'quiet'), gap(1), piece(cut(other[row] ?? words(''), columns), tone),
	]);
};

export const paneLines = (pane: PaneView, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const room = columns - 3;
	const lines: LineSpec[] = [];
	for (const index of pane.lines.keys()) {
		if (lines.length >= height) {
			break;
		}

		const isMarked = pane.matchAt === index || pane.cursorAt === index;
		const mark = isMarked ? piece(glyphs.cursor, 'accent') : gap(1);
		const tone = pane.matchAt === index ? 'strong' : pane.tones?.[index] ?? 'plain';
		for (const [part, pieces] of linePieces(pane, index, {room, tone, wall: glyphs.wall}).entries()) {
			lines.push({pieces: [part === 0 ? mark : gap(1), gap(1), ...pieces], selected: pane.cursorAt === index});
		}
	}

	return lines.slice(0, height);
};
