import type {ReactElement} from 'react';
import {safeLiteral, safeText} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, truncateEnd, wrapText} from '../../../shared/text-layout.ts';
import {clipLines, renderParagraph, renderPinnedLayout} from '../../components/lines.tsx';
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
	type TextPiece,
	type ViewProperties,
} from '../../components/span.ts';
import {SplitPane} from '../../components/split-pane.tsx';
import {renderTable} from '../../components/table.ts';
import {tonesByGlyph, type Glyph} from '../../state/model.ts';
import type {Glyphs} from '../../theme.ts';
import {renderResourceDetails} from '../release/live/view.tsx';
import type {RunModel} from './progress.ts';

type SafeRunModel = SafeModel<RunModel>;

const renderHistoryComparison = ({histories}: SafeRunModel): LineSpec[] => {
	if (!histories.some(({fresh}) => fresh)) {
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

const renderPhases = ({phases}: SafeRunModel, glyphs: Glyphs): LineSpec =>
	line(
		gap(1),
		...phases.flatMap(({glyph, text}) => [
			gap(2),
			glyph === null ? piece(glyphs.separator, 'quiet') : renderIcon(glyph, glyphs),
			gap(1),
			piece(text, glyph === null ? 'quiet' : 'plain'),
		]),
	);

function renderCause({cause: [headline, ...evidence]}: SafeRunModel, columns: number, glyphs: Glyphs): LineSpec[] {
	return headline === undefined
		? []
		: [
				blankLine,
				...renderParagraph(safeText`${glyphs.status.broken} ${headline}`, columns, {hanging: 3, tone: 'bad'}),
				...evidence.flatMap(text =>
					clipLines(renderParagraph(truncateEnd(text, 3 * columns), columns, {indent: 3}), 2),
				),
			];
}

/** Appends a section if there is room for its first two lines. */
const appendSection = (
	lines: readonly LineSpec[],
	height: number,
	render: (rows: number) => readonly LineSpec[],
): readonly LineSpec[] => {
	const section = height - lines.length < 3 ? [] : render(height - lines.length - 1);
	return section.length === 0 ? lines : [...lines, blankLine, ...section];
};

/** The cause and the result come first. The records, the pods and Helm's output get the rows that remain. */
function renderProgress(model: SafeRunModel, columns: number, height: number, glyphs: Glyphs): readonly LineSpec[] {
	const top = [
		justifyLine(
			[gap(1), renderIcon(model.glyph, glyphs), gap(1), piece(model.title, 'strong')],
			[piece(model.took, 'quiet'), gap(1)],
			columns,
		),
		...(model.phases.length === 0 ? [] : [renderPhases(model, glyphs)]),
		...renderStatuses(model, columns, glyphs),
		...(model.foot === null ? [] : renderParagraph(model.foot, columns, {indent: 3, tone: 'quiet'})),
		...renderCause(model, columns, glyphs),
		...(model.facts.length === 0 ? [] : [blankLine, renderHeading(model.factsTitle)]),
		...model.facts.flatMap(text => renderParagraph(text, columns, {indent: 3})),
		...(model.hint === null ? [] : renderParagraph(model.hint, columns, {indent: 3, tone: 'attention'})),
	];
	const [header, ...pods] = model.pods === null ? [] : renderTable(model.pods, columns, glyphs);
	const outputRows = model.output.length === 0 ? 0 : 3;
	const withRecords = appendSection(top, height, rows => renderHistoryComparison(model).slice(0, rows));
	const withPods = appendSection(withRecords, height - outputRows, rows =>
		header === undefined ? [] : renderPinnedLayout({top: [header], middle: pods}, rows),
	);
	return appendSection(withPods, height, rows =>
		outputRows === 0
			? []
			: [
					renderHeading(model.outputTitle),
					...model.output.slice(1 - rows).map(text => line(gap(3), piece(text))),
				],
	);
}

/** On a narrow terminal, the log gives way to the result once there is one. */
export function RunView({model, columns, height}: ViewProperties<RunModel>): ReactElement {
	return (
		<SplitPane
			main={(width, rows, glyphs) => renderProgress(model, clampToReadableWidth(width), rows, glyphs)}
			detail={model.pods === null ? null : (width, rows) => renderResourceDetails(model, width, rows)}
			share={0.58}
			detailRows={model.glyph === 'progress' && model.histories.length === 0 ? 4 : 0}
			columns={columns}
			height={height}
		/>
	);
}
