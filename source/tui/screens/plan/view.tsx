import type {ReactElement} from 'react';
import {measureChangeNames} from '../../../actions/view/changes.ts';
import {overviewLabelWidth} from '../../../diff/condense.ts';
import {safeLiteral, safeText} from '../../../shared/safe-text.ts';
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

/** The details of the selected row, with the blank line above them. */
const minDetailRows = 3;

/** The cells of a section are aligned. Each width includes the space after the cell. */
function measureCells(rows: readonly Row[], columns: number): readonly number[] {
	if (rows[0]?.kind === 'changes') {
		return [
			measureChangeNames(
				rows.flatMap(({cells}) => cells),
				columns,
			),
		];
	}

	const widths = [rows[0]?.kind === 'overview' ? overviewLabelWidth : 0];
	for (const {cells} of rows) {
		for (const [index, cell] of cells.entries()) {
			const width = Math.min(getDisplayWidth(cell), Math.floor(columns / 2)) + (index === 0 ? 1 : 2);
			widths[index] = Math.max(widths[index] ?? 0, width);
		}
	}

	return widths;
}

/** A line of a diff, beside the name of its resource if it has one. */
function renderChange(row: Row, width: number, selected: boolean, {fullColumns, glyphs}: Layout): LineSpec[] {
	const [name = safeLiteral('')] = row.cells;
	const padding = width - getDisplayWidth(name);
	const lines = renderDiffRow(row, fullColumns - width - 4).map((pieces, index) =>
		index === 0 && padding >= 0 ? [piece(name, 'strong'), gap(padding), ...pieces] : [gap(width), ...pieces],
	);
	return (padding < 0 ? [[piece(name, 'strong')], ...lines] : lines).map((pieces, index) => ({
		pieces: [...renderCursor(selected && index === 0, glyphs), ...pieces],
		selected: index === 0 ? selected : undefined,
	}));
}

function renderRow(row: Row, widths: readonly number[], selected: boolean, layout: Layout): LineSpec[] {
	const {columns, glyphs} = layout;
	const {kind, tone, cells, text, isNested, command, subject} = row;
	if (kind === 'changes' || (isNested && kind !== 'blockers' && kind !== 'overview')) {
		return renderChange(row, kind === 'changes' ? widths[0]! : 0, selected, layout);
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
	const textTone = isAside ? 'quiet' : 'plain';
	const parts = isAside ? [text] : wrapText(text, Math.max(columns - measurePieces(lead) - 3, 16));
	return [
		...(subject === null ? parts : [subject, ...parts]).map((part, index) => ({
			pieces: [
				...renderCursor(selected && index === 0, glyphs),
				...(index === 0 ? lead : [gap(measurePieces(lead))]),
				piece(part, subject !== null && index === 0 ? 'strong' : textTone),
			],
			selected: index === 0 ? selected : undefined,
		})),
		...(command === null ? [] : renderParagraph(command, columns, {indent: 5, hanging: 7, tone: 'accent'})),
	];
}

/** The headline stays on top and the details of the selected row at the bottom, while the rows scroll. */
function renderPreview(model: SafeModel<PlanPreviewModel>, layout: Layout): LineSpec[] {
	const {columns, height, glyphs} = layout;
	const {rows, cursor, glyph} = model;
	const sections = Map.groupBy(rows, ({kind}) => kind);
	const widths = new Map(sections.entries().map(([kind, members]) => [kind, measureCells(members, columns)]));
	const blocks = rows.map((row, index) => {
		// A bar would outshine the risk and the changes, so only rows that keys act on have one.
		const lines = renderRow(row, widths.get(row.kind)!, index === cursor, layout).map(spec => ({
			...spec,
			hasBar: row.kind === 'releases' || row.kind === 'blockers',
		}));
		const isMemberRow = model.where !== null && row.kind !== 'notes';
		if (row.kind === (rows[index - 1]?.kind ?? 'risk') || isMemberRow) {
			return lines;
		}

		return [blankLine, ...(row.heading === null ? [] : [renderHeading(row.heading)]), ...lines];
	});
	// Sections are set apart unless that alone makes the plan scroll.
	const spaced = blocks.flat();
	const dense = spaced.filter(spec => spec !== blankLine);
	const room = height - 1 - (sections.has('blockers') ? minDetailRows : 0);
	const middle = spaced.length > room && dense.length <= room ? dense : spaced;
	const top = [
		justifyLine(
			[piece(safeText` ${glyphs.status[glyph]} ${model.headline}`, tonesByGlyph[glyph])],
			model.isReplanning ? [piece(safeLiteral('replanning … '), 'quiet')] : [],
			columns,
		),
		...(model.where === null ? [] : [line(gap(glyphs.statusWidth + 2), piece(model.where, 'strong'))]),
	];
	// The details get two lines, or more if the plan is short.
	const detail = clipLines(
		model.detail.flatMap(text => renderParagraph(text, columns, {hanging: 3, tone: 'quiet'})),
		Math.max(height - middle.length - 4, minDetailRows - 1),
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
