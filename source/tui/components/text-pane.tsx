import {joinSafeText, safeLiteral, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, splitGraphemes, wrapText} from '../../shared/text-layout.ts';
import type {Tone} from '../state/model.ts';
import type {NoticeModel, PaneModel, TextModel} from '../state/text-pane.ts';
import type {Glyphs} from '../theme.ts';
import {renderDiffRow} from './diff.ts';
import {createLinesView, renderParagraph, type RenderLines} from './lines.tsx';
import {
	renderTitle,
	blankLine,
	gap,
	line,
	piece,
	truncatePieces,
	type LineSpec,
	type SafeModel,
	type TextPiece,
} from './span.ts';
import {highlightYaml} from './yaml.ts';

/** Displays a loading message or an error in place of the screen content. */
export const renderNotice = ({title, hint, tone}: SafeModel<NoticeModel>, columns: number): LineSpec[] => [
	blankLine,
	...renderParagraph(title, columns, {tone}),
	...(hint === null ? [] : renderParagraph(hint, columns)),
];

export const NoticeView = createLinesView<NoticeModel>(renderNotice);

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

/** Shows a notice until there is content. */
export const createContentView = <Content extends {readonly kind: 'list' | 'text'}>(
	render: RenderLines<SafeModel<Content>>,
) =>
	createLinesView<Content | NoticeModel>((model, columns, height, glyphs) =>
		model.kind === 'said' ? renderNotice(model, columns) : render(model, columns, height, glyphs),
	);

/** Renders scrollable text such as values, a manifest or a diff. */
export const renderText: RenderLines<SafeModel<TextModel>> = (
	{title, where, aside, pane, tones},
	columns,
	height,
	glyphs,
) => [
	renderTitle(title, where, columns),
	aside === null ? blankLine : line(gap(1), piece(aside, 'quiet')),
	...renderTextPane({...pane, tones}, columns, height - 2, glyphs),
];

export const TextView = createContentView<TextModel>(renderText);
