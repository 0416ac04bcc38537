import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import {joinSafeText, repeatSafeText, safeLiteral, splitSafeLines, type SafeText} from './safe-text.ts';

/** Created on first use, because loading its Unicode data slows down start-up. */
let graphemeSegmenter: Intl.Segmenter | undefined;
const printableAsciiPattern = /^[\u{20}-\u{7E}]*$/u;

/** ASCII and the symbols used by the UI. Each is one column wide and never combines with another. */
const singleWidthPattern = /^[\u{20}-\u{7E}·…›←↑→↓⋮⏎─│┌┐└┘├┤┬┴┼╪▏▲▴▸▾◂◆○●◷✔✖⟨⟩]*$/u;
const space = safeLiteral(' ');
const ellipsis = safeLiteral('…');

const isSingleWidthText = (text: string): boolean => singleWidthPattern.test(text);

/** Measures one line in terminal columns. Wide characters count as two and combining marks as zero. */
export const getDisplayWidth = (text: string): number => (isSingleWidthText(text) ? text.length : stringWidth(text));

export const splitGraphemes = (text: string): string[] => {
	if (isSingleWidthText(text)) {
		return [...text];
	}

	graphemeSegmenter ??= new Intl.Segmenter();
	return Array.from(graphemeSegmenter.segment(text), ({segment}) => segment);
};

/** Returns the longest prefix that fits in `columns`. */
export const takeLeadingColumns = (text: SafeText, columns: number): SafeText => {
	if (printableAsciiPattern.test(text)) {
		return text.slice(0, Math.max(0, columns)) as SafeText;
	}

	let head = '';
	let width = 0;
	for (const grapheme of splitGraphemes(text)) {
		width += getDisplayWidth(grapheme);
		if (width > columns) {
			break;
		}

		head += grapheme;
	}

	return head as SafeText;
};

/** Returns the longest suffix that fits in `columns`. */
export const takeTrailingColumns = (text: SafeText, columns: number): SafeText => {
	const graphemes = splitGraphemes(text);
	let start = graphemes.length;
	let width = 0;
	while (start > 0) {
		width += getDisplayWidth(graphemes[start - 1] ?? '');
		if (width > columns) {
			break;
		}

		start--;
	}

	return graphemes.slice(start).join('') as SafeText;
};

/** Truncates text to `columns` and ends it with `…`. */
export const truncateEnd = (text: SafeText, columns: number): SafeText => {
	if (getDisplayWidth(text) <= columns) {
		return text;
	}

	return columns < 1 ? safeLiteral('') : joinSafeText([takeLeadingColumns(text, columns - 1), ellipsis]);
};

/** Keeps both ends, which are the most informative parts of paths and breadcrumbs. */
export const truncateMiddle = (text: SafeText, columns: number): SafeText => {
	if (getDisplayWidth(text) <= columns) {
		return text;
	}

	if (columns < 3) {
		return truncateEnd(text, columns);
	}

	const head = takeLeadingColumns(text, Math.floor((columns - 1) / 2));
	return joinSafeText([head, ellipsis, takeTrailingColumns(text, columns - 1 - getDisplayWidth(head))]);
};

/** Pads or truncates text to exactly `columns`. A wide character that does not fit is replaced by padding. */
export const fitToWidth = (text: SafeText, columns: number, align: 'left' | 'right' = 'left'): SafeText => {
	const shortened = truncateEnd(text, columns);
	const padding = repeatSafeText(space, columns - getDisplayWidth(shortened));
	return (align === 'left' ? shortened + padding : padding + shortened) as SafeText;
};

/**
 * Uses wrap-ansi only for wide characters and for words longer than a line, because it is slow to load. Otherwise, the
 * pattern matches as many whole words as fit on each line.
 */
const breakIntoLines = (text: string, columns: number): readonly string[] =>
	isSingleWidthText(text) && text.split(' ').every(word => word.length <= columns)
		? (text.match(new RegExp(`(?! ).{1,${columns}}(?<! )(?= |$)`, 'gu')) ?? [''])
		: wrapAnsi(text, columns, {hard: true}).split('\n');

/** Continuation lines keep the indentation, unless it would leave too little room for text. */
const wrapLine = (line: string, columns: number): string[] => {
	const indentation = /^ */u.exec(line)?.[0] ?? '';
	const margin = indentation.length > columns / 2 || indentation.length + 2 > columns ? '' : indentation;
	const availableColumns = Math.max(1, columns - margin.length);
	return breakIntoLines(line.slice(indentation.length), availableColumns).map(text => margin + text);
};

/** Wraps text at spaces, preserving line breaks and indentation. Words longer than `columns` are split. */
export const wrapText = (text: SafeText, columns: number): SafeText[] => {
	const availableColumns = Math.max(1, columns);
	return splitSafeLines(text).flatMap(line =>
		getDisplayWidth(line) <= availableColumns ? [line] : (wrapLine(line, availableColumns) as SafeText[]),
	);
};

export const indentLines = (lines: readonly SafeText[], prefix: SafeText = safeLiteral('  ')): SafeText[] =>
	lines.map(line => joinSafeText([prefix, line]));
