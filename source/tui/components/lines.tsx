import chalk from 'chalk';
import {Box, measureElement, Text, Transform, useIsScreenReaderEnabled, type DOMElement} from 'ink';
import {createContext, memo, useContext, useLayoutEffect, useRef, type ReactElement} from 'react';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, takeTrailingColumns, wrapText} from '../../shared/text-layout.ts';
import type {Region} from './mouse.ts';
import type {Tone} from '../state/model.ts';
import {palette, useGlyphs, type Glyphs, type TextStyle} from '../theme.ts';
import {
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	truncatePieces,
	type LineSpec,
	type TextPiece,
	type SafeModel,
	type ViewProperties,
} from './span.ts';

/** Renders the three-column gutter of a selectable line. */
export const renderCursor = (isSelected: boolean, {cursor}: Pick<Glyphs, 'cursor'>): TextPiece[] => [
	gap(1),
	isSelected ? piece(cursor) : gap(1),
	gap(1),
];

/** A text input. `before` and `after` are the text on either side of the caret. */
type InputModel = Readonly<Record<'prompt' | 'before' | 'after', SafeText>> & {readonly aside?: SafeText | null};

export const renderInputLine = (
	{prompt, before, after, aside = null}: InputModel,
	columns: number,
	{caret}: Glyphs,
): LineSpec => {
	const right = aside === null ? [] : [piece(aside, 'quiet'), gap(1)];
	const reservedColumns = getDisplayWidth(prompt) + getDisplayWidth(aside ?? safeLiteral('')) + 6;
	// Long input is truncated at the start so that the caret stays visible.
	const left = [
		gap(1),
		piece(prompt, 'accent'),
		gap(1),
		piece(takeTrailingColumns(before, Math.max(columns - reservedColumns, 8)), 'strong'),
		piece(caret, 'accent'),
		piece(after, 'strong'),
	];
	return justifyLine(left, right, columns);
};

type LineProperties = {readonly spec: LineSpec; readonly columns: number};

const arePiecesEqual = (a: readonly TextPiece[], b: readonly TextPiece[]): boolean =>
	a.length === b.length && a.every((span, index) => span.text === b[index]!.text && span.tone === b[index]!.tone);

const applyStyle = (text: string, {color, bold, dimColor, inverse}: TextStyle): string => {
	const paint = typeof color === 'number' ? chalk.ansi256(color) : color && chalk[color];
	const colored = paint?.(text) ?? text;
	if (inverse) {
		return chalk.inverse(bold ? chalk.bold(colored) : colored);
	}

	return bold ? chalk.bold(colored) : dimColor ? chalk.dim(colored) : colored;
};

/** The cursor takes the color of the worst status in its row. */
const cursorTones: readonly Tone[] = ['bad', 'attention', 'removed', 'added'];

/** A changed word stands out from the cursor by not being reversed. */
const styleSelectedLine = (pieces: readonly TextPiece[]): string => {
	const style = palette[cursorTones.find(status => pieces.some(({tone}) => tone === status)) ?? 'plain'];
	const paint = (text: string): string => applyStyle(text, {color: style.color, inverse: true});
	return pieces.some(({tone}) => palette[tone].inverse)
		? pieces.map(({text, tone}) => (palette[tone].inverse ? chalk.bold(text) : paint(text))).join('')
		: paint(pieces.map(({text}) => text).join(''));
};

/** Ink expands tabs and places zero-width characters itself. */
const needsInkLayoutPattern = /[\p{Control}\p{Default_Ignorable_Code_Point}\p{Mark}]/u;

/** Rules, tree branches and the cursor only draw, and padding would be read as blanks. */
const drawingPattern = /[\s▸\u{2500}-\u{257F}]+/gu;

function toSpokenText({pieces, selected}: LineSpec): string {
	const text = pieces
		.map(part => part.text)
		.join('')
		.replaceAll(drawingPattern, ' ')
		.trim();
	return selected === true && text !== '' ? `selected: ${text}` : text;
}

/**
 * A line is already cut to its width, so Ink only lays out a placeholder, which `Transform` replaces. Measuring and
 * caching the text of every row took most of a frame on a large terminal.
 */
export const Line = memo(
	({spec, columns}: LineProperties): ReactElement => {
		const {draw} = useGlyphs();
		if (useIsScreenReaderEnabled()) {
			return <Text>{toSpokenText(spec)}</Text>;
		}

		// Glyphs are converted twice: ASCII replacements can change the width, and truncation adds an ellipsis.
		const pieces = truncatePieces(
			spec.pieces.map(part => (draw(part.text) === part.text ? part : piece(draw(part.text), part.tone))),
			columns,
		);
		let plain = '';
		let styled = '';
		for (const {text, tone} of pieces) {
			plain += draw(text);
			styled += applyStyle(draw(text), palette[tone]);
		}

		const output =
			spec.selected === true && spec.hasBar !== false
				? styleSelectedLine([
						...pieces.map(({text, tone}) => piece(draw(text), tone)),
						gap(columns - measurePieces(pieces)),
					])
				: styled;
		return needsInkLayoutPattern.test(plain) ? (
			<Text wrap="truncate">{output}</Text>
		) : (
			<Transform transform={() => output}> </Transform>
		);
	},
	(before, after) =>
		before.columns === after.columns &&
		(before.spec.selected ?? false) === (after.spec.selected ?? false) &&
		arePiecesEqual(before.spec.pieces, after.spec.pieces),
);

Line.displayName = 'Line';

type LinesProperties = {readonly lines: readonly LineSpec[]; readonly columns: number; readonly height: number};

/** Each mounted block of lines adds a function that locates it, so that a click can be traced to its line. */
export const RegionsContext = createContext<Set<() => Region> | null>(null);

