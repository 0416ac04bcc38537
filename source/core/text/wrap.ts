import wrapAnsi from 'wrap-ansi';
import {joinShown, shownLines, words, type Shown} from './shown.ts';
import {widthOf} from './width.ts';

/** Wraps one line; further lines keep its indentation where that leaves room for words. */
const wrapLine = (line: string, columns: number): string[] => {
	const indentation = /^ */v.exec(line)?.[0] ?? '';
	const margin = indentation.length > columns / 2 || indentation.length + 2 > columns ? '' : indentation;
	const room = Math.max(1, columns - margin.length);
	return wrapAnsi(line.slice(indentation.length), room, {hard: true}).split('\n').map(text => margin + text);
};

/** Wraps a text at spaces into lines of at most so many columns. Its own line breaks and indentations stay; a longer word is broken. */
export const wrap = (text: Shown, columns: number): Shown[] => {
	const room = Math.max(1, columns);
	return shownLines(text).flatMap(line => widthOf(line) <= room ? [line] : wrapLine(line, room) as Shown[]);
};

/** Sets each line off by so many spaces. */
export const indent = (lines: readonly Shown[], by: Shown = words('  ')): Shown[] => lines.map(line => joinShown([by, line]));
