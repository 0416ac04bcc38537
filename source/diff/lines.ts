import {structuredPatch} from 'diff';
import {countLineBreaks} from '../shared/format.ts';

/** A line of a text diff. `@` marks a hunk header. */
type TextDiffLine = {readonly mark: '-' | '+' | ' ' | '@'; readonly text: string};

/** Larger diffs are unreadable and take quadratic time to compute. */
const maxChangedLines = 1000;

const contextLineCount = 3;

const patchMarkers = ['-', '+', ' '] as const;

const parsePatchLine = (line: string): TextDiffLine => {
	const mark = patchMarkers.find(marker => line.startsWith(marker));
	return mark === undefined ? {mark: ' ', text: '(no trailing newline)'} : {mark, text: line.slice(1)};
};

const findLineStart = (text: string, offset: number): number =>
	offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;

/** Returns the lengths of the common prefix and suffix, which never overlap. */
const measureCommonEnds = (before: string, after: string): {readonly start: number; readonly end: number} => {
	const maxLength = Math.min(before.length, after.length);
	let start = 0;
	while (start < maxLength && before[start] === after[start]) {
		start++;
	}

	let end = 0;
	while (end < maxLength - start && before[before.length - 1 - end] === after[after.length - 1 - end]) {
		end++;
	}

	return {start, end};
};

/**
 * Trims common leading and trailing lines, apart from context, to speed up the diff of long texts. `skipped` is the
 * number of leading lines removed.
 */
const trimCommonLines = (
	before: string,
	after: string,
): {readonly before: string; readonly after: string; readonly skipped: number} => {
	const {start, end} = measureCommonEnds(before, after);
	let from = findLineStart(before, start);
	for (let line = 0; line < contextLineCount && from > 0; line++) {
		from = findLineStart(before, from - 1);
	}

	let rest = end;
	for (let line = 0; line <= contextLineCount && rest > 0; line++) {
		const next = before.indexOf('\n', before.length - rest);
		rest = next === -1 ? 0 : before.length - next - 1;
	}

	return {
		before: before.slice(from, before.length - rest),
		after: after.slice(from, after.length - rest),
		skipped: countLineBreaks(before, from),
	};
};

/** Returns a line diff with context, or null if more than `maxChangedLines` lines differ. */
export const diffLines = (before: string, after: string): readonly TextDiffLine[] | null => {
	const {skipped, ...part} = trimCommonLines(before, after);
	const patch = structuredPatch('', '', part.before, part.after, undefined, undefined, {
		context: contextLineCount,
		maxEditLength: maxChangedLines,
	});
	return (
		patch?.hunks.flatMap(({oldStart, newStart, lines}) => [
			{mark: '@', text: `old line ${oldStart + skipped}, new line ${newStart + skipped}`} as const,
			...lines.map(line => parsePatchLine(line)),
		]) ?? null
	);
};
