/** Compares texts, such as the files in a ConfigMap, line by line. */
import {formatCount} from '../format.ts';
import {stripControlCharacters} from '../safe-text.ts';
import {createStyledLine, type StyledLine, type TextLineDiff} from '../styled-line.ts';
import {alignTexts, type AlignedPair} from './align.ts';

export type DiffOptions = {
	/** Runs before a long line is split, because the redactor would not recognize half a secret. */
	readonly redactor: {readonly text: (text: string) => string};
	/** The number of unchanged lines shown around a change. */
	readonly context: number;
	/** Returns true once there is no time left to compare lines. */
	readonly isLate?: () => boolean;
};

/** Longer lines are split, so that every row of a diff fits on a screen. */
export const maxLineLength = 240;

/** Splitting at separators keeps the segments after an edit unchanged. */
const segmentPattern = /[^,;]{0,119}[,;]|.{1,120}(?: |$)|.{1,120}/gsu;

export const splitLongLine = (text: string, {redactor}: DiffOptions): readonly string[] =>
	text.length <= maxLineLength ? [text] : (redactor.text(text).match(/.{1,200}/gsu) ?? ['']);

export function createTextDiffLine(diff: Omit<TextLineDiff, 'kind'>): StyledLine {
	const {before, after, isChanged} = diff;
	const sides = [...(before === null ? [] : [`- ${before}`]), ...(after === null ? [] : [`+ ${after}`])];
	return {...createStyledLine(isChanged ? sides.join('\n') : `  ${after}`), diff: {kind: 'line', ...diff}};
}

/** Keeps the changed pairs and their context, and replaces each other run with a line that counts it. */
function formatHunks(
	pairs: readonly AlignedPair[],
	[before, after]: readonly [readonly string[], readonly string[]],
	{context, unit}: {readonly context: number; readonly unit: 'line' | 'character'},
	format: (pair: AlignedPair) => readonly StyledLine[],
): readonly StyledLine[] {
	const changed = pairs.map(pair => before[pair.before ?? -1] !== after[pair.after ?? -1]);
	const lines: StyledLine[] = [];
	let skipped: string[] = [];
	for (const [index, pair] of pairs.entries()) {
		if (!changed.slice(Math.max(index - context, 0), index + context + 1).includes(true)) {
			skipped.push(before[pair.before!]!);
			continue;
		}

		if (skipped.length > 0 && lines.length > 0) {
			const {length} = unit === 'line' ? skipped : skipped.join('');
			lines.push(createStyledLine(`    ⋮ ${formatCount(length, `unchanged ${unit}`)}`, 'quiet'));
		}

		skipped = [];
		lines.push(...format(pair));
	}

	return lines;
}

type LinePosition = Pick<TextLineDiff, 'beforeNumber' | 'afterNumber' | 'numberWidth' | 'isIgnored'>;

const toVisibleText = (text: string): string => stripControlCharacters(text).trimEnd();

/** Formats one line on both sides. Of a very long line, only the segments around the changes are shown. */
function formatLinePair(
	before: string | null,
	after: string | null,
	position: LinePosition,
	options: DiffOptions,
): readonly StyledLine[] {
	const isChanged = before !== after;
	const create = (oldText: string | null, newText: string | null, differs = oldText !== newText): StyledLine =>
		createTextDiffLine({...position, before: oldText, after: newText, isChanged: differs});
	if (before === null || after === null || !isChanged) {
		return splitLongLine(before ?? after ?? '', options).map(text =>
			create(before === null ? null : text, after === null ? null : text),
		);
	}

	if (Math.max(before.length, after.length) <= maxLineLength) {
		// Quotes and escapes show a difference in whitespace or line endings.
		const quote = (text: string): string => JSON.stringify(text);
		const isInvisible = toVisibleText(before) === toVisibleText(after);
		return [isInvisible ? create(quote(before), quote(after)) : create(before, after)];
	}

	const split = (text: string): readonly string[] => options.redactor.text(text).match(segmentPattern) ?? [];
	const [oldParts, newParts] = [split(before), split(after)];
	const lines = formatHunks(
		alignTexts(oldParts, newParts),
		[oldParts, newParts],
		{context: 1, unit: 'character'},
		pair => [create(oldParts[pair.before ?? -1] ?? null, newParts[pair.after ?? -1] ?? null)],
	);
	const note = lines.length === 0 ? 'only whitespace or redacted values differ' : 'changed parts of a long line:';
	return [createStyledLine(`    ${note}`, 'quiet'), ...lines];
}

const splitLines = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/u, '').split('\n'));

/** Formats the changed lines with their numbers, or only the line counts if it is too late. */
export function formatTextDiff(before: string, after: string, options: DiffOptions): readonly StyledLine[] {
	const [oldLines, newLines] = [splitLines(before), splitLines(after)];
	if (options.isLate?.() === true) {
		const counts = `${formatCount(oldLines.length, 'line')} before, ${formatCount(newLines.length, 'line')} after`;
		return [createStyledLine(`    comparison timed out: ${counts}`, 'bad')];
	}

	const lineCount = Math.max(oldLines.length, newLines.length);
	const toNumber = (index: number | null): number | null => (index === null || lineCount === 1 ? null : index + 1);
	const lines = formatHunks(
		alignTexts(oldLines, newLines),
		[oldLines, newLines],
		{context: options.context, unit: 'line'},
		pair =>
			formatLinePair(
				oldLines[pair.before ?? -1] ?? null,
				newLines[pair.after ?? -1] ?? null,
				{
					beforeNumber: toNumber(pair.before),
					afterNumber: toNumber(pair.after),
					numberWidth: lineCount === 1 ? 0 : String(lineCount).length,
					isIgnored: false,
				},
				options,
			),
	);
	const hasNewEnding = before !== '' && after !== '' && before.endsWith('\n') !== after.endsWith('\n');
	const note = hasNewEnding
		? `trailing newline ${after.endsWith('\n') ? 'added' : 'removed'}`
		: 'only redacted values differ';
	return hasNewEnding || lines.length === 0 ? [...lines, createStyledLine(`    ${note}`, 'quiet')] : lines;
}
