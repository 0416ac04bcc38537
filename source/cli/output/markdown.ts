import {joinShown, repeatShown, shown, words, type Shown} from '../../core/text/shown.ts';

/**
 * Escapes Markdown syntax and collapses whitespace to one line. Redact first, since added backslashes could hide a
 * secret from the redactor.
 */
export const inline = (text: Shown): Shown => text.replaceAll(/\s+/gv, ' ').trim()
	.replaceAll('&', '&amp;')
	.replaceAll(/[#*<>\[\\\]_`\{\|\}~]/gv, String.raw`\$&`)
	.replace(/^(?<mark>[+\-]|\d+[\).])(?= )/v, String.raw`\$<mark>`) as Shown;

/** The fence is longer than any run of backticks in the commands, so none of them can close it. */
export const code = (lines: readonly Shown[]): Shown => {
	const longest = Math.max(2, ...lines.flatMap(line => line.match(/`+/gv) ?? []).map(ticks => ticks.length));
	const fence = repeatShown(words('`'), longest + 1);
	return joinShown([shown`${fence}sh`, ...lines, fence], words('\n'));
};

/** Cells must already be escaped with `escapeMarkdownInline`. */
export const markdownTable = (head: readonly Shown[], rows: ReadonlyArray<readonly Shown[]>): Shown => {
	const line = (cells: readonly Shown[]): Shown => shown`| ${joinShown(cells, words(' | '))} |`;
	return joinShown([line(head), line(head.map(() => words('---'))), ...rows.map(row => line(row))], words('\n'));
};

export const bullets = (items: readonly Shown[]): Shown => joinShown(items.map(item => shown`- ${item}`), words('\n'));
