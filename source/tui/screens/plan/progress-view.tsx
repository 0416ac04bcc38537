import type {ReactElement} from 'react';
import {safeLiteral} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, wrapText} from '../../../shared/text-layout.ts';
import {Lines, renderParagraph} from '../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	line,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
} from '../../components/span.ts';
import {useGlyphs, type Glyphs} from '../../theme.ts';
import type {RunModel} from './progress.ts';

type SafeRunModel = SafeModel<RunModel>;
type RunViewProperties = {readonly model: SafeRunModel; readonly columns: number; readonly height: number};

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

const renderPhase = (
	{glyph, tone, text}: Omit<SafeRunModel['phases'][number], 'short'>,
	columns: number,
	{status, statusWidth}: Glyphs,
): LineSpec[] => {
	const icon = glyph === null ? gap(statusWidth) : piece(status[glyph], tone);
	const [first, ...rest] = renderParagraph(text, columns, {
		indent: 4 + statusWidth,
		tone: glyph === null ? 'quiet' : 'plain',
	});
	return [line(gap(3), icon, ...(first?.pieces.map((part, index) => (index === 0 ? gap(1) : part)) ?? [])), ...rest];
};

/** Collapses all phases into one line after the run has finished. */
const renderPhaseSummary = ({phases}: SafeRunModel, {status}: Glyphs): LineSpec =>
	line(
		gap(1),
		...phases.flatMap(({glyph, tone, short}) => [
			gap(2),
			...(glyph === null ? [] : [piece(status[glyph], tone), gap(1)]),
			piece(short, glyph === null ? 'quiet' : 'plain'),
		]),
	);

const renderMemberProgress = ({members}: SafeRunModel, columns: number, {status, statusWidth}: Glyphs): LineSpec[] => {
	const width = Math.min(
		Math.max(0, ...members.map(({release}) => getDisplayWidth(release))),
		Math.floor(columns * 0.4),
	);
	return members.flatMap(({glyph, tone, release, text}) =>
		wrapText(text, Math.max(columns - width - statusWidth - 7, 16)).map((row, index) =>
			line(
				gap(3),
				index === 0 && glyph !== null ? piece(status[glyph], tone) : gap(statusWidth),
				gap(1),
				index === 0 ? piece(fitToWidth(release, width), 'strong') : gap(width),
				gap(2),
				piece(row, glyph === null ? 'quiet' : 'plain'),
			),
		),
	);
};

const renderRunProgress = (model: SafeRunModel, columns: number, glyphs: Glyphs): LineSpec[] => {
	if (model.members.length > 0) {
		return [
			blankLine,
			...renderMemberProgress(model, columns, glyphs),
			...(model.hint === null ? [] : [blankLine]),
		];
	}

	return model.ended
		? [renderPhaseSummary(model, glyphs)]
		: model.phases.flatMap(phase => renderPhase(phase, columns, glyphs));
};

/** Helm's output gets the rows that remain after the progress and the result. */
const renderRun = (model: SafeRunModel, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const {status} = glyphs;
	const {health = null} = model;
	const top = [
		justifyLine(
			[gap(1), piece(status[model.glyph], model.tone), gap(1), piece(model.title, 'strong')],
			[piece(model.took, 'quiet'), gap(1)],
			columns,
		),
		...renderRunProgress(model, columns, glyphs),
		...(health === null ? [] : renderPhase(health, columns, glyphs)),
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

export const RunView = ({model, columns, height}: RunViewProperties): ReactElement => (
	<Lines
		lines={renderRun(model, clampToReadableWidth(columns), height, useGlyphs())}
		columns={columns}
		height={height}
	/>
);
