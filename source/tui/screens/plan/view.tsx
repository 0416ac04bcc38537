import type {ReactElement} from 'react';
import {overviewLabelWidth} from '../../../diff/condense.ts';
import {safeLiteral, type SafeText} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, wrapText} from '../../../shared/text-layout.ts';
import {Lines, renderCursor, renderParagraph, renderPinnedLayout} from '../../components/lines.tsx';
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
} from '../../components/span.ts';
import {NoticeView} from '../../components/text-pane.tsx';
import {useGlyphs, type Glyphs, type Tone} from '../../theme.ts';
import type {PlanLineModel, PlanModel, PlanPreviewModel} from './model.ts';
import {RunView} from './progress-view.tsx';

/** The summary shared by single-release plans and group plans. */
type PlanSummaryText = {
	readonly glyph: keyof Glyphs['status'];
	readonly tone: Tone;
	readonly verdict: SafeText;
	readonly digest: SafeText;
	readonly where: SafeText;
	readonly detail: readonly SafeText[];
	readonly busy: SafeText | null;
	readonly counts: SafeText | null;
};

type PlanLayoutOptions = {readonly columns: number; readonly height: number; readonly glyphs: Glyphs};

type PlanNoteModel = {readonly text: SafeText; readonly current: boolean};

const renderPlanNote = ({text, current}: PlanNoteModel, columns: number, glyphs: Glyphs): LineSpec[] =>
	wrapText(text, Math.max(columns - 5, 16)).map((row, index) => ({
		pieces: [...renderCursor(current && index === 0, glyphs), piece(row)],
		selected: current,
	}));

/**
 * Lays out a plan with the preflight result on top, `middle` scrolling, and details of the selected line at the bottom.
 */
const renderPlanLayout = (
	text: PlanSummaryText,
	middle: readonly LineSpec[],
	{columns, height, glyphs}: PlanLayoutOptions,
): LineSpec[] => {
	const detail = text.detail.flatMap(row => renderParagraph(row, columns, {hanging: 3, tone: 'quiet'}));
	const verdict = [gap(1), piece(glyphs.status[text.glyph], text.tone), gap(1), piece(text.verdict, text.tone)];
	const digest = [piece(text.busy ?? safeLiteral('digest'), 'quiet'), gap(1), piece(text.digest, 'strong'), gap(1)];
	const indent = gap(glyphs.statusWidth + 2);
	return renderPinnedLayout(
		{
			top: [
				justifyLine(verdict, digest, columns),
				line(indent, piece(text.where, 'strong')),
				text.counts === null ? blankLine : line(indent, piece(text.counts, 'quiet')),
			],
			middle,
			// The details get two lines, or more if the plan is short.
			bottom:
				height > 14 && detail.length > 0
					? [blankLine, ...detail.slice(0, Math.max(height - middle.length - 4, 2))]
					: [],
			spaced: false,
		},
		height,
	);
};

type SafePlanPreview = SafeModel<PlanPreviewModel>;
type SafePlanLine = SafeModel<PlanLineModel>;
type SafeMemberLine = Extract<SafePlanLine, {kind: 'member'}>;
type PlanPreviewProperties = {readonly model: SafePlanPreview; readonly columns: number; readonly height: number};

/** Blockers are wrapped rather than truncated, so that the user can read them in full. */
const renderBlocker = (
	blocker: Extract<SafePlanLine, {kind: 'reason'}>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const statusLabel = [piece(blocker.mark, blocker.tone), gap(1)];
	const rows = wrapText(blocker.text, Math.max(columns - 5 - glyphs.statusWidth - measurePieces(statusLabel), 16));
	return rows.map((text, index) => {
		const icon =
			index === 0
				? piece(glyphs.status[blocker.tone === 'quiet' ? 'attention' : 'broken'], blocker.tone)
				: gap(glyphs.statusWidth);
		return {
			...justifyLine(
				[
					...renderCursor(blocker.current && index === 0, glyphs),
					icon,
					gap(1),
					piece(text, blocker.tone === 'quiet' ? 'quiet' : 'plain'),
				],
				index === 0 ? statusLabel : [],
				columns,
			),
			selected: blocker.current,
		};
	});
};

const renderOverviewRow = (
	{label, text, tone, current}: Extract<SafePlanLine, {kind: 'overview'}>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] =>
	wrapText(text, Math.max(columns - overviewLabelWidth - 4, 16)).map((row, index) => ({
		pieces: [
			...renderCursor(current && index === 0, glyphs),
			index === 0 ? piece(fitToWidth(label, overviewLabelWidth), tone) : gap(overviewLabelWidth),
			piece(row),
		],
		selected: current,
	}));

const renderResourceChange = (
	object: Extract<SafePlanLine, {kind: 'object'}>,
	addressWidth: number,
	glyphs: Glyphs,
): LineSpec[] => [
	{
		pieces: [
			...renderCursor(object.current, glyphs),
			piece(fitToWidth(object.change, 8), object.tone),
			gap(1),
			piece(fitToWidth(object.address, addressWidth)),
			gap(2),
			piece(object.why, 'quiet'),
		],
		selected: object.current,
	},
];

/** Renders a changed field of a resource or release record. */
const renderFieldChange = (field: Extract<SafePlanLine, {kind: 'field' | 'write'}>, glyphs: Glyphs): LineSpec => ({
	pieces: [...renderCursor(field.current, glyphs), gap(2), piece(field.text, field.tone)],
	selected: field.current,
});

