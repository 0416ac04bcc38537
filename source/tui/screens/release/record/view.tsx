import {Box} from 'ink';
import type {ReactElement} from 'react';
import {safeText} from '../../../../shared/safe-text.ts';
import {clipLines, Lines, renderParagraph} from '../../../components/lines.tsx';
import {
	blankLine,
	gap,
	line,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../../components/span.ts';
import {TextView} from '../../../components/text-pane.tsx';
import type {RecordModel} from './select.ts';
import {valueDetailRows} from './state.ts';

/** On a narrow terminal, the bar starts at the selected part. */
function renderParts(parts: SafeModel<RecordModel>['parts'], columns: number): LineSpec {
	const selected = parts.findIndex(({current}) => current);
	const pieces = parts.map(({label, current}, index) => ({
		...(current ? piece(safeText`[${label}]`, 'accent') : piece(safeText` ${label} `)),
		keys: Array.from({length: Math.abs(index - selected)}, () => (index < selected ? 'left' : 'right')),
	}));
	return line(gap(1), ...(measurePieces(pieces) < columns ? pieces : pieces.slice(selected)));
}

export function RecordView({
	model: {layers, parts, body, details},
	columns,
	height,
}: ViewProperties<RecordModel>): ReactElement {
	const detailRows = details === null ? 0 : valueDetailRows;
	return (
		<Box flexDirection="column">
			<Lines lines={[line(gap(1), ...layers), renderParts(parts, columns)]} columns={columns} height={2} />
			<TextView model={body} columns={columns} height={Math.max(height - 2 - detailRows, 0)} />
			<Lines
				lines={clipLines(
					[blankLine, ...(details ?? []).flatMap(text => renderParagraph(text, columns))],
					detailRows,
				)}
				columns={columns}
				height={Math.min(detailRows, height - 2)}
			/>
		</Box>
	);
}
