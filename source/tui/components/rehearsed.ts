import {safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {wrapText} from '../../core/text/wrap.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import type {Tone} from '../theme/tones.ts';
import {renderCursor} from './cursor.ts';
import {renderParagraph} from './paragraph.ts';
import {blankLine, gap, line, piece, justifyLine, type LineSpec} from './piece.ts';
import {renderPinnedLayout} from './pinned.ts';

/** The summary shared by single-release plans and group plans. */
type PlanSummaryText = {
	readonly glyph: keyof Glyphs['status'];
	readonly tone: Tone;
	readonly verdict: SafeText;
	readonly digest: SafeText;
	readonly where: SafeText;
	readonly detail: readonly SafeText[];
	readonly busy: SafeText | null;
	readonly counts: SafeText | null;
};

type PlanLayoutOptions = {readonly columns: number; readonly height: number; readonly glyphs: Glyphs};

type PlanNoteModel = {readonly text: SafeText; readonly current: boolean};

export const renderPlanNote = ({text, current}: PlanNoteModel, columns: number, glyphs: Glyphs): LineSpec[] => wrapText(text, Math.max(columns - 5, 16)).map((row, index) => ({
	pieces: [...renderCursor(current && index === 0, glyphs), piece(row)],
	selected: current,
}));

/**
 * Lays out a plan with the preflight result on top, `middle` scrolling, and details of the selected line at the bottom.
 */
export const renderPlanLayout = (text: PlanSummaryText, middle: readonly LineSpec[], {columns, height, glyphs}: PlanLayoutOptions): LineSpec[] => {
	const detail = text.detail.flatMap(row => renderParagraph(row, columns, {hanging: 3, tone: 'quiet'}));
	const verdict = [gap(1), piece(glyphs.status[text.glyph], text.tone), gap(1), piece(text.verdict, text.tone)];
	const digest = [piece(text.busy ?? safeLiteral('digest'), 'quiet'), gap(1), piece(text.digest, 'strong'), gap(1)];
	const indent = gap(glyphs.statusWidth + 2);
	return renderPinnedLayout({
		top: [justifyLine(verdict, digest, columns), line(indent, piece(text.where, 'strong')), text.counts === null ? blankLine : line(indent, piece(text.counts, 'quiet'))],
		middle,
		// The details get two lines, or more if the plan is short.
		bottom: height > 14 && detail.length > 0 ? [blankLine, ...detail.slice(0, Math.max(height - middle.length - 4, 2))] : [],
		spaced: false,
	}, height);
};
