import type {ReactElement} from 'react';
import {safeText} from '../../../shared/safe-text.ts';
import {renderParagraph} from '../../components/lines.tsx';
import {
	blankLine,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	type LineSpec,
	type SafeModel,
	type ViewProperties,
} from '../../components/span.ts';
import {SplitPane} from '../../components/split-pane.tsx';
import {renderTable} from '../../components/table.ts';
import {renderNotice} from '../../components/text-pane.tsx';
import {getStatusGlyph, type Glyphs} from '../../theme.ts';
import type {ReleasesModel} from './model.ts';

type Model = SafeModel<ReleasesModel>;

/** The counts are in order of importance. Those that do not fit are replaced by an ellipsis, not cut mid-word. */
const renderListSummary = ({summary, aside}: Model, columns: number, {separator}: Glyphs): LineSpec => {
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

const renderList = (model: Model, columns: number, glyphs: Glyphs): LineSpec[] => {
	const {notices, empty, table} = model;
	const warnings = notices.map(text =>
		line(gap(1), piece(glyphs.status.attention, 'attention'), gap(1), piece(text, 'attention')),
	);
	return empty === null
		? [renderListSummary(model, columns, glyphs), ...warnings, ...renderTable(table, columns, glyphs)]
		: [...warnings, ...renderNotice(empty, columns)];
};

const renderPreview = (preview: NonNullable<Model['preview']>, columns: number, glyphs: Glyphs): LineSpec[] => {
	const {glyph, tone, title, impact, revisions, advice} = preview;
	const paragraphs = (texts: typeof advice): LineSpec[] =>
		texts.flatMap(part => renderParagraph(part.text, columns, {tone: part.tone}));
	return [
		renderParagraph(safeText`${getStatusGlyph(glyph, glyphs)} ${title}`, columns, {
			tone,
			hanging: glyphs.statusWidth + 2,
		}),
		paragraphs(impact),
		revisions.rows.length === 0 ? [] : renderTable(revisions, columns, glyphs),
		paragraphs(advice),
	].flatMap(section => (section.length === 0 ? [] : [...section, blankLine]));
};

/** Renders the release list. A wide terminal also shows a diagnosis of the selected release. */
export const ReleasesView = ({model, columns, height}: ViewProperties<ReleasesModel>): ReactElement => {
	const {preview} = model;
	return (
		<SplitPane
			main={(width, _, glyphs) => renderList(model, width, glyphs)}
			detail={preview && ((width, _, glyphs) => renderPreview(preview, width, glyphs))}
			share={0.64}
			columns={columns}
			height={height}
		/>
	);
};
