import {structuredPatch} from 'diff';

/** A line of a text diff. `@` marks a hunk header. */
type TextLine = {readonly mark: '-' | '+' | ' ' | '@'; readonly text: string};

/** Larger diffs are unreadable and take quadratic time to compute. */
const most = 1000;

const context = 3;

const marks = ['-', '+', ' '] as const;

const marked = (line: string): TextLine => {
	const mark = marks.find(one => line.startsWith(one));
	return mark === undefined ? {mark: ' ', text: '(no trailing newline)'} : {mark, text: line.slice(1)};
};

const lineStart = (text: string, place: number): number => place === 0 ? 0 : text.lastIndexOf('\n', place - 1) + 1;

/** Returns the lengths of the common prefix and suffix, which never overlap. */
const shared = (before: string, after: string): {readonly start: number; readonly end: number} => {
	const longest = Math.min(before.length, after.length);
	let start = 0;
	while (start < longest && before[start] === after[start]) {
		start++;
	}

	let end = 0;
	while (end < longest - start && before[before.length - 1 - end] === after[after.length - 1 - end]) {
		end++;
	}

	return {start, end};
};

const countLines = (text: string, end: number): number => {
	let count = 0;
	for (let at = text.indexOf('\n'); at !== -1 && at < end; at = text.indexOf('\n', at + 1)) {
		count++;
	}

	return count;
};

/**
 * Trims common leading and trailing lines, apart from context, to speed up the diff of long texts. `skipped` is the
 * number of leading lines removed.
 */
const differingPart = (before: string, after: string): {readonly before: string; readonly after: string; readonly skipped: number} => {
	const {start, end} = shared(before, after);
	let from = lineStart(before, start);
	for (let line = 0; line < context && from > 0; line++) {
		from = lineStart(before, from - 1);
	}

	let rest = end;
	for (let line = 0; line <= context && rest > 0; line++) {
		const next = before.indexOf('\n', before.length - rest);
		rest = next === -1 ? 0 : before.length - next - 1;
	}

	return {before: before.slice(from, before.length - rest), after: after.slice(from, after.length - rest), skipped: countLines(before, from)};
};

/** Returns a line diff with context, or null if more than `maxChangedLines` lines differ. */
export const diffLines = (before: string, after: string): readonly TextLine[] | null => {
	const {skipped, ...part} = differingPart(before, after);
	const patch = structuredPatch('', '', part.before, part.after, undefined, undefined, {context, maxEditLength: most});
	return patch?.hunks.flatMap(({oldStart, newStart, lines}) => [
		{mark: '@', text: `old line ${oldStart + skipped}, new line ${newStart + skipped}`} as const,
		...lines.map(line => marked(line)),
	]) ?? null;
};
