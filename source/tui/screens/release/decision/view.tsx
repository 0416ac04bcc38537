import type {ReactElement} from 'react';
import {words, type Shown} from '../../../../core/text/shown.ts';
import {fit, widthOf} from '../../../../core/text/width.ts';
import {wrap} from '../../../../core/text/wrap.ts';
import {cursorPieces} from '../../../components/cursor.ts';
import {Lines} from '../../../components/lines.tsx';
import {paragraph} from '../../../components/paragraph.ts';
import {blankLine, gap, heading, piece, piecesWidth, readableColumns, spread, type LineSpec} from '../../../components/piece.ts';
import {pinnedLines} from '../../../components/pinned.ts';
import type {ShownModel} from '../../../components/shown-model.ts';
import {useGlyphs} from '../../../theme/context.ts';
import type {Glyphs} from '../../../theme/glyphs.ts';
import type {DecisionModel, EvidenceModel, OptionModel} from './model.ts';

type Model = ShownModel<DecisionModel>;
type Properties = {readonly model: Model; readonly columns: number; readonly height: number};

const titleLines = ({glyph, tone, title, confidence, meaning, watch, of}: Model, columns: number, {status, statusWidth}: Glyphs): LineSpec[] => {
	const aside = [...of === null || columns < 60 ? [] : [piece(of, 'quiet'), gap(2)], ...confidence === null ? [] : [piece(confidence, 'strong'), gap(1)]];
	const rows = wrap(title, Math.max(columns - statusWidth - 3 - piecesWidth(aside), 16));
	const titleTone = tone === 'fine' ? 'plain' : 'strong';
	return [
		...rows.map((text, index) => {
			const mark = index === 0 ? piece(status[glyph], tone) : gap(statusWidth);
			return spread([gap(1), mark, gap(1), piece(text, titleTone)], index === 0 ? aside : [], columns);
		}),
		...meaning === null ? [] : paragraph(meaning, columns, {indent: statusWidth + 2}),
		...watch === null ? [] : paragraph(watch, columns, {indent: statusWidth + 2, tone: 'accent'}),
	];
};

/** The selected evidence wraps to up to four lines; the rest is truncated to one line each. */
const evidenceLine = ({what, where, current}: ShownModel<EvidenceModel>, columns: number, glyphs: Glyphs): LineSpec[] => {
	const aside = [piece(where, 'quiet'), gap(1)];
	const [first = what, ...rest] = current ? wrap(what, Math.max(columns - 4 - piecesWidth(aside), 16)) : [what];
	return [first, ...rest.slice(0, 3)].map((text, index) => ({
		...spread([...cursorPieces(current && index === 0, glyphs), piece(text)], index === 0 ? aside : [], columns),
		selected: current,
	}));
};

/** The title of the selected option may exceed the column width so that it is not truncated. */
const optionLine = ({title, about, risk, tone, best, current}: ShownModel<OptionModel>, titleWidth: number, columns: number, glyphs: Glyphs): LineSpec => ({
	...spread(
		[...cursorPieces(current, glyphs), piece(fit(title, current ? Math.max(titleWidth, widthOf(title)) : titleWidth), best ? 'strong' : 'plain'), gap(2), piece(about, 'quiet')],
		[piece(fit(risk, 6), tone), gap(2), best ? piece(words('best'), 'accent') : gap(4), gap(1)],
		columns,
	),
	selected: current,
});

const evidenceLines = ({team, seen, notSeen, others}: Model, columns: number, glyphs: Glyphs): readonly LineSpec[] => {
	const section = (title: Shown, items: Model['seen']): LineSpec[] => items.length === 0 ? [] : [heading(title), ...items.flatMap(item => evidenceLine(item, columns, glyphs))];
	return [
		...team.length === 0 ? [] : [heading(words('Team notes')), ...team.flatMap(text => paragraph(text, columns, {indent: 3}))],
		...section(words('Evidence'), seen),
		...section(words('Not checked'), notSeen),
		...others.length === 0 ? [] : [heading(words('Other findings')), ...others.map(({title, current}): LineSpec => ({pieces: [...cursorPieces(current, glyphs), piece(title)], selected: current}))],
	];
};

/**
 * Fits the details and command of the selected option into the available rows. Sentences are dropped from the end
 * first, then the command.
 */
const detailLines = ({detail, command}: Model, columns: number, room: number): {readonly told: readonly LineSpec[]; readonly command: readonly LineSpec[]} => {
	const shown = command === null ? [] : paragraph(command, columns, {indent: 5, hanging: 7, tone: 'accent'});
	const told: LineSpec[] = [];
	for (const text of detail) {
		const lines = paragraph(text, columns, {indent: 5, tone: 'quiet'});
		if (told.length + lines.length + shown.length > room) {
			break;
		}

		told.push(...lines);
	}

	return {told, command: shown.length > room ? [] : shown};
};

/**
 * Always renders the recommended option, the selected option and the first warning. Any remaining rows go to the other
 * options and then to the details of the selected one.
 */
const wayLines = (model: Model, columns: number, room: number, glyphs: Glyphs): LineSpec[] => {
	const {options, avoid} = model;
	const titleWidth = Math.min(Math.max(0, ...options.map(({title}) => widthOf(title))), Math.floor(columns * 0.45));
	const warning = avoid.slice(0, 1).flatMap(text => paragraph(text, columns, {tone: 'attention'}));
	const head = options.length === 0 ? [] : [spread([gap(1), piece(words('Options'), 'strong')], [piece(words('Risk'), 'quiet'), gap(9)], columns)];
	const whole = options.length + head.length + warning.length;
	const showAll = whole <= room;
	const kept = options.filter(option => showAll || option.best || option.current);
	const {told, command} = detailLines(model, columns, room - (showAll ? whole : kept.length + warning.length));
	const ways = kept.flatMap(option => {
		// The details appear below the selected option if they fit, and truncated beside it otherwise.
		const below = option.current ? [...told, ...command] : [];
		return [optionLine(option.current && told.length > 0 ? {...option, about: words('')} : option, titleWidth, columns, glyphs), ...below];
	});
	return [...showAll ? head : [], ...ways, ...warning];
};

/** Renders as many of the remaining warnings as fit. */
const furtherWarnings = ({avoid}: Model, columns: number, room: number): LineSpec[] => {
	const lines: LineSpec[] = [];
	for (const text of avoid.slice(1)) {
		const told = paragraph(text, columns, {tone: 'attention'});
		if (lines.length + told.length <= room) {
			lines.push(...told);
		}
	}

	return lines;
};

/** Only the evidence scrolls. The finding is pinned above it, and the options and warnings below it. */
const decisionBody = (model: Model, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const title = titleLines(model, columns, glyphs);
	const most = Math.max(Math.floor(height / 3), 2);
	const top = title.length > most ? title.slice(0, most) : [...title, ...height > 14 ? [blankLine] : []];
	const lines = evidenceLines(model, columns, glyphs);
	const room = height - top.length;
	// Reserve some rows for the evidence, however long the options are.
	const ways = wayLines(model, columns, Math.max(room - Math.min(lines.length + 1, Math.floor(height / 3)), 2), glyphs);
	return pinnedLines({
		top, middle: lines, bottom: [...ways, ...furtherWarnings(model, columns, room - lines.length - ways.length - 1)], spaced: true,
	}, height);
};

export const DecisionView = ({model, columns, height}: Properties): ReactElement => {
	const lines = decisionBody(model, readableColumns(columns), height, useGlyphs());
	return <Lines lines={lines} columns={columns} height={height}/>;
};
