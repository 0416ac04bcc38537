import type {ReactElement} from 'react';
import {words} from '../../../../core/text/shown.ts';
import {fit, widthOf} from '../../../../core/text/width.ts';
import {wrap} from '../../../../core/text/wrap.ts';
import {cursorPieces} from '../../../components/cursor.ts';
import {Lines} from '../../../components/lines.tsx';
import {paragraph} from '../../../components/paragraph.ts';
import {gap, heading, piece, piecesWidth, readableColumns, spread, type LineSpec} from '../../../components/piece.ts';
import {noteLines, rehearsedLines} from '../../../components/rehearsed.ts';
import type {ShownModel} from '../../../components/shown-model.ts';
import {useGlyphs} from '../../../theme/context.ts';
import type {Glyphs} from '../../../theme/glyphs.ts';
import type {PlanLineModel, PlannedModel} from '../select.ts';

type Model = ShownModel<PlannedModel>;
type LineModel = ShownModel<PlanLineModel>;
type Member = Extract<LineModel, {kind: 'member'}>;
type Properties = {readonly model: Model; readonly columns: number; readonly height: number};

/** Blockers are wrapped rather than truncated, so that the user can read them in full. */
const reasonLines = (reason: Extract<LineModel, {kind: 'reason'}>, columns: number, glyphs: Glyphs): LineSpec[] => {
	const aside = [piece(reason.mark, reason.tone), gap(1)];
	const rows = wrap(reason.text, Math.max(columns - 5 - glyphs.statusWidth - piecesWidth(aside), 16));
	return rows.map((text, index) => {
		const mark = index === 0 ? piece(glyphs.status[reason.tone === 'quiet' ? 'attention' : 'broken'], reason.tone) : gap(glyphs.statusWidth);
		return {
			...spread([...cursorPieces(reason.current && index === 0, glyphs), mark, gap(1), piece(text, reason.tone === 'quiet' ? 'quiet' : 'plain')], index === 0 ? aside : [], columns),
			selected: reason.current,
		};
	});
};

const objectLines = (object: Extract<LineModel, {kind: 'object'}>, addressWidth: number, glyphs: Glyphs): LineSpec[] => [{
	pieces: [...cursorPieces(object.current, glyphs), piece(fit(object.change, 8), object.tone), gap(1), piece(fit(object.address, addressWidth)), gap(2), piece(object.why, 'quiet')],
	selected: object.current,
}];

/** Renders a changed field of a resource or release record. */
const fieldLine = (field: Extract<LineModel, {kind: 'field' | 'write'}>, glyphs: Glyphs): LineSpec => ({
	pieces: [...cursorPieces(field.current, glyphs), gap(2), piece(field.text, field.tone)],
	selected: field.current,
});

const stepLines = (step: Extract<LineModel, {kind: 'step'}>, columns: number, glyphs: Glyphs): LineSpec[] => [
	{pieces: [...cursorPieces(step.current, glyphs), piece(step.number, 'strong'), gap(1), piece(step.title)], selected: step.current},
	...step.command === null ? [] : paragraph(step.command, columns, {indent: 5, hanging: 7, tone: 'accent'}),
];

type Widths = {readonly number: number; readonly release: number; readonly deed: number; readonly verdict: number};

const widthsOf = (members: readonly Member[], columns: number): Widths => {
	const widest = (texts: ReadonlyArray<Member['release']>): number => Math.max(0, ...texts.map(text => widthOf(text)));
	return {
		number: widest(members.map(({number}) => number)),
		release: Math.min(widest(members.map(({release}) => release)), Math.floor(columns * 0.4)),
		deed: widest(members.map(({deed}) => deed)),
		verdict: widest(members.map(({verdict}) => verdict)),
	};
};

const memberLine = (member: Member, widths: Widths, glyphs: Glyphs): LineSpec => ({
	pieces: [
		...cursorPieces(member.current, glyphs),
		piece(fit(member.number, widths.number, 'right'), 'quiet'),
		gap(1),
		piece(fit(member.release, widths.release), 'strong'),
		gap(2),
		piece(fit(member.deed, widths.deed)),
		gap(2),
		piece(fit(member.verdict, widths.verdict), member.tone),
		gap(2),
		piece(member.after, 'quiet'),
	],
	selected: member.current,
});

const memberReasonLines = (reason: Extract<LineModel, {kind: 'member-reason'}>, columns: number, glyphs: Glyphs): LineSpec[] => wrap(reason.text, Math.max(columns - 8 - glyphs.statusWidth, 16)).map((text, index) => ({
	pieces: [
		...cursorPieces(reason.current && index === 0, glyphs),
		gap(3),
		index === 0 ? piece(glyphs.status[reason.glyph], reason.tone) : gap(glyphs.statusWidth),
		gap(1),
		piece(text, reason.tone === 'quiet' ? 'quiet' : 'plain'),
	],
	selected: reason.current,
}));

/** Renders the scrollable section of a plan. */
const middleLines = (model: Model, columns: number, glyphs: Glyphs): readonly LineSpec[] => {
	const objects = model.lines.filter(entry => entry.kind === 'object');
	const steps = model.lines.flatMap(entry => entry.kind === 'step' ? stepLines(entry, columns, glyphs) : (entry.kind === 'write' ? [fieldLine(entry, glyphs)] : []));
	const notes = model.lines.filter(entry => entry.kind === 'note');
	const addressWidth = Math.min(Math.max(0, ...objects.map(({address}) => widthOf(address))), Math.floor(columns * 0.5));
	const widths = widthsOf(model.lines.filter(entry => entry.kind === 'member'), columns);
	return [
		...model.lines.flatMap(entry => entry.kind === 'member' ? [memberLine(entry, widths, glyphs)] : (entry.kind === 'member-reason' ? memberReasonLines(entry, columns, glyphs) : [])),
		...model.lines.flatMap(entry => entry.kind === 'reason' ? reasonLines(entry, columns, glyphs) : []),
		...objects.length === 0 ? [] : [heading(words('Changes'))],
		...model.lines.flatMap(entry => entry.kind === 'object' ? objectLines(entry, addressWidth, glyphs) : (entry.kind === 'field' ? [fieldLine(entry, glyphs)] : [])),
		...model.counts === null ? [] : [heading(words('Steps'))],
		...steps,
		...notes.length === 0 ? [] : [heading(words('Notes'))],
		...notes.flatMap(note => noteLines(note, columns, glyphs)),
	];
};

export const PlannedView = ({model, columns, height}: Properties): ReactElement => {
	const glyphs = useGlyphs();
	const width = readableColumns(columns);
	return <Lines lines={rehearsedLines(model, middleLines(model, width, glyphs), {columns: width, height, glyphs})} columns={columns} height={height}/>;
};
