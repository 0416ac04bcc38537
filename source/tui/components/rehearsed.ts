import {words, type Shown} from '../../core/text/shown.ts';
import {wrap} from '../../core/text/wrap.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import type {Tone} from '../theme/tones.ts';
import {cursorPieces} from './cursor.ts';
import {paragraph} from './paragraph.ts';
import {blankLine, gap, line, piece, spread, type LineSpec} from './piece.ts';
import {pinnedLines} from './pinned.ts';

/** The summary shared by single-release plans and group plans. */
type RehearsedText = {
	readonly glyph: keyof Glyphs['status'];
	readonly tone: Tone;
	readonly verdict: Shown;
	readonly digest: Shown;
	readonly where: Shown;
	readonly detail: readonly Shown[];
	readonly busy: Shown | null;
	readonly counts: Shown | null;
};

type Space = {readonly columns: number; readonly height: number; readonly glyphs: Glyphs};

type Note = {readonly text: Shown; readonly current: boolean};

export const noteLines = ({text, current}: Note, columns: number, glyphs: Glyphs): LineSpec[] => wrap(text, Math.max(columns - 5, 16)).map((row, index) => ({
	pieces: [...cursorPieces(current && index === 0, glyphs), piece(row)],
	selected: current,
}));

/**
 * Lays out a plan with the preflight result on top, `middle` scrolling, and details of the selected line at the bottom.
 */
export const rehearsedLines = (text: RehearsedText, middle: readonly LineSpec[], {columns, height, glyphs}: Space): LineSpec[] => {
	const detail = text.detail.flatMap(row => paragraph(row, columns, {hanging: 3, tone: 'quiet'}));
	const verdict = [gap(1), piece(glyphs.status[text.glyph], text.tone), gap(1), piece(text.verdict, text.tone)];
	const digest = [piece(text.busy ?? words('digest'), 'quiet'), gap(1), piece(text.digest, 'strong'), gap(1)];
	const below = gap(glyphs.statusWidth + 2);
	return pinnedLines({
		top: [spread(verdict, digest, columns), line(below, piece(text.where, 'strong')), text.counts === null ? blankLine : line(below, piece(text.counts, 'quiet'))],
		middle,
		// The details get two lines, or more if the plan is short.
		bottom: height > 14 && detail.length > 0 ? [blankLine, ...detail.slice(0, Math.max(height - middle.length - 4, 2))] : [],
		spaced: false,
	}, height);
};
