import type {ReactElement} from 'react';
import {overviewLabelWidth} from '../../../diff/condense.ts';
import {safeLiteral, safeText, type SafeText} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, wrapText} from '../../../shared/text-layout.ts';
import {renderDiffRow} from '../../components/diff.ts';
import {clipLines, Lines, renderCursor, renderParagraph, renderPinnedLayout} from '../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../components/span.ts';
import {NoticeView} from '../../components/text-pane.tsx';
import {tonesByGlyph} from '../../state/model.ts';
import {useGlyphs, type Glyphs} from '../../theme.ts';
import type {PlanModel, PlanPreviewModel, RowModel} from './model.ts';
import {RunView} from './progress-view.tsx';

type Row = SafeModel<RowModel>;
/** Text is limited to a readable width, but a diff uses all of `fullColumns`. */
type Layout = {
	readonly columns: number;
	readonly fullColumns: number;
	readonly height: number;
	readonly glyphs: Glyphs;
};

const headings: Readonly<Partial<Record<Row['kind'], SafeText>>> = {
	values: safeLiteral('Values'),
	resources: safeLiteral('Changes'),
	hooks: safeLiteral('Hook changes'),
	steps: safeLiteral('Steps'),
	notes: safeLiteral('Notes'),
	prunes: safeLiteral('Release records to delete'),
};

/** The cells of a section are aligned. Each width includes the space after the cell. */
function measureCells(rows: readonly Row[], columns: number): readonly number[] {
	const widths = [
		rows[0]?.kind === 'overview' ? overviewLabelWidth : rows[0]?.kind === 'resources' ? 'rejected '.length : 0,
	];
	for (const {cells} of rows) {
		for (const [index, cell] of cells.entries()) {
			const width = Math.min(getDisplayWidth(cell), Math.floor(columns / 2)) + (index === 0 ? 1 : 2);
			widths[index] = Math.max(widths[index] ?? 0, width);
		}
	}

	return widths;
}

function renderRow(
	row: Row,
	widths: readonly number[],
	selected: boolean,
	{columns, fullColumns, glyphs}: Layout,
): LineSpec[] {
	const {kind, tone, cells, text, isNested, command} = row;
	if (isNested && kind !== 'blockers' && kind !== 'overview') {
		return renderDiffRow(row, fullColumns - 4).map((pieces, index) => ({
			pieces: [...renderCursor(selected && index === 0, glyphs), ...pieces],
			selected: index === 0 ? selected : undefined,
		}));
	}

	const tonedCell = kind === 'releases' ? cells.length - 1 : 0;
	const lead = [
		gap(isNested ? 2 : 0),
		...(kind === 'blockers' ? [piece(glyphs.status[tone === 'quiet' ? 'attention' : 'broken'], tone), gap(1)] : []),
		...cells.flatMap((cell, index) => [
			piece(fitToWidth(cell, widths[index]! - 1), index === tonedCell ? tone : 'plain'),
			gap(1),
		]),
	];
	const isAside = cells.length > 1;
	const parts = isAside ? [text] : wrapText(text, Math.max(columns - measurePieces(lead) - 3, 16));
	return [
		...parts.map((part, index) => ({
			pieces: [
				...renderCursor(selected && index === 0, glyphs),
				...(index === 0 ? lead : [gap(measurePieces(lead))]),
				piece(part, isAside ? 'quiet' : 'plain'),
			],
			selected: index === 0 ? selected : undefined,
		})),
		...(command === null ? [] : renderParagraph(command, columns, {indent: 5, hanging: 7, tone: 'accent'})),
	];
}

/** The verdict stays on top and the details of the selected row at the bottom, while the rows scroll. */
function renderPreview(model: SafeModel<PlanPreviewModel>, layout: Layout): LineSpec[] {
	const {columns, height, glyphs} = layout;
	const {rows, cursor, glyph} = model;
	const sections = Map.groupBy(rows, ({kind}) => kind);
	const widths = new Map(sections.entries().map(([kind, members]) => [kind, measureCells(members, columns)]));
	const blocks = rows.map((row, index) => {
		const heading = row.kind === rows[index - 1]?.kind ? undefined : headings[row.kind];
		const lines = renderRow(row, widths.get(row.kind)!, index === cursor, layout);
		const counts = row.kind === 'resources' ? [gap(3), piece(model.counts, 'quiet')] : [];
		return heading === undefined ? lines : [blankLine, line(...renderHeading(heading).pieces, ...counts), ...lines];
	});
	// Sections are set apart only if the whole plan fits.
	const middle = blocks.flat().filter((spec, _, all) => spec !== blankLine || all.length + 7 <= height);
	const indent = gap(glyphs.statusWidth + 2);
	const top = [
		justifyLine(
			[piece(safeText` ${glyphs.status[glyph]} ${model.verdict}`, tonesByGlyph[glyph])],
			[
				piece(safeLiteral(model.isReplanning ? 'replanning … ' : 'plan digest '), 'quiet'),
				piece(model.digest, 'strong'),
				gap(1),
			],
			columns,
		),
		...(model.where === null ? [] : [line(indent, piece(model.where, 'strong'))]),
		...(sections.has('resources') || model.counts === '' ? [] : [line(indent, piece(model.counts, 'quiet'))]),
	];
	// The details get two lines, or more if the plan is short.
	const detail = clipLines(
		model.detail.flatMap(text => renderParagraph(text, columns, {hanging: 3, tone: 'quiet'})),
		Math.max(height - middle.length - 4, 2),
	);
	const bottom = height > 14 && detail.length > 0 ? [blankLine, ...detail] : [];
	return renderPinnedLayout({top, middle, bottom}, height);
}

/** Renders the plan or the run of an action, for one release or for a group. */
export const PlanView = ({model: body, columns, height}: ViewProperties<PlanModel>): ReactElement => {
	const layout = {columns: clampToReadableWidth(columns), fullColumns: columns, height, glyphs: useGlyphs()};
	if (body.kind === 'said') {
		return <NoticeView model={body} columns={columns} height={height} />;
	}

	return body.kind === 'run' ? (
		<RunView model={body} columns={columns} height={height} />
	) : (
		<Lines lines={renderPreview(body, layout)} columns={columns} height={height} />
	);
};
