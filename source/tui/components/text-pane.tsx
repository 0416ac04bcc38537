import type {ReactElement} from 'react';
import {joinSafeText, safeLiteral, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, splitGraphemes, wrapText} from '../../shared/text-layout.ts';
import type {Tone} from '../state/model.ts';
import type {NoticeModel, PaneModel, TextModel} from '../state/text-pane.ts';
import {useGlyphs, type Glyphs} from '../theme.ts';
import {renderDiffRow} from './diff.ts';
import {Lines, renderParagraph} from './lines.tsx';
import {
	blankLine,
	gap,
	justifyLine,
	line,
	piece,
	truncatePieces,
	type LineSpec,
	type SafeModel,
	type TextPiece,
	type ViewProperties,
} from './span.ts';
import {highlightYaml} from './yaml.ts';

/** Displays a loading message or an error in place of the screen content. */
export const NoticeView = ({
	model: {title, hint, tone},
	columns,
	height,
}: ViewProperties<NoticeModel>): ReactElement => (
	<Lines
		lines={[
			blankLine,
			...renderParagraph(title, columns, {tone}),
			...(hint === null ? [] : renderParagraph(hint, columns)),
		]}
		columns={columns}
		height={height}
	/>
);

/** The visible lines of a text pane. They arrive at full length because truncation must happen after redaction. */
type PaneView = Omit<SafeModel<PaneModel>, 'top' | 'where'> & {
	/** The style of each line, or null if all are unstyled. */
	readonly tones: readonly Tone[] | null;
};

const dropLeadingColumns = (text: SafeText, columns: number): SafeText => {
	let offset = 0;
	let width = 0;
	for (const grapheme of splitGraphemes(text)) {
		if (width >= columns) {
			break;
		}

		offset += grapheme.length;
		width += getDisplayWidth(grapheme);
	}

	return columns === 0 ? text : sliceSafeText(text, offset);
};

/** Matches leading spaces and a marker such as `-`, `+` or `▲`. */
const lineMarkerPattern = /^ *[+\-!<>▲◆✔✖] /u;

/** Wraps a line and aligns continuation rows with the text after its marker. */
const wrapWithHangingIndent = (text: SafeText, availableColumns: number): readonly SafeText[] => {
	const {length} = lineMarkerPattern.exec(text)?.[0] ?? '';
	return length === 0 || length > availableColumns / 2
		? wrapText(text, availableColumns)
		: wrapText(sliceSafeText(text, length), availableColumns - length).map((row, index) =>
				joinSafeText([index === 0 ? sliceSafeText(text, 0, length) : gap(length).text, row]),
			);
};

/** Scrolls a diff line horizontally while keeping its marker visible. */
const scrollAfterMarker = (text: SafeText, left: number): SafeText => {
	const {length} = lineMarkerPattern.exec(text)?.[0] ?? /^ {0,2}/u.exec(text)![0];
	return joinSafeText([sliceSafeText(text, 0, length), dropLeadingColumns(sliceSafeText(text, length), left)]);
};

const wrapOrScrollLine = (
	text: SafeText,
	{wrap: shouldWrap, left, cursorAt}: PaneView,
	availableColumns: number,
): readonly SafeText[] => {
	const rows = shouldWrap
		? wrapWithHangingIndent(text, availableColumns)
		: [cursorAt === null ? dropLeadingColumns(text, left) : scrollAfterMarker(text, left)];
	return rows.length === 0 ? [safeLiteral('')] : rows;
};

const renderPaneLine = (
	pane: PaneView,
	index: number,
	columns: number,
	tone: Tone,
): ReadonlyArray<readonly TextPiece[]> => {
	const [text, diff] = [pane.lines[index]!, pane.diffs[index]];
	if (diff !== undefined) {
		return renderDiffRow({text, tone, diff}, columns, pane.isYaml);
	}

	const rows = wrapOrScrollLine(text, pane, columns);
	const styled =
		pane.isYaml === true && tone === 'plain'
			? highlightYaml(text, rows, !pane.wrap)
			: rows.map(row => [piece(row, tone)]);
	return styled.map(pieces => truncatePieces(pieces, columns));
};

export const renderTextPane = (pane: PaneView, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const availableColumns = columns - 3;
	const lines: LineSpec[] = [];
	for (const index of pane.lines.keys()) {
		if (lines.length >= height) {
			break;
		}

		const isMarked = pane.matchAt === index || pane.cursorAt === index;
		const marker = isMarked ? piece(glyphs.cursor, 'accent') : gap(1);
		const tone = pane.matchAt === index ? 'strong' : (pane.tones?.[index] ?? 'plain');
		for (const [part, pieces] of renderPaneLine(pane, index, availableColumns, tone).entries()) {
			lines.push({
				pieces: [part === 0 ? marker : gap(1), gap(1), ...pieces],
				selected: pane.cursorAt === index || (part === 0 && pane.cursorAt !== null ? false : undefined),
			});
		}
	}

	return lines.slice(0, height);
};

/** Renders scrollable text such as values, a manifest or a diff. */
export const TextView = ({
	model: {title, where, aside, pane, tones},
	columns,
	height,
}: ViewProperties<TextModel>): ReactElement => {
	const glyphs = useGlyphs();
	const titleLine = justifyLine([gap(1), piece(title, 'strong')], [piece(where, 'quiet'), gap(1)], columns);
	const legendLine = aside === null ? blankLine : line(gap(1), piece(aside, 'quiet'));
	return (
		<Lines
			lines={[titleLine, legendLine, ...renderTextPane({...pane, tones}, columns, height - 2, glyphs)]}
			columns={columns}
			height={height}
		/>
	);
};

/** The view for any screen that shows one text, or a notice until that text has loaded. */
export const TextScreenView = ({
	model: {body},
	columns,
	height,
}: ViewProperties<{readonly body: TextModel | NoticeModel}>): ReactElement =>
	body.kind === 'said' ? (
		<NoticeView model={body} columns={columns} height={height} />
	) : (
		<TextView model={body} columns={columns} height={height} />
	);

/** Creates the view of a screen that shows a list, or a notice while it has none. */
export const createListView =
	<List extends {readonly kind: 'list'}>(
		render: (list: List, columns: number, height: number, glyphs: Glyphs) => readonly LineSpec[],
	) =>
	({
		model: {body},
		columns,
		height,
	}: Omit<ViewProperties<never>, 'model'> & {
		readonly model: {readonly body: List | SafeModel<NoticeModel>};
	}): ReactElement => {
		const glyphs = useGlyphs();
		return body.kind === 'said' ? (
			<NoticeView model={body} columns={columns} height={height} />
		) : (
			<Lines lines={render(body, columns, height, glyphs)} columns={columns} height={height} />
		);
	};
