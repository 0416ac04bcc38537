import {safeLiteral} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, wrapText} from '../../../shared/text-layout.ts';
import {renderParagraph} from '../../components/lines.tsx';
import {
	blankLine,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
	type TextPiece,
} from '../../components/span.ts';
import {tonesByGlyph, type Glyph} from '../../state/model.ts';
import type {Glyphs} from '../../theme.ts';
import type {RunModel} from './progress.ts';

type SafeRunModel = SafeModel<RunModel>;

const renderHistoryComparison = ({histories}: SafeRunModel): LineSpec[] => {
	if (histories.length === 0) {
		return [];
	}

	const width = Math.max(8, ...histories.map(row => getDisplayWidth(row.before)));
	const before = fitToWidth(safeLiteral('Before'), width + 2);
	return [
		line(gap(1), piece(before, 'strong'), gap(2), piece(safeLiteral('After'), 'strong')),
		...histories
			.slice(0, 6)
			.map(row =>
				line(
					gap(3),
					piece(fitToWidth(row.before, width), 'quiet'),
					gap(2),
					piece(row.after, row.fresh ? 'strong' : 'quiet'),
				),
			),
	];
};

const renderIcon = (glyph: Glyph | null, {status, statusWidth}: Glyphs): TextPiece =>
	glyph === null ? gap(statusWidth) : piece(status[glyph], tonesByGlyph[glyph]);

const renderStatuses = ({statuses}: SafeRunModel, columns: number, glyphs: Glyphs): LineSpec[] => {
	const labelWidth = Math.min(
		Math.max(0, ...statuses.map(({label = ''}) => getDisplayWidth(label))),
		Math.floor(columns * 0.4),
	);
	return statuses.flatMap(({glyph, label, text}) => {
		const lead = [
			gap(3),
			renderIcon(glyph, glyphs),
			gap(1),
			...(label === undefined ? [] : [piece(fitToWidth(label, labelWidth), 'strong'), gap(2)]),
		];
		return wrapText(text, Math.max(columns - measurePieces(lead) - 1, 16)).map((part, index) =>
			line(...(index === 0 ? lead : [gap(measurePieces(lead))]), piece(part, glyph === null ? 'quiet' : 'plain')),
		);
	});
};

const renderPhaseSummary = ({phases}: SafeRunModel, glyphs: Glyphs): LineSpec =>
	line(
		gap(1),
		...phases.flatMap(({glyph, text}) =>
			glyph === null ? [gap(2), piece(text, 'quiet')] : [gap(2), renderIcon(glyph, glyphs), gap(1), piece(text)],
		),
	);

/** Helm's output gets the rows that remain after the progress and the result. */
export const renderRun = (model: SafeRunModel, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const top = [
		justifyLine(
			[gap(1), renderIcon(model.glyph, glyphs), gap(1), piece(model.title, 'strong')],
			[piece(model.took, 'quiet'), gap(1)],
			columns,
		),
		...(model.phases.length === 0 ? [] : [renderPhaseSummary(model, glyphs)]),
		...renderStatuses(model, columns, glyphs),
		...(model.facts.length === 0
			? []
			: [
					blankLine,
					renderHeading(model.factsTitle),
					...model.facts.flatMap(text => renderParagraph(text, columns, {indent: 3})),
				]),
		...(model.hint === null ? [] : renderParagraph(model.hint, columns, {indent: 3, tone: 'attention'})),
		...(model.histories.length === 0 ? [] : [blankLine, ...renderHistoryComparison(model)]),
	];
	const bottom = model.foot === null ? [] : [blankLine, ...renderParagraph(model.foot, columns, {tone: 'attention'})];
	const availableRows = height - top.length - bottom.length - 2;
	const output =
		model.output.length === 0 || availableRows < 1
			? []
			: [
					blankLine,
					renderHeading(model.outputTitle),
					...model.output.slice(-Math.max(availableRows, 0)).map(text => line(gap(3), piece(text))),
				];
	return [...top, ...output, ...bottom].slice(0, height);
};
