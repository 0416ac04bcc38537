import type {ReactElement} from 'react';
import {truncateEnd, truncateMiddle} from '../../../../shared/text-layout.ts';
import {clipLines, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {
	blankLine,
	gap,
	line,
	piece,
	renderHeading,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../../components/span.ts';
import {SplitPane} from '../../../components/split-pane.tsx';
import {renderTable} from '../../../components/table.ts';
import {useGlyphs, type Glyphs} from '../../../theme.ts';
import type {LiveModel} from './select.ts';

type Model = SafeModel<LiveModel>;

export function renderResources(
	{notices, table, omitted}: Model,
	columns: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] {
	const [header, ...rows] = renderTable(table, columns, glyphs);
	const warnings = notices.flatMap(text => renderParagraph(text, columns, {tone: 'attention'}));
	return renderPinnedLayout(
		{top: [...clipLines(warnings, 3), header], middle: rows, omitted, bottom: [], spaced: false},
		height,
	);
}

/** Shows the end of the log. */
export function renderLog(log: Model['log'], columns: number, height: number): LineSpec[] {
	if (log === null || height < 2) {
		return [];
	}

	const lines: LineSpec[] = [];
	for (const {text, tone} of log.lines.toReversed()) {
		if (lines.length < height - 1) {
			lines.unshift(
				...clipLines(
					renderParagraph(truncateEnd(text, 3 * columns), columns, {tone}),
					height - 1 - lines.length,
				),
			);
		}
	}

	return [line(gap(1), piece(truncateMiddle(log.title, columns - 2), 'quiet')), ...lines];
}

function renderDetails({title, details, log}: Model, columns: number, height: number): LineSpec[] {
	const isRoomy = height > 12;
	const heading = isRoomy ? [renderHeading(title), blankLine] : [];
	const text = clipLines(
		details.flatMap(detail => renderParagraph(detail, columns, {hanging: 3})),
		height - heading.length - Math.min(log === null ? 0 : log.lines.length + 2, Math.floor(height / 2)),
	);
	const top = [...heading, ...text, ...(isRoomy && text.length > 0 ? [blankLine] : [])];
	return [...top, ...renderLog(log, columns, height - top.length)];
}

export function LiveView({model, columns, height}: ViewProperties<LiveModel>): ReactElement {
	const glyphs = useGlyphs();
	return (
		<SplitPane
			main={(width, rows) => renderResources(model, width, rows, glyphs)}
			detail={(width, rows) => renderDetails(model, width, rows)}
			share={0.58}
			detailRows={7}
			columns={columns}
			height={height}
		/>
	);
}
