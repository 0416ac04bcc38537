import type {ReactElement} from 'react';
import {safeLiteral} from '../../../../shared/safe-text.ts';
import {renderPaneTitle} from '../../../components/bars.ts';
import {measureEvidence, renderEvidence} from '../../../components/evidence.ts';
import {clipLines, renderParagraph} from '../../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	line,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../../components/span.ts';
import {SplitPane} from '../../../components/split-pane.tsx';
import {wrapPieces} from '../../../components/wrap.ts';
import {getStatusGlyph, type Glyphs} from '../../../theme.ts';
import {renderLog, renderResources} from '../live/view.tsx';
import {renderChoices} from './choices.ts';
import type {TriageModel} from './select.ts';

type Model = SafeModel<TriageModel>;
type Layout = {readonly columns: number; readonly glyphs: Glyphs};

function renderHeadline({glyph, tone, title, aside, watch}: Model, {columns, glyphs}: Layout): LineSpec[] {
	const {statusWidth} = glyphs;
	const lines = wrapPieces([piece(title, 'strong'), piece(aside, 'quiet')], columns - statusWidth - 3);
	return [
		...lines.map((pieces, index) =>
			line(
				gap(1),
				index === 0 ? piece(getStatusGlyph(glyph, glyphs), tone) : gap(statusWidth),
				gap(1),
				...pieces,
			),
		),
		...(watch === null ? [] : renderParagraph(watch, columns, {indent: statusWidth + 2, tone: 'accent'})),
	];
}

/** The blamed change, what fails and the team's notes. They leave the options only a few rows if necessary. */
const essentialPriority = 1.1;
const minChoiceRows = 5;
/** Rows up to this priority get at least a third of the screen. */
const usefulPriority = 2.25;

const countReservedRows = ({evidence}: Model, free: number, layout: Layout): number =>
	Math.max(
		Math.min(measureEvidence(evidence, essentialPriority, layout), free - minChoiceRows),
		Math.min(measureEvidence(evidence, usefulPriority, layout), Math.ceil(free / 3)),
	);

function renderTriage(model: Model, height: number, layout: Layout): LineSpec[] {
	const headline = clipLines(renderHeadline(model, layout), Math.ceil(height / 4));
	const space = height < 14 ? [] : [blankLine];
	const free = height - headline.length - 2 * space.length;
	const choices = renderChoices(model, free - countReservedRows(model, free, layout), layout);
	const rows = free - choices.length;
	const evidence = clipLines(renderEvidence(model.evidence, rows, layout), rows);
	return [...headline, ...space, ...(evidence.length === 0 ? [] : [...evidence, ...space]), ...choices];
}

/** If the diagnosis has no log lines, the end of the pod's log takes their place. */
function renderSide({live, logTitle, log}: NonNullable<Model['side']>, height: number, layout: Layout): LineSpec[] {
	const {columns, glyphs} = layout;
	const table = live && renderResources(live, columns, Math.floor(height / 2), glyphs);
	const top = table === null ? [] : [renderPaneTitle(safeLiteral('Live'), columns), ...table, blankLine];
	const rows = height - top.length;
	if (log === null) {
		return [...top, ...renderLog(live?.log ?? null, columns, rows)];
	}

	const lines = renderEvidence(log, rows - 1, {...layout, hasLabels: false});
	return lines.length === 0 ? top : [...top, renderPaneTitle(logTitle, columns), ...lines];
}

export function TriageView({model, columns, height}: ViewProperties<TriageModel>): ReactElement {
	const {side} = model;
	return (
		<SplitPane
			main={(width, rows, glyphs) => renderTriage(model, rows, {columns: clampToReadableWidth(width), glyphs})}
			detail={side && ((width, rows, glyphs) => renderSide(side, rows, {columns: width, glyphs}))}
			share={0.52}
			columns={columns}
			height={height}
		/>
	);
}
