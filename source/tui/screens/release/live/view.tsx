import type {ReactElement} from 'react';
import {safeLiteral, type SafeText} from '../../../../shared/safe-text.ts';
import {truncateEnd} from '../../../../shared/text-layout.ts';
import {renderPaneTitle} from '../../../components/bars.ts';
import {clipLines, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {blankLine, type LineSpec, type SafeModel, type ViewProperties} from '../../../components/span.ts';
import {SplitPane} from '../../../components/split-pane.tsx';
import {renderTable} from '../../../components/table.ts';
import type {Glyphs} from '../../../theme.ts';
import type {DetailModel, LiveModel} from './select.ts';

type Model = SafeModel<LiveModel>;

export function renderResources(
	{notices, table, omitted}: Model,
	columns: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] {
	const [header, ...rows] = renderTable(table, columns, glyphs);
	const warnings = notices.flatMap(text => renderParagraph(text, columns, {tone: 'attention'}));
	return renderPinnedLayout({top: [...clipLines(warnings, 3), header], middle: rows, omitted}, height);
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

	return [renderPaneTitle(log.title, columns), ...lines];
}

/** The log usually has the cause, so events get at most a third of the rows unless it leaves more. */
export function renderResourceDetails(
	{details, events, log}: SafeModel<DetailModel>,
	columns: number,
	height: number,
): LineSpec[] {
	const space = height > 12 ? [blankLine] : [];
	const wrap = (texts: readonly SafeText[]): LineSpec[] =>
		texts.flatMap(text => renderParagraph(text, columns, {hanging: 3}));
	const withSpace = (lines: readonly LineSpec[]): LineSpec[] => (lines.length === 0 ? [] : [...lines, ...space]);
	const reason = withSpace(clipLines(wrap(details), log === null ? height : Math.ceil(height / 2)));
	const warnings = events.length === 0 ? [] : [renderPaneTitle(safeLiteral('Events'), columns), ...wrap(events)];
	const rows = height - reason.length;
	const reserved = rows < 6 ? 0 : Math.min(warnings.length + space.length, Math.floor(rows / 3));
	const top = [...reason, ...withSpace(renderLog(log, columns, rows - reserved))];
	return [...top, ...(height - top.length < 2 ? [] : clipLines(warnings, height - top.length))];
}

function renderDetails(model: Model, columns: number, height: number): LineSpec[] {
	const heading = height > 12 ? [renderPaneTitle(model.title, columns)] : [];
	return [...heading, ...renderResourceDetails(model, columns, height - heading.length)];
}

export function LiveView({model, columns, height}: ViewProperties<LiveModel>): ReactElement {
	return (
		<SplitPane
			main={(width, rows, glyphs) => renderResources(model, width, rows, glyphs)}
			detail={(width, rows) => renderDetails(model, width, rows)}
			share={0.58}
			detailRows={7}
			columns={columns}
			height={height}
		/>
	);
}
