import {Box} from 'ink';
import type {ReactElement} from 'react';
import {safeText} from '../../../shared/safe-text.ts';
import {renderHorizontalRule} from '../../components/bars.ts';
import {Lines} from '../../components/lines.tsx';
import {
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../components/span.ts';
import {renderTable} from '../../components/table.ts';
import {renderNotice} from '../../components/text-pane.tsx';
import {useGlyphs, type Glyphs} from '../../theme.ts';
import {TriageView} from '../release/triage/view.tsx';
import type {ReleasesModel} from './model.ts';

type Model = SafeModel<ReleasesModel>;

/** The counts are in order of importance. Those that do not fit become an ellipsis, but not the number that remain. */
const renderListSummary = ({summary, remaining, aside}: Model, columns: number, {separator}: Glyphs): LineSpec => {
	const right = aside === null ? [] : [piece(aside, 'quiet'), gap(1)];
	const counts = summary.map(({text, tone}) => piece(text, tone));
	const candidates = Array.from({length: counts.length + 1}, (_, length) =>
		[
			...counts.slice(0, length),
			...(length < counts.length ? [piece(safeText`…`, 'quiet')] : []),
			...(remaining === null ? [] : [piece(remaining, 'quiet')]),
		].flatMap((count, index) => [index === 0 ? gap(1) : piece(safeText` ${separator} `, 'quiet'), count]),
	);
	const left = candidates.findLast(pieces => measurePieces([...pieces, ...right]) < columns) ?? candidates.at(-1)!;
	return justifyLine(left, right, columns);
};

const renderList = (model: Model, columns: number, glyphs: Glyphs): LineSpec[] => {
	const {notices, empty, table} = model;
	const warnings = notices.map(text =>
		line(gap(1), piece(glyphs.status.attention, 'attention'), gap(1), piece(text, 'attention')),
	);
	return empty === null
		? [renderListSummary(model, columns, glyphs), ...warnings, ...renderTable(table, columns, glyphs)]
		: [...warnings, ...renderNotice(empty, columns)];
};

type PreviewProperties = {readonly preview: NonNullable<Model['preview']>};

function Preview({preview: {title, body, columns, rows}}: PreviewProperties): ReactElement {
	return (
		<Box flexDirection="column">
			<Lines lines={[line(gap(1), piece(title, 'quiet'))]} columns={columns} height={1} />
			{body.kind === 'decision' ? (
				<TriageView model={body} columns={columns} height={rows - 1} />
			) : (
				<Lines lines={renderNotice(body, columns)} columns={columns} height={rows - 1} />
			)}
		</Box>
	);
}

/** Renders the release list. A wide terminal also shows the Triage tab of the selected release. */
export function ReleasesView({model, columns, height}: ViewProperties<ReleasesModel>): ReactElement {
	const glyphs = useGlyphs();
	const {preview} = model;
	if (preview === null) {
		return <Lines lines={renderList(model, columns, glyphs)} columns={columns} height={height} />;
	}

	if (preview.isBeside) {
		const width = columns - preview.columns - 1;
		const wall = Array.from({length: height}, () => line(piece(glyphs.wall, 'quiet')));
		return (
			<Box>
				<Lines lines={renderList(model, width, glyphs)} columns={width} height={height} />
				<Lines lines={wall} columns={1} height={height} />
				<Preview preview={preview} />
			</Box>
		);
	}

	return (
		<Box flexDirection="column">
			<Lines lines={renderList(model, columns, glyphs)} columns={columns} height={height - preview.rows - 1} />
			<Lines lines={[renderHorizontalRule(columns, glyphs)]} columns={columns} height={1} />
			<Preview preview={preview} />
		</Box>
	);
}
