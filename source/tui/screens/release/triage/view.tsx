import type {ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../../../shared/safe-text.ts';
import {fitToWidth, truncateEnd, wrapText} from '../../../../shared/text-layout.ts';
import {
	clipLines,
	fieldLabelWidth,
	Lines,
	renderCursor,
	renderField,
	renderParagraph,
} from '../../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../../components/span.ts';
import {clamp} from '../../../state/scroll.ts';
import {getStatusGlyph, useGlyphs, type Glyphs} from '../../../theme.ts';
import type {TriageModel} from './select.ts';

type Model = SafeModel<TriageModel>;
type Layout = {readonly columns: number; readonly glyphs: Glyphs};

const riskWidth = 7;
const narrowColumns = 60;
const minColumnsForSources = 100;

function renderTitle({glyph, tone, title, aside, watch}: Model, {columns, glyphs}: Layout): LineSpec[] {
	const {statusWidth} = glyphs;
	const right = aside === '' ? [] : [piece(aside, 'quiet'), gap(1)];
	return [
		...wrapText(title, Math.max(columns - statusWidth - 4 - measurePieces(right), 16)).map((text, index) =>
			index === 0
				? justifyLine(
						[gap(1), piece(getStatusGlyph(glyph, glyphs), tone), gap(1), piece(text, 'strong')],
						right,
						columns,
					)
				: {pieces: [gap(statusWidth + 2), piece(text, 'strong')]},
		),
		...(watch === null ? [] : renderParagraph(watch, columns, {indent: statusWidth + 2, tone: 'accent'})),
	];
}

/** Renders selectable items within `rows`. If they do not all fit, only the selected or the first one wraps. */
function renderItems(label: SafeText, items: Model['evidence'], rows: number, {columns, glyphs}: Layout): LineSpec[] {
	const wrapped = items.map(item => {
		const hasSource = item.source !== '' && (item.current || columns >= minColumnsForSources);
		const text = hasSource ? safeText`${item.text} (${item.source})` : item.text;
		return wrapText(text, Math.max(columns - fieldLabelWidth - 2, 8)).map(part => ({...item, text: part}));
	});
	const focus = Math.max(
		items.findIndex(({current}) => current),
		0,
	);
	const wrapsFocus = (wrapped[focus]?.length ?? 0) < rows || items[focus]?.current === true;
	const blocks =
		wrapped.flat().length <= rows
			? wrapped
			: items.map((item, index) => (index === focus && wrapsFocus ? wrapped[index]! : [item]));
	const top = clamp(
		focus + (blocks[focus]?.length ?? 0) + 1 - rows,
		0,
		Math.min(focus, Math.max(blocks.flat().length - rows, 0)),
	);
	const visible = blocks.flat().slice(top, top + rows);
	const hidden = blocks.filter(([first]) => !visible.includes(first!)).length;
	return visible.map(({text, tone, current}, index) => ({
		selected: current,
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
	{options}: Model,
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
		.flatMap(({title, risk, tone, recommended, current}) => {
			const suffix = recommended ? [piece(safeLiteral(' (recommended)'), 'accent')] : [];
			const text =
				columns < narrowColumns ? title : truncateEnd(title, columns - riskWidth - 4 - measurePieces(suffix));
			const row = justifyLine(
				[...renderCursor(current, glyphs), piece(text), ...suffix],
				[piece(fitToWidth(risk, riskWidth), tone)],
				columns,
			);
			return current ? [{...row, selected: true}, ...details] : [row];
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
		// Part of a command could be copied by mistake.
		const added = name === 'command' && missing > free ? 0 : clamp(missing, 0, free);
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
	const evidence = (limit: number): LineSpec[] => renderItems(safeLiteral('Evidence'), model.evidence, limit, layout);
	const also = (limit: number): LineSpec[] => renderItems(safeLiteral('Also'), model.also, limit, layout);
	const rows = allocateRows(
		{
			title: title.length,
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
		...space(1),
		...(options.length === 0 ? [] : [...options, ...space(3)]),
		...clipLines(wholeWarnings.flat(), rows.avoid),
		...also(rows.also),
	];
}

export const TriageView = ({model, columns, height}: ViewProperties<TriageModel>): ReactElement => {
	const lines = renderTriage(model, height, {columns: clampToReadableWidth(columns), glyphs: useGlyphs()});
	return <Lines lines={lines} columns={columns} height={height} />;
};
