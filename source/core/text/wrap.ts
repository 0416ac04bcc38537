import wrapAnsi from 'wrap-ansi';
import {joinSafeText, splitSafeLines, safeLiteral, type SafeText} from './shown.ts';
import {getDisplayWidth} from './width.ts';

/** Continuation lines keep the indentation, unless it would leave too little room for text. */
const wrapLine = (line: string, columns: number): string[] => {
	const indentation = /^ */v.exec(line)?.[0] ?? '';
	const margin = indentation.length > columns / 2 || indentation.length + 2 > columns ? '' : indentation;
	const availableColumns = Math.max(1, columns - margin.length);
	return wrapAnsi(line.slice(indentation.length), availableColumns, {hard: true}).split('\n').map(text => margin + text);
};

/** Wraps text at spaces, preserving line breaks and indentation. Words longer than `columns` are split. */
export const wrapText = (text: SafeText, columns: number): SafeText[] => {
	const availableColumns = Math.max(1, columns);
	return splitSafeLines(text).flatMap(line => getDisplayWidth(line) <= availableColumns ? [line] : wrapLine(line, availableColumns) as SafeText[]);
};

export const indentLines = (lines: readonly SafeText[], prefix: SafeText = safeLiteral('  ')): SafeText[] => lines.map(line => joinSafeText([prefix, line]));
