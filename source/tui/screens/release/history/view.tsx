import type {ReactElement} from 'react';
import {safeText} from '../../../../shared/safe-text.ts';
import {renderPaneTitle} from '../../../components/bars.ts';
import {renderDiffRows} from '../../../components/diff.ts';
import {clipLines, renderParagraph, renderPinnedLayout} from '../../../components/lines.tsx';
import {line, gap, blankLine, type LineSpec, type SafeModel, type ViewProperties} from '../../../components/span.ts';
import {SplitPane} from '../../../components/split-pane.tsx';
import {renderTable} from '../../../components/table.ts';
import type {Glyphs} from '../../../theme.ts';
import type {HistoryModel} from './model.ts';

type Model = SafeModel<HistoryModel>;

/** The state machine is left out if it would leave the table fewer rows. */
const minTableRows = 3;

function renderRevisions(
	{table, omitted, warnings, machine}: Model,
	columns: number,
	height: number,
	glyphs: Glyphs,
): LineSpec[] {
	const [header, ...middle] = renderTable(table, columns, glyphs);
	const notices = warnings.flatMap(text =>
		renderParagraph(safeText`${glyphs.status.attention} ${text}`, columns, {
			hanging: glyphs.statusWidth + 2,
			tone: 'attention',
		}),
	);
	const top = [...clipLines(notices, Math.ceil(height / 3)), header];
	const bottom =
		height - top.length - machine.length > minTableRows
			? [blankLine, ...machine.map(row => line(gap(1), ...row))]
			: [];
	return renderPinnedLayout({top, middle, bottom, omitted}, height);
}

function renderDetails({detail, diff}: Model, columns: number, height: number): LineSpec[] {
	const description = clipLines(renderParagraph(detail, columns), height > 12 ? 8 : 3);
	const rows = diff?.rows.filter(row => height > 12 || row.text !== '' || row.diff !== undefined) ?? [];
	const changes = diff === null ? [] : [renderPaneTitle(diff.title, columns), ...renderDiffRows(rows, columns)];
	return clipLines([...description, ...(height > 12 ? [blankLine] : []), ...changes], height);
}

/** Renders the revisions, newest first, and the changes of the selected one. */
export function HistoryView({model, columns, height}: ViewProperties<HistoryModel>): ReactElement {
	return (
		<SplitPane
			main={(width, rows, glyphs) => renderRevisions(model, width, rows, glyphs)}
			detail={(width, rows) => renderDetails(model, width, rows)}
			share={0.52}
			detailRows={6}
			columns={columns}
			height={height}
		/>
	);
}