const renderPlanStep = (step: Extract<SafePlanLine, {kind: 'step'}>, columns: number, glyphs: Glyphs): LineSpec[] => [
	{
		pieces: [...renderCursor(step.current, glyphs), piece(step.number, 'strong'), gap(1), piece(step.title)],
		selected: step.current,
	},
	...(step.command === null ? [] : renderParagraph(step.command, columns, {indent: 5, hanging: 7, tone: 'accent'})),
];

type MemberColumnWidths = {
	readonly number: number;
	readonly release: number;
	readonly activity: number;
	readonly verdict: number;
};

const measureMemberColumns = (members: readonly SafeMemberLine[], columns: number): MemberColumnWidths => {
	const maxWidth = (texts: ReadonlyArray<SafeMemberLine['release']>): number =>
		Math.max(0, ...texts.map(text => getDisplayWidth(text)));
	return {
		number: maxWidth(members.map(({number}) => number)),
		release: Math.min(maxWidth(members.map(({release}) => release)), Math.floor(columns * 0.4)),
		activity: maxWidth(members.map(({activity}) => activity)),
		verdict: maxWidth(members.map(({verdict}) => verdict)),
	};
};

const renderMemberRow = (member: SafeMemberLine, widths: MemberColumnWidths, glyphs: Glyphs): LineSpec => ({
	pieces: [
		...renderCursor(member.current, glyphs),
		piece(fitToWidth(member.number, widths.number, 'right'), 'quiet'),
		gap(1),
		piece(fitToWidth(member.release, widths.release), 'strong'),
		gap(2),
		piece(fitToWidth(member.activity, widths.activity)),
		gap(2),
		piece(fitToWidth(member.verdict, widths.verdict), member.tone),
		gap(2),
		piece(member.after, 'quiet'),
	],
	selected: member.current,
});

const renderMemberBlocker = (
	blocker: Extract<SafePlanLine, {kind: 'member-reason'}>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] =>
	wrapText(blocker.text, Math.max(columns - 8 - glyphs.statusWidth, 16)).map((text, index) => ({
		pieces: [
			...renderCursor(blocker.current && index === 0, glyphs),
			gap(3),
			index === 0 ? piece(glyphs.status[blocker.glyph], blocker.tone) : gap(glyphs.statusWidth),
			gap(1),
			piece(text, blocker.tone === 'quiet' ? 'quiet' : 'plain'),
		],
		selected: blocker.current,
	}));

/** Renders the scrollable section of a plan. */
const renderPlanBody = (model: SafePlanPreview, columns: number, glyphs: Glyphs): readonly LineSpec[] => {
	const objects = model.lines.filter(entry => entry.kind === 'object');
	const steps = model.lines.flatMap(entry =>
		entry.kind === 'step'
			? renderPlanStep(entry, columns, glyphs)
			: entry.kind === 'write'
				? [renderFieldChange(entry, glyphs)]
				: [],
	);
	const notes = model.lines.filter(entry => entry.kind === 'note');
	const addressWidth = Math.min(
		Math.max(0, ...objects.map(({address}) => getDisplayWidth(address))),
		Math.floor(columns * 0.5),
	);
	const widths = measureMemberColumns(
		model.lines.filter(entry => entry.kind === 'member'),
		columns,
	);
	return [
		...model.lines.flatMap(entry =>
			entry.kind === 'member'
				? [renderMemberRow(entry, widths, glyphs)]
				: entry.kind === 'member-reason'
					? renderMemberBlocker(entry, columns, glyphs)
					: [],
		),
		...model.lines.flatMap(entry => (entry.kind === 'reason' ? renderBlocker(entry, columns, glyphs) : [])),
		...model.lines.flatMap(entry => (entry.kind === 'overview' ? renderOverviewRow(entry, columns, glyphs) : [])),
		...(objects.length === 0 ? [] : [renderHeading(safeLiteral('Changes'))]),
		...model.lines.flatMap(entry =>
			entry.kind === 'object'
				? renderResourceChange(entry, addressWidth, glyphs)
				: entry.kind === 'field'
					? [renderFieldChange(entry, glyphs)]
					: [],
		),
		...(model.counts === null ? [] : [renderHeading(safeLiteral('Steps'))]),
		...steps,
		...(notes.length === 0 ? [] : [renderHeading(safeLiteral('Notes'))]),
		...notes.flatMap(note => renderPlanNote(note, columns, glyphs)),
	];
};

const PlanPreviewView = ({model, columns, height}: PlanPreviewProperties): ReactElement => {
	const glyphs = useGlyphs();
	const width = clampToReadableWidth(columns);
	return (
		<Lines
			lines={renderPlanLayout(model, renderPlanBody(model, width, glyphs), {columns: width, height, glyphs})}
			columns={columns}
			height={height}
		/>
	);
};

type PlanViewProperties = {
	readonly model: Pick<SafeModel<PlanModel>, 'body'>;
	readonly columns: number;
	readonly height: number;
};

/** Renders the plan or the run of an action, for one release or for a group. */
export const PlanView = ({model: {body}, columns, height}: PlanViewProperties): ReactElement => {
	switch (body.kind) {
		case 'planned': {
			return <PlanPreviewView model={body} columns={columns} height={height} />;
		}

		case 'run': {
			return <RunView model={body} columns={columns} height={height} />;
		}

		case 'said': {
			return <NoticeView model={body} columns={columns} height={height} />;
		}
	}
};
