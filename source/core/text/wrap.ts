import wrapAnsi from 'wrap-ansi';
import {joinShown, shownLines, words, type Shown} from './shown.ts';
import {widthOf} from './width.ts';

/** Continuation lines keep the indentation, unless it would leave too little room for text. */
const wrapLine = (line: string, columns: number): string[] => {
	const indentation = /^ */v.exec(line)?.[0] ?? '';
	const margin = indentation.length > columns / 2 || indentation.length + 2 > columns ? '' : indentation;
	const room = Math.max(1, columns - margin.length);
	return wrapAnsi(line.slice(indentation.length), room, {hard: true}).split('\n').map(text => margin + text);
};

/** Wraps text at spaces, preserving line breaks and indentation. Words longer than `columns` are split. */
export const wrap = (text: Shown, columns: number): Shown[] => {
	const room = Math.max(1, columns);
	return shownLines(text).flatMap(line => widthOf(line) <= room ? [line] : wrapLine(line, room) as Shown[]);
};

export const indent = (lines: readonly Shown[], by: Shown = words('  ')): Shown[] => lines.map(line => joinShown([by, line]));