/** The rows of a wrapped selection take the color of the first. */
function shareCursorColor(lines: readonly LineSpec[]): readonly LineSpec[] {
	const first = lines.find(({selected}) => selected === true);
	const tone = cursorTones.find(status => first?.pieces.some(part => part.tone === status));
	return tone === 'bad' || tone === 'attention'
		? lines.map(spec =>
				spec.selected === true && spec !== first
					? {...spec, pieces: [piece(safeLiteral(''), tone), ...spec.pieces]}
					: spec,
			)
		: lines;
}

/** Renders exactly `height` rows, truncating or padding as needed. */
export const Lines = ({lines: allLines, columns, height}: LinesProperties): ReactElement => {
	const lines = shareCursorColor(allLines.slice(0, Math.max(height, 0)));
	const box = useRef<DOMElement>(null);
	const regions = useContext(RegionsContext);
	useLayoutEffect(() => {
		const locate = (): Region => ({...measureElement(box.current!), lines});
		regions?.add(locate);
		return () => {
			regions?.delete(locate);
		};
	});
	return (
		<Box ref={box} flexDirection="column" height={height} width={columns} flexShrink={0}>
			{lines.map((spec, index) => (
				<Line key={index} spec={spec} columns={columns} />
			))}
		</Box>
	);
};

export type RenderLines<Model> = (model: Model, columns: number, height: number, glyphs: Glyphs) => readonly LineSpec[];

/** Creates a view that is one block of lines. */
export const createLinesView =
	<Model,>(render: RenderLines<SafeModel<Model>>) =>
	({model, columns, height}: ViewProperties<Model>): ReactElement => (
		<Lines lines={render(model, columns, height, useGlyphs())} columns={columns} height={height} />
	);

/** Wraps and indents text. `hanging` is the indent of continuation lines. */
export const renderParagraph = (
	text: SafeText,
	columns: number,
	{
		indent = 1,
		hanging = indent,
		tone = 'plain',
	}: {readonly indent?: number; readonly hanging?: number; readonly tone?: Tone} = {},
): LineSpec[] =>
	wrapText(text, Math.max(columns - Math.max(indent, hanging) - 1, 8)).map((part, index) => ({
		pieces: [gap(index === 0 ? indent : hanging), piece(part, tone)],
	}));

const fieldLabelWidth = 10;

/** Wraps texts beside a label, such as `Impact`. */
export const renderField = (
	label: SafeText,
	texts: readonly SafeText[],
	columns: number,
	tone: Tone = 'plain',
): LineSpec[] =>
	texts
		.flatMap(text => wrapText(text, Math.max(columns - fieldLabelWidth - 2, 8)))
		.map((text, index) =>
			line(
				gap(1),
				index === 0 ? piece(fitToWidth(label, fieldLabelWidth), 'strong') : gap(fieldLabelWidth),
				piece(text, tone),
			),
		);

/** Keeps the first lines, and ends with an ellipsis if there were more. */
export const clipLines = (lines: readonly LineSpec[], rows: number): LineSpec[] =>
	lines
		.slice(0, Math.max(rows, 0))
		.map((spec, index) =>
			index === rows - 1 && lines.length > rows
				? {...spec, pieces: [...spec.pieces, piece(safeLiteral(' …'), 'quiet')]}
				: spec,
		);

/** Only `middle` scrolls. The first selected line stays visible. */
type PinnedLayout = {
	readonly top: readonly LineSpec[];
	readonly middle: readonly LineSpec[];
	readonly bottom?: readonly LineSpec[];
	/** The numbers of lines before and after `middle` that are too far from the focus to be visible. */
	readonly omitted?: {readonly above: number; readonly below: number};
};

/** The number of lines kept visible below the focused line. */
const scrollMarginRows = 3;

/** Returns the index of the first visible line. It stays 0 until the focus nears the bottom of the viewport. */
const getScrollOffset = (focus: number, count: number, height: number): number =>
	Math.max(0, Math.min(focus - Math.max(height - 1 - scrollMarginRows, Math.floor(height / 2)), count - height));

const renderOverflowCount = (count: number): LineSpec => line(gap(3), piece(safeText`⋮ ${count} more`, 'quiet'));

/** Returns the visible lines. Unless focused, the first and last are replaced by a count of the hidden lines. */
const clipToViewport = (
	middle: readonly LineSpec[],
	focus: number,
	height: number,
	{above, below}: NonNullable<PinnedLayout['omitted']>,
): readonly LineSpec[] => {
	const from = getScrollOffset(focus, middle.length, height);
	const visible = middle.slice(from, from + height);
	const hiddenBelow = middle.length - from - height + below;
	return visible.map((spec, index) => {
		const isReplaceable = height > 2 && from + index !== focus;
		if (index === 0 && from > 0 && isReplaceable) {
			return renderOverflowCount(above + from + 1);
		}

		return index === height - 1 && hiddenBelow > 0 && isReplaceable ? renderOverflowCount(hiddenBelow + 1) : spec;
	});
};

/**
 * Pins the top and bottom sections so that the diagnosis and warnings are always visible. The middle section scrolls
 * around its focused line when it does not fit.
 */
export const renderPinnedLayout = (
	{top, middle, bottom = [], omitted = {above: 0, below: 0}}: PinnedLayout,
	height: number,
): LineSpec[] => {
	const availableRows = Math.max(height - top.length - bottom.length, 0);
	const focus = Math.max(
		middle.findIndex(({selected}) => selected === true),
		0,
	);
	const visibleMiddle =
		middle.length <= availableRows ? middle : clipToViewport(middle, focus, availableRows, omitted);
	return [...top, ...visibleMiddle, ...bottom].slice(0, height);
};
