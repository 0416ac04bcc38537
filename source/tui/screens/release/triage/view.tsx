import type {ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../../../shared/safe-text.ts';
import {fitToWidth, truncateEnd, wrapText} from '../../../../shared/text-layout.ts';
import {clipLines, fieldLabelWidth, renderCursor, renderField, renderParagraph} from '../../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../../components/span.ts';
import {SplitPane} from '../../../components/split-pane.tsx';
import {renderTable} from '../../../components/table.ts';
import {clamp} from '../../../state/scroll.ts';
import {getStatusGlyph, useGlyphs, type Glyphs} from '../../../theme.ts';
import {renderLog, renderResources} from '../live/view.tsx';
import {minColumnsForLive, type TriageModel} from './select.ts';

type Model = SafeModel<TriageModel>;
type Layout = {readonly columns: number; readonly glyphs: Glyphs};

const riskWidth = 7;
const narrowColumns = 60;
const minColumnsForSources = 100;

function renderTitle({glyph, tone, title, aside, watch}: Model, {columns, glyphs}: Layout): LineSpec[] {
	const {statusWidth} = glyphs;
	const lines = wrapText(title, Math.max(columns - statusWidth - 3, 16)).map((text, index) =>
		line(
			gap(1),
			index === 0 ? piece(getStatusGlyph(glyph, glyphs), tone) : gap(statusWidth),
			gap(1),
			piece(text, 'strong'),
		),
	);
	const suffix = aside === '' ? [] : [piece(safeText` (${aside})`, 'quiet')];
	const last = [...lines.at(-1)!.pieces, ...suffix];
	return [
		...(measurePieces(last) <= columns
			? [...lines.slice(0, -1), line(...last)]
			: [...lines, line(gap(statusWidth + 1), ...suffix)]),
		...(watch === null ? [] : renderParagraph(watch, columns, {indent: statusWidth + 2, tone: 'accent'})),
	];
}

/**
 * Renders selectable items within `rows`. If they do not all fit, only the selected or the first one wraps. `first` is
 * the cursor position of the first item.
 */
function renderItems(
	label: SafeText,
	items: Model['evidence'],
	{rows, first}: {readonly rows: number; readonly first: number},
	{columns, glyphs}: Layout,
): LineSpec[] {
	const wrapped = items.map((item, position) => {
		const hasSource = item.source !== '' && (item.current || columns >= minColumnsForSources);
		const text = hasSource ? safeText`${item.text} (${item.source})` : item.text;
		return wrapText(text, Math.max(columns - fieldLabelWidth - 2, 8)).map(part => ({
			...item,
			text: part,
			position,
		}));
	});
	const focus = Math.max(
		items.findIndex(({current}) => current),
		0,
	);
	const wrapsFocus = (wrapped[focus]?.length ?? 0) < rows || items[focus]?.current === true;
	const blocks =
		wrapped.flat().length <= rows
			? wrapped
			: items.map((item, index) =>
					index === focus && wrapsFocus ? wrapped[index]! : [{...item, position: index}],
				);
	const top = clamp(
		focus + (blocks[focus]?.length ?? 0) + 1 - rows,
		0,
		Math.min(focus, Math.max(blocks.flat().length - rows, 0)),
	);
	const visible = blocks.flat().slice(top, top + rows);
	const hidden = blocks.filter(([part]) => !visible.includes(part!)).length;
	return visible.map(({text, tone, current, position}, index) => ({
		selected: current,
		index: first + position,
		...justifyLine(
			[
				current && top + index === focus ? piece(glyphs.cursor) : gap(1),
				index === 0 ? piece(fitToWidth(label, fieldLabelWidth), 'strong') : gap(fieldLabelWidth),
				piece(text, tone),
			],
			hidden > 0 && index === visible.length - 1 && !current ? [piece(safeText`+${hidden} more `, 'quiet')] : [],
			columns,
		),
	}));
}

/** If rows are short, the selected and the recommended option are the last to go. */
function renderOptions(
	{options, evidence}: Model,
	details: readonly LineSpec[],
	rows: number,
	{columns, glyphs}: Layout,
): LineSpec[] {
	const rank = ({current, recommended}: Model['options'][number]): number => (current ? 2 : Number(recommended));
	const kept = options.toSorted((a, b) => rank(b) - rank(a)).slice(0, Math.max(rows - 1, 1));
	const heading =
		kept.length < options.length ? safeText`Options (${kept.length} of ${options.length})` : safeLiteral('Options');
	const lines = options
		.filter(option => kept.includes(option))
		.flatMap(option => {
			const {title, risk, tone, recommended, current} = option;
			const suffix = recommended ? [piece(safeLiteral(' (recommended)'), 'accent')] : [];
			const text =
				columns < narrowColumns ? title : truncateEnd(title, columns - riskWidth - 4 - measurePieces(suffix));
			const row = justifyLine(
				[...renderCursor(current, glyphs), piece(text), ...suffix],
				[piece(fitToWidth(risk, riskWidth), tone)],
				columns,
			);
			return [
				{...row, selected: current, index: evidence.length + options.indexOf(option)},
				...(current ? details : []),
			];
		});
	return rows < 2
		? lines
		: [
				justifyLine(
					[gap(1), piece(heading, 'strong')],
					[piece(fitToWidth(safeLiteral('Risk'), riskWidth), 'quiet')],
					columns,
				),
				...lines,
			];
}

/** Rows are handed out in this order. Each step grows a section up to the given number of rows. */
const rowPriorities = [
	['title', 2],
	['options', 1],
	['selection', 1],
	['avoid', 2],
	['options', 3],
	['impact', 1],
	['changed', 1],
	['evidence', 1],

	['also', 1],
	['title', 4],
	['impact', 2],
	['evidence', 2],
	['pods', 2],
	['selection', 5],
	['detail', 1],
	['notes', 4],
	['options', 5],
	['spacing', 1],
	['changed', 2],
	['evidence', 3],
	['detail', 2],
	['spacing', 3],
	['impact', 4],
	['changed', 4],
	['command', Infinity],
	['options', Infinity],
	['also', 3],
	['pods', 4],
	['evidence', 6],
	['title', Infinity],
	['impact', Infinity],
	['changed', Infinity],
	['notes', Infinity],
	['detail', Infinity],
	['avoid', Infinity],
	['also', Infinity],
	['evidence', Infinity],
] as const;

type SectionRows = Record<Exclude<(typeof rowPriorities)[number][0], 'selection'>, number>;

function allocateRows(wanted: SectionRows, selection: keyof SectionRows, height: number): SectionRows {
	const rows = Object.fromEntries(Object.keys(wanted).map(name => [name, 0])) as SectionRows;
	let free = height;
	for (const [step, limit] of rowPriorities) {
		const name = step === 'selection' ? selection : step;
		const missing = Math.min(limit, wanted[name]) - rows[name];
		// Part of a command could be copied by mistake, and a table needs more than its header.
		const added = (name === 'command' || name === 'pods') && missing > free ? 0 : clamp(missing, 0, free);
		rows[name] += added;
		free -= added;
	}

	return rows;
}

function renderTriage(model: Model, height: number, layout: Layout): LineSpec[] {
	const {columns} = layout;
	const title = renderTitle(model, layout);
	const impact = renderField(model.impactLabel, model.impact, columns);
	const changed = renderField(safeLiteral('Changed'), model.changes, columns);
	const notes = renderField(safeLiteral('Team'), model.notes, columns);
	const avoid = model.avoid.map((text, index) =>
		columns < narrowColumns
			? renderParagraph(text, columns, {tone: 'attention'})
			: renderField(safeLiteral(index === 0 ? 'Avoid' : ''), [text], columns, 'attention'),
	);
	const detail = model.detail.flatMap(text => renderParagraph(text, columns, {indent: 5, tone: 'quiet'}));
	const command =
		model.command === null ? [] : renderParagraph(model.command, columns, {indent: 5, hanging: 7, tone: 'accent'});
	const evidence = (limit: number): LineSpec[] =>
		renderItems(safeLiteral('Evidence'), model.evidence, {rows: limit, first: 0}, layout);
	const also = (limit: number): LineSpec[] =>
		renderItems(
			safeLiteral('Also'),
			model.also,
			{rows: limit, first: model.evidence.length + model.options.length},
			layout,
		);
	const pods = model.pods === null ? [] : renderTable(model.pods, columns, layout.glyphs);
	const rows = allocateRows(
		{
			title: title.length,
			pods: pods.length,
			impact: impact.length,
			changed: changed.length,
			evidence: evidence(Infinity).length,
			notes: notes.length,
			options: model.options.length === 0 ? 0 : model.options.length + 1,
			detail: detail.length,
			command: command.length,
			avoid: avoid.flat().length,
			also: also(Infinity).length,
			spacing: 3,
		},
		(['evidence', 'also'] as const).find(name => model[name].some(({current}) => current)) ?? 'options',
		height,
	);
	const space = (order: number): LineSpec[] => (rows.spacing >= order ? [blankLine] : []);
	const options = renderOptions(
		model,
		[...clipLines(detail, rows.detail), ...command.slice(0, rows.command)],
		rows.options,
		layout,
	);
	const wholeWarnings = avoid.filter(
		(_, index) => index === 0 || avoid.slice(0, index + 1).flat().length <= rows.avoid,
	);
	return [
		...clipLines(title, rows.title),
		...space(2),
		...clipLines(impact, rows.impact),
		...clipLines(changed, rows.changed),
		...evidence(rows.evidence),
		...clipLines(notes, rows.notes),
		...pods.slice(0, rows.pods),
		...space(1),
		...(options.length === 0 ? [] : [...options, ...space(3)]),
		...clipLines(wholeWarnings.flat(), rows.avoid),
		...also(rows.also),
	];
}

export const TriageView = ({model, columns, height}: ViewProperties<TriageModel>): ReactElement => {
	const glyphs = useGlyphs();
	const {live} = model;
	const renderLive = (resources: NonNullable<Model['live']>, width: number): LineSpec[] => {
		const table = renderResources(resources, width, Math.floor(height / 2), glyphs);
		return [...table, blankLine, ...renderLog(resources.log, width, height - table.length - 1)];
	};

	// The pane is reserved while it loads, so that the text does not move.
	return (
		<SplitPane
			main={width => renderTriage(model, height, {columns: clampToReadableWidth(width), glyphs})}
			detail={columns < minColumnsForLive ? null : width => (live === null ? [] : renderLive(live, width))}
			share={0.53}
			columns={columns}
			height={height}
		/>
	);
};
