import {Box} from 'ink';
import type {ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../../shared/text-layout.ts';
import {dividerWidth, Lines, PaneDivider, renderParagraph} from '../../components/lines.tsx';
import {
	blankLine,
	fitQualifiedName,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type TextPiece,
	type ViewProperties,
} from '../../components/span.ts';
import {clamp} from '../../state/scroll.ts';
import {getStatusGlyph, useGlyphs, type Glyphs} from '../../theme.ts';
import type {ReleasesModel} from './model.ts';

const previewWidth = 46;

/** Column widths of the release list. Null hides a column that does not fit. */
type ReleaseColumnWidths = {
	/** Spaces between two columns. */
	readonly gap: number;
	readonly status: number;
	readonly release: number;
	readonly ready: number;
	readonly revision: number;
	readonly age: number;
	readonly chart: number | null;
	readonly app: number | null;
	readonly writer: number | null;
};

/** The widest cell of each column among the visible rows. `release` is measured across all rows. */
export type ReleaseContentWidths = Readonly<
	Record<'status' | 'release' | 'ready' | 'revision' | 'age' | 'chart' | 'app' | 'writer', number>
>;

const maxWidthsWithPreview = {chart: 20, app: 10, writer: 12};
const maxWidthsWithoutPreview = {chart: 16, app: 7, writer: 10};

const minDetailsWidths = {alone: 20, besidePreview: 24};

type ReleaseTableLayout = {
	readonly columns: number;
	/** Width of a status glyph. */
	readonly mark: number;
	readonly besidePreview: boolean;
};

/** Allocates the column widths. The problem column takes priority over chart, app and writer. */
export const allocateReleaseColumns = (
	{columns, mark: glyphWidth, besidePreview}: ReleaseTableLayout,
	contentWidths: ReleaseContentWidths,
): ReleaseColumnWidths => {
	const isNarrow = columns < 100;
	const gapWidth = isNarrow ? 1 : 2;
	const status = clamp(contentWidths.status, 6, columns < 70 ? 12 : 16);
	const ready = clamp(contentWidths.ready, 5, 9);
	const revision = clamp(contentWidths.revision, 3, 5);
	const age = clamp(contentWidths.age, 3, 6);
	const maxWidths = besidePreview ? maxWidthsWithPreview : maxWidthsWithoutPreview;
	const minDetailsWidth = besidePreview ? minDetailsWidths.besidePreview : minDetailsWidths.alone;
	// The cursor gutter takes three columns and the last gap takes two.
	let availableColumns = columns - 3 - glyphWidth - 1 - status - ready - revision - age - 4 * gapWidth - 2;
	const release = clamp(
		contentWidths.release,
		7,
		Math.max(availableColumns - minDetailsWidth, Math.min(availableColumns, 16), 10),
	);
	availableColumns -= release;
	let isFull = isNarrow;
	const allocateColumn = (column: keyof typeof maxWidthsWithPreview): number | null => {
		const width = clamp(contentWidths[column], 5, maxWidths[column]);
		isFull ||= availableColumns - width - gapWidth < minDetailsWidth;
		if (isFull) {
			return null;
		}

		availableColumns -= width + gapWidth;
		return width;
	};

	return {
		gap: gapWidth,
		status,
		release,
		ready,
		revision,
		age,
		chart: allocateColumn('chart'),
		app: allocateColumn('app'),
		writer: allocateColumn('writer'),
	};
};

type SafeReleasesModel = SafeModel<ReleasesModel>;

const renderReleaseTableHeader = (widths: ReleaseColumnWidths, {statusWidth}: Glyphs): LineSpec => {
	const columnGap = gap(widths.gap);
	const title = (text: SafeText, columns: number | null, align: 'left' | 'right' = 'left'): TextPiece[] =>
		columns === null ? [] : [piece(fitToWidth(text, columns, align), 'quiet'), columnGap];
	return line(
		gap(3),
		...title(safeLiteral('RELEASE'), widths.release + statusWidth + 1),
		...title(safeLiteral('STATUS'), widths.status),
		...title(safeLiteral('READY'), widths.ready, 'right'),
		...title(safeLiteral('REV'), widths.revision, 'right'),
		...title(safeLiteral('AGE'), widths.age, 'right'),
		gap(2 - widths.gap),
		...title(safeLiteral('CHART'), widths.chart),
		...title(safeLiteral('APP'), widths.app),
		...title(safeLiteral('WRITER'), widths.writer),
		piece(safeLiteral('PROBLEM'), 'quiet'),
	);
};

const renderReleaseRow = (
	row: SafeReleasesModel['rows'][number],
	widths: ReleaseColumnWidths,
	glyphs: Glyphs,
): LineSpec => {
	const isMuted = row.glyph === 'fine' || row.glyph === null;
	const columnGap = gap(widths.gap);
	const renderOptionalCell = (text: SafeText, columns: number | null): TextPiece[] =>
		columns === null ? [] : [piece(fitToWidth(text, columns), 'quiet'), columnGap];
	return {
		selected: row.current,
		pieces: [
			gap(1),
			row.current ? piece(glyphs.cursor) : gap(1),
			row.marked ? piece(safeLiteral('*'), 'accent') : gap(1),
			piece(getStatusGlyph(row.glyph, glyphs), row.tone),
			gap(1),
			piece(fitQualifiedName(row.namespace, row.name, widths.release), isMuted ? 'plain' : 'strong'),
			columnGap,
			piece(fitToWidth(row.status, widths.status), isMuted ? 'plain' : row.tone),
			columnGap,
			piece(fitToWidth(row.ready, widths.ready, 'right'), isMuted ? 'plain' : row.tone),
			columnGap,
			piece(fitToWidth(row.revision, widths.revision, 'right')),
			columnGap,
			piece(fitToWidth(row.age, widths.age, 'right'), 'quiet'),
			gap(2),
			...renderOptionalCell(row.chart, widths.chart),
			...renderOptionalCell(row.app, widths.app),
			...renderOptionalCell(row.writer, widths.writer),
			piece(row.what, isMuted ? 'quiet' : 'plain'),
		],
	};
};

/** The counts are in order of importance. Those that do not fit are replaced by an ellipsis, not cut mid-word. */
const renderListSummary = ({summary, aside}: SafeReleasesModel, columns: number, {separator}: Glyphs): LineSpec => {
	const right = aside === null ? [] : [piece(aside, 'quiet'), gap(1)];
	const counts = summary.map(({text, tone}, index) => [
		index === 0 ? gap(1) : piece(safeText` ${separator} `, 'quiet'),
		piece(text, tone),
	]);
	const candidates = counts.map((_, index) => [
		...counts.slice(0, index + 1).flat(),
		...(index === counts.length - 1 ? [] : [piece(safeText` …`, 'quiet')]),
	]);
	const left = candidates.findLast(pieces => measurePieces([...pieces, ...right]) < columns) ?? counts.flat();
	return justifyLine(left, right, columns);
};

const renderEmptyNotice = (
	{title, hint, tone}: NonNullable<SafeReleasesModel['empty']>,
	columns: number,
): LineSpec[] => [...renderParagraph(title, columns, {tone}), ...(hint === null ? [] : renderParagraph(hint, columns))];

const renderReleaseList = (model: SafeReleasesModel, columns: number, glyphs: Glyphs): LineSpec[] => {
	const measureColumn = (key: 'status' | 'ready' | 'revision' | 'age' | 'chart' | 'app' | 'writer'): number =>
		Math.max(0, ...model.rows.map(row => getDisplayWidth(row[key])));
	const widths = allocateReleaseColumns(
		{columns, mark: glyphs.statusWidth, besidePreview: model.preview !== null},
		{
			status: measureColumn('status'),
			release: model.widest,
			ready: measureColumn('ready'),
			revision: measureColumn('revision'),
			age: measureColumn('age'),
			chart: measureColumn('chart'),
			app: measureColumn('app'),
			writer: measureColumn('writer'),
		},
	);
	const notices = model.notices.map(text =>
		line(gap(1), piece(glyphs.status.attention, 'attention'), gap(1), piece(text, 'attention')),
	);
	const rows = model.rows.map(row => renderReleaseRow(row, widths, glyphs));
	return model.empty === null
		? [renderListSummary(model, columns, glyphs), ...notices, renderReleaseTableHeader(widths, glyphs), ...rows]
		: [...notices, blankLine, ...renderEmptyNotice(model.empty, columns)];
};

const renderReleasePreview = (
	preview: NonNullable<SafeReleasesModel['preview']>,
	columns: number,
	glyphs: Glyphs,
): LineSpec[] => {
	const {glyph, tone, title, confidence, meaning, about, recommended, avoid} = preview;
	const headline = glyph === null ? title : safeText`${glyphs.status[glyph]} ${title}`;
	return [
		...renderParagraph(headline, columns, {tone}),
		...(confidence === null ? [] : [line(gap(1), piece(confidence, 'quiet'))]),
		...(meaning === null ? [] : [blankLine, ...renderParagraph(meaning, columns)]),
		...(about === null ? [] : [blankLine, ...renderParagraph(about, columns, {tone: 'quiet'})]),
		...(recommended === null
			? []
			: [
					blankLine,
					line(gap(1), piece(safeLiteral('Recommended'), 'strong')),
					...renderParagraph(recommended, columns),
				]),
		...(avoid === null ? [] : [blankLine, ...renderParagraph(avoid, columns, {tone: 'attention'})]),
	];
};

/** Renders the release list. A wide terminal also shows a diagnosis of the selected release. */
export const ReleasesView = ({model, columns, height}: ViewProperties<ReleasesModel>): ReactElement => {
	const glyphs = useGlyphs();
	if (model.preview === null) {
		return <Lines lines={renderReleaseList(model, columns, glyphs)} columns={columns} height={height} />;
	}

	const listWidth = columns - previewWidth - dividerWidth;
	return (
		<Box>
			<Lines lines={renderReleaseList(model, listWidth, glyphs)} columns={listWidth} height={height} />
			<PaneDivider height={height} />
			<Lines
				lines={renderReleasePreview(model.preview, previewWidth, glyphs)}
				columns={previewWidth}
				height={height}
			/>
		</Box>
	);
};
