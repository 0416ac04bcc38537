/** Wraps and joins the text that commands print. */
import {safeLiteral, joinSafeText, type SafeText} from '../../shared/safe-text.ts';
import {wrapText, indentLines} from '../../shared/text-layout.ts';
import type {Output} from './output.ts';

export type Lines = readonly SafeText[];

/** The width is capped because longer lines are hard to read. */
export const getTextWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

/** `margin` is the number of columns that the caller needs for indentation. */
export const wrapLine = (text: string, output: Output, margin = 0): Lines =>
	wrapText(output.text(text), getTextWidth(output) - margin);

export const joinLines = (lines: Lines): SafeText => joinSafeText(lines, safeLiteral('\n'));

/** Puts a blank line between the blocks that have lines. */
export const joinBlocks = (...blocks: readonly Lines[]): SafeText =>
	joinSafeText(
		blocks.filter(lines => lines.length > 0).map(lines => joinLines(lines)),
		safeLiteral('\n\n'),
	);

/** Indents wrapped paragraphs below a label. Without paragraphs, there is no section. */
export const formatSection = (label: string, lines: readonly string[], output: Output): Lines =>
	lines.length === 0 ? [] : [output.name(label), ...indentLines(lines.flatMap(line => wrapLine(line, output, 2)))];
