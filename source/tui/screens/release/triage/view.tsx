import type {ReactElement} from 'react';
import {safeLiteral, type SafeText} from '../../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, wrapText} from '../../../../shared/text-layout.ts';
import {Lines, renderCursor, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {
	blankLine,
	clampToReadableWidth,
	gap,
	justifyLine,
	measurePieces,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
} from '../../../components/span.ts';
import {useGlyphs, type Glyphs} from '../../../theme.ts';
import type {EvidenceModel, OptionModel, TriageModel} from './model.ts';

type SafeTriageModel = SafeModel<TriageModel>;
type TriageViewProperties = {readonly model: SafeTriageModel; readonly columns: number; readonly height: number};

const renderFindingTitle = (
	{glyph, tone, title, confidence, meaning, watch, of}: SafeTriageModel,
	columns: number,
	{status, statusWidth}: Glyphs,
): LineSpec[] => {
	const rightPieces = [
		...(of === null || columns < 60 ? [] : [piece(of, 'quiet'), gap(2)]),
		...(confidence === null ? [] : [piece(confidence, 'strong'), gap(1)]),
	];
	const rows = wrapText(title, Math.max(columns - statusWidth - 3 - measurePieces(rightPieces), 16));
	const titleTone = tone === 'fine' ? 'plain' : 'strong';
	return [
		...rows.map((text, index) => {
			const icon = index === 0 ? piece(status[glyph], tone) : gap(statusWidth);
			return justifyLine([gap(1), icon, gap(1), piece(text, titleTone)], index === 0 ? rightPieces : [], columns);
		}),
		...(meaning === null ? [] : renderParagraph(meaning, columns, {indent: statusWidth + 2})),
		...(watch === null ? [] : renderParagraph(watch, columns, {indent: statusWidth + 2, tone: 'accent'})),
	];
};

/** The selected evidence wraps to up to four lines; the rest is truncated to one line each. */
const renderEvidenceItem = (
	{what, where, current}: SafeModel<EvidenceModel>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const rightPieces = [piece(where, 'quiet'), gap(1)];
	const [first = what, ...rest] = current
		? wrapText(what, Math.max(columns - 4 - measurePieces(rightPieces), 16))
		: [what];
	return [first, ...rest.slice(0, 3)].map((text, index) => ({
		...justifyLine(
			[...renderCursor(current && index === 0, glyphs), piece(text)],
			index === 0 ? rightPieces : [],
			columns,
		),
		selected: current,
	}));
};

/** The title of the selected option may exceed the column width so that it is not truncated. */
const renderOption = (
	{title, about, risk, tone, best, current}: SafeModel<OptionModel>,
	titleWidth: number,
	columns: number,
	glyphs: Glyphs,
): LineSpec => ({
	...justifyLine(
		[
			...renderCursor(current, glyphs),
			piece(
				fitToWidth(title, current ? Math.max(titleWidth, getDisplayWidth(title)) : titleWidth),
				best ? 'strong' : 'plain',
			),
			gap(2),
			piece(about, 'quiet'),
		],
		[piece(fitToWidth(risk, 6), tone), gap(2), best ? piece(safeLiteral('best'), 'accent') : gap(4), gap(1)],
		columns,
	),
	selected: current,
});

const renderEvidenceSections = (
	{changes, team, seen, notSeen, others}: SafeTriageModel,
	columns: number,
	glyphs: Glyphs,
): readonly LineSpec[] => {
	const renderSection = (title: SafeText, items: SafeTriageModel['seen']): LineSpec[] =>
		items.length === 0
			? []
			: [renderHeading(title), ...items.flatMap(item => renderEvidenceItem(item, columns, glyphs))];
	return [
		...(team.length === 0
			? []
			: [
					renderHeading(safeLiteral('Team notes')),
					...team.flatMap(text => renderParagraph(text, columns, {indent: 3})),
				]),
		...(changes.length === 0
			? []
			: [
					renderHeading(safeLiteral('Changed')),
					...changes.flatMap(text => renderParagraph(text, columns, {indent: 3})),
				]),
		...renderSection(safeLiteral('Evidence'), seen),
		...renderSection(safeLiteral('Not checked'), notSeen),
		...(others.length === 0
			? []
			: [
					renderHeading(safeLiteral('Other findings')),
					...others.map(({title, current}): LineSpec => ({
						pieces: [...renderCursor(current, glyphs), piece(title)],
						selected: current,
					})),
				]),
	];
};

/**
 * Fits the details and command of the selected option into the available rows. Sentences are dropped from the end
 * first, then the command.
 */
const renderOptionDetails = (
	{detail, command}: SafeTriageModel,
	columns: number,
	availableRows: number,
): {readonly formatted: readonly LineSpec[]; readonly command: readonly LineSpec[]} => {
	const commandLines =
		command === null ? [] : renderParagraph(command, columns, {indent: 5, hanging: 7, tone: 'accent'});
	const textLines: LineSpec[] = [];
	for (const text of detail) {
		const lines = renderParagraph(text, columns, {indent: 5, tone: 'quiet'});
		if (textLines.length + lines.length + commandLines.length > availableRows) {
			break;
		}

		textLines.push(...lines);
	}

	return {formatted: textLines, command: commandLines.length > availableRows ? [] : commandLines};
};

/**
 * Always renders the recommended option, the selected option and the first warning. Any remaining rows go to the other
 * options and then to the details of the selected one.
 */
const renderOptions = (model: SafeTriageModel, columns: number, availableRows: number, glyphs: Glyphs): LineSpec[] => {
	const {options, avoid} = model;
	const titleWidth = Math.min(
		Math.max(0, ...options.map(({title}) => getDisplayWidth(title))),
		Math.floor(columns * 0.45),
	);
	const warning = avoid.slice(0, 1).flatMap(text => renderParagraph(text, columns, {tone: 'attention'}));
	const headingLines =
		options.length === 0
			? []
			: [
					justifyLine(
						[gap(1), piece(safeLiteral('Options'), 'strong')],
						[piece(safeLiteral('Risk'), 'quiet'), gap(9)],
						columns,
					),
				];
	const requiredRows = options.length + headingLines.length + warning.length;
	const showAll = requiredRows <= availableRows;
	const visibleOptions = options.filter(option => showAll || option.best || option.current);
	const {formatted: textLines, command} = renderOptionDetails(
		model,
		columns,
		availableRows - (showAll ? requiredRows : visibleOptions.length + warning.length),
	);
	const optionLines = visibleOptions.flatMap(option => {
		// The details appear below the selected option if they fit, and truncated beside it otherwise.
		const details = option.current ? [...textLines, ...command] : [];
		return [
			renderOption(
				option.current && textLines.length > 0 ? {...option, about: safeLiteral('')} : option,
				titleWidth,
				columns,
				glyphs,
			),
			...details,
		];
	});
	return [...(showAll ? headingLines : []), ...optionLines, ...warning];
};

/** Renders as many of the remaining warnings as fit. */
const renderExtraWarnings = ({avoid}: SafeTriageModel, columns: number, availableRows: number): LineSpec[] => {
	const lines: LineSpec[] = [];
	for (const text of avoid.slice(1)) {
		const textLines = renderParagraph(text, columns, {tone: 'attention'});
		if (lines.length + textLines.length <= availableRows) {
			lines.push(...textLines);
		}
	}

	return lines;
};

/** Only the evidence scrolls. The finding is pinned above it, and the options and warnings below it. */
const renderTriageTab = (model: SafeTriageModel, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const title = renderFindingTitle(model, columns, glyphs);
	const maxTitleRows = Math.max(Math.floor(height / 3), 2);
	const top =
		title.length > maxTitleRows ? title.slice(0, maxTitleRows) : [...title, ...(height > 14 ? [blankLine] : [])];
	const lines = renderEvidenceSections(model, columns, glyphs);
	const availableRows = height - top.length;
	// Reserve some rows for the evidence, however long the options are.
	const optionLines = renderOptions(
		model,
		columns,
		Math.max(availableRows - Math.min(lines.length + 1, Math.floor(height / 3)), 2),
		glyphs,
	);
	return renderPinnedLayout(
		{
			top,
			middle: lines,
			bottom: [
				...optionLines,
				...renderExtraWarnings(model, columns, availableRows - lines.length - optionLines.length - 1),
			],
			spaced: true,
		},
		height,
	);
};

export const TriageView = ({model, columns, height}: TriageViewProperties): ReactElement => {
	const lines = renderTriageTab(model, clampToReadableWidth(columns), height, useGlyphs());
	return <Lines lines={lines} columns={columns} height={height} />;
};
