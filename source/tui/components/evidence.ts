/** The labelled rows of evidence: Failing, Log, Timeline and Settings. */
import {safeLiteral} from '../../shared/safe-text.ts';
import {fitToWidth} from '../../shared/text-layout.ts';
import {fitRows, type Row} from '../../triage/render/rows.ts';
import type {Glyphs} from '../theme.ts';
import {blankLine, gap, line, piece, type LineSpec, type SafeModel, type TextPiece} from './span.ts';
import {wrapPieces} from './wrap.ts';

export type LabelledRow = Omit<Row, 'section'> & {readonly section: string};

/** The parts stay apart, because a flag at the end of one would make the redactor take the next for a secret. */
type RowModel = Pick<LabelledRow, 'section' | 'priority' | 'age' | 'text' | 'emphasis' | 'aside' | 'isChange'> & {
	readonly kind: Row['mark'];
	/** An index into `changeCounts`, or -1. */
	readonly eventIndex: number;
};

export type EvidenceModel = {readonly rows: readonly RowModel[]; readonly changeCounts: readonly number[]};

export function toEvidenceModel(all: readonly LabelledRow[]): EvidenceModel {
	const rows = all.filter(({priority}) => priority < Infinity);
	const events = [...new Set(rows.flatMap(({event}) => event ?? []))];
	return {
		rows: rows.map(({event, mark, ...row}) => ({
			...row,
			kind: mark,
			eventIndex: event === undefined ? -1 : events.indexOf(event),
		})),
		changeCounts: events.map(({changes, omitted}) => changes.length + (omitted ?? 0)),
	};
}

type SafeRow = SafeModel<RowModel>;
type Layout = {readonly columns: number; readonly glyphs: Glyphs; readonly hasLabels?: boolean};

/** Fits `Not checked` and a space, or `Timeline` and the marker of what is blamed. */
const evidenceLabelWidth = 12;
const markerWidth = 2;
const ageWidth = 6;

function wrapRow(
	{kind, age, text, emphasis, aside}: SafeRow,
	{columns, glyphs, hasLabels = true}: Layout,
): TextPiece[][] {
	const isBlamed = kind === 'blamed';
	const parts = [
		...(kind === 'failure' ? [piece(glyphs.status.broken, 'bad')] : []),
		piece(text, isBlamed && emphasis === undefined ? 'blamed' : 'plain'),
		...(emphasis === undefined ? [] : [piece(emphasis, isBlamed ? 'blamed' : 'plain')]),
		...(aside === undefined ? [] : [piece(aside, 'quiet')]),
	];
	const margin = (hasLabels ? evidenceLabelWidth : markerWidth) + (age === undefined ? 0 : ageWidth);
	return wrapPieces(parts, columns - margin - 2).map((pieces, index) =>
		age === undefined
			? pieces
			: [index === 0 ? piece(fitToWidth(age, ageWidth), 'quiet') : gap(ageWidth), ...pieces],
	);
}

function renderRow(row: SafeRow, isFirstOfSection: boolean, layout: Layout): LineSpec[] {
	if (layout.hasLabels === false) {
		return wrapRow(row, layout).map((pieces, index) => line(gap(index === 0 ? 1 : 1 + markerWidth), ...pieces));
	}

	return wrapRow(row, layout).map((pieces, index) => {
		const label = index === 0 && isFirstOfSection ? row.section : safeLiteral('');
		const marker = index === 0 && row.kind === 'blamed' ? [piece(layout.glyphs.cursor, 'strong'), gap(1)] : [];
		const width = evidenceLabelWidth - (marker.length === 0 ? 0 : markerWidth);
		return line(gap(1), piece(fitToWidth(label, width), 'quiet'), ...marker, ...pieces);
	});
}

/** The number of lines that the rows up to a priority need. */
export const measureEvidence = ({rows}: SafeModel<EvidenceModel>, maxPriority: number, layout: Layout): number =>
	rows.filter(({priority}) => priority <= maxPriority).reduce((sum, row) => sum + wrapRow(row, layout).length, 0);

/** Shows the most important rows that fit, each in full. Lines that remain set the sections apart. */
export function renderEvidence(
	{rows, changeCounts}: SafeModel<EvidenceModel>,
	height: number,
	layout: Layout,
): LineSpec[] {
	const events = changeCounts.map(omitted => ({changes: [], omitted}));
	const kept = fitRows(
		rows.map(row => ({...row, event: events[row.eventIndex]})),
		height,
		row => wrapRow(row, layout).length,
	);
	const sections = Array.from(Map.groupBy(kept, ({section}) => section).values(), members =>
		members.flatMap((row, index) => renderRow(row, index === 0, layout)),
	);
	const hasSpacing = sections.flat().length + sections.length - 1 <= height;
	return sections.flatMap((lines, index) => (hasSpacing && index > 0 ? [blankLine, ...lines] : lines));
}
